package paxoslab.course.download;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.course.CourseZone;
import paxoslab.course.DateColumn;
import paxoslab.course.DateNotes;
import paxoslab.course.DownloadEntry;
import paxoslab.course.RosterColumn;
import paxoslab.course.RosterTable;
import paxoslab.course.RosterTable.Row;
import paxoslab.util.TextDecoder;

/**
 * Reads names, groups and times from a Sakai download. Each submission has small files with its
 * time and, for a group, its members. An optional table repeats both. Its headings are in the
 * site's language, but the order of its first columns is fixed.
 *
 * @param table has no rows if the download has no table
 * @see <a
 *     href="https://github.com/sakaiproject/sakai/blob/master/assignment/impl/src/java/org/sakaiproject/assignment/impl/AssignmentServiceImpl.java">zipSubmissions
 *     and zipGroupSubmissions</a>
 */
record SakaiFiles(RosterTable table, CourseZone zone) {
  static final String TABLE = "grades.csv";

  private static final String TIME_FILE = "timestamp.txt";
  private static final String MEMBERS_FILE = "members.txt";
  private static final int MAX_BYTES = 100_000;

  // A student's columns are display id, id, last name and first name. A group's are title, id and
  // members.
  private static final int ID_COLUMN = 1;
  private static final int NAMES_COLUMN = 2;

  /** The id at the end of a folder's name. */
  private static final Pattern IN_BRACKETS = Pattern.compile(".*\\((.*)\\)", Pattern.DOTALL);

  /** Sakai writes non-ASCII letters as HTML character references. */
  private static final Pattern CHARACTER = Pattern.compile("&#(\\d{1,5});");

  static SakaiFiles read(Download download, CourseZone zone) throws IOException {
    if (download.isDirectory(TABLE)) {
      return new SakaiFiles(new RosterTable(TABLE, List.of(), List.of()), zone);
    }
    byte[] bytes = download.file(TABLE).bytes(Integer.MAX_VALUE);
    return new SakaiFiles(RosterTable.read(TABLE, bytes, RosterColumn::isKnownHeader), zone);
  }

  /**
   * The students who made a submission.
   *
   * @param fromFolderName the student or group from the folder's name
   * @param files the submission's files, by relative path
   */
  List<DownloadEntry> students(DownloadEntry fromFolderName, Map<String, Download.Content> files)
      throws IOException {
    boolean isGroup = fromFolderName.login().isEmpty();
    String id =
        isGroup
            ? IN_BRACKETS.matcher(fromFolderName.submission()).replaceFirst("$1")
            : fromFolderName.login();
    Optional<Row> row =
        table.rows().stream()
            .filter(candidate ->
                candidate.cells().size() > NAMES_COLUMN
                    && cell(candidate, ID_COLUMN).equalsIgnoreCase(id))
            .findFirst();
    List<DownloadEntry> students =
        isGroup
            ? members(fromFolderName, readText(files, MEMBERS_FILE), row)
            : List.of(
                row.map(found -> withIdsFromRow(fromFolderName, found)).orElse(fromFolderName));
    String timeInFile = readText(files, TIME_FILE);
    int column = timeColumn();
    String timeInTable = column < 0 ? "" : row.map(found -> cell(found, column)).orElse("");
    if (timeInTable.isEmpty() && timeInFile.isEmpty()) {
      return students;
    }
    // The staff may have corrected the table, so its time wins. An unreadable time puts the grade
    // on hold.
    String text = timeInTable.isEmpty() ? timeInFile : timeInTable;
    Instant time = DateColumn.parseTime(text, zone).orElse(null);
    boolean lacksZone = DateColumn.parseWithOffset(text).isEmpty();
    String location =
        timeInTable.isEmpty()
            ? "%s/%s: \"%s\"".formatted(fromFolderName.submission(), TIME_FILE, timeInFile)
            : DateNotes.describeCell(table, row.orElseThrow(), column);
    return students.stream()
        .map(student -> student.withPlatformTime(time, location, lacksZone))
        .toList();
  }

  /** The column with the times, by its English name or by its content; -1 if there is none. */
  private int timeColumn() {
    int namedColumn = RosterColumn.SUBMITTED.indexIn(table.header());
    if (namedColumn >= 0) {
      return namedColumn;
    }
    return IntStream.range(NAMES_COLUMN + 1, table.header().size())
        .filter(column ->
            table.rows().stream()
                .anyMatch(row -> DateColumn.parseWithOffset(cell(row, column)).isPresent()))
        .findFirst()
        .orElse(-1);
  }

  private static DownloadEntry withIdsFromRow(DownloadEntry student, Row row) {
    return DownloadFormat.student(
        student.submission(), student.name(), cell(row, ID_COLUMN), cell(row, 0), "");
  }

  /**
   * A group's members. The file has logins ({@code Doe, Jane(jdoe); Roe, Ray(rroe)}), so it is
   * preferred to the table, which has only names.
   */
  private static List<DownloadEntry> members(
      DownloadEntry group, String membersText, Optional<Row> row) {
    Matcher encoded = CHARACTER.matcher(membersText);
    String decoded =
        encoded.replaceAll(reference ->
            Matcher.quoteReplacement(Character.toString(Integer.parseInt(reference.group(1)))));
    String memberList =
        decoded.isEmpty() ? row.map(found -> cell(found, NAMES_COLUMN)).orElse("") : decoded;
    List<DownloadEntry> members = new ArrayList<>();
    for (String member : Stream.of(memberList.split(";")).map(String::strip).toList()) {
      Optional<DownloadEntry> parsed =
          DownloadFormat.SAKAI.parse(member).map(DownloadFormat.ParsedEntry::student);
      String name = parsed.map(DownloadEntry::name).orElse(member);
      String login = parsed.map(DownloadEntry::login).orElse("");
      if (!member.isEmpty()) {
        members.add(DownloadFormat.student(group.submission(), name, "", login, ""));
      }
    }
    return members.isEmpty() ? List.of(group) : members;
  }

  private static String cell(Row row, int column) {
    return row.cells().get(column).strip();
  }

  private static String readText(Map<String, Download.Content> files, String name)
      throws IOException {
    Download.Content file = files.get(name);
    return file == null ? "" : TextDecoder.decode(file.bytes(MAX_BYTES)).strip();
  }
}
