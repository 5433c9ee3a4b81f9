package paxoslab.gradebook;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import paxoslab.course.CsvTable;
import paxoslab.course.RosterTable.Row;
import paxoslab.course.people.Worksheet;
import paxoslab.course.scores.Grade;

/**
 * Fills grades into a learning platform's worksheet. Everything else stays as exported, because the
 * platform finds its columns by name.
 *
 * @param entries keyed by the student's id in the worksheet
 */
record FilledWorksheet(Worksheet sheet, Map<String, Entry> entries) {
  /**
   * One grade to fill in.
   *
   * @param maxPoints the maximum points
   * @param comment the feedback for the student, used if the worksheet has a column for it
   */
  record Entry(BigDecimal score, BigDecimal maxPoints, String comment) {}

  static FilledWorksheet of(Worksheet sheet, List<Grade> grades, Function<Grade, String> comment) {
    Map<String, Entry> entries = new HashMap<>();
    for (Grade grade : grades) {
      String id = grade.student().idNumber();
      if (!id.isEmpty()) {
        BigDecimal points = BigDecimal.valueOf(grade.result().points());
        entries.put(id, new Entry(grade.score(), points, comment.apply(grade)));
      }
    }
    return new FilledWorksheet(sheet, entries);
  }

  boolean hasGrades() {
    return sheet.table().rows().stream().anyMatch(row -> entryOf(row).isPresent());
  }

  private Optional<Entry> entryOf(Row row) {
    return Optional.ofNullable(entries.get(sheet.id(row)));
  }

  /** The filled-in worksheet as a CSV file. */
  byte[] bytes() {
    List<Integer> columns = sheet.uploadColumns();
    int commentColumn = sheet.commentColumn();
    CsvTable table = new CsvTable().row(columns.stream().map(sheet.table().header()::get).toList());
    for (Row row : sheet.table().rows()) {
      Entry entry = entryOf(row).orElse(null);
      List<String> cells = entry == null ? row.cells() : sheet.uploadCells(row);
      if (entry != null) {
        cells.set(sheet.gradeColumn(), sheet.cellFor(entry.score(), entry.maxPoints()));
        if (commentColumn >= 0) {
          cells.set(commentColumn, MoodleComment.merge(cells.get(commentColumn), entry.comment()));
        }
      } else if (!sheet.describesColumns(row)) {
        // An import would restore the exported grade or comment, even an empty one.
        continue;
      }
      // CsvTable guards against spreadsheet formulas with an apostrophe. Exempt the comments,
      // because the platform would import that too.
      table.row(
          columns.stream().map(cells::get).toList(),
          column -> commentColumn >= 0 && column >= commentColumn);
    }
    return table.bytes();
  }
}
