package paxoslab.course.versions;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import paxoslab.course.Hold;
import paxoslab.course.Hold.Reason;
import paxoslab.course.versions.SubmittedVersion.State;

/**
 * Chooses which of a student's versions of a lab counts: the newest, even if it earns less, unless
 * it came too late to earn anything.
 *
 * <p>Two differently named submissions in the same download are <i>rivals</i>. Both count, and the
 * grade is held until the staff choose one.
 */
final class VersionChoice {
  /** The verdict on each version, oldest first. */
  final Map<SubmittedVersion, VersionVerdict> verdicts = new LinkedHashMap<>();

  /** The newest version that has a result, followed by its rivals. */
  final List<SubmittedVersion> counting = new ArrayList<>();

  final List<Hold> holds = new ArrayList<>();

  /** Chooses among the versions, which are in the order in which they were given. */
  VersionChoice(
      CourseFacts facts,
      String lab,
      List<SubmittedVersion> versions,
      Predicate<SubmittedVersion> hasResult) {
    List<SubmittedVersion> eligible = new LabDates(facts, lab).eligible(versions);
    List<SubmittedVersion> newestFirst = new ArrayList<>();
    for (SubmittedVersion version :
        SubmittedVersion.oldestFirst(versions, facts.rubric(lab).zone())) {
      if (version.isActive() && !eligible.contains(version)) {
        verdicts.put(version, VersionVerdict.TOO_LATE);
      } else if (version.isActive()) {
        newestFirst.add(0, version);
        verdicts.put(version, VersionVerdict.REPLACED);
      } else if (version.state != State.REMOVED) {
        verdicts.put(version, VersionVerdict.SET_ASIDE);
      }
    }

    Set<String> names = new TreeSet<>();
    for (SubmittedVersion version : newestFirst) {
      if (counting.isEmpty()
          || (areRivals(counting.getFirst(), version, facts, lab)
              && names.add(version.files.name()))) {
        if (hasResult.test(version)) {
          verdicts.put(version, VersionVerdict.COUNTS);
          counting.add(version);
          names.add(version.files.name());
        } else {
          verdicts.put(version, VersionVerdict.UNGRADED);
          holds.add(new Hold(Reason.NO_RESULT, version.files.name()));
        }
      }
    }

    if (counting.size() > 1) {
      holds.add(new Hold(Reason.SEVERAL_VERSIONS, String.join(" or ", names)));
    } else if (!newestFirst.isEmpty()) {
      for (SubmittedVersion later :
          versions.subList(versions.indexOf(newestFirst.getFirst()) + 1, versions.size())) {
        if (verdicts.get(later) == VersionVerdict.REPLACED && !later.isExempt) {
          holds.add(
              new Hold(Reason.SEVERAL_VERSIONS, later.files.name() + " came last, but is older"));
        }
      }
    }
  }

  private boolean areRivals(
      SubmittedVersion version, SubmittedVersion other, CourseFacts facts, String lab) {
    // The index has each name's last download, which settles nothing if it came too late.
    return !Collections.disjoint(version.downloads, other.downloads)
        && (cameAgainTooLate(version)
            || cameAgainTooLate(other)
            || facts
                .people
                .submissions()
                .areInOneDownload(lab, version.files.name(), other.files.name()));
  }

  private boolean cameAgainTooLate(SubmittedVersion version) {
    return verdicts.keySet().stream()
        .filter(other -> other.files.name().equals(version.files.name()))
        .anyMatch(other -> verdicts.get(other) == VersionVerdict.TOO_LATE);
  }
}
