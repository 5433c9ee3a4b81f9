package paxoslab.util;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.text.WordUtils;

/** Wraps the long texts of a report between words. */
public final class LineWrap {
  /** The width of reports. */
  public static final int WIDTH = 80;

  /** The room for text behind a prefix, however long that is. */
  private static final int MIN_TEXT_WIDTH = 20;

  private LineWrap() {}

  /** A text that begins at this column, with its further lines indented to it. */
  public static String hangingIndent(int column, String text) {
    return String.join("\n" + " ".repeat(column), wrap(text.strip(), WIDTH - column));
  }

  /**
   * The words of a text in lines of this width. Each of its lines keeps its indent, and a longer
   * word, such as a path, is not broken.
   */
  public static List<String> wrap(String text, int width) {
    return Stream.of(text.split("\n")).flatMap(line -> wrapLine(line, width)).toList();
  }

  private static Stream<String> wrapLine(String line, int width) {
    if (line.length() <= width) {
      return Stream.of(line); // A short report then loads no library.
    }
    String words = line.stripLeading();
    String indent = line.substring(0, line.length() - words.length());
    String wrapped =
        WordUtils.wrap(words, width - indent.length(), "\n", /* wrapLongWords= */ false);
    return Stream.of(wrapped.split("\n")).map(indent::concat);
  }

  /** The same without indents, for a column of a table, in which even a word must be broken. */
  public static Stream<String> wrapColumn(String text, int width) {
    return text.lines()
        .map(line -> WordUtils.wrap(line.strip(), width, "\n", /* wrapLongWords= */ true))
        .flatMap(wrapped -> Stream.of(wrapped.split("\n")));
  }

  /** Wraps a text behind a prefix, and its further lines behind another. */
  public static String behind(String firstPrefix, String laterPrefix, String text, int width) {
    String first = wrapColumn(text, room(firstPrefix, width)).findFirst().orElse("");
    String rest = text.strip().substring(first.length()).stripLeading();
    return firstPrefix
        + first
        + wrapColumn(rest, room(laterPrefix, width))
            .map(line -> "\n" + laterPrefix + line)
            .collect(Collectors.joining());
  }

  private static int room(String prefix, int width) {
    return Math.max(MIN_TEXT_WIDTH, width - prefix.length());
  }
}
