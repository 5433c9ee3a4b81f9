package paxoslab.cli.bundle;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.course.rubric.LabPoints;
import paxoslab.runner.LessonMethod;

/**
 * Updates the table of tests and points in the handout of a lab with its own folder. The rows keep
 * their author's descriptions.
 */
record LabPointsTable(LabPoints points) {
  private static final String TOTAL = "all";

  /** Matches a table whose last column is "points". Group 1 is its header, and group 2 its rows. */
  private static final Pattern TABLE =
      Pattern.compile(
          "(?m)^((?=.*\\| tests \\|)\\|.*\\| points \\|\\R\\|[-|: ]+\\R)((?:\\|.*\\|\\R)+)");

  private static final Pattern ID_RANGE = Pattern.compile("(\\w+)(?: to (\\w+))?");

  String updateIn(String page) {
    return TABLE
        .matcher(page)
        .replaceAll(table ->
            Matcher.quoteReplacement(table.group(1) + rows(table.group(1), table.group(2))));
  }

  private String rows(String header, String oldRows) {
    List<String> columns = cells(header.lines().findFirst().orElseThrow());
    int testColumn = columns.indexOf("tests");
    List<LessonMethod> unlisted = new ArrayList<>(points.shown().lessons());
    StringBuilder rows = new StringBuilder();

    for (String line : oldRows.lines().toList()) {
      List<String> cells = cells(line);
      if (cells.size() != columns.size()) {
        return oldRows;
      } else if (cells.getFirst().equals(TOTAL)) {
        continue;
      }
      List<LessonMethod> listed =
          unlisted.stream().filter(test -> names(cells.get(testColumn), test.id())).toList();
      if (!listed.isEmpty()) {
        unlisted.removeAll(listed);
        cells.set(testColumn, HandoutAdapter.idRanges(listed));
        rows.append(row(cells, HandoutAdapter.totalPoints(listed)));
      }
    }
    if (!unlisted.isEmpty()) {
      List<String> cells = new ArrayList<>(Collections.nCopies(columns.size(), "Further tests"));
      cells.set(testColumn, HandoutAdapter.idRanges(unlisted));
      rows.append(row(cells, HandoutAdapter.totalPoints(unlisted)));
    }
    List<String> cells = new ArrayList<>(Collections.nCopies(columns.size(), ""));
    if (points.hiddenPoints() > 0) {
      cells.set(0, HandoutAdapter.HIDDEN_TESTS);
      rows.append(row(cells, points.hiddenPoints()));
    }
    cells.set(testColumn, HandoutAdapter.testCount(points));
    cells.set(0, TOTAL);
    return rows + row(cells, points.maximum());
  }

  private static boolean names(String cell, String id) {
    return ID_RANGE
        .matcher(cell)
        .results()
        .anyMatch(range ->
            id.compareTo(range.group(1)) >= 0
                && id.compareTo(Objects.requireNonNullElse(range.group(2), range.group(1))) <= 0);
  }

  private static List<String> cells(String line) {
    return Stream.of(line.substring(1).split("(?<!\\\\)\\|"))
        .map(String::strip)
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private static String row(List<String> cells, int points) {
    return "| %s | %d |\n"
        .formatted(String.join(" | ", cells.subList(0, cells.size() - 1)), points);
  }
}
