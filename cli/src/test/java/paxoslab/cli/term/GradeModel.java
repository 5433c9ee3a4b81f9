package paxoslab.cli.term;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The manual's rules for grades (docs/instructor/grading-reference.md), without any class of the
 * grader. Students and labs are numbered from 0. The model holds sets of facts, so the order in
 * which it learns them can't matter, except for the staff's explicit choices.
 */
final class GradeModel {
  static final int PERCENT_PER_DAY = 10;

  /**
   * The files that a student handed in at one time.
   *
   * @param content a number that is equal for equal files
   * @param points what the tests give it in each lab that it contains, of 1000
   * @param isRejected true if it uses a forbidden API, and so earns nothing
   */
  record Upload(
      int student,
      Instant time,
      int content,
      SortedMap<Integer, Integer> points,
      boolean isRejected) {
    int lastLab() {
      return points.lastKey();
    }

    Set<Integer> labsBefore(int lab) {
      return points.headMap(lab).keySet();
    }

    int earned(int lab) {
      return isRejected ? 0 : points.get(lab);
    }
  }

  private record StudentInLab(int student, int lab) {}

  private record Version(Upload upload, int lab) {}

  private enum Counts {
    YES,
    IF_IT_EARNS_MORE,
    NO
  }

  private final List<Instant> deadlines;
  private final Set<Upload> uploads = new HashSet<>();
  private final Set<Upload> accepted = new HashSet<>();
  private final Set<Version> setAside = new HashSet<>();
  private final Map<StudentInLab, Instant> extensions = new HashMap<>();
  private final Map<Version, Instant> extensionsOfLaterLabs = new HashMap<>();
  private final Map<StudentInLab, Integer> appeals = new HashMap<>();

  /** Models one results folder, with a deadline for each of its labs. */
  GradeModel(List<Instant> deadlines) {
    this.deadlines = deadlines;
  }

  /** Adds an upload, with the personal deadline in the roster that came with it. */
  void handIn(Upload upload, @Nullable Instant extension) {
    uploads.add(upload);
    setAside.removeIf(version -> version.upload.equals(upload));
    if (extension == null) {
      return;
    }

    int extendedLab = upload.points.firstKey();
    for (int lab : upload.points.keySet()) {
      if (deadlines.get(lab).isBefore(extension)) {
        extendedLab = lab;
      }
    }
    extend(upload.student, extendedLab, extension);
    for (int earlier : upload.labsBefore(extendedLab)) {
      extensionsOfLaterLabs.put(new Version(upload, earlier), extension);
    }
  }

  /** Adds a personal deadline. Of several, the latest applies. */
  void extend(int student, int lab, Instant deadline) {
    extensions.merge(new StudentInLab(student, lab), deadline, GradeModel::later);
  }

  /** Replaces all personal deadlines, as the staff's table does if it comes without submissions. */
  void replaceDeadline(int student, int lab, Instant deadline) {
    extensions.put(new StudentInLab(student, lab), deadline);
    extensionsOfLaterLabs
        .keySet()
        .removeIf(version -> version.upload.student == student && version.lab == lab);
  }

  /** The staff name an upload with {@code --regrade}. */
  void accept(Upload upload) {
    accepted.add(upload);
    int lab = upload.lastLab();
    for (Upload other : versions(upload.student, lab)) {
      if (other.time.isAfter(upload.time) && isFor(upload, lab)) {
        setAside.add(new Version(other, lab));
      }
    }
  }

  void appeal(int student, int lab, int points) {
    appeals.merge(new StudentInLab(student, lab), points, Integer::sum);
  }

  /** A student's points in a lab; empty if no version counts. */
  OptionalInt grade(int student, int lab) {
    List<Upload> counted = countedInTurn(student, lab);
    if (counted.isEmpty()) {
      return OptionalInt.empty();
    }
    int points = afterPenalty(counted.get(counted.size() - 1), lab);
    return OptionalInt.of(points + appeals.getOrDefault(new StudentInLab(student, lab), 0));
  }

  private List<Upload> versions(int student, int lab) {
    return uploads.stream()
        .filter(upload -> upload.student == student && upload.points.containsKey(lab))
        .filter(upload -> !setAside.contains(new Version(upload, lab)))
        .sorted(Comparator.comparing(Upload::time))
        .toList();
  }

  /** The versions that replaced each other. The last one counts. */
  private List<Upload> countedInTurn(int student, int lab) {
    List<Upload> counted = new ArrayList<>();
    Upload current = null;
    for (Upload next : versions(student, lab)) {
      Counts counts = table(current, next, lab);
      int toBeat = current == null ? 0 : afterPenalty(current, lab);
      if (counts == Counts.YES
          || (counts == Counts.IF_IT_EARNS_MORE && afterPenalty(next, lab) > toBeat)) {
        counted.add(next);
        current = next;
      }
    }
    return counted;
  }

  /** The table under "Which version counts", row by row. */
  private Counts table(@Nullable Upload current, Upload next, int lab) {
    if (current != null && current.content == next.content) {
      return Counts.NO;
    }
    if (deadlines.size() == 1) {
      return Counts.YES;
    }
    if (current == null) {
      return isDraft(next, lab) ? Counts.IF_IT_EARNS_MORE : Counts.YES;
    }
    if (current.isRejected) {
      boolean isNoLater = daysLate(next, lab) <= daysLate(current, lab);
      return isFor(next, lab) || isNoLater ? Counts.YES : Counts.IF_IT_EARNS_MORE;
    }
    if (daysLate(next, lab) == 0 || accepted.contains(next)) {
      return isFor(next, lab) ? Counts.YES : Counts.IF_IT_EARNS_MORE;
    }
    if (cameWithEarlierLab(current, lab) && !isNearerToLaterLab(next, lab)) {
      return Counts.IF_IT_EARNS_MORE;
    }
    return Counts.NO;
  }

  private boolean isFor(Upload upload, int lab) {
    for (int earlier : upload.labsBefore(lab)) {
      if (isFirst(upload, earlier)) {
        return false;
      }
    }
    return upload.lastLab() == lab && !isDraft(upload, lab);
  }

  private boolean isFirst(Upload upload, int lab) {
    return versions(upload.student, lab).get(0).content == upload.content;
  }

  private boolean isDraft(Upload upload, int lab) {
    return upload.labsBefore(lab).stream()
        .anyMatch(earlier -> distance(upload, earlier) < distance(upload, lab));
  }

  private boolean isNearerToLaterLab(Upload upload, int lab) {
    return upload.points.tailMap(lab + 1).keySet().stream()
        .anyMatch(later -> distance(upload, later) <= distance(upload, lab));
  }

  private boolean cameWithEarlierLab(Upload upload, int lab) {
    for (int earlier = 0; earlier < lab; earlier++) {
      boolean countedThere =
          countedInTurn(upload.student, earlier).stream()
              .anyMatch(other -> other.content == upload.content);
      if (countedThere || !upload.time.isAfter(deadlines.get(earlier))) {
        return true;
      }
    }
    return isDraft(upload, lab);
  }

  private long distance(Upload upload, int lab) {
    return Duration.between(upload.time, deadlines.get(lab)).abs().toMinutes();
  }

  private int daysLate(Upload upload, int lab) {
    Instant deadline =
        extensions.getOrDefault(new StudentInLab(upload.student, lab), deadlines.get(lab));
    for (Version extended : extensionsOfLaterLabs.keySet()) {
      if (extended.lab == lab
          && extended.upload.content == upload.content
          && isFirst(upload, lab)) {
        deadline = later(deadline, extensionsOfLaterLabs.get(extended));
      }
    }
    return (int)
        Math.max(0, Math.ceil(Duration.between(deadline, upload.time).toMinutes() / (24.0 * 60)));
  }

  private int afterPenalty(Upload upload, int lab) {
    return upload.earned(lab) * Math.max(0, 100 - PERCENT_PER_DAY * daysLate(upload, lab)) / 100;
  }

  private static Instant later(Instant first, Instant second) {
    return first.isAfter(second) ? first : second;
  }
}
