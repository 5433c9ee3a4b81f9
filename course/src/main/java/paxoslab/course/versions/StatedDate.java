package paxoslab.course.versions;

import java.time.Instant;
import java.time.LocalDateTime;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseZone;
import paxoslab.course.DateNotes;
import paxoslab.course.Student;
import paxoslab.course.StudentDetails;
import paxoslab.course.versions.Statement.Source;

/**
 * A submission time or a deadline. One of the first three components says when it is.
 *
 * @param local a platform's date and time without a zone, which are read in the course's
 * @param unreadable the location and text of an unreadable cell
 * @param isExtension true for a deadline that applies only if it is later than the course's
 */
record StatedDate(
    @Nullable Instant instant,
    @Nullable String local,
    @Nullable String unreadable,
    boolean isExtension) {

  static StatedDate at(Instant time) {
    return new StatedDate(time, null, null, /* isExtension= */ false);
  }

  static Optional<StatedDate> timeIn(StudentDetails source, CourseZone zone) {
    DateNotes notes = source.dateNotes();
    boolean lacksZone = notes.lacksZone() && !notes.platformTime().isEmpty();
    return of(
        source.submitted(),
        notes.unreadableTime(),
        lacksZone ? zone : null,
        /* isExtension= */ false);
  }

  static Optional<StatedDate> deadlineIn(Student row, CourseZone zone) {
    DateNotes notes = row.dateNotes();
    boolean lacksZone = notes.lacksZone() && notes.isExtension();
    return of(row.due(), notes.unreadableDue(), lacksZone ? zone : null, notes.isExtension());
  }

  private static Optional<StatedDate> of(
      @Nullable Instant date, String unreadable, @Nullable CourseZone readIn, boolean isExtension) {
    if (!unreadable.isEmpty()) {
      return Optional.of(new StatedDate(null, null, unreadable, isExtension));
    } else if (date == null || readIn == null) {
      return Optional.ofNullable(date)
          .map(instant -> new StatedDate(instant, null, null, isExtension));
    }
    String local = readIn.toLocalTime(date).toLocalDateTime().toString();
    return Optional.of(new StatedDate(null, local, null, isExtension));
  }

  /** This deadline as a statement of the staff, unless only a platform can have written it. */
  Statement<StatedDate> asDeadline(Source ofStaff) {
    return new Statement<>(isExtension || unreadable != null ? Source.PLATFORM : ofStaff, this);
  }

  /** Null if it is unreadable. */
  @Nullable Instant in(CourseZone zone) {
    return local == null ? instant : zone.toInstant(LocalDateTime.parse(local));
  }

  boolean isSameAs(StatedDate other, CourseZone zone) {
    return Objects.equals(in(zone), other.in(zone)) && Objects.equals(unreadable, other.unreadable);
  }
}
