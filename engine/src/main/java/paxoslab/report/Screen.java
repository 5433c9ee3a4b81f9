package paxoslab.report;

import paxoslab.diagnose.Hints;
import paxoslab.trace.Finding;
import paxoslab.util.LineWrap;
import paxoslab.wire.Brief;

/**
 * Fits reports to a terminal of 80 columns by 24 rows, so that what broke, and where, is still
 * visible when a command ends.
 */
public final class Screen {
  /** The rows for a report. The other four are for the notes and the prompt that follow it. */
  private static final int ROWS = 20;

  /** The rows that a listing of code has on the last screen, above the failure. */
  public static final int CODE_ROWS = 12;

  /** The lines of a failure's description where it is announced or repeated. */
  static final int BRIEF_LINES = 3;

  private static final int COLUMNS = 80;

  private Screen() {}

  static boolean fits(String text) {
    return Palette.PLAIN
            .adapted(text)
            .lines()
            .mapToInt(line -> 1 + (line.length() - 1) / COLUMNS)
            .sum()
        <= ROWS;
  }

  /** Joins a text and its end, and repeats the failure between them if they overflow the screen. */
  public static String keepFailureVisible(String text, String failure, String end) {
    return failure.isEmpty() || fits(text + end) ? text + end : text + "\n" + failure + end;
  }

  /**
   * Formats a violation and its source line in a few lines, for commands that have no numbered list
   * of problems.
   */
  public static String brief(Finding failure, Hints hints) {
    String text = Brief.fitWords("What broke: " + hints.redact(failure), BRIEF_LINES * COLUMNS);
    return LineWrap.hangingIndent(2, CodeLines.appendLocation(text, failure.line(), hints)) + "\n";
  }
}
