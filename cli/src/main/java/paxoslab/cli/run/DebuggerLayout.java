package paxoslab.cli.run;

import java.util.List;
import java.util.stream.Collectors;
import paxoslab.debug.DebugNotice;

/** Wraps and abbreviates the debugger's text output for a terminal of 80 columns. */
final class DebuggerLayout {
  static final int MAX_WIDTH = 79;

  /** The length to which lists of changes or executions are abbreviated. */
  static final int MAX_LIST_ROWS = 40;

  /** The room for text on a wrapped line, however long the line's prefix is. */
  private static final int MIN_TEXT_WIDTH = 20;

  /** Whether long output is shortened. The option {@code --all} selects {@link #FULL}. */
  enum Detail {
    ABBREVIATED,
    FULL
  }

  private DebuggerLayout() {}

  static String notices(List<DebugNotice> notices) {
    return notices.stream()
        .map(notice -> wrap("Note: ", "      ", notice.text()))
        .collect(Collectors.joining());
  }

  /**
   * Concatenates rows. If abbreviated output has more than {@code maxRows}, a line such as "… 12
   * more changes" replaces those in the middle.
   */
  static String joinRows(List<String> rows, Detail detail, int maxRows, String pluralNoun) {
    if (detail == Detail.FULL || rows.size() <= maxRows) {
      return String.join("", rows);
    }
    int leading = maxRows / 4;
    int trailing = maxRows - leading;
    return String.join("", rows.subList(0, leading))
        + "  … %d more %s; --all shows them\n".formatted(rows.size() - maxRows, pluralNoun)
        + String.join("", rows.subList(rows.size() - trailing, rows.size()));
  }

  /** Wraps a text, between words if possible. The result ends with a line feed. */
  static String wrap(String firstPrefix, String continuationPrefix, String text) {
    StringBuilder out = new StringBuilder();
    String prefix = firstPrefix;
    String rest = text;
    while (prefix.length() + rest.length() > MAX_WIDTH) {
      int room = Math.max(MIN_TEXT_WIDTH, MAX_WIDTH - prefix.length());
      int space = rest.lastIndexOf(' ', room);
      int end = Math.min(rest.length(), space > 0 ? space : room);
      out.append(prefix).append(rest, 0, end).append('\n');
      rest = rest.substring(end).stripLeading();
      prefix = continuationPrefix;
    }
    return rest.isEmpty() && !out.isEmpty()
        ? out.toString()
        : out + (prefix + rest).stripTrailing() + "\n";
  }
}
