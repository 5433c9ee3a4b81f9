package paxoslab.cli.common;

import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A writer that fits reports, which are written for 80 columns, to a narrower terminal.
 *
 * <p>It buffers text until it is flushed, and then handles each <i>block</i> (the lines between two
 * blank lines) as a possible table. If a block is too wide, it first removes padding that all its
 * lines share, which keeps the table aligned. It then wraps the lines that are still too long, with
 * a hanging indent.
 *
 * <p>Widths are counted in <i>cells</i>. A cell is one visible character together with its ANSI
 * colour codes, which take no space.
 */
final class NarrowWriter extends Writer {
  /** Matches an ANSI colour code, such as {@code ESC[1;31m}. */
  private static final String COLOUR = "(?:\033\\[[\\d;]*m)";

  /**
   * Matches one character and the colour codes before it. A line's last cell includes the codes
   * after it.
   */
  private static final Pattern CELL = Pattern.compile(COLOUR + "*[^\033](?:" + COLOUR + "+$)?");

  /** Commands are left for the terminal to wrap, because the user copies them. */
  private static final Pattern COMMAND = Pattern.compile(".*(?:\\./lab|mvn|jdb) .*");

  /**
   * Matches an example in a help text: an indented command such as {@code ./lab why 1} (group 1), a
   * gap, and its description (group 2).
   */
  private static final Pattern EXAMPLE =
      Pattern.compile("( {2}(?:\\./lab|mvn) .*?\\S) {2,}(\\S.*)");

  /** Matches a gap between two table columns: two or more spaces with text on both sides. */
  private static final Pattern GAP = Pattern.compile("(?<=\\S) {2,}(?=\\S)");

  /** The number of spaces that remain when a gap is narrowed. */
  private static final int MIN_GAP = 2;

  /**
   * If one more word would have made a line this wide, the report is assumed to have wrapped it.
   */
  private static final int FULL_LINE_WIDTH = 77;

  /**
   * The position at which the text after a label, such as "What broke", begins in a failure report.
   */
  private static final int LABEL_COLUMN_END = 18;

  /** The indent of a description below its command. */
  private static final int DESCRIPTION_INDENT = 6;

  private final Writer out;
  private final int maxWidth;
  private final StringBuilder pending = new StringBuilder();

  NarrowWriter(Writer out, int maxWidth) {
    this.out = out;
    this.maxWidth = maxWidth;
  }

  @Override
  public void write(char[] text, int offset, int length) {
    pending.append(text, offset, length);
  }

  @Override
  public void flush() throws IOException {
    // Wrapping would corrupt JSON.
    boolean isJson = pending.indexOf("{") == 0;
    out.write(isJson ? pending.toString() : fit(pending.toString(), maxWidth));
    pending.setLength(0);
    out.flush();
  }

  @Override
  public void close() throws IOException {
    flush();
    out.close();
  }

  /** Fits a text into lines of at most {@code maxWidth} characters, where that is possible. */
  static String fit(String text, int maxWidth) {
    List<String> fitted = new ArrayList<>();
    List<String> block = new ArrayList<>();
    for (String line : text.split("\n", -1)) {
      if (line.isBlank()) {
        fitted.addAll(fitBlock(block, maxWidth));
        fitted.add(line);
        block.clear();
      } else {
        block.add(line);
      }
    }
    fitted.addAll(fitBlock(block, maxWidth));
    return String.join("\n", fitted);
  }

  /**
   * Wraps the first line of a notice with a hanging indent. Later lines may be code, so they stay
   * as they are.
   */
  static String wrapNotice(String text, int maxWidth) {
    String[] lines = text.split("\n", 2);
    lines[0] = String.join("\n", wrapAtSpaces(lines[0], /* indent= */ 2, maxWidth));
    return String.join("\n", lines);
  }

  private static List<String> fitBlock(List<String> block, int maxWidth) {
    int widest = block.stream().mapToInt(NarrowWriter::width).max().orElse(0);
    if (widest <= maxWidth) {
      return block;
    }
    if (block.stream().anyMatch(line -> EXAMPLE.matcher(line).matches())) {
      return fitExamples(block, maxWidth);
    }
    BitSet padding = removablePadding(block, widest - maxWidth);
    List<String> fitted = new ArrayList<>();
    boolean previousWasWrapped = false;
    for (int i = 0; i < block.size(); i++) {
      String line = withoutSpacesAt(block.get(i), padding);
      // Refill a paragraph: append this line to the last piece of the previous one.
      boolean joinsPrevious =
          previousWasWrapped && continuesParagraph(block.get(i - 1), block.get(i));
      if (joinsPrevious) {
        line = fitted.remove(fitted.size() - 1) + " " + line.strip();
      }
      List<String> pieces = fitLine(line, maxWidth);
      fitted.addAll(pieces);
      previousWasWrapped = pieces.size() > 1 || joinsPrevious;
    }
    return fitted;
  }

  /** Returns true if {@code line} is prose whose first word didn't fit on the previous line. */
  private static boolean continuesParagraph(String previous, String line) {
    String firstWord = line.strip().split(" ", 2)[0];
    return width(previous) + 1 + firstWord.length() >= FULL_LINE_WIDTH
        && indent(line) >= indent(previous)
        && !GAP.matcher(line).find();
  }

  private static int indent(String coloured) {
    String line = coloured.replaceAll(COLOUR, "");
    return line.length() - line.stripLeading().length();
  }

  private static List<String> cells(String line) {
    return CELL.matcher(line).results().map(MatchResult::group).toList();
  }

  private static int width(String line) {
    return cells(line).size();
  }

  /**
   * Returns up to {@code maxCount} positions that are blank in every line, and whose removal leaves
   * each gap at least {@link #MIN_GAP} wide.
   */
  private static BitSet removablePadding(List<String> block, int maxCount) {
    BitSet occupied = new BitSet();
    for (String line : block) {
      List<String> cells = cells(line);
      IntStream.range(0, cells.size()).filter(i -> !isBlank(cells.get(i))).forEach(occupied::set);
    }
    BitSet removable = new BitSet();
    int textStart = occupied.nextSetBit(0);
    while (textStart >= 0 && removable.cardinality() < maxCount) {
      int gapStart = occupied.nextClearBit(textStart);
      int gapEnd = occupied.nextSetBit(gapStart); // -1 after the last text, which ends both loops.
      for (int i = gapStart + MIN_GAP; i < gapEnd && removable.cardinality() < maxCount; i++) {
        removable.set(i);
      }
      textStart = gapEnd;
    }
    return removable;
  }

  private static boolean isBlank(String cell) {
    return cell.contains(" ");
  }

  /** Removes the spaces at the given positions, but keeps their colour codes. */
  private static String withoutSpacesAt(String line, BitSet removed) {
    List<String> cells = cells(line);
    return IntStream.range(0, cells.size())
        .mapToObj(i -> removed.get(i) ? cells.get(i).replace(" ", "") : cells.get(i))
        .collect(Collectors.joining());
  }

  /**
   * Fits one line by the first method that works: narrowing its gaps, moving its last table columns
   * to a new line, or wrapping it between words.
   */
  private static List<String> fitLine(String line, int maxWidth) {
    // The gap after a label stays, so that the texts of a failure report remain aligned.
    List<MatchResult> gaps =
        GAP.matcher(line).results().filter(gap -> gap.end() > LABEL_COLUMN_END).toList();
    String narrowed = narrowGaps(line, gaps, maxWidth);
    if (width(narrowed) <= maxWidth || COMMAND.matcher(line).matches()) {
      return List.of(narrowed);
    }
    for (MatchResult gap : gaps) {
      String tail = line.substring(gap.end());
      boolean isInRightHalf = gap.start() > maxWidth / 2;
      if (isInRightHalf && width(tail) < maxWidth) {
        // Right-align the text after this gap on its own line.
        List<String> lines =
            new ArrayList<>(wrapAtSpaces(line.substring(0, gap.start()), maxWidth));
        lines.add(" ".repeat(maxWidth - width(tail)) + tail);
        return lines;
      }
    }
    return wrapAtSpaces(line, maxWidth);
  }

  /** Narrows the gaps from right to left, until the line fits or all are at their minimum. */
  private static String narrowGaps(String line, List<MatchResult> gaps, int maxWidth) {
    String narrowed = line;
    for (int i = gaps.size() - 1; i >= 0 && width(narrowed) > maxWidth; i--) {
      MatchResult gap = gaps.get(i);
      int removed = Math.min(width(narrowed) - maxWidth, gap.group().length() - MIN_GAP);
      narrowed = narrowed.substring(0, gap.start()) + narrowed.substring(gap.start() + removed);
    }
    return narrowed;
  }

  /** Puts each command on its own line, with its description below it. */
  private static List<String> fitExamples(List<String> examples, int maxWidth) {
    List<String> lines = new ArrayList<>();
    for (String example : examples) {
      Matcher parts = EXAMPLE.matcher(example);
      if (parts.matches()) {
        lines.add(parts.group(1));
        lines.addAll(wrapAtSpaces(" ".repeat(DESCRIPTION_INDENT) + parts.group(2), maxWidth));
      } else {
        lines.addAll(fitLine(example, maxWidth));
      }
    }
    return lines;
  }

  private static List<String> wrapAtSpaces(String line, int maxWidth) {
    return wrapAtSpaces(line, hangingIndent(line.replaceAll(COLOUR, ""), maxWidth), maxWidth);
  }

  /** Wraps a line between words, and indents the continuation lines by {@code indent}. */
  private static List<String> wrapAtSpaces(String line, int indent, int maxWidth) {
    List<String> lines = new ArrayList<>();
    List<String> rest = cells(line);
    while (rest.size() > maxWidth) {
      int cut = maxWidth;
      while (cut > indent && !isBlank(rest.get(cut))) {
        cut--;
      }
      // A word that is wider than the terminal, such as a path, gets its own line.
      if (cut == indent) {
        cut = maxWidth;
        while (cut < rest.size() && !isBlank(rest.get(cut))) {
          cut++;
        }
      }
      if (cut == rest.size()) {
        break;
      }
      lines.add(String.join("", rest.subList(0, cut)).stripTrailing());
      String remainder = String.join("", rest.subList(cut, rest.size())).strip();
      rest = cells(" ".repeat(indent) + remainder);
    }
    lines.add(String.join("", rest));
    return lines;
  }

  /**
   * Returns the indent for continuation lines: the start of the last table column in the left half
   * of the terminal, or else the line's own indent.
   */
  private static int hangingIndent(String line, int maxWidth) {
    int indent = indent(line);
    Matcher gap = GAP.matcher(line);
    while (gap.find() && gap.end() <= maxWidth / 2) {
      indent = gap.end();
    }
    return indent;
  }
}
