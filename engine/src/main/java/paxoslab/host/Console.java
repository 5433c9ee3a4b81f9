package paxoslab.host;

import java.io.PrintStream;
import java.util.Locale;
import paxoslab.wire.OutputLine;

/**
 * Shows the nodes' output as it happens, for real processes and under a debugger. It is quiet by
 * default, because traces keep the lines. Safe for parallel runs.
 */
final class Console {
  private static final int MAX_LINES = 5_000;
  private static final int MAX_CHARACTERS = 300_000;

  private int lines;
  private long characters;
  private boolean full;
  private volatile boolean quiet = true;

  boolean isQuiet() {
    return quiet;
  }

  void setQuiet(boolean quiet) {
    this.quiet = quiet;
  }

  /** Shows a node's text, or reports once that the limit is reached. */
  synchronized void show(PrintStream stream, long micros, String node, String text) {
    if (full || quiet) {
      return;
    }
    characters += text.length();
    full = ++lines > MAX_LINES || characters > MAX_CHARACTERS;
    if (full) {
      String notice = "lab: no more output is shown after %,d lines or %,d characters%n";
      stream.printf(Locale.ROOT, notice, MAX_LINES, MAX_CHARACTERS);
    } else {
      OutputLine.format(micros, node, text).forEach(stream::println);
    }
  }
}
