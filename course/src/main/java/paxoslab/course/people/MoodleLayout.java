package paxoslab.course.people;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.course.RosterColumn;
import paxoslab.course.RosterTable;
import paxoslab.course.RosterTable.Row;

/**
 * Recognizes Moodle's grading worksheet. The column names are in the site's language, but their
 * order is fixed: the participant's number comes first, and the grade is followed by the maximum,
 * which is the same in all rows.
 */
final class MoodleLayout {
  /** The English names of the columns, in their order. */
  private static final List<String> COLUMNS =
      Stream.of(
              "Identifier",
              "Full name",
              "Email address",
              "Status",
              "Allow submissions from",
              "Due date",
              "Cut-off date",
              "Group",
              "Grade",
              "Maximum grade",
              "Grade can be changed",
              "Last modified (submission)",
              "Online text",
              "Last modified (grade)",
              "Feedback comments")
          .map(RosterColumn::normalize)
          .toList();

  /**
   * The columns whose right neighbour is found by position, so no unknown column may follow them.
   */
  private static final List<String> ANCHORS = List.of("identifier", "grade", "lastmodifiedgrade");

  /** A word for "participant" and a number. Excludes ids such as u1234 from the staff's tables. */
  private static final String IDENTIFIER = "(?![A-Za-z]{1,3}\\d)\\D*\\d+";

  private MoodleLayout() {}

  /** The index of the grade column; empty if the table is not a Moodle worksheet. */
  static Optional<Integer> findGradeColumn(RosterTable table) {
    boolean hasParticipantNumbers =
        !table.rows().isEmpty()
            && RosterColumn.SUBMISSION.indexIn(table.header()) < 0
            && table.rows().stream().allMatch(row -> row.cells().getFirst().matches(IDENTIFIER));
    if (!hasParticipantNumbers) {
      return Optional.empty();
    }
    List<String> names = table.header().stream().map(RosterColumn::normalize).toList();
    int namedColumn = Collections.indexOfSubList(names, List.of("grade", "maximumgrade"));
    return IntStream.range(2, names.size() - 2)
        .filter(
            grade -> namedColumn < 0 ? isGradeBesideMaximum(table, grade) : grade == namedColumn)
        .boxed()
        // Other numeric columns can only come earlier.
        .max(Comparator.naturalOrder());
  }

  private static boolean isGradeBesideMaximum(RosterTable table, int grade) {
    String maximum = table.rows().getFirst().cells().get(grade + 1).strip();
    // A roster may have numbers in such columns as late_days and section.
    return table.header().subList(grade, grade + 3).stream().noneMatch(RosterColumn::isKnownHeader)
        && Worksheet.NUMBER.matcher(maximum).matches()
        && table.rows().stream()
            .map(Row::cells)
            .allMatch(cells ->
                cells.get(grade + 1).strip().equals(maximum)
                    && (cells.get(grade).isBlank()
                        || Worksheet.NUMBER.matcher(cells.get(grade).strip()).matches()));
  }

  /** Undoes a user's edits: restores Moodle's column order and drops trailing rows such as sums. */
  static RosterTable asExported(RosterTable table) {
    List<Integer> order =
        moodleOrder(table.header().stream().map(RosterColumn::normalize).toList());
    List<Row> rows = new ArrayList<>();
    for (Row row : table.rows()) {
      List<String> cells = new ArrayList<>(order.stream().map(row.cells()::get).toList());
      cells.set(0, cells.getFirst().strip());
      rows.add(new Row(row.line(), cells));
    }
    // Every participant's number has the same prefix.
    while (rows.size() > 1
        && !identifierShape(rows.getLast()).equals(identifierShape(rows.getFirst()))) {
      rows.remove(rows.size() - 1);
    }
    return new RosterTable(table.file(), order.stream().map(table.header()::get).toList(), rows);
  }

  /** A row's first cell with each number replaced by 0, such as {@code participant0}. */
  private static String identifierShape(Row row) {
    return RosterColumn.normalize(row.cells().getFirst()).replaceAll("\\d+", "0");
  }

  /**
   * The column indexes in Moodle's order. An unknown column follows its left neighbour, or goes
   * last if it would otherwise be first or follow one of the {@link #ANCHORS}.
   */
  private static List<Integer> moodleOrder(List<String> names) {
    int[] ranks = new int[names.size()];
    for (int i = 0; names.containsAll(ANCHORS) && i < ranks.length; i++) {
      boolean isInTheWay = i == 0 || ANCHORS.contains(names.get(i - 1));
      int knownRank = COLUMNS.indexOf(names.get(i));
      if (knownRank >= 0) {
        ranks[i] = knownRank;
      } else if (isInTheWay) {
        ranks[i] = COLUMNS.size();
      } else {
        ranks[i] = ranks[i - 1];
      }
    }
    return IntStream.range(0, ranks.length)
        .boxed()
        .sorted(Comparator.comparingInt(column -> ranks[column]))
        .toList();
  }
}
