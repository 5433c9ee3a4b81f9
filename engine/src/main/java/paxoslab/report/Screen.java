package paxoslab.report;

/**
 * Fits reports to a terminal of 80 columns by 24 rows, so that what broke, and where, is still
 * visible when a command ends.
 */
public final class Screen {
  /** The rows for a report. The other four are for the notes and the prompt that follow it. */
  private static final int ROWS = 20;

  /** The rows that a listing of code has on the last screen, above the failure. */
  public static final int CODE_ROWS = 12;

  /** The lines of a failure's description in a summary. */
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
}
