package paxoslab.course.versions;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.rubric.CourseRubric;

/**
 * Infers from the deadlines which lab a version or an extension was meant for. A download doesn't
 * name its lab, and a submission often also contains earlier labs and drafts of later ones.
 *
 * @param rubrics by lab, in course order. The key is empty in a results folder for one lab
 */
public record LabSchedule(Map<String, CourseRubric> rubrics) {
  CourseRubric rubric(String lab) {
    return Objects.requireNonNull(rubrics.get(lab));
  }

  @Nullable Instant due(String lab) {
    return rubric(lab).due();
  }

  boolean isSingleLab() {
    return rubrics.containsKey("");
  }

  List<String> labs() {
    return List.copyOf(rubrics.keySet());
  }

  List<String> labsBefore(String lab) {
    return labs().subList(0, labs().indexOf(lab));
  }

  Stream<String> earlierLabsIn(SubmittedVersion version, String lab) {
    return labsBefore(lab).stream().filter(version.labs::contains);
  }

  private Stream<String> laterLabsIn(SubmittedVersion version, String lab) {
    return labsAfter(lab).filter(version.labs::contains);
  }

  Stream<String> labsAfter(String lab) {
    return labs().stream().skip(labs().indexOf(lab) + 1L);
  }

  /**
   * True if the version is only a draft of this lab: it was submitted nearer to the deadline of an
   * earlier lab that it contains.
   */
  boolean isDraft(SubmittedVersion version, String lab) {
    return isDraft(version.labs, version.timeOrFirstSeen(), lab);
  }

  boolean isDraft(Set<String> containedLabs, Instant time, String lab) {
    return labsBefore(lab).stream()
        .filter(containedLabs::contains)
        .anyMatch(earlier -> isNearer(due(earlier), due(lab), time));
  }

  /** True if this is the last lab that the version contains, and it is more than a draft. */
  boolean isLastLabAndNotDraft(SubmittedVersion version, String lab) {
    return laterLabsIn(version, lab).findAny().isEmpty() && !isDraft(version, lab);
  }

  /**
   * True if the version may be meant for this lab. Each later lab in it must have the same
   * deadline, or one that is further from the submission time.
   */
  boolean mayBeFor(SubmittedVersion version, String lab) {
    return mayBeFor(version.labs, version.timeOrFirstSeen(), lab);
  }

  boolean mayBeFor(Set<String> containedLabs, Instant time, String lab) {
    return labsAfter(lab)
        .filter(containedLabs::contains)
        .allMatch(later -> areDueTogether(lab, later) || isNearer(due(lab), due(later), time));
  }

  /**
   * Sorts a student's versions by time. One without a time follows those that arrived before it,
   * except those for a later lab, unless Canvas's numbers give the order.
   */
  List<SubmittedVersion> oldestFirst(List<SubmittedVersion> inArrivalOrder, String lab) {
    List<SubmittedVersion> sorted = new ArrayList<>();
    for (SubmittedVersion version : inArrivalOrder) {
      int index = sorted.size();
      for (int position = sorted.size() - 1; position >= 0; position--) {
        SubmittedVersion other = sorted.get(position);
        if (isOlder(version, other, lab)) {
          index = position;
        } else if (other.time.isKnown() || !version.time.isKnown()) {
          break;
        }
      }
      sorted.add(index, version);
    }
    return sorted;
  }

  private boolean isOlder(SubmittedVersion version, SubmittedVersion other, String lab) {
    if (version.time.isKnown() && other.time.isKnown()) {
      return version.timeOrFirstSeen().isBefore(other.timeOrFirstSeen());
    }
    if (version.uploadNumber != null && other.uploadNumber != null) {
      return version.uploadNumber.compareTo(other.uploadNumber) < 0;
    }
    return mayBeFor(version, lab) && !mayBeFor(other, lab);
  }

  boolean areDueTogether(String lab, String other) {
    return due(lab) != null && Objects.equals(due(lab), due(other));
  }

  /** True if a personal deadline would shorten this lab's, and extends an earlier lab's instead. */
  boolean extendsEarlierLab(Instant deadline, Set<String> containedLabs, String lab) {
    Instant due = due(lab);
    if (due == null || !deadline.isBefore(due)) {
      return false;
    }
    return labsBefore(lab).stream()
        .filter(earlier -> containedLabs.contains(earlier) || isNearer(due(earlier), due, deadline))
        .anyMatch(earlier -> isExtendedBy(earlier, deadline));
  }

  /** True if a personal deadline is after both this lab's and that of a later lab among these. */
  boolean extendsLaterLab(Instant deadline, Set<String> containedLabs, String lab) {
    return isExtendedBy(lab, deadline)
        && labsAfter(lab)
            .filter(containedLabs::contains)
            .anyMatch(later -> !areDueTogether(lab, later) && isExtendedBy(later, deadline));
  }

  private boolean isExtendedBy(String lab, Instant deadline) {
    Instant due = due(lab);
    return due != null && due.isBefore(deadline);
  }

  /** True if a time is nearer to the first deadline than to the second. */
  static boolean isNearer(@Nullable Instant first, @Nullable Instant second, Instant time) {
    return first != null
        && second != null
        && Duration.between(first, time).abs().compareTo(Duration.between(second, time).abs()) < 0;
  }
}
