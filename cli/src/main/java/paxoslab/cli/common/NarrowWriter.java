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
 * Fits reports, which are written for 80 columns, to a narrower terminal. It first removes blank
 * columns from tables, and then wraps lines that are still too long with a hanging indent.
 */
final class NarrowWriter extends Writer {
  private static final String COLOUR = "(?:\033\\[[\\d;]*m)";

  /** A column of a line, with the colours that begin there, or end after the last one. */
  private static final Pattern CELL = Pattern.compile(COLOUR + "*[^\033](?:" + COLOUR + "+$)?");

  /** Commands are left for the terminal to wrap, because the user copies them. */
  private static final Pattern COMMAND = Pattern.compile(".*(?:\\./lab|mvn|jdb) .*");

  /** A command of a help text, and what it does. */
  private static final Pattern EXAMPLE =
      Pattern.compile("( {2}(?:\\./lab|mvn) .*?\\S) {2,}(\\S.*)");

  private static final Pattern GAP = Pattern.compile("(?<=\\S) {2,}(?=\\S)");

  /** The column after which a line of a report has no more room for a word. */
  private static final int FULL = 77;

  /** The column at which the labels of a failure end, and its texts begin. */
  private static final int LABELS = 18;

  /** The indent of a description below its command. */
  private static final int BELOW = 6;

  private final Writer out;
  private final int columns;
  private final StringBuilder pending = new StringBuilder();

  NarrowWriter(Writer out, int columns) {
    this.out = out;
    this.columns = columns;
  }

  @Override
  public void write(char[] text, int offset, int length) {
    pending.append(text, offset, length);
  }

  @Override
  public void flush() throws IOException {
    // JSON is for programs, and to be copied.
    boolean json = pending.indexOf("{") == 0;
    out.write(json ? pending.toString() : fit(pending.toString(), columns));
    pending.setLength(0);
    out.flush();
  }

  @Override
  public void close() throws IOException {
    flush();
    out.close();
  }

  /** Fits a text into lines of at most {@code columns} characters, where that is possible. */
  static String fit(String text, int columns) {
    List<String> fitted = new ArrayList<>();
    List<String> table = new ArrayList<>();
    for (String line : text.split("\n", -1)) {
      if (line.isBlank()) {
        fitted.addAll(fit(table, columns));
        fitted.add(line);
        table.clear();
      } else {
        table.add(line);
      }
    }
    fitted.addAll(fit(table, columns));
    return String.join("\n", fitted);
  }

  /** A notice with a hanging indent. Its further lines, such as code, stay as they are. */
  static String notice(String text, int columns) {
    String[] lines = text.split("\n", 2);
    lines[0] = String.join("\n", sentence(lines[0], 2, columns));
    return String.join("\n", lines);
  }

  private static List<String> fit(List<String> table, int columns) {
    int widest = table.stream().mapToInt(NarrowWriter::width).max().orElse(0);
    if (widest <= columns) {
      return table;
    }
    if (table.stream().anyMatch(line -> EXAMPLE.matcher(line).matches())) {
      return explained(table, columns);
    }
    BitSet removed = spare(table, widest - columns);
    List<String> fitted = new ArrayList<>();
    String before = "";
    boolean wrapped = false;
    for (String whole : table) {
      String line = without(whole, removed);
      if (wrapped && continues(before, whole)) {
        line = fitted.remove(fitted.size() - 1) + " " + line.strip();
      }
      List<String> lines = wrap(line, columns);
      wrapped = lines.size() > 1 || (wrapped && continues(before, whole));
      fitted.addAll(lines);
      before = whole;
    }
    return fitted;
  }

  /** True if a line continues the sentence of the previous line, which was full. */
  private static boolean continues(String before, String line) {
    String word = line.strip().split(" ", 2)[0];
    return width(before) + 1 + word.length() >= FULL
        && indent(line) >= indent(before)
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

  /** Columns that are blank in all lines, of which two remain between texts. */
  private static BitSet spare(List<String> table, int wanted) {
    BitSet used = new BitSet();
    for (String line : table) {
      List<String> cells = cells(line);
      IntStream.range(0, cells.size()).filter(i -> !isBlank(cells.get(i))).forEach(used::set);
    }
    BitSet spare = new BitSet();
    for (int at = used.nextSetBit(0); at >= 0 && spare.cardinality() < wanted; ) {
      int blank = used.nextClearBit(at);
      at = used.nextSetBit(blank);
      for (int i = blank + 2; i < at && spare.cardinality() < wanted; i++) {
        spare.set(i);
      }
    }
    return spare;
  }

  private static boolean isBlank(String cell) {
    return cell.contains(" ");
  }

  private static String without(String line, BitSet removed) {
    List<String> cells = cells(line);
    return IntStream.range(0, cells.size())
        .mapToObj(i -> removed.get(i) ? cells.get(i).replace(" ", "") : cells.get(i))
        .collect(Collectors.joining());
  }

  private static List<String> wrap(String line, int columns) {
    String close = line;
    List<MatchResult> gaps = GAP.matcher(line).results().filter(gap -> gap.end() > LABELS).toList();
    for (int i = gaps.size() - 1; i >= 0 && width(close) > columns; i--) {
      int start = gaps.get(i).start();
      int removed = Math.min(width(close) - columns, gaps.get(i).group().length() - 2);
      close = close.substring(0, start) + close.substring(start + removed);
    }
    if (width(close) <= columns || COMMAND.matcher(line).matches()) {
      return List.of(close);
    }
    for (MatchResult gap : gaps) {
      String tail = line.substring(gap.end());
      if (gap.start() > columns / 2 && width(tail) < columns) {
        // The last columns of a table go below the others.
        List<String> lines = new ArrayList<>(sentence(line.substring(0, gap.start()), columns));
        lines.add(" ".repeat(columns - width(tail)) + tail);
        return lines;
      }
    }
    return sentence(line, columns);
  }

  /** Puts each command on its own line, with its description below it. */
  private static List<String> explained(List<String> examples, int columns) {
    List<String> lines = new ArrayList<>();
    for (String example : examples) {
      Matcher parts = EXAMPLE.matcher(example);
      if (parts.matches()) {
        lines.add(parts.group(1));
        lines.addAll(sentence(" ".repeat(BELOW) + parts.group(2), columns));
      } else {
        lines.addAll(wrap(example, columns));
      }
    }
    return lines;
  }

  private static List<String> sentence(String line, int columns) {
    return sentence(line, indent(line.replaceAll(COLOUR, ""), columns), columns);
  }

  private static List<String> sentence(String line, int indent, int columns) {
    List<String> lines = new ArrayList<>();
    List<String> rest = cells(line);
    while (rest.size() > columns) {
      int cut = columns;
      while (cut > indent && !isBlank(rest.get(cut))) {
        cut--;
      }
      // A word that is wider than the terminal, such as a path, gets its own line.
      if (cut == indent) {
        cut = columns;
        while (cut < rest.size() && !isBlank(rest.get(cut))) {
          cut++;
        }
      }
      if (cut == rest.size()) {
        break;
      }
      lines.add(String.join("", rest.subList(0, cut)).stripTrailing());
      String more = String.join("", rest.subList(cut, rest.size())).strip();
      rest = cells(" ".repeat(indent) + more);
    }
    lines.add(String.join("", rest));
    return lines;
  }

  /** The beginning of the line's last column of text, in its first half. */
  private static int indent(String line, int columns) {
    int indent = indent(line);
    Matcher gap = GAP.matcher(line);
    while (gap.find() && gap.end() <= columns / 2) {
      indent = gap.end();
    }
    return indent;
  }
}
