package paxoslab.cli.run;

import java.util.List;
import java.util.stream.Collectors;
import paxoslab.debug.DebugNotice;
import paxoslab.util.LineWrap;

/** Wraps and abbreviates the debugger's text output for a terminal of 80 columns. */
final class DebuggerLayout {
  static final int MAX_WIDTH = 79;

  /** The length to which lists of changes or executions are abbreviated. */
  static final int MAX_LIST_ROWS = 40;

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
    return LineWrap.behind(firstPrefix, continuationPrefix, text, MAX_WIDTH).stripTrailing() + "\n";
  }
}
