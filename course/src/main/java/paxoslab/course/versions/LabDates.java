package paxoslab.course.versions;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseZone;
import paxoslab.course.DateNotes;
import paxoslab.course.Hold;
import paxoslab.course.Hold.Reason;
import paxoslab.course.Student;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.rubric.LatePolicy;
import paxoslab.course.versions.Statement.Source;

/** Gives a lab's students the dates that count for them, and finds those that are missing. */
final class LabDates {
  private final CoursePeople people;
  private final CourseRubric rubric;
  private final CourseZone zone;
  private final LabFacts stated;

  LabDates(CourseFacts facts, String lab) {
    people = facts.people;
    rubric = facts.rubric(lab);
    zone = rubric.zone();
    stated = facts.lab(lab);
  }

  /**
   * The student with their deadline and free days, and with the time of a version if there is one.
   */
  Student withDates(int person, @Nullable SubmittedVersion version) {
    Student student = people.student(person);
    Optional<StatedDate> time = version == null ? Optional.empty() : version.statedTime();
    Optional<StatedDate> due = deadline(person).map(Statement::value);
    DateNotes notes =
        new DateNotes(
            due.filter(StatedDate::isExtension).isPresent(),
            time.map(StatedDate::unreadable).orElse(""),
            due.map(StatedDate::unreadable).orElse(""),
            /* platformTime= */ "",
            /* lacksZone= */ false);
    return student.withDetails(
        time.map(date -> date.in(zone)).orElse(null),
        due.map(date -> date.in(zone)).orElse(null),
        stated.freeDays().effective(person, people).map(Statement::value).orElse(null),
        version == null ? "" : version.replyTo,
        notes);
  }

  private Optional<Statement<StatedDate>> deadline(int person) {
    return stated.deadlines().effective(person, people);
  }

  /** True if Canvas didn't mark the files as late, or the grader saw them by the deadline. */
  boolean isKnownToBeOnTime(SubmittedVersion version) {
    Instant due = withDates(people.personOf(version.author), version).effectiveDue(rubric.due());
    return version.isPunctual
        || (due != null && rubric.late().daysLate(version.firstSeen, due) == 0);
  }

  /**
   * Those of a student's active versions that can count. If any of them is accepted, those from
   * after the last day that earns points are left out.
   */
  List<SubmittedVersion> eligible(List<SubmittedVersion> versions) {
    List<SubmittedVersion> active = versions.stream().filter(SubmittedVersion::isActive).toList();
    if (active.size() < 2 || active.stream().allMatch(this::isTooLate)) {
      return active;
    }
    return active.stream()
        .filter(version -> !version.yieldsIfTooLate || !isTooLate(version))
        .toList();
  }

  private boolean isTooLate(SubmittedVersion version) {
    Student student = withDates(people.personOf(version.author), version);
    Instant submitted = student.submitted();
    Instant due = student.effectiveDue(rubric.due());
    return submitted != null
        && due != null
        && rubric.late().isTooLate(submitted, due, rubric.late().freeDaysOf(student))
        && holds(student, version).isEmpty();
  }

  /**
   * The version that a time without files is about: the student's newest, unless an older one
   * counts and lacks its time.
   */
  Optional<SubmittedVersion> toDate(List<SubmittedVersion> versions) {
    return SubmittedVersion.newest(eligible(versions), zone)
        .filter(version -> version.time(zone).isEmpty() && !isKnownToBeOnTime(version))
        .or(() -> SubmittedVersion.newest(versions, zone));
  }

  /** What must still be stated to know the late penalty of a student {@link #withDates}. */
  List<Hold> holds(Student student, SubmittedVersion version) {
    LatePolicy late = rubric.late();
    Instant due = student.effectiveDue(rubric.due());
    boolean mayCost = late.hasPenalty() || (due != null && !late.ambiguities().isEmpty());
    DateNotes notes = student.dateNotes();
    boolean lacksTime = student.submitted() == null;
    if (!mayCost
        || (lacksTime
            && (version.isExempt
                ? notes.unreadableTime().isEmpty()
                : isKnownToBeOnTime(version)))) {
      return List.of();
    }

    List<Hold> holds = new ArrayList<>();
    boolean mayBeLate =
        lacksTime || due == null || rubric.late().daysLate(student.submitted(), due) > 0;
    if (mayBeLate) {
      late.ambiguities().forEach(field -> holds.add(new Hold(Reason.UNCLEAR_PENALTY, field)));
    }
    if (!notes.unreadableDue().isEmpty() && (mayBeLate || !notes.isExtension())) {
      holds.add(new Hold(Reason.UNREADABLE_DEADLINE, notes.unreadableDue()));
    } else if (due == null && !version.isExempt) {
      holds.add(new Hold(Reason.NO_DEADLINE));
    }
    if (lacksTime && due != null) {
      holds.add(new Hold(Reason.NO_TIME, notes.unreadableTime()));
    }
    boolean needsZone =
        Stream.concat(
                version.statedTime().stream(),
                deadline(student.person()).map(Statement::value).stream())
            .anyMatch(date -> date.local() != null);
    if (needsZone && zone.zoneId() == null && !version.isExempt) {
      holds.add(new Hold(Reason.NO_ZONE));
    }
    laterExtension(student.person())
        .ifPresent(detail -> holds.add(new Hold(Reason.EXTENDED_ON_PLATFORM, detail)));
    return holds;
  }

  /** Describes a platform's deadline that came after the staff's, and may be later than it. */
  private Optional<String> laterExtension(int person) {
    Statement<StatedDate> own = deadline(person).orElse(null);
    Instant due = own == null ? null : own.value().in(zone);
    if (due == null) {
      return Optional.empty();
    }
    List<Statement<StatedDate>> statements = stated.deadlines().of(person, people);
    for (Statement<StatedDate> later :
        statements.subList(statements.lastIndexOf(own) + 1, statements.size())) {
      Instant extended = later.value().in(zone);
      if (later.source() == Source.PLATFORM && (extended == null || extended.isAfter(due))) {
        return Optional.ofNullable(
            extended == null ? later.value().unreadable() : "until " + zone.format(extended));
      }
    }
    return Optional.empty();
  }
}
