package paxoslab.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import paxoslab.report.ReportAccuracy.Row;
import paxoslab.store.Part;

/** Writes and reads the page that lists how close each report's line is to its seeded bug. */
final class AccuracyPage {
  static final String FILE = "reference-solution/src/test/report-accuracy.md";

  /** The page's text for a report that names no line, or a line in a file without the bug. */
  static final String NO_LINE = "no line";

  static final String OTHER_FILE = "other file";

  /** Within this many lines of the reported one, a student is likely to see the bug. */
  private static final int NEAR = 2;

  private static final String INTRODUCTION =
      """
      # How near reports come to a mistake

      <!-- Made by ReportAccuracyTest, which says how to make it again. -->

      For those who change a check, a cause or the report. The lab puts each of its known faults into the
      staff's solution, grades the result, and compares the line that the report names first with the lines
      that the fault has changed. Before and after a change, this page shows whether reports became better.

      - **line**: how many lines there are between the two; 0 is the changed line itself.
      - **mistakes**: how many mistakes a report on this lesson and the next four makes of this one fault.
      - **missing**: the fault only takes lines away, as its file shows. No line is wrong then, so these faults
        are counted apart; **line** is the distance to the gap.

      """;

  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| `([\\w-]+)` \\| (\\w+) \\| ([\\w ]+?) \\|");

  private AccuracyPage() {}

  /** A seeded bug's row on the page. */
  record Known(String fault, String lesson, String line) {}

  static List<Known> read(String page) {
    return ROW.matcher(page)
        .results()
        .map((MatchResult row) -> new Known(row.group(1), row.group(2), row.group(3)))
        .toList();
  }

  /**
   * Writes the page.
   *
   * @param byPart the faults of each part
   */
  static String text(Map<Part, List<Row>> byPart) {
    List<Row> all = byPart.values().stream().flatMap(List::stream).toList();
    StringBuilder page = new StringBuilder(INTRODUCTION);
    page.append(
        "| the mistake is | faults | within 2 lines | further off | other file | no line |\n");
    page.append("|---|---|---|---|---|---|\n");
    page.append(summary("a line", all.stream().filter(row -> !row.omission()).toList()));
    page.append(summary("a missing line", all.stream().filter(Row::omission).toList()));
    long reportedAsOneBug = all.stream().filter(row -> row.mistakes() <= 1).count();
    page.append(
        "\nOf %d faults, %d are told as one mistake.\n".formatted(all.size(), reportedAsOneBug));
    byPart.forEach((part, rows) -> page.append(table(part, rows)));
    return page.toString();
  }

  private static String summary(String what, List<Row> rows) {
    List<String> cells = new ArrayList<>(List.of(what, String.valueOf(rows.size())));
    long near = count(rows, AccuracyPage::isNear);
    cells.add("%d (%d %%)".formatted(near, 100 * near / Math.max(1, rows.size())));
    cells.add(String.valueOf(count(rows, line -> isNumber(line) && !isNear(line))));
    cells.add(String.valueOf(count(rows, OTHER_FILE::equals)));
    cells.add(String.valueOf(count(rows, NO_LINE::equals)));
    return "| " + String.join(" | ", cells) + " |\n";
  }

  private static long count(List<Row> rows, Predicate<String> which) {
    return rows.stream().map(Row::line).filter(which).count();
  }

  private static boolean isNumber(String line) {
    return line.matches("\\d+");
  }

  static boolean isNear(String line) {
    return isNumber(line) && Integer.parseInt(line) <= NEAR;
  }

  private static String table(Part part, List<Row> rows) {
    StringBuilder table = new StringBuilder();
    table.append("\n## Part ").append(part);
    table.append("\n\n| fault | lesson | line | mistakes | |\n|---|---|---|---|---|\n");
    for (Row row : rows) {
      String missing = row.omission() ? "missing" : "";
      table.append(
          "| `%s` | %s | %s | %d | %s |\n"
              .formatted(row.fault(), row.lesson(), row.line(), row.mistakes(), missing));
    }
    return table.toString();
  }
}
