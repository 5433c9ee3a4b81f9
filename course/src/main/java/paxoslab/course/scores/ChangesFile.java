package paxoslab.course.scores;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntPredicate;
import paxoslab.course.CourseException;
import paxoslab.course.CsvTable;
import paxoslab.course.RosterTable;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.results.ResultFolder;
import paxoslab.util.files.WholeFile;

/**
 * A lab's {@code changes.csv}, in which the staff adjust points. The grader only ever adds rows to
 * it.
 */
public final class ChangesFile {
  private static final List<String> COLUMNS = List.of("student", "points", "reason", "by");

  private final Path file;
  private final RosterTable table;
  private final CorrectedResults corrected;
  private final List<PointChange.Row> rows = new ArrayList<>();

  /** Reads and checks the file, which may be missing. */
  public ChangesFile(ResultFolder results) throws IOException {
    file = results.root().resolve(ResultFolder.CHANGES);
    corrected = new CorrectedResults(results);
    table =
        Files.isRegularFile(file)
            ? RosterTable.readHandEdited(
                results.fileToRead(ResultFolder.CHANGES),
                name -> COLUMNS.contains(normalizeColumn(name)))
            : new RosterTable(file.toString(), COLUMNS, List.of());
    RosterTable normalized = table.withHeader(ChangesFile::normalizeColumn);
    if (!normalized.header().containsAll(COLUMNS.subList(0, 3))) {
      throw new CourseException(file + ": the columns must be " + String.join(", ", COLUMNS));
    }
    for (RosterTable.Row row : table.rows()) {
      String location = table.location(row);
      PointChange change = parseChange(normalized, row, location + ": ");
      rows.add(corrected.row(normalized.cell(row, "student"), change, location));
    }
  }

  public List<PointChange.Row> rows() {
    return List.copyOf(rows);
  }

  /** True if a row belongs to no result yet. */
  public boolean hasNewRows() {
    return !rows.stream().allMatch(corrected::has);
  }

  /** See {@link CorrectedResults#check}. */
  public CorrectedResults.Checked check(List<Grade> grades, CoursePeople people, String lab) {
    return corrected.check(rows, grades, people, lab);
  }

  public void saveCorrectedResults() throws IOException {
    corrected.save(rows);
  }

  /** The rows that were added since the file was read. */
  private List<PointChange.Row> added() {
    return rows().subList(table.rows().size(), rows.size());
  }

  /**
   * Adds the rows from a merged results folder, except those whose student and reason are here
   * already, or that an earlier merge has brought.
   *
   * @return the rows that were left out although their points differ
   */
  public List<PointChange.Row> addAll(ChangesFile merged) {
    List<PointChange.Row> unmatched = new ArrayList<>(rows);
    List<PointChange.Row> conflicting = new ArrayList<>();
    for (PointChange.Row row :
        merged.rows.stream().filter(any -> !corrected.wasMerged(any)).toList()) {
      Optional<PointChange.Row> existing =
          unmatched.stream()
              .filter(other ->
                  other.student().equalsIgnoreCase(row.student())
                      && other.change().reason().equals(row.change().reason()))
              .findFirst();
      if (existing.isEmpty()) {
        rows.add(row);
        corrected.copy(row, merged.corrected);
      }
      existing.ifPresent(unmatched::remove);
      if (existing.isPresent()
          && !existing.get().change().signedPoints().equals(row.change().signedPoints())) {
        conflicting.add(row);
      } else {
        corrected.addMerged(row);
      }
    }
    return conflicting;
  }

  /** Creates the file, or writes it with the added rows. The staff's own columns stay. */
  public void save() throws IOException {
    saveCorrectedResults();
    if (Files.isRegularFile(file) && added().isEmpty()) {
      return;
    }
    // Nothing is escaped, because this file must read back a cell such as +15.
    IntPredicate trusted = _ -> true;
    CsvTable csv = new CsvTable().row(table.header(), trusted);
    table.rows().forEach(row -> csv.row(row.cells(), trusted));
    for (PointChange.Row row : added()) {
      csv.row(table.header().stream().map(column -> cell(row, column)).toList(), trusted);
    }
    WholeFile.writeDurably(file, csv.bytesForExcel());
  }

  private static String cell(PointChange.Row row, String column) {
    return switch (normalizeColumn(column)) {
      case "student" -> row.student();
      case "points" -> row.change().signedPoints().replace('\u2212', '-');
      case "reason" -> row.change().reason();
      case "by" -> row.change().by();
      default -> "";
    };
  }

  /** Normalizes a column name. The first column may also be called "submission". */
  private static String normalizeColumn(String column) {
    return column.strip().toLowerCase(Locale.ROOT).replace("submission", COLUMNS.getFirst());
  }

  private static PointChange parseChange(RosterTable table, RosterTable.Row row, String location) {
    String typedPoints = table.cell(row, "points");
    String reason = table.cell(row, "reason");
    String points = typedPoints.replace(',', '.').replace('\u2212', '-');
    boolean isExcuse = points.equalsIgnoreCase(PointChange.EXCUSED);
    if (table.cell(row, "student").isEmpty()) {
      throw new CourseException(location + "no student; write a name, an address or a login");
    } else if (!isExcuse && !points.matches("[+-]?\\d{1,6}(\\.\\d{1,2})?")) {
      throw new CourseException(
          location
              + "points is '"
              + typedPoints
              + "'; write the difference, such as +15 or -2.5, or excused");
    } else if (reason.isEmpty()) {
      throw new CourseException(location + "no reason; the student will read it");
    } else if (isExcuse) {
      return PointChange.excuse(reason, table.cell(row, "by"));
    } else if (reason.matches("\\d+") && !points.contains(".")) {
      // An unquoted "-2,5" spills into the reason. If "by" was left out, the row isn't too long.
      throw new CourseException(
          "%spoints is '%s' and reason is '%s'; write %s.%s if that is one number, and a reason in words"
              .formatted(location, points, reason, points, reason));
    }
    return new PointChange(new BigDecimal(points), reason, table.cell(row, "by"));
  }
}
