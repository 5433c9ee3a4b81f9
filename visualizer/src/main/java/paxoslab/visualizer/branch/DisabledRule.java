package paxoslab.visualizer.branch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.SolutionFinder;

/**
 * A rule of Paxos that a lecturer can switch off, to show why it is needed. Each one is a seeded
 * bug in the reference solution, so a student's copy of the project has none.
 *
 * @param rule the rule's id
 * @param fault the name of the seeded bug that violates it
 * @param steps the branch titles of a prepared schedule that leads to two chosen values
 */
public record DisabledRule(String rule, String fault, List<String> steps) {
  private static final Path SEEDED_BUGS_DIR = Path.of("reference-solution", "src", "faults");

  /** All rules that can be switched off, in file order; none in a student's tree. */
  public static List<DisabledRule> all(Path root) {
    Path file = root.resolve(SEEDED_BUGS_DIR).resolve("without.txt");
    if (!Files.isRegularFile(file)) {
      return List.of();
    }
    try {
      String text = Files.readString(file).replaceAll("(?m)^#.*\\R", "").strip();
      return Stream.of(text.split("\n\\s*\n")).map(DisabledRule::parse).toList();
    } catch (IOException e) {
      throw new IllegalStateException("can't read " + file, e);
    }
  }

  /**
   * Parses a paragraph whose first line names the rule and the seeded bug. Each further line is a
   * step.
   */
  private static DisabledRule parse(String paragraph) {
    List<String> lines = paragraph.lines().map(String::strip).toList();
    String[] ruleAndFault = lines.getFirst().split(" ", -1);
    return new DisabledRule(ruleAndFault[0], ruleAndFault[1], lines.subList(1, lines.size()));
  }

  /** The rule with this id. If it can't be switched off, the exception lists those that can. */
  public static DisabledRule find(String id, Path root) throws NoWhatIfException {
    List<DisabledRule> all = all(root);
    if (all.isEmpty()) {
      throw new NoWhatIfException(
          "a rule can be switched off only where the reference solution is, and this tree has"
              + " none");
    }
    List<String> rules = all.stream().map(DisabledRule::rule).toList();
    if (!rules.contains(id)) {
      throw new NoWhatIfException(
          "no rule \"%s\" can be switched off; use %s".formatted(id, String.join(", ", rules)));
    }
    return all.get(rules.indexOf(id));
  }

  /** The reference solution without this rule. */
  Solution solution(Path root) {
    Path file = root.resolve(SEEDED_BUGS_DIR).resolve(fault + ".fault");
    var correct = FaultTrial.student(SolutionFinder.sources("reference", root).files());
    return SolutionCompiler.compile(
        "the reference without " + rule, FaultFile.read(file).apply(correct));
  }
}
