package paxoslab.report;

import java.util.List;

/** Wraps the long texts of a report. */
public final class LineWrap {
  /** The width of failure blocks. */
  private static final int WIDTH = 80;

  private LineWrap() {}

  /** A text that begins at this column, with its further lines indented to it. */
  public static String hangingIndent(int column, String text) {
    return String.join("\n" + " ".repeat(column), wrap(text, WIDTH - column));
  }

  /** The words of a text in lines of this width; a longer word is not broken. */
  static List<String> wrap(String text, int width) {
    return List.of(text.replaceAll("(.{1," + width + "})(?: |$)", "$1\n").strip().split("\n"));
  }
}
