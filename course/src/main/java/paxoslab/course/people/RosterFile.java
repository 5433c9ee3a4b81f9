package paxoslab.course.people;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseException;
import paxoslab.course.CourseZone;
import paxoslab.course.DateColumn;
import paxoslab.course.RosterColumn;
import paxoslab.course.RosterTable;
import paxoslab.course.RosterTable.Row;
import paxoslab.course.Student;
import paxoslab.intake.DecodedText;

/**
 * Parses the file that the user named as the roster: a CSV table, a learning platform's export, or
 * Gradescope's metadata for one submission. Several students may share a submission.
 *
 * @param unused the names of unrecognized columns
 * @param givenColumns the recognized columns, in which an empty cell is deliberate
 */
public record RosterFile(
    List<RosterEntry> rows, List<String> unused, Set<RosterColumn> givenColumns, Source source) {
  /** The origin of a table, which determines how long its ids stay valid. */
  enum Source {
    /** The staff, who may have copied numbers from anywhere. */
    STAFF,
    /** Moodle, whose student numbers, groups and times apply to one assignment only. */
    MOODLE,
    /** A platform that keeps its numbers for the whole term. */
    LASTING
  }

  public boolean isMoodles() {
    return source == Source.MOODLE;
  }

  /**
   * True for the staff's own table of dates, which may list only the students whose dates change.
   */
  boolean mayBePartial() {
    return Stream.of(RosterColumn.SUBMITTED, RosterColumn.DUE, RosterColumn.LATE_DAYS)
        .anyMatch(givenColumns::contains);
  }

  /** A roster with only students, and no information about columns or groups. */
  static RosterFile of(List<Student> students) {
    List<RosterEntry> rows = students.stream().map(one -> new RosterEntry(one, List.of())).toList();
    return new RosterFile(rows, List.of(), Set.of(), Source.STAFF);
  }

  /**
   * Reads a roster.
   *
   * @param file a CSV file with a header row, or Gradescope's {@code submission_metadata.json}
   * @param submissions the names of all submissions; Gradescope's metadata requires exactly one
   * @param zone the zone of times that are written without one
   * @throws CourseException if the file is invalid; the message names the line
   */
  public static RosterFile read(Path file, Collection<String> submissions, CourseZone zone)
      throws IOException {
    if (!Files.isRegularFile(file)) {
      throw new CourseException(file + ": no such roster");
    }
    if (file.toString().endsWith(".json")) {
      return metadata(file, Set.copyOf(submissions));
    }
    RosterTable table = Roster.table(file);
    Optional<Worksheet> worksheet = Worksheet.of(table);
    if (worksheet.isPresent()) {
      return of(worksheet.get(), zone);
    }
    RosterFile roster = own(table, zone);
    requireOneRowEach(table, roster.rows);
    roster.rows.removeIf(row -> isSum(row.student()));
    return roster;
  }

  /** The roster in a platform's worksheet. */
  static RosterFile of(Worksheet sheet, CourseZone zone) {
    Source source = sheet.isMoodles() ? Source.MOODLE : Source.LASTING;
    return new RosterFile(sheet.students(zone), List.of(), Set.of(), source);
  }

  /** A note on the file's guessed encoding if that may have garbled names; otherwise empty. */
  public static String encodingNote(Path file) throws IOException {
    return DecodedText.of(Files.readAllBytes(file)).doubt();
  }

  static RosterFile own(RosterTable table, CourseZone zone) {
    Map<RosterColumn, Integer> columns = new EnumMap<>(RosterColumn.class);
    List<String> unused = new ArrayList<>();
    for (int i = 0; i < table.header().size(); i++) {
      String name = table.header().get(i);
      Optional<RosterColumn> column = RosterColumn.named(name);
      if (column.isPresent() && !columns.containsKey(column.get())) {
        columns.put(column.get(), i);
      } else if (!name.isBlank()) {
        unused.add(name);
      }
    }
    if (columns.isEmpty()) {
      throw new CourseException(
          ("%s: no row names the columns; write \"submission,name,id\" above them, or give the"
                  + " platform's own export")
              .formatted(table.file()));
    }
    List<RosterEntry> students = new ArrayList<>();
    for (Row row : table.rows()) {
      String place = table.file() + ":" + row.line() + ": ";
      String group = cell(row, columns, RosterColumn.GROUP);
      students.add(
          new RosterEntry(
              student(row, columns, place, zone), group.isEmpty() ? List.of() : List.of(group)));
    }
    return new RosterFile(students, unused, columns.keySet(), Source.STAFF);
  }

  private static boolean isSum(Student row) {
    return row.email().isEmpty() && row.name().matches("(?i)(total|sum):?");
  }

  /**
   * Rejects duplicate rows, which would give a student two scores, perhaps with different dates.
   */
  private static void requireOneRowEach(RosterTable table, List<RosterEntry> rows) {
    List<Integer> who = new CoursePeople().people(rows.stream().map(RosterEntry::student).toList());
    Map<List<Object>, Integer> seen = new HashMap<>();
    for (int i = 0; i < rows.size(); i++) {
      Student student = rows.get(i).student();
      Integer other = seen.putIfAbsent(List.of(who.get(i), student.submission()), i);
      if (other != null && !student.submission().isEmpty()) {
        throw new CourseException(
            "%s:%d: %s appears twice, also in line %d; leave one row out"
                .formatted(
                    table.file(),
                    table.rows().get(i).line(),
                    student.name(),
                    table.rows().get(other).line()));
      }
    }
  }

  private static String cell(Row row, Map<RosterColumn, Integer> columns, RosterColumn column) {
    Integer index = columns.get(column);
    return index == null ? "" : row.cells().get(index).strip();
  }

  private static Student student(
      Row row, Map<RosterColumn, Integer> columns, String place, CourseZone zone) {
    Function<RosterColumn, String> cells = column -> cell(row, columns, column);
    // Brightspace prefixes "#" to values that a spreadsheet must not treat as numbers.
    Function<RosterColumn, String> keys =
        column -> Roster.number(cells.apply(column).replaceFirst("^#", ""), place);
    String submission = Roster.number(cells.apply(RosterColumn.SUBMISSION), place);
    String both = cells.apply(RosterColumn.FIRST_NAME) + " " + cells.apply(RosterColumn.LAST_NAME);
    String name =
        cells.apply(RosterColumn.NAME).isEmpty() ? both.strip() : cells.apply(RosterColumn.NAME);
    String id = keys.apply(RosterColumn.ID);
    String email = cells.apply(RosterColumn.EMAIL);
    if (email.isEmpty() && id.contains("@")) {
      // GitHub Classroom's "identifier" is whatever the teacher typed, which may be an email.
      email = id;
      id = "";
    }
    String sisId = keys.apply(RosterColumn.SIS_ID);
    String login = keys.apply(RosterColumn.LOGIN);
    String known =
        Stream.of(name, submission, email, login, id, sisId)
            .filter(text -> !text.isEmpty())
            .findFirst()
            .orElseThrow(
                () ->
                    new CourseException(
                        place + "no submission and no name; write the submission's name"));
    return new Student(
        submission,
        known,
        email,
        id,
        sisId,
        login,
        cells.apply(RosterColumn.SECTION),
        instant(cells.apply(RosterColumn.SUBMITTED), place + "submitted", zone),
        instant(cells.apply(RosterColumn.DUE), place + "due", zone),
        lateDays(cells.apply(RosterColumn.LATE_DAYS), place),
        cells.apply(RosterColumn.REPLY_TO));
  }

  static @Nullable Integer lateDays(String cell, String place) {
    String days = cell.replaceFirst("^(\\d+)[.,]0+$", "$1");
    if (!days.matches("\\d{0,4}")) {
      throw new CourseException(place + "late_days is '" + days + "', not a whole number");
    }
    return days.isEmpty() ? null : Integer.valueOf(days);
  }

  static @Nullable Instant instant(String text, String place, CourseZone zone) {
    if (text.isEmpty()) {
      return null;
    }
    return DateColumn.in(text, zone)
        .orElseThrow(
            () ->
                new CourseException(
                    "%s is '%s'; write it with its offset, as in 2026-10-01T23:59:00+02:00"
                        .formatted(place, text)));
  }

  private static RosterFile metadata(Path file, Set<String> submissions) throws IOException {
    if (submissions.size() != 1) {
      throw new CourseException(
          "%s: metadata describes one submission, but there are %d; give a .csv with a row for each"
              .formatted(file, submissions.size()));
    }
    try {
      JsonObject all = JsonParser.parseString(Files.readString(file)).getAsJsonObject();
      String submission = submissions.iterator().next();
      Instant submitted = instant(text(all, "created_at"), file + ": created_at", CourseZone.HERE);
      // A student's own date includes their extension. A group gets one score, so use its latest.
      Instant due =
          users(all).stream()
              .map(user -> dueDate(user).isEmpty() ? dueDate(all) : dueDate(user))
              .flatMap(
                  date -> Stream.ofNullable(instant(date, file + ": due_date", CourseZone.HERE)))
              .max(Comparator.naturalOrder())
              .orElse(null);
      List<RosterEntry> students = new ArrayList<>();
      for (JsonObject user : users(all)) {
        String name = text(user, "name").isEmpty() ? submission : text(user, "name");
        String email = text(user, "email");
        String id = text(user, "id");
        students.add(
            new RosterEntry(
                new Student(submission, name, email, id, "", "", "", submitted, due, null, ""),
                List.of()));
      }
      return new RosterFile(students, List.of(), Set.of(), Source.LASTING);
    } catch (JsonParseException | IllegalStateException | ClassCastException e) {
      throw new CourseException(file + ": not metadata from Gradescope: " + e.getMessage());
    }
  }

  private static String dueDate(JsonObject json) {
    return json.get("assignment") instanceof JsonObject dates ? text(dates, "due_date") : "";
  }

  private static List<JsonObject> users(JsonObject all) {
    return all.get("users") instanceof JsonArray users && !users.isEmpty()
        ? users.asList().stream().map(JsonElement::getAsJsonObject).toList()
        : List.of(new JsonObject());
  }

  private static String text(JsonObject json, String field) {
    JsonElement value = json.get(field);
    return value == null || value.isJsonNull() ? "" : value.getAsString();
  }
}
