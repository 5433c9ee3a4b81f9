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
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseException;
import paxoslab.course.CourseZone;
import paxoslab.course.DateColumn;
import paxoslab.course.DateNotes;
import paxoslab.course.RosterColumn;
import paxoslab.course.RosterTable;
import paxoslab.course.RosterTable.Row;
import paxoslab.course.Student;
import paxoslab.util.TextDecoder;

/**
 * The parsed content of the file given with {@code --roster}. {@link #read} accepts three kinds of
 * file: a grade table exported from Moodle or Canvas (see {@link Worksheet}), Gradescope's JSON
 * metadata for one submission, and a CSV table that the staff wrote, such as
 *
 * <pre>
 * submission,name,due
 * team7,Jane Doe,2026-10-03T23:59:00+02:00
 * team7,Ray Roe,
 * </pre>
 *
 * @param rows the students; several may share a submission
 * @param unusedColumns the names of the columns that were ignored
 * @param givenColumns the recognized columns of a table that the staff wrote. An empty cell in one
 *     of them is deliberate, and can clear an earlier value. The set is empty for the other kinds
 *     of file
 * @param hasStaffTimes true if it has the column {@code submitted}, which the staff may also add to
 *     a worksheet
 */
public record RosterFile(
    Path file,
    List<RosterEntry> rows,
    List<String> unusedColumns,
    Set<RosterColumn> givenColumns,
    Source source,
    boolean hasStaffTimes) {
  private static final List<RosterColumn> DATE_COLUMNS =
      List.of(RosterColumn.SUBMITTED, RosterColumn.DUE, RosterColumn.LATE_DAYS);

  /** The origin of a table, which determines how long its ids stay valid. */
  enum Source {
    /** The staff, who may have copied the ids from anywhere. */
    STAFF,
    /** Moodle, whose student numbers, groups and times apply to one assignment only. */
    MOODLE,
    /** Canvas or Gradescope, which keep a student's id for the whole term. */
    PLATFORM_WITH_STABLE_IDS
  }

  public boolean isFromMoodle() {
    return source == Source.MOODLE;
  }

  /**
   * True for the staff's own table of dates, which may list only the students whose dates change.
   */
  public boolean mayBePartial() {
    return DATE_COLUMNS.stream().anyMatch(givenColumns::contains);
  }

  public boolean isFromPlatform() {
    return source != Source.STAFF;
  }

  /** True for the staff's own table with a column for submissions or groups. */
  public boolean listsTeams() {
    return givenColumns.contains(RosterColumn.SUBMISSION)
        || givenColumns.contains(RosterColumn.GROUP);
  }

  /** True for a row that only gives the dates of a submission, and so is no student. */
  public boolean isAboutTeam(RosterEntry row) {
    return mayBePartial() && row.student().namesOnlySubmission();
  }

  public RosterFile withRows(UnaryOperator<Student> change) {
    List<RosterEntry> changed =
        rows.stream()
            .map(row -> new RosterEntry(change.apply(row.student()), row.groups()))
            .toList();
    return new RosterFile(file, changed, unusedColumns, givenColumns, source, hasStaffTimes);
  }

  /** A roster with only students, and no information about columns or groups. */
  public static RosterFile of(List<Student> students) {
    List<RosterEntry> rows =
        students.stream().map(student -> new RosterEntry(student, List.of())).toList();
    return new RosterFile(Path.of(""), rows, List.of(), Set.of(), Source.STAFF, false);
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
    if (isGradescopeMetadata(file)) {
      return readGradescopeMetadata(file, Set.copyOf(submissions));
    }
    RosterTable table = Roster.readTable(file);
    Optional<Worksheet> worksheet = Worksheet.recognize(table);
    if (worksheet.isPresent()) {
      return fromWorksheet(worksheet.get(), zone);
    }
    CanvasLayout.rejectIncompleteGradebook(table);
    RosterFile roster = fromStaffTable(table, zone);
    requireOneRowEach(table, roster.rows);
    roster.rows.removeIf(row -> isTotalRow(row.student()));
    return roster;
  }

  public static boolean isGradescopeMetadata(Path file) {
    return file.toString().endsWith(".json");
  }

  /** The roster in a platform's worksheet. */
  public static RosterFile fromWorksheet(Worksheet sheet, CourseZone zone) {
    Source source = sheet.isFromMoodle() ? Source.MOODLE : Source.PLATFORM_WITH_STABLE_IDS;
    return new RosterFile(
        Path.of(sheet.table().file()),
        sheet.rosterEntries(zone),
        List.of(),
        Set.of(),
        source,
        RosterColumn.SUBMITTED.indexIn(sheet.table().header()) >= 0);
  }

  /** Parses a table whose headers are those of {@link RosterColumn}. */
  static RosterFile fromStaffTable(RosterTable table, CourseZone zone) {
    Set<RosterColumn> columns = EnumSet.noneOf(RosterColumn.class);
    List<String> unused = new ArrayList<>();
    for (String name : table.header()) {
      // Of two columns with the same meaning, the first is used.
      boolean isUsed = RosterColumn.forHeader(name).filter(columns::add).isPresent();
      if (!isUsed && !name.isBlank()) {
        unused.add(name);
      }
    }
    if (columns.isEmpty()) {
      throw new CourseException(
          ("%s: no row names the columns; write \"submission,name,id\" above them, or give the"
                  + " platform's own export")
              .formatted(table.file()));
    }
    RosterTable byMeaning =
        table.withHeader(name -> RosterColumn.forHeader(name).map(Enum::name).orElse(""));
    List<RosterEntry> students = new ArrayList<>();
    for (Row row : table.rows()) {
      Function<RosterColumn, String> cells = column -> byMeaning.cell(row, column.name());
      String group = cells.apply(RosterColumn.GROUP);
      Student student = parseStudent(cells, columns, table.location(row) + ": ", zone);
      boolean namesOnlyGroup =
          student.namesOnlySubmission() && cells.apply(RosterColumn.SUBMISSION).isEmpty();
      students.add(
          new RosterEntry(student, group.isEmpty() || namesOnlyGroup ? List.of() : List.of(group)));
    }
    return new RosterFile(
        Path.of(table.file()),
        students,
        unused,
        columns,
        Source.STAFF,
        columns.contains(RosterColumn.SUBMITTED));
  }

  /** True for a row of totals that someone added in a spreadsheet. */
  private static boolean isTotalRow(Student row) {
    return row.email().isEmpty() && row.name().matches("(?i)(total|sum):?");
  }

  /**
   * Rejects duplicate rows, which would give a student two scores, perhaps with different dates.
   */
  private static void requireOneRowEach(RosterTable table, List<RosterEntry> rows) {
    // A temporary list of people finds the rows that describe the same person.
    List<Integer> people =
        new CoursePeople().addPeople(rows.stream().map(RosterEntry::student).toList());
    record PersonAndSubmission(int person, String submission) {}
    Map<PersonAndSubmission, Integer> firstRows = new HashMap<>();
    for (int i = 0; i < rows.size(); i++) {
      Student student = rows.get(i).student();
      Integer earlierRow =
          firstRows.putIfAbsent(new PersonAndSubmission(people.get(i), student.submission()), i);
      if (earlierRow != null && !student.submission().isEmpty()) {
        throw new CourseException(
            "%s: %s appears twice, also in line %d; leave one row out"
                .formatted(
                    table.location(table.rows().get(i)),
                    student.name(),
                    table.rows().get(earlierRow).line()));
      }
    }
  }

  private static Student parseStudent(
      Function<RosterColumn, String> cells,
      Set<RosterColumn> columns,
      String location,
      CourseZone zone) {
    // Brightspace prefixes "#" to values that a spreadsheet must not treat as numbers.
    Function<RosterColumn, String> identifiers =
        column -> Roster.parseId(cells.apply(column).replaceFirst("^#", ""), location);
    String submission = Roster.requireUnrounded(cells.apply(RosterColumn.SUBMISSION), location);
    String firstAndLastName =
        cells.apply(RosterColumn.FIRST_NAME) + " " + cells.apply(RosterColumn.LAST_NAME);
    String name =
        cells.apply(RosterColumn.NAME).isEmpty()
            ? firstAndLastName.strip()
            : cells.apply(RosterColumn.NAME);
    String id = identifiers.apply(RosterColumn.ID);
    String email = cells.apply(RosterColumn.EMAIL);
    if (email.isEmpty() && id.contains("@")) {
      // GitHub Classroom's "identifier" is whatever the teacher typed, which may be an email.
      email = id;
      id = "";
    }
    String sisId = identifiers.apply(RosterColumn.SIS_ID);
    String login = identifiers.apply(RosterColumn.LOGIN);
    if ((submission + name + email + login + id + sisId).isEmpty()
        && DATE_COLUMNS.stream().anyMatch(columns::contains)) {
      submission = cells.apply(RosterColumn.GROUP);
    }
    String shownName =
        Stream.of(name, submission, email, login, id, sisId)
            .filter(text -> !text.isEmpty())
            .findFirst()
            .orElseThrow(() ->
                new CourseException(
                    location + "no submission and no name; write one, or delete the row"));
    return Student.undated(
            submission, shownName, email, id, sisId, login, cells.apply(RosterColumn.SECTION))
        .withDetails(
            parseTime(cells.apply(RosterColumn.SUBMITTED), location + "submitted", zone),
            parseTime(cells.apply(RosterColumn.DUE), location + "due", zone),
            parseLateDays(cells.apply(RosterColumn.LATE_DAYS), location),
            cells.apply(RosterColumn.REPLY_TO),
            DateNotes.NONE);
  }

  /**
   * Parses a number of free late days, which a spreadsheet may write as 2.0; null for an empty
   * cell.
   */
  static @Nullable Integer parseLateDays(String cell, String location) {
    String days = cell.replaceFirst("^(\\d+)[.,]0+$", "$1");
    if (!days.matches("\\d{0,4}")) {
      throw new CourseException(location + "late_days is '" + days + "', not a whole number");
    }
    return days.isEmpty() ? null : Integer.valueOf(days);
  }

  /** Parses a time; null for an empty cell. An error message begins with {@code location}. */
  static @Nullable Instant parseTime(String text, String location, CourseZone zone) {
    if (text.isEmpty()) {
      return null;
    }
    return DateColumn.parseTime(text, zone)
        .orElseThrow(() ->
            new CourseException(
                "%s is '%s'%s, as in 2026-10-01 23:59"
                    .formatted(
                        location,
                        text,
                        DateColumn.describeAmbiguity(text)
                            .map(problem -> ", which is " + problem + "; write the year first")
                            .orElse("; write the date and the time of day"))));
  }

  private static RosterFile readGradescopeMetadata(Path file, Set<String> submissions)
      throws IOException {
    if (submissions.size() != 1) {
      throw new CourseException(
          "%s: metadata describes one submission, but there are %d; give a .csv with a row for each"
              .formatted(file, submissions.size()));
    }
    try {
      JsonObject metadata = JsonParser.parseString(TextDecoder.read(file)).getAsJsonObject();
      String submission = submissions.iterator().next();
      Instant submitted =
          parseTime(
              text(metadata, "created_at"), file + ": created_at", CourseZone.MACHINE_DEFAULT);
      Instant due = latestDueDate(metadata, file);
      List<RosterEntry> students = new ArrayList<>();
      for (JsonObject user : users(metadata)) {
        String name = text(user, "name").isEmpty() ? submission : text(user, "name");
        String email = text(user, "email");
        String id = text(user, "id");
        Student student =
            Student.of(submission, name, email)
                .withId(id)
                .withDates(submitted, due, DateNotes.NONE);
        students.add(new RosterEntry(student, /* groups= */ List.of()));
      }
      return new RosterFile(
          file, students, List.of(), Set.of(), Source.PLATFORM_WITH_STABLE_IDS, false);
    } catch (JsonParseException | IllegalStateException | ClassCastException e) {
      throw new CourseException(file + ": not metadata from Gradescope: " + e.getMessage());
    }
  }

  /**
   * Each user's own due date includes their extension. A group gets one score, so the latest
   * applies.
   */
  private static @Nullable Instant latestDueDate(JsonObject metadata, Path file) {
    return users(metadata).stream()
        .map(user -> dueDate(user).isEmpty() ? dueDate(metadata) : dueDate(user))
        .flatMap(date ->
            Stream.ofNullable(parseTime(date, file + ": due_date", CourseZone.MACHINE_DEFAULT)))
        .max(Comparator.naturalOrder())
        .orElse(null);
  }

  private static String dueDate(JsonObject json) {
    return json.get("assignment") instanceof JsonObject dates ? text(dates, "due_date") : "";
  }

  /** The submitters, or a single user without fields if the metadata lists none. */
  private static List<JsonObject> users(JsonObject metadata) {
    return metadata.get("users") instanceof JsonArray users && !users.isEmpty()
        ? users.asList().stream().map(JsonElement::getAsJsonObject).toList()
        : List.of(new JsonObject());
  }

  private static String text(JsonObject json, String field) {
    JsonElement value = json.get(field);
    return value == null || value.isJsonNull() ? "" : value.getAsString();
  }
}
