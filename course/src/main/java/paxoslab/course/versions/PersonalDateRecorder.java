package paxoslab.course.versions;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import paxoslab.course.CourseException;
import paxoslab.course.CourseZone;
import paxoslab.course.RosterColumn;
import paxoslab.course.Student;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.GivenTables.Novelty;
import paxoslab.course.people.RosterFile;
import paxoslab.course.versions.Statement.Source;

/**
 * Records the deadlines and free late days in one roster, which belong to a person.
 *
 * @param hadFiles the people who had a version of the lab before this command
 */
record PersonalDateRecorder(LabDelivery context, RosterFile roster, Set<Integer> hadFiles) {
  /** Adds the dates in a person's rows that came with files, or in Moodle's worksheet. */
  void add(int person, List<Student> rows) {
    LabFacts facts = context.facts();
    Optional<Statement<StatedDate>> due =
        deadlineIn(rows).map(date -> date.asDeadline(Source.ROSTER));
    if (due.isPresent() && due.get().source() == Source.PLATFORM) {
      if (!isOutdatedExtension(person, due.get().value())) {
        facts.deadlines().addIfNew(person, due.get(), context.people());
      }
    } else if (due.isPresent() || has(RosterColumn.DUE)) {
      Novelty novelty = context.history(roster).ofDeadlines(rows);
      due.ifPresent(
          stated -> addChanged(facts.deadlines(), person, stated.value(), novelty, "due"));
    }
    Optional<Integer> days = freeDaysIn(rows);
    if (days.isPresent() || has(RosterColumn.LATE_DAYS)) {
      Novelty novelty = context.history(roster).ofFreeDays(rows);
      days.ifPresent(stated -> addChanged(facts.freeDays(), person, stated, novelty, "late_days"));
    }
    noticeKept(person, rows);
  }

  /** A changed value replaces even a correction. One that has come before undoes nothing. */
  private <T> void addChanged(
      PersonalStatements<T> statements, int person, T value, Novelty novelty, String column) {
    CoursePeople people = context.people();
    Statement<T> stated = new Statement<>(Source.ROSTER, value);
    List<Statement<T>> known = statements.of(person, people);
    if (novelty == Novelty.REPEATED || (novelty == Novelty.NEW && known.contains(stated))) {
      return;
    }
    if (known.stream()
        .anyMatch(old -> old.source() == Source.CORRECTION && !old.value().equals(value))) {
      // Such a value may be everybody's, and older than the correction.
      if (!hadFiles.contains(person)
          && known.stream().noneMatch(old -> old.source() == Source.ROSTER)) {
        throw new CourseException(
            "%s: %s of %s differs from the one that you gave before their files; empty that cell, or first give it in a table without files"
                .formatted(roster.file(), column, people.student(person).nameWithIdentifier()));
      }
      statements.correct(person, null, people);
    }
    statements.addLast(person, stated, people);
  }

  /** A platform only postpones, so a worksheet from before an extension doesn't take it back. */
  private boolean isOutdatedExtension(int person, StatedDate due) {
    Instant stated = due.in(context.zone());
    return due.isExtension()
        && stated != null
        && context.facts().deadlines().of(person, context.people()).stream()
            .filter(known -> known.source() == Source.PLATFORM)
            .flatMap(known -> Stream.ofNullable(known.value().in(context.zone())))
            .anyMatch(stated::isBefore);
  }

  /** Applies a person's rows in a table that came without files. An empty cell withdraws. */
  void correct(int person, List<Student> rows) {
    RosterHistory history = context.history(roster);
    Optional<StatedDate> due = deadlineIn(rows);
    if ((due.isPresent() || has(RosterColumn.DUE))
        && history.ofDeadlines(rows) != Novelty.REPEATED) {
      context.facts().deadlines().correct(person, due.orElse(null), context.people());
    }
    Optional<Integer> days = freeDaysIn(rows);
    if ((days.isPresent() || has(RosterColumn.LATE_DAYS))
        && history.ofFreeDays(rows) != Novelty.REPEATED) {
      context.facts().freeDays().correct(person, days.orElse(null), context.people());
    }
    noticeKept(person, rows);
  }

  private boolean has(RosterColumn column) {
    return roster.givenColumns().contains(column);
  }

  private void noticeKept(int person, List<Student> rows) {
    CoursePeople people = context.people();
    CourseZone zone = context.zone();
    Consumer<String> notice =
        kept ->
            context.notice(
                RecordingNotice.Kind.DEADLINE_KEPT,
                people.student(person).nameWithIdentifier(),
                kept);
    Optional<StatedDate> due = deadlineIn(rows);
    if (has(RosterColumn.DUE)
        || due.filter(date -> date.instant() != null && !date.isExtension()).isPresent()) {
      context
          .facts()
          .deadlines()
          .effective(person, people)
          .map(statement -> statement.value().in(zone))
          .filter(kept -> !due.map(date -> date.in(zone)).equals(Optional.of(kept)))
          .map(zone::format)
          .ifPresent(notice);
    }
    freeDaysIn(rows)
        .flatMap(stated ->
            context
                .facts()
                .freeDays()
                .effective(person, people)
                .map(Statement::value)
                .filter(kept -> !kept.equals(stated)))
        .map(kept -> "late_days is " + kept)
        .ifPresent(notice);
  }

  private Optional<StatedDate> deadlineIn(List<Student> rows) {
    return ownRowsFirst(rows)
        .flatMap(row -> StatedDate.deadlineIn(row, context.zone()).stream())
        .findFirst();
  }

  private static Optional<Integer> freeDaysIn(List<Student> rows) {
    return ownRowsFirst(rows).flatMap(row -> Stream.ofNullable(row.lateDays())).findFirst();
  }

  private static Stream<Student> ownRowsFirst(List<Student> rows) {
    return rows.stream().sorted(Comparator.comparing(Student::namesOnlySubmission));
  }
}
