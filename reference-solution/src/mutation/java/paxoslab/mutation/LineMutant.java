package paxoslab.mutation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A change to one line of a solution's sources, such as a student makes. It may not compile.
 *
 * @param line counted from 1
 * @param before the line before the change
 * @param after the line after the change
 */
record LineMutant(String file, int line, String before, String after) {
  private record Operator(Pattern pattern, String replacement) {
    Operator(String regex, String replacement) {
      this(Pattern.compile(regex), replacement);
    }
  }

  /** An operand of a logical operator, with up to two levels of parentheses. */
  private static final String OPERAND = "(?:[^()&|;?,]|\\((?:[^()]|\\([^()]*\\))*\\))+?";

  /** The sources are formatted, so a binary operator has a space on each side. */
  private static final List<Operator> OPERATORS =
      List.of(
          new Operator(" < ", " <= "),
          new Operator(" <= ", " < "),
          new Operator(" > ", " >= "),
          new Operator(" >= ", " > "),
          new Operator(" == ", " != "),
          new Operator(" != ", " == "),
          new Operator(" && ", " || "),
          new Operator(" \\|\\| ", " && "),
          new Operator(" \\+ ", " - "),
          new Operator(" - ", " + "),
          new Operator(" [+-] 1\\b", ""),
          new Operator("!(?!=)", ""),
          new Operator("\\btrue\\b", "false"),
          new Operator("\\bfalse\\b", "true"),
          new Operator("Math\\.max", "Math.min"),
          new Operator("Math\\.min", "Math.max"),
          new Operator("\\b0\\b", "1"),
          new Operator("\\b[1-9][\\d_]*\\b", "0"),
          new Operator("\\bwhile \\(", "if ("),
          // A check is left out, or a part of one.
          new Operator("\\bif \\(.*\\) \\{$", "if (false) {"),
          new Operator(" (&&|\\|\\|) " + OPERAND + "(?= &&| \\|\\|| \\?|[);,]|$)", ""),
          new Operator("(?<=if \\(|while \\(|return )" + OPERAND + " (&&|\\|\\|) ", ""),
          // A statement is left out.
          new Operator(
              "^\\s+(break|continue|return|[\\w.\\[\\]]+( [+-]?= |\\(|\\+\\+|--).*);$", ""));

  private static final Pattern NO_CODE = Pattern.compile("\\s*(//|/\\*|\\*|@|import |package ).*");

  private static final Pattern STRING_OR_COMMENT = Pattern.compile("\"(\\\\.|[^\"\\\\])*\"|//.*");

  /** All mutants of some files, by file, line and operator. */
  static List<LineMutant> allIn(Map<String, String> files) {
    List<LineMutant> mutants = new ArrayList<>();
    new TreeMap<>(files)
        .forEach(
            (file, source) -> {
              List<String> lines = source.lines().toList();
              for (int i = 0; i < lines.size(); i++) {
                for (String changed : mutatedVersions(lines.get(i))) {
                  mutants.add(new LineMutant(file, i + 1, lines.get(i), changed));
                }
              }
            });
    return mutants;
  }

  private static List<String> mutatedVersions(String line) {
    List<String> changes = new ArrayList<>();
    if (NO_CODE.matcher(line).matches()) {
      return changes;
    }
    // Mask strings and comments without changing any position, so that only code is mutated.
    String code =
        STRING_OR_COMMENT.matcher(line).replaceAll(match -> "#".repeat(match.group().length()));
    for (Operator operator : OPERATORS) {
      Matcher matcher = operator.pattern.matcher(code);
      while (matcher.find()) {
        changes.add(
            line.substring(0, matcher.start())
                + operator.replacement
                + line.substring(matcher.end()));
      }
    }
    return changes.stream().distinct().toList();
  }

  /** The files with this change. */
  Map<String, String> apply(Map<String, String> files) {
    List<String> lines = new ArrayList<>(files.get(file).lines().toList());
    lines.set(line - 1, after);
    Map<String, String> changed = new TreeMap<>(files);
    changed.put(file, String.join("\n", lines) + "\n");
    return changed;
  }

  @Override
  public String toString() {
    return "%s:%d %s".formatted(file, line, after.isBlank() ? "is left out" : after.strip());
  }
}
