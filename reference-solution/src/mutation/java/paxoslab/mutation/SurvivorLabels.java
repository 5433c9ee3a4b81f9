package paxoslab.mutation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reads the file that labels surviving mutants as harmless or harmful. Each paragraph has four
 * lines:
 *
 * <pre>
 * counter/reference CounterServer.java
 * - the line
 * + the mutated line
 * harmless: the reason
 * </pre>
 *
 * <p>There are no line numbers, so a label outlasts edits to other lines. If several lines of a
 * source file have the same text, {@code CounterServer.java #2} means the second of them.
 */
final class SurvivorLabels {
  enum Label {
    /** The mutant keeps the handout's safety, liveness and limits. */
    HARMLESS,
    HARMFUL,
    UNEXAMINED;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final Map<String, Label> labels = new HashMap<>();

  SurvivorLabels(Path file) throws IOException {
    for (String paragraph : Files.readString(file).strip().split("\\R\\R+")) {
      List<String> lines = paragraph.lines().map(String::strip).toList();
      if (!paragraph.startsWith("#")) {
        labels.put(String.join("\n", lines.subList(0, lines.size() - 1)), parseLabel(lines, file));
      }
    }
  }

  private static Label parseLabel(List<String> lines, Path file) {
    return Stream.of(Label.HARMLESS, Label.HARMFUL)
        .filter(label -> lines.size() == 4 && lines.get(3).startsWith(label + ": "))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "%s: %s needs four lines, the last with \"harmless: \" or \"harmful: \""
                        .formatted(file, lines)));
  }

  Label labelOf(MutatedSolution solution, LineMutant mutant) {
    return labels.getOrDefault(key(solution, mutant), Label.UNEXAMINED);
  }

  /** The first three lines of the mutant's paragraph. */
  static String key(MutatedSolution solution, LineMutant mutant) {
    String before = mutant.before().strip();
    Stream<String> lines = solution.sources().files().get(mutant.file()).lines();
    long occurrence = lines.limit(mutant.line()).map(String::strip).filter(before::equals).count();
    String file = mutant.file() + (occurrence > 1 ? " #" + occurrence : "");
    return "%s %s\n- %s\n+ %s"
        .formatted(solution.name(), file, before, mutant.after().strip())
        .strip();
  }
}
