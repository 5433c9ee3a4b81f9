package paxoslab.runner;

import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.Output;

/**
 * Decides how much of the nodes' output to show after tests. The lines of many runs would bury the
 * report, so they are only counted, unless the user ran a single test and it passed.
 */
public final class PeerOutput {
  private static final int MAX_LINES = 5_000;

  private record Run(LessonMethod test, long seed) {}

  private int tests;
  private boolean failed;
  private long lines;
  private @Nullable Run first;

  public void add(LessonResult result) {
    tests++;
    failed |= !result.passed();
    for (SeedRun run : result.runs()) {
      lines += run.printed();
      if (first == null && run.printed() > 0) {
        first = new Run(result.lesson(), run.seed());
      }
    }
  }

  /**
   * Lines that each end with a line feed; empty if there is nothing to add to the report.
   *
   * @param runner repeats a passing run, whose events were not kept
   * @param command gives the command that runs only the test with this id
   */
  public String text(Supplier<LessonRunner> runner, UnaryOperator<String> command) {
    if (first == null || (tests == 1 && failed)) {
      return "";
    } else if (tests > 1) {
      String hint = "\nYour code printed %,d line%s, first in %s. To see those of one test:\n%s\n";
      return String.format(
          Locale.ROOT,
          hint,
          lines,
          lines == 1 ? "" : "s",
          first.test.id(),
          command.apply(first.test.id()));
    }
    List<String> all = new Output(runner.get().run(first.test, first.seed).trace()).lines();
    int more = all.size() - MAX_LINES;
    return "\nOutput with seed %d\n".formatted(first.seed)
        + all.stream().limit(MAX_LINES).map(line -> line + "\n").collect(Collectors.joining())
        + (more > 0
            ? String.format(
                Locale.ROOT, "and %,d more lines; add --trace-all, and replay the trace\n", more)
            : "");
  }
}
