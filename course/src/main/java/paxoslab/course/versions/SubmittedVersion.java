package paxoslab.course.versions;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import paxoslab.course.DateNotes;
import paxoslab.course.Student;
import paxoslab.course.people.LabStudents;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.Status;
import paxoslab.course.scores.Grade;

/**
 * Decides whether a submission's version of one lab replaces the version that its students were
 * graded on. It can lower their grade only if it was clearly submitted for this lab.
 */
final class SubmittedVersion {
  enum Decision {
    /** It counts, whatever it earns. */
    COUNTS,
    /** It counts if it raises the grade. */
    IF_BETTER,
    /** It came after the due date, so the earlier grade stays. */
    TOO_LATE,
    /** The same sources were graded before. */
    UNCHANGED
  }

  final InspectedSubmission submission;
  final Set<Integer> who;

  /** The name of this submission's result; empty if it has none. */
  final String own;

  /** The names of its students' existing results. */
  final Set<String> places = new TreeSet<>();

  final String place;
  final @Nullable GradeResult old;
  final boolean isSameFile;
  final Decision decision;

  private final IntendedLabs.Lab lab;
  private final IntendedLabs intendedLabs;
  private final LabStudents students;
  private final boolean isMoodles;

  /** True if the staff named the lab, so the submission is certainly meant for it. */
  private final boolean isNamed;

  private final boolean isAsked;

  /** Each student with the dates of this version. */
  private final Map<Integer, Student> dated = new HashMap<>();

  /**
   * Decides whether a version counts.
   *
   * @param earlier each person's results from earlier downloads
   * @param forcedNames the names given with {@code --regrade}; null if the staff named the lab
   */
  SubmittedVersion(
      IntendedLabs.Lab lab,
      InspectedSubmission submission,
      IntendedLabs intendedLabs,
      LabStudents students,
      Map<Integer, Set<String>> earlier,
      @Nullable Set<String> forcedNames)
      throws IOException {
    this.lab = lab;
    this.submission = submission;
    this.intendedLabs = intendedLabs;
    this.students = students;
    who = students.people.works().by(lab.name(), submission.name());
    own = students.people.works().place(lab.name(), submission.name());
    who.forEach(one -> places.addAll(earlier.getOrDefault(one, Set.of())));
    if (places.isEmpty() && !own.isEmpty()) {
      places.add(own);
    }
    place = places.contains(own) ? own : places.stream().findFirst().orElse(submission.name());
    old = lab.results().read(place).orElse(null);
    isSameFile = old != null && submission.isFileOf(old);
    isMoodles = who.stream().anyMatch(students::isFromMoodle);
    isNamed = forcedNames == null;
    isAsked =
        forcedNames == null
            || forcedNames.contains(submission.name())
            || forcedNames.contains(place);
    who.forEach(one -> dated.put(one, withOwnDue(students.dated(one, place, true), before(one))));
    decision = decide();
  }

  private Student before(int person) {
    return students.dated(person, place, false);
  }

  /** Drops an extension that belongs to another lab in the same submission. */
  private Student withOwnDue(Student now, Student before) {
    Instant due = now.due();
    boolean isAnothers =
        due != null
            && !isNamed
            && intendedLabs.extendsAnother(lab, submission, due, old != null && !isSameFile);
    if (!isAnothers) {
      return now;
    }
    DateNotes its = now.dateNotes();
    DateNotes notes =
        new DateNotes(
            before.dateNotes().isExtension(), its.unreadTime(), its.unreadDue(), its.delivered());
    return now.withDates(now.submitted(), before.due(), notes);
  }

  private Decision decide() throws IOException {
    if (isNamed || isSameFile) {
      return Decision.COUNTS;
    } else if (old == null) {
      return isDraft() ? Decision.IF_BETTER : Decision.COUNTS;
    }
    boolean isOnlyFor = intendedLabs.isOnlyFor(lab, submission, who, time());
    if (old.status() != Status.GRADED) {
      // A grade on hold must not be settled with the late days of a submission for a later lab.
      if (isOnlyFor || lateDaysMore() <= 0) {
        return Decision.COUNTS;
      }
      return old.status().needsStaff() ? Decision.TOO_LATE : Decision.IF_BETTER;
    } else if (isAsked && isOnlyFor) {
      return Decision.COUNTS;
    } else if (submission.wasGraded(lab.name(), old)) {
      return lateDaysMore() < 0 ? Decision.IF_BETTER : Decision.UNCHANGED;
    } else if (isAsked || isOlder()) {
      return Decision.IF_BETTER;
    } else if (isLate()) {
      // A graded draft must not block the submission that is meant for this lab.
      Instant then = who.stream().findFirst().map(one -> before(one).submitted()).orElse(null);
      return mayBeForThisLab() && intendedLabs.cameWithEarlierLab(lab, old, who, then)
          ? Decision.IF_BETTER
          : Decision.TOO_LATE;
    }
    return isOnlyFor && places.size() == 1 ? Decision.COUNTS : Decision.IF_BETTER;
  }

  /** True if an earlier submission with this name has a result that these files didn't produce. */
  boolean reusesAName() throws IOException {
    return !own.isEmpty()
        && lab.results().read(own).filter(result -> !submission.isFileOf(result)).isPresent();
  }

  boolean mayCount() {
    return decision == Decision.COUNTS || decision == Decision.IF_BETTER;
  }

  /**
   * True if it is graded beside the results first. That includes any version that the grader chose
   * over another, because after an interruption it could no longer compare the two, or tell whose
   * dates it has saved.
   */
  boolean isTrial() {
    return decision == Decision.IF_BETTER
        || (decision == Decision.COUNTS && old != null && !isSameFile && !isNamed);
  }

  boolean mayBeForThisLab() {
    return intendedLabs.mayBeFor(lab, submission, time());
  }

  /**
   * True for a draft. It stays one if its download is given again without the roster with its time.
   */
  private boolean isDraft() throws IOException {
    return intendedLabs.isDraft(lab, submission, time())
        || lab.results().trials().read(submission.name()).filter(submission::isFileOf).isPresent();
  }

  /** The submission time. A version without one counts as submitted now. */
  private Instant time() {
    return who.stream().map(this::time).min(Instant::compareTo).orElseGet(Instant::now);
  }

  private Instant time(int person) {
    // A version that the staff repaired keeps its time, but a new upload has a new one.
    boolean keepsTime = !own.isEmpty() && (!isMoodles || submission.isFolder());
    Instant known = keepsTime || students.hasTime(person) ? now(person).submitted() : null;
    return known == null ? Instant.now() : known;
  }

  private Student now(int person) {
    return Objects.requireNonNull(dated.get(person));
  }

  private boolean isLate() {
    // A member whom this run's roster lacks still has the time of the graded version.
    Optional<Instant> teams =
        who.stream().filter(students::hasTime).map(this::time).min(Instant::compareTo);
    for (int one : who) {
      Instant time = students.hasTime(one) ? time(one) : teams.orElse(time(one));
      if (daysLate(time, now(one)) <= 0) {
        return false;
      }
    }
    return true;
  }

  private int daysLate(@Nullable Instant time, Student student) {
    return lab.rubric().late().daysLate(time, student.dueOr(lab.due()));
  }

  /** The extra days late compared with the graded version, for the student with the most. */
  private int lateDaysMore() {
    return who.stream()
        .mapToInt(
            one ->
                daysLate(hasLostItsTime(one) ? Instant.now() : now(one).submitted(), now(one))
                    - daysLate(before(one).submitted(), before(one)))
        .max()
        .orElse(0);
  }

  /** True if the version has no late days only because its time is unreadable or missing. */
  private boolean hasLostItsTime(int person) {
    Student now = now(person);
    return now.submitted() == null
        && (!now.dateNotes().unreadTime().isEmpty() || before(person).submitted() != null);
  }

  private boolean isOlder() {
    return who.stream().anyMatch(one -> isLater(before(one), now(one)));
  }

  private static boolean isLater(Student one, Student other) {
    return one.submitted() != null
        && other.submitted() != null
        && one.submitted().isAfter(other.submitted());
  }

  /** True if no student has a due date for the lab. */
  boolean isUndated() {
    return dated.values().stream().allMatch(one -> one.dueOr(lab.due()) == null);
  }

  /** The students who get this version's dates if it counts, each with those dates. */
  Map<Integer, Student> newDates() {
    boolean isItsUpload = isMoodles && place.equals(submission.name());
    if (!isSameFile
        || isNamed
        || isItsUpload
        || (isAsked && intendedLabs.isLast(lab, submission))) {
      return dated;
    }
    // The same file may be downloaded again, or also be submitted for a later lab.
    Map<Integer, Student> some = new HashMap<>(dated);
    some.keySet()
        .removeIf(
            one ->
                isLater(now(one), before(one))
                    || (own.isEmpty() && !mayBeForThisLab() && before(one).submitted() == null));
    return some;
  }

  /**
   * The students with their earlier dates, for a version that doesn't count. If one of its dates is
   * unreadable, it might count after all, so their grade is put on hold.
   */
  Map<Integer, Student> keptDates() {
    Map<Integer, Student> kept = new HashMap<>();
    if (old != null && decision != Decision.UNCHANGED && mayBeForThisLab()) {
      for (int person : who) {
        Student had = before(person);
        DateNotes its = now(person).dateNotes();
        DateNotes notes =
            new DateNotes(
                had.dateNotes().isExtension(),
                its.unreadTime(),
                its.unreadDue(),
                had.dateNotes().delivered());
        kept.put(person, had.withDates(had.submitted(), had.due(), notes));
      }
    }
    return kept;
  }

  /** True if this version's result raises a grade and lowers none, after late penalties. */
  boolean isBetter(GradeResult result) throws IOException {
    boolean raises = false;
    for (int person : who) {
      List<GradeResult> had = intendedLabs.results(lab, Set.of(person));
      BigDecimal best = BigDecimal.ZERO;
      for (GradeResult one : had) {
        best = best.max(share(one, students.dated(person, one.submission(), false)));
      }
      int order = share(result, now(person)).compareTo(best);
      if (order < 0 || (!had.isEmpty() && hasLostItsTime(person))) {
        return false;
      }
      raises |= order > 0;
    }
    return raises && !result.status().needsStaff();
  }

  /**
   * The fraction of the points earned. An earlier result's rubric may have had a different total.
   */
  private BigDecimal share(GradeResult result, Student student) {
    return Grade.of(result, student, lab.rubric(), List.of())
        .inTime()
        .divide(BigDecimal.valueOf(Math.max(1, result.points())), MathContext.DECIMAL64);
  }
}
