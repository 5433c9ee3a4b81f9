package paxoslab.pipeline;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import paxoslab.course.CourseException;
import paxoslab.course.CourseZone;
import paxoslab.course.DateColumn;
import paxoslab.course.RosterColumn;
import paxoslab.course.RosterTable;
import paxoslab.course.RosterTable.Row;
import paxoslab.course.people.RosterFile;
import paxoslab.course.people.Worksheet;

/**
 * Rejects a table with a date that the grader would ignore, or whose zone it would have to guess.
 */
record RosterDatesCheck(CourseZone zone) {
  /** Blackboard's class list has this column, which is about no assignment. */
  private static final String LAST_ACCESS = "Last Access";

  void check(RosterFile roster) throws IOException {
    if (RosterFile.isGradescopeMetadata(roster.file())) {
      return;
    }
    Optional<Worksheet> sheet = Worksheet.read(roster.file());
    RosterTable table =
        sheet.isPresent()
            ? sheet.get().table()
            : RosterTable.read(roster.file(), RosterColumn::isKnownHeader);
    List<String> unknown = sheet.map(Worksheet::addedUnknownColumns).orElse(roster.unusedColumns());
    List<String> header = table.header();
    for (int column = 0; column < header.size(); column++) {
      String name = header.get(column);
      RosterColumn meaning = RosterColumn.forHeader(name).orElse(null);
      boolean isRepeated = meaning != null && meaning.indexIn(header) != column;
      boolean isUnknown = unknown.contains(name) && (meaning == null || isRepeated);
      // Moodle's own "Due date" is held until the course has a zone.
      boolean isDeadline =
          meaning == RosterColumn.DUE && (!roster.isFromMoodle() || name.equalsIgnoreCase("due"));
      for (Row row : table.rows()) {
        String cell = row.cells().get(column).strip();
        String location = "%s: the column \"%s\" has %s".formatted(table.location(row), name, cell);
        if (isUnknown && !name.equalsIgnoreCase(LAST_ACCESS)) {
          requireNoDate(cell, location);
        } else if (isDeadline || meaning == RosterColumn.SUBMITTED) {
          requireZone(cell, location);
        }
        if (isDeadline) {
          requireOffsetOfZone(cell, location);
        }
      }
    }
  }

  private static void requireNoDate(String cell, String location) {
    // A day without a time of day is readable only with one.
    if (Stream.of(cell, cell + " 23:59")
        .anyMatch(text ->
            DateColumn.parseWithOffset(text).isPresent()
                || !DateColumn.localReadings(text).isEmpty())) {
      throw new CourseException(
          location
              + ", but the grader doesn't use that column; make it the only one that is called due or submitted, or delete it. Give a platform's table as it was exported");
    }
  }

  private void requireZone(String cell, String location) {
    if (zone.zoneId() == null
        && DateColumn.parseWithOffset(cell).isEmpty()
        && !DateColumn.localReadings(cell).isEmpty()) {
      throw new CourseException(
          location
              + ", which has no time zone; add one to course.json, as in \"zone\": \"Europe/Berlin\", or write an offset, as in 2026-10-01T23:59+02:00");
    }
  }

  /** Programs write their times in UTC, which can't be an offset from the wrong season. */
  private void requireOffsetOfZone(String cell, String location) {
    DateColumn.parseWithOffset(cell)
        .filter(_ -> !cell.toUpperCase(Locale.ROOT).endsWith("Z"))
        .flatMap(zone::describeContradiction)
        .ifPresent(problem -> {
          throw new CourseException(location + ", but " + problem);
        });
  }
}
