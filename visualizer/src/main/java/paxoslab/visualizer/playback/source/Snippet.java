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

/**
 * A short excerpt of a student's code, which the visualizer shows beside a step of a run. The code
 * is not parsed: regular expressions split it into statements, and pick those that lead to the
 * step's line. Line numbers count from 1.
 */
public record Snippet(List<Row> rows) {
  private static final int MAX_SCREEN_LINES = 13;

  private static final int MAX_EARLIER_STATEMENTS = 2;

  /** Matches the start of a block, such as a loop or an else branch. */
  private static final String CONTROL_STATEMENT =
      "(\\}? ?else|if|for|while|do|try|switch|synchronized)\\b.*";

  /** Matches the start of an if or an else-if. */
  private static final String CONDITION = "(\\}? ?else )?if\\b.*";

  /** Matches {@code return reply;}, but not {@code return null;}. */
  private static final String RETURN_OF_VARIABLE = "return (?!true|false|null)[a-z]\\w*;";

  /** An empty line, or one of a comment. */
  private static final String NO_CODE = "(?s)\\*?|(//|/\\*|\\* |\\*/).*";

  /** A lower-case word that isn't a call: {@code a} and {@code b} in {@code a.max(b)}. */
  private static final Pattern VARIABLE = Pattern.compile("\\b[a-z]\\w*\\b(?!\\()");

  /** An assignment such as {@code n += 1;} or {@code int n = 0;}. Group 1 is the variable. */
  private static final Pattern ASSIGNMENT =
      Pattern.compile("[\\w<>\\[\\], .?]*?\\b(\\w+) [-+*/|&]?= .*");

  /**
   * One displayed statement.
   *
   * @param number its first line, or the line within it that the step refers to
   * @param indent its indentation in spaces, relative to the least indented row
   * @param gap true if statements before it are omitted
   */
  public record Row(int number, int indent, String text, Kind kind, boolean gap) {
    /** The number of a row that isn't a line of the code that ran. */
    static final int NO_NUMBER = 0;

    /** A row outside a diff. */
    public Row(int number, int indent, String text, boolean marked, boolean gap) {
      this(number, indent, text, marked ? Kind.MARKED : Kind.PLAIN, gap);
    }

    public boolean marked() {
      return kind == Kind.MARKED;
    }

    /** The text in the margin. */
    public String label() {
      return number == NO_NUMBER ? "" : String.valueOf(number);
    }

    /** Whether a line of a diff belongs to the bug or to its fix; otherwise empty. */
    public String tag() {
      return switch (kind) {
        case BUG -> "bug";
        case FIX -> "fix";
        default -> "";
      };
    }
  }

  /** A sentence in place of lines that aren't available. */
  public static Snippet ofProse(String sentence) {
    return new Snippet(List.of(new Row(Row.NO_NUMBER, 0, sentence, Kind.PROSE, /* gap= */ false)));
  }

  /** The sentence that takes the place of the code, if any. */
  public Optional<String> prose() {
    return rows.stream().filter(row -> row.kind() == Kind.PROSE).map(Row::text).findFirst();
  }

  /** The length of the rows' longest tag; 0 outside a diff. */
  public int tagLength() {
    return rows.stream().mapToInt(row -> row.tag().length()).max().orElse(0);
  }

  /** The role of a row. */
  public enum Kind {
    PLAIN,
    /** The step's statement, or a preceding one that computes its return value. */
    MARKED,
    /** A line that only the faulty code has. */
    BUG,
    /** A line that only the correct code has. */
    FIX,
    /** The heading above a file's lines in a diff. */
    FILE_NAME,
    /** A sentence that takes the place of all code. */
    PROSE
  }

  /** A statement whose lines, {@code first} to {@code last}, are joined into one text. */
  record Statement(int first, int last, int indent, String text) {
    /** True for the head of a method or a class. */
    boolean opensDeclaration() {
      return text.endsWith("{") && !text.matches(CONTROL_STATEMENT) && !text.endsWith("-> {");
    }

    /** The name of the method that this statement declares. */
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
    int before = (int) all.stream().takeWhile(statement -> statement.last() < line.line()).count();
    int target = Math.min(before, all.size() - 1);
    TreeSet<Integer> shown = withDependencies(all, target);
    boolean isFirstInMethod = target > 0 && all.get(target - 1).opensDeclaration();
    if (isFirstInMethod && target + 1 < all.size() && all.get(target + 1).text().equals("}")) {
      // Show a one-statement method whole, because missing code has no line of its own.
      shown.addAll(List.of(target - 1, target + 1));
    }
    // Fill the remaining rows with the nearest preceding statements.
    for (int i = target - 1; i >= 0 && shown.size() <= MAX_EARLIER_STATEMENTS; i--) {
      if (all.get(i).opensDeclaration() || all.get(i).text().startsWith("}")) {
        break;
      }
      shown.add(i);
    }
    return toSnippet(all, line, target, shown);
  }

  /**
   * The positions in {@code all} of the target, and of the nearest conditions and assignments on
   * which it depends.
   */
  private static TreeSet<Integer> withDependencies(List<Statement> all, int target) {
    TreeSet<Integer> shown = new TreeSet<>(Set.of(target));
    Set<String> used = new HashSet<>(variablesIn(all.get(target).text()));
    int indent = all.get(target).indent();
    for (int i = target - 1;
        i >= 0 && !all.get(i).opensDeclaration() && shown.size() <= MAX_EARLIER_STATEMENTS;
        i--) {
      Statement statement = all.get(i);
      Matcher assignment = ASSIGNMENT.matcher(statement.text());
      boolean isEnclosingCondition =
          statement.indent() < indent && statement.text().matches(CONDITION);
      indent = Math.min(indent, statement.indent());
      boolean assignsUsedVariable =
          statement.indent() == indent
              && assignment.matches()
              && used.contains(assignment.group(1));
      if (isEnclosingCondition || assignsUsedVariable) {
        shown.add(i);
        used.addAll(variablesIn(statement.text()));
      }
    }
    return shown;
  }

  /** The last line of a callback chained to a line's call; else the line's own number. */
  static int callbackEnd(RunSources code, Place line) {
    List<String> lines = code.files().getOrDefault(line.file(), List.of());
    int ownIndent = indent(code.text(line).orElse(""));
    var rest =
        lines.stream().skip(line.line()).takeWhile(next -> indent(next) > ownIndent).toList();
    return line.line() + (rest.isEmpty() || !rest.getFirst().contains(".then") ? 0 : rest.size());
  }

  /**
   * The declaration of the enclosing method, if the line only returns a variable; otherwise empty.
   */
  static Optional<Statement> enclosingMethod(RunSources code, Place line) {
    return statements(code, line.file()).stream()
        .filter(statement -> statement.opensDeclaration() && statement.first() < line.line())
        .reduce((_, later) -> later)
        .filter(_ -> code.text(line).orElse("").strip().matches(RETURN_OF_VARIABLE));
  }

  private static Set<String> variablesIn(String text) {
    return VARIABLE.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
  }

  /**
   * Splits a file into statements, without comments. A wrapped statement is joined into one line.
   */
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
      String withoutComment = line.replace('\t', ' ').replaceFirst("\\s+//.*", "");
      if (text.isEmpty()) {
        first = i;
      } else if (!text.toString().endsWith("(") && !withoutComment.matches("[.)].*")) {
        text.append(' '); // No space follows "(", or precedes "." or ")".
      }
      text.append(withoutComment);
      // An annotation such as @Override counts as a statement.
      boolean endsStatement = withoutComment.matches("@\\w+|.*[;{}:]");
      if (endsStatement || i == lines.size() - 1) {
        all.add(new Statement(first + 1, i + 1, indent(lines.get(first)), text.toString()));
        text.setLength(0);
      }
    }
    return all;
  }

  private static Snippet toSnippet(
      List<Statement> all, Place line, int target, TreeSet<Integer> shown) {
    String text = all.get(target).text();
    if (text.matches("if\\b.*\\{") && target < all.size() - 1) {
      // Show the first statement that a condition guards.
      shown.add(target + 1);
    }
    Matcher assignment =
        ASSIGNMENT.matcher(shown.contains(target - 1) ? all.get(target - 1).text() : "");
    // A wrong return value may have been computed by the previous line.
    boolean computed =
        assignment.matches()
            && text.startsWith("return ")
            && variablesIn(text).contains(assignment.group(1));
    int minIndent = shown.stream().mapToInt(i -> all.get(i).indent()).min().orElse(0);
    List<Row> rows = new ArrayList<>();
    for (int i : shown) {
      Statement statement = all.get(i);
      int number = i == target ? line.line() : statement.first();
      boolean marked = i == target || (computed && i == target - 1);
      boolean gap = i > shown.first() && !shown.contains(i - 1);
      rows.add(new Row(number, statement.indent() - minIndent, statement.text(), marked, gap));
    }
    return new Snippet(List.copyOf(rows));
  }

  static int indent(String line) {
    String spaces = line.replace("\t", "    ");
    return spaces.length() - spaces.stripLeading().length();
  }

  /** The blamed lines, marked, with as many surrounding lines as fit on a screen. */
  public static Snippet around(RunSources code, Blame blame) {
    List<String> file = code.files().getOrDefault(blame.firstLine().file(), List.of());
    int last = Math.min(file.size(), blame.lastLineNumber() + MAX_SCREEN_LINES / 4);
    int first = Math.max(1, last - MAX_SCREEN_LINES + 1);
    List<Row> rows = new ArrayList<>();
    for (int number = first; number <= last; number++) {
      String line = file.get(number - 1).replace("\t", "  ");
      boolean marked = blame.firstLine().line() <= number && number <= blame.lastLineNumber();
      rows.add(new Row(number, indent(line), line.strip(), marked, /* gap= */ false));
    }
    return new Snippet(rows);
  }
}
