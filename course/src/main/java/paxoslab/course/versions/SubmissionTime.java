package paxoslab.course.versions;

import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseZone;
import paxoslab.course.DateNotes;
import paxoslab.course.StudentDetails;

/**
 * When a version was submitted, with the origin of that time and any correction by the staff.
 *
 * @param original the time that came with its files
 * @param unreadable the location and text of that time, if it couldn't be read
 * @param platformZone the course's time zone when a platform's time was read; null for a time from
 *     the staff
 * @param corrected the staff's correction
 * @param table the file name of the table in which the staff last stated the time
 */
record SubmissionTime(
    @Nullable Instant original,
    @Nullable String unreadable,
    @Nullable String platformZone,
    @Nullable Instant corrected,
    @Nullable String table) {
  static final SubmissionTime UNKNOWN = new SubmissionTime(null, null, null, null, null);

  /** The time in a row of a table, or in an entry of a download. */
  static SubmissionTime statedIn(StudentDetails row, @Nullable String table, CourseZone zone) {
    DateNotes notes = row.dateNotes();
    if (!notes.unreadableTime().isEmpty()) {
      return new SubmissionTime(null, notes.unreadableTime(), null, null, null);
    } else if (row.submitted() == null) {
      return UNKNOWN;
    } else if (notes.platformTime().isEmpty()) {
      return new SubmissionTime(row.submitted(), null, null, null, table);
    }
    return fromPlatform(row.submitted(), zone);
  }

  static SubmissionTime fromPlatform(Instant time, CourseZone zone) {
    return new SubmissionTime(time, null, Objects.toString(zone.zoneId(), "unnamed"), null, null);
  }

  /** The time that counts. */
  @Nullable Instant value() {
    return corrected == null ? original : corrected;
  }

  boolean isKnown() {
    return value() != null;
  }

  boolean isUnreadable() {
    return !isKnown() && unreadable != null;
  }

  boolean isFromStaff() {
    return corrected != null || (original != null && platformZone == null);
  }

  /** True if both describe the same upload, before or after a correction. */
  boolean matches(SubmissionTime other) {
    return isKnown()
        && (Objects.equals(value(), other.value())
            || (original != null && original.equals(other.original)));
  }

  SubmissionTime orElse(SubmissionTime fallback) {
    return isKnown() || isUnreadable() ? this : fallback;
  }

  SubmissionTime correctedTo(SubmissionTime staffTime) {
    if (!isKnown()) {
      return staffTime;
    }
    Instant correction = Objects.equals(original, staffTime.value()) ? null : staffTime.value();
    return new SubmissionTime(original, unreadable, platformZone, correction, staffTime.table);
  }

  /**
   * This time without anything that the staff wrote, for when they empty the cell in their table.
   */
  SubmissionTime withoutStaffTime() {
    return new SubmissionTime(
        platformZone == null ? null : original, unreadable, platformZone, null, null);
  }

  /** Drops a correction that turns out to be the time of the student's next upload. */
  SubmissionTime withoutTimeOf(SubmissionTime next) {
    boolean wasMistaken =
        original != null
            && corrected != null
            && corrected.isAfter(original)
            && corrected.equals(next.value());
    return wasMistaken ? new SubmissionTime(original, unreadable, platformZone, null, null) : this;
  }
}
