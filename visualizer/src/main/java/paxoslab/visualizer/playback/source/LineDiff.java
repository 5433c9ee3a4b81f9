package paxoslab.visualizer.playback.source;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import paxoslab.visualizer.playback.source.Snippet.Kind;
import paxoslab.visualizer.playback.source.Snippet.Row;

/**
 * The difference between two versions of a file, in which indentation and blank lines are no
 * change.
 *
 * @param rows the unchanged, removed and added lines, numbered as in the second version
 */
record LineDiff(String file, List<Row> rows) {
  /** Compares by a longest common subsequence. */
  static LineDiff between(String file, String oldText, String newText) {
    List<Row> before = nonBlankLines(oldText);
    List<Row> after = nonBlankLines(newText);
    int[][] common = new int[before.size() + 1][after.size() + 1];
    for (int i = before.size() - 1; i >= 0; i--) {
      for (int j = after.size() - 1; j >= 0; j--) {
        int ifPaired = common[i + 1][j + 1] + matchWeight(before.get(i), after.get(j));
        common[i][j] = Math.max(ifPaired, Math.max(common[i + 1][j], common[i][j + 1]));
      }
    }
    List<Row> rows = new ArrayList<>();
    int i = 0;
    int j = 0;
    while (i < before.size() || j < after.size()) {
      int weight =
          i < before.size() && j < after.size() ? matchWeight(before.get(i), after.get(j)) : 0;
      if (weight > 0 && common[i][j] == common[i + 1][j + 1] + weight) {
        i++;
        rows.add(after.get(j++));
      } else if (i == before.size() || common[i + 1][j] < common[i][j]) {
        Row line = after.get(j++);
        rows.add(new Row(line.number(), line.indent(), line.text(), Kind.BUG, /* gap= */ false));
      } else {
        Row line = before.get(i++);
        rows.add(new Row(Row.NO_NUMBER, line.indent(), line.text(), Kind.FIX, /* gap= */ false));
      }
    }
    return new LineDiff(file, withBlankLines(rows));
  }

  /** Equal indentation weighs a little more, so that a closing brace stays with its block. */
  private static int matchWeight(Row before, Row after) {
    if (!before.text().equals(after.text())) {
      return 0;
    }
    return before.indent() == after.indent() ? 101 : 100;
  }

  /** Restores the second version's blank lines, so that no line number is skipped. */
  private static List<Row> withBlankLines(List<Row> rows) {
    List<Row> all = new ArrayList<>();
    int number = 1;
    for (Row row : rows) {
      while (number < row.number()) {
        all.add(new Row(number++, 0, "", Kind.PLAIN, /* gap= */ false));
      }
      all.add(row);
      number = Math.max(number, row.number() + 1);
    }
    return all;
  }

  private static List<Row> nonBlankLines(String text) {
    List<String> lines = text.lines().toList();
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      if (!line.isBlank()) {
        rows.add(new Row(i + 1, Snippet.indent(line), line.strip(), Kind.PLAIN, /* gap= */ false));
      }
    }
    return rows;
  }

  /** The groups of nearby changes, each with up to {@code context} unchanged lines on each side. */
  List<List<Row>> hunks(int context) {
    BitSet shown = new BitSet();
    for (int i = 0; i < rows.size(); i++) {
      if (rows.get(i).kind() != Kind.PLAIN) {
        shown.set(Math.max(0, i - context), Math.min(rows.size(), i + context + 1));
      }
    }
    List<List<Row>> hunks = new ArrayList<>();
    int start = shown.nextSetBit(0);
    while (start >= 0) {
      int end = shown.nextClearBit(start);
      hunks.add(rows.subList(start, end));
      start = shown.nextSetBit(end);
    }
    return hunks;
  }
}
