package paxoslab.wire;

import java.util.List;
import java.util.Locale;

/** Formats a node's log and print output for terminals. */
public final class OutputLine {
  private OutputLine() {}

  /**
   * Returns lines such as {@code 12.5 ms p0: text}, with the time right-aligned. Each line of the
   * text gets its own prefix and loses its control characters, so that a node can't imitate the
   * rest of a report.
   */
  public static List<String> format(long micros, String node, String text) {
    String prefix = String.format(Locale.ROOT, "%,9.1f ms  %s: ", micros / 1_000.0, node);
    return (text.isEmpty() ? " " : text)
        .lines()
        .map(line -> (prefix + Brief.oneLine(line)).stripTrailing())
        .toList();
  }
}
