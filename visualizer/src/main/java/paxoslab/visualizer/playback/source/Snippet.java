package paxoslab.visualizer.playback.source;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import paxoslab.wire.Place;

/** A few statements of a student's code that explain one step, each in one row. */
public record Snippet(List<Row> rows) {
  private static final int SCREEN_LINES = 13;

  private static final int BEFORE = 2;

  private static final String CONTROL = "(\\}? ?else|if|for|while|do|try|switch|synchronized)\\b.*";

  private static final String CONDITION = "(\\}? ?else )?if\\b.*";

  private static final String RETURNS = "return (?!true|false|null)[a-z]\\w*;";

  /** An empty line, or one of a comment. */
  private static final String NO_CODE = "(?s)\\*?|(//|/\\*|\\* |\\*/).*";

  private static final Pattern NAME = Pattern.compile("\\b[a-z]\\w*\\b(?!\\()");

  /** The name that an assignment or a declaration sets. */
  private static final Pattern SET = Pattern.compile("[\\w<>\\[\\], .?]*?\\b(\\w+) [-+*/|&]?= .*");

  /**
   * One displayed statement.
   *
   * @param number its first line, or the line within it that the step refers to
   * @param indent its indentation in spaces, relative to the least indented row
   * @param marked true for the step's statement, and for a preceding one that computes its return
   *     value
   * @param gap true if statements before it are omitted
   */
  public record Row(int number, int indent, String text, boolean marked, boolean gap) {}

  record Statement(int first, int last, int indent, String text) {
    /** True for the head of a method or a class. */
    boolean isHead() {
      return text.endsWith("{") && !text.matches(CONTROL) && !text.endsWith("-> {");
    }

    String name() {
      return text.replaceFirst(".*?(\\w+)\\(.*", "$1");
    }
  }

  /**
   * The statement at a line, with up to two earlier statements of its method: enclosing conditions
   * and assignments to the variables it uses, or else the nearest. Empty for a file without
   * statements.
   */
  public static Snippet of(RunSources code, Place line) {
    List<Statement> all = statements(code, line.file());
    if (all.isEmpty()) {
      return new Snippet(List.of());
    }
    int before = (int) all.stream().takeWhile(one -> one.last() < line.line()).count();
    int own = Math.min(before, all.size() - 1);
    TreeSet<Integer> shown = new TreeSet<>(Set.of(own));
    Set<String> used = new HashSet<>(names(all.get(own).text()));
    int indent = all.get(own).indent();
    for (int i = own - 1; i >= 0 && !all.get(i).isHead() && shown.size() <= BEFORE; i--) {
      Statement one = all.get(i);
      Matcher set = SET.matcher(one.text());
      boolean leads = one.indent() < indent && one.text().matches(CONDITION);
      indent = Math.min(indent, one.indent());
      if (leads || (one.indent() == indent && set.matches() && used.contains(set.group(1)))) {
        shown.add(i);
        used.addAll(names(one.text()));
      }
    }
    boolean opens = own > 0 && all.get(own - 1).isHead();
    if (opens && own + 1 < all.size() && all.get(own + 1).text().equals("}")) {
      // Show a one-statement method whole, because missing code has no line of its own.
      shown.addAll(List.of(own - 1, own + 1));
    }
    for (int i = own - 1; i >= 0 && shown.size() <= BEFORE; i--) {
      if (all.get(i).isHead() || all.get(i).text().startsWith("}")) {
        break;
      }
      shown.add(i);
    }
    return rows(all, line, own, shown);
  }

  /** The last line of a callback chained to a line's call; else the line's own number. */
  static int end(RunSources code, Place line) {
    List<String> lines = code.files().getOrDefault(line.file(), List.of());
    int own = indent(code.text(line).orElse(""));
    var rest = lines.stream().skip(line.line()).takeWhile(next -> indent(next) > own).toList();
    return line.line() + (rest.isEmpty() || !rest.get(0).contains(".then") ? 0 : rest.size());
  }

  /** The head of the method, if a line only returns a variable. */
  static Optional<Statement> method(RunSources code, Place line) {
    return statements(code, line.file()).stream()
        .filter(one -> one.isHead() && one.first() < line.line())
        .reduce((earlier, later) -> later)
        .filter(any -> code.text(line).orElse("").strip().matches(RETURNS));
  }

  private static Set<String> names(String text) {
    return NAME.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
  }

  private static List<Statement> statements(RunSources code, String file) {
    List<String> lines = code.files().getOrDefault(file, List.of());
    List<Statement> all = new ArrayList<>();
    StringBuilder text = new StringBuilder();
    int first = 0;
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).strip();
      if (line.matches(NO_CODE)) {
        continue;
      }
      String words = line.replace('\t', ' ').replaceFirst("\\s+//.*", "");
      if (text.isEmpty()) {
        first = i;
      } else if (!text.toString().endsWith("(") && !words.matches("[.)].*")) {
        text.append(' ');
      }
      text.append(words);
      if (words.matches("@\\w+|.*[;{}:]") || i == lines.size() - 1) {
        all.add(new Statement(first + 1, i + 1, indent(lines.get(first)), text.toString()));
        text.setLength(0);
      }
    }
    return all;
  }

  private static Snippet rows(List<Statement> all, Place line, int own, TreeSet<Integer> shown) {
    String text = all.get(own).text();
    if (text.matches("if\\b.*\\{") && own < all.size() - 1) {
      // Show the first statement that a condition guards.
      shown.add(own + 1);
    }
    Matcher set = SET.matcher(shown.contains(own - 1) ? all.get(own - 1).text() : "");
    // A wrong return value may have been computed by the previous line.
    boolean computed =
        set.matches() && text.startsWith("return ") && names(text).contains(set.group(1));
    int least = shown.stream().mapToInt(i -> all.get(i).indent()).min().orElse(0);
    List<Row> rows = new ArrayList<>();
    for (int i : shown) {
      Statement one = all.get(i);
      int number = i == own ? line.line() : one.first();
      boolean marked = i == own || (computed && i == own - 1);
      boolean gap = i > shown.first() && !shown.contains(i - 1);
      rows.add(new Row(number, one.indent() - least, one.text(), marked, gap));
    }
    return new Snippet(List.copyOf(rows));
  }

  private static int indent(String line) {
    String spaces = line.replace("\t", "    ");
    return spaces.length() - spaces.stripLeading().length();
  }

  /** The lines of a place, marked, among as many neighbours as fit a screen. */
  public static Snippet around(RunSources code, Blame blame) {
    List<String> file = code.files().getOrDefault(blame.first().file(), List.of());
    int last = Math.min(file.size(), blame.last() + SCREEN_LINES / 4);
    int first = Math.max(1, last - SCREEN_LINES + 1);
    List<Row> rows = new ArrayList<>();
    for (int number = first; number <= last; number++) {
      String line = file.get(number - 1).replace("\t", "  ");
      boolean marked = blame.first().line() <= number && number <= blame.last();
      rows.add(
          new Row(
              number, line.length() - line.stripLeading().length(), line.strip(), marked, false));
    }
    return new Snippet(rows);
  }

  /** Only the lines with these ascending numbers, all marked. Blank ones are left out. */
  static Snippet ofLines(List<String> file, List<Integer> numbers) {
    List<Integer> shown =
        numbers.stream().filter(number -> !file.get(number - 1).isBlank()).toList();
    int least = shown.stream().mapToInt(number -> indent(file.get(number - 1))).min().orElse(0);
    List<Row> rows = new ArrayList<>();
    for (int number : shown) {
      String line = file.get(number - 1);
      boolean gap = !rows.isEmpty() && !numbers.contains(number - 1);
      rows.add(new Row(number, indent(line) - least, line.strip(), true, gap));
    }
    return new Snippet(rows);
  }
}
