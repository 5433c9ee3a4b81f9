package paxoslab.pipeline;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import paxoslab.course.CourseException;
import paxoslab.course.DateColumn;
import paxoslab.course.DownloadEntry;
import paxoslab.course.RosterColumn;
import paxoslab.course.RosterTable;
import paxoslab.course.people.RosterFile;
import paxoslab.course.versions.Delivery;
import paxoslab.migration.WaitingDates;

/** Rejects a command that would ignore a date which may be an extension. */
record LostDatesCheck(Course course, Delivery delivery) {
  /** A platform's class list has this many unknown columns, and may have any dates among them. */
  private static final int MIN_PLATFORM_COLUMNS = 4;

  void check(List<RosterFile> rosters) throws IOException {
    requireNoneWaiting();
    for (RosterFile roster : rosters) {
      requireNoneUnused(roster);
    }
  }

  /** Names the columns that the grader doesn't know. */
  void reportUnusedColumns(RosterFile roster, PipelineListener listener) {
    String name = listener.named(roster.file());
    if (!roster.unusedColumns().isEmpty()) {
      listener.note(name + ": not used: " + String.join(", ", roster.unusedColumns()));
    }
    if (roster.unusedColumns().size() >= MIN_PLATFORM_COLUMNS && isFromMoodle()) {
      listener.warn(
          name + " isn't filled in; if it is Moodle's worksheet, give it as it was exported");
    }
  }

  /** With Moodle's files, a table with many unknown columns may be an edited worksheet. */
  private boolean isFromMoodle() {
    return delivery.students().stream().anyMatch(DownloadEntry::isFromMoodle);
  }

  /** Throws if files come while the extensions that an earlier release kept for them are unused. */
  private void requireNoneWaiting() throws IOException {
    Path file = course.results().root().resolve(WaitingDates.FILE);
    if (delivery.hasFiles() && WaitingDates.hasExtensions(file)) {
      throw new CourseException(
          file
              + " has dates that waited for files; move it out of that folder, and give each row as --roster with its lab's download");
    }
  }

  /** Throws if an unknown column has a date after a deadline that has a penalty. */
  private void requireNoneUnused(RosterFile roster) throws IOException {
    List<String> unused = roster.unusedColumns();
    if (unused.isEmpty() || (unused.size() >= MIN_PLATFORM_COLUMNS && !isFromMoodle())) {
      return;
    }
    RosterTable table = RosterTable.read(roster.file(), RosterColumn::isKnownHeader);
    for (String column : unused) {
      for (RosterTable.Row row : table.rows()) {
        String cell = table.cell(row, column);
        // A day without a time of day is readable only with one.
        if (Stream.of(cell, cell + " 23:59")
            .flatMap(text -> DateColumn.parseTime(text, course.rubric().zone()).stream())
            .anyMatch(this::isLate)) {
          throw new CourseException(
              "%s:%d: the unknown column \"%s\" has the date %s; call it due or submitted, delete it, or give Moodle's worksheet as it was exported"
                  .formatted(roster.file(), row.line(), column, cell));
        }
      }
    }
  }

  private boolean isLate(Instant time) {
    return course.labs().stream()
        .filter(lab -> lab.isChosen() && lab.rubric().late().hasPenalty())
        .flatMap(lab -> Stream.ofNullable(lab.rubric().due()))
        .anyMatch(time::isAfter);
  }
}
