package paxoslab.course.versions;

import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.DateNotes;
import paxoslab.course.RosterRow;

/**
 * A student's own deadline for a lab, as a roster gave it.
 *
 * @param student the index of the student's mention in the list of people
 * @param table the table's file name, if it is known
 * @param due null if the date is unreadable
 * @param notes whether it is a platform's extension, and the cell of an unreadable date
 * @param onlyFor usually null. If the deadline was meant for a later lab in the same submission,
 *     this is that submission's digest. The deadline then applies to this lab only if the
 *     submission is the student's first version of it, because one assignment may collect both labs
 */
record PersonalDeadline(
    int student,
    @Nullable String table,
    @Nullable Instant due,
    DateNotes notes,
    @Nullable String onlyFor) {
  static Optional<PersonalDeadline> statedIn(RosterRow row, int student, @Nullable String table) {
    DateNotes notes =
        new DateNotes(row.dateNotes().isExtension(), "", row.dateNotes().unreadableDue(), "");
    if (row.due() == null && notes.unreadableDue().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(new PersonalDeadline(student, table, row.due(), notes, null));
  }

  /**
   * The deadline that applies: an unreadable one, which puts the grade on hold, or else the latest.
   */
  static Optional<PersonalDeadline> latest(Stream<PersonalDeadline> deadlines) {
    return deadlines.max(
        Comparator.comparing(deadline -> Objects.requireNonNullElse(deadline.due, Instant.MAX)));
  }

  boolean isFromStaff() {
    return due != null && !notes.isExtension();
  }

  PersonalDeadline limitedTo(SubmittedVersion version) {
    return new PersonalDeadline(student, table, due, notes, version.upload());
  }

  PersonalDeadline copyFor(int otherStudent) {
    return new PersonalDeadline(otherStudent, table, due, notes, onlyFor);
  }

  boolean isBefore(PersonalDeadline other) {
    return due != null && other.due != null && due.isBefore(other.due);
  }
}
