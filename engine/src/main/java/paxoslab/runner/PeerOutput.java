package paxoslab.runner;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.PrintedLines;

/**
 * Decides how much of the nodes' output to show after tests. The lines of many runs would bury the
 * report, so they are only counted, unless the user ran a single test and it passed.
 */
public final class PeerOutput {
  private static final int MAX_LINES = 5_000;

  private record Run(LessonMethod test, long seed) {}

  private int testCount;
  private boolean anyFailed;
  private long lineCount;
  private @Nullable Run firstRunWithOutput;

  public void add(LessonResult result) {
    testCount++;
    anyFailed |= !result.passed();
    for (SeedRun run : result.runs()) {
      lineCount += run.printed();
      if (firstRunWithOutput == null && run.printed() > 0) {
        firstRunWithOutput = new Run(result.lesson(), run.seed());
      }
    }
  }

  /**
   * Returns the text to append to the report, which is empty or ends with a line feed.
   *
   * @param runner repeats a passing run, whose events were not kept
   * @param command gives the command that runs only the test with this id
   */
  public String text(Function<LessonMethod, LessonRunner> runner, UnaryOperator<String> command) {
    if (firstRunWithOutput == null || (testCount == 1 && anyFailed)) {
      return "";
    } else if (testCount > 1) {
      String hint = "\nYour code printed %,d line%s, first in %s. To see those of one test:\n%s\n";
      return String.format(
          Locale.ROOT,
          hint,
          lineCount,
          lineCount == 1 ? "" : "s",
          firstRunWithOutput.test.id(),
          command.apply(firstRunWithOutput.test.id()));
    }
    List<String> lines =
        new PrintedLines(
                runner
                    .apply(firstRunWithOutput.test)
                    .run(firstRunWithOutput.test, firstRunWithOutput.seed)
                    .trace())
            .lines();
    int omitted = lines.size() - MAX_LINES;
    return "\nOutput with seed %d\n".formatted(firstRunWithOutput.seed)
        + lines.stream().limit(MAX_LINES).map(line -> line + "\n").collect(Collectors.joining())
        + (omitted > 0
            ? String.format(
                Locale.ROOT, "and %,d more lines; add --trace-all, and replay the trace\n", omitted)
            : "");
  }
}
