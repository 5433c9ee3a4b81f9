package paxoslab.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.store.Assignment;

/**
 * Measures the CPU time of {@code ./lab test} for random mutants of each lab, as a multiple of the
 * reference's. Times vary, so it only reports them; it fails if a command can't run.
 */
class MutantCostTest {
  private static final Path ROOT = Path.of(System.getProperty("lab.root", "..")).toAbsolutePath();
  private static final int COUNT = Integer.getInteger("mutants.count", 10);
  private static final long SEED = Long.getLong("mutants.seed", 1);

  /** A mutant that takes this many times as long as the reference is stopped. */
  private static final int MAX_COST_RATIO = 6;

  private static final int STOPPED = -1;
  private static final int ALL_PASSED = 0;
  private static final int SOME_FAILED = 1;

  @TempDir Path directory;

  private final List<String> log = new ArrayList<>();

  /** The CPU time of a command, and its exit status or {@code STOPPED}. */
  private record Cost(double seconds, int status) {}

  @Test
  void measure() throws IOException, InterruptedException {
    // The first command builds the tool, and that time must not be measured.
    run(List.of("--version"), Double.MAX_VALUE);
    for (String name : MutantSampleTest.labs()) {
      MutatedSolution lab = MutatedSolution.reference(Assignment.of(name, ROOT), ROOT);
      Map<String, String> files = lab.sources().files();
      Cost reference =
          measureTests(name, lab.write(withNewComment(files), directory, ROOT), Double.MAX_VALUE);
      assertThat(reference.status).as("the reference of " + name).isEqualTo(ALL_PASSED);
      logCost(name, reference, reference, "reference");
      List<LineMutant> sample =
          lab.mutants(SEED).stream()
              .filter(mutant -> lab.with(mutant).isPresent())
              .limit(COUNT)
              .toList();
      for (LineMutant mutant : sample) {
        Path solution = lab.write(mutant.apply(files), directory, ROOT);
        Cost cost = measureTests(name, solution, MAX_COST_RATIO * reference.seconds);
        assertThat(cost.status).as(mutant.toString()).isLessThanOrEqualTo(SOME_FAILED);
        logCost(name, cost, reference, mutant.toString());
      }
    }
  }

  /**
   * Appends a new comment to each file, so that the reference is compiled anew, as each mutant is.
   */
  private Map<String, String> withNewComment(Map<String, String> files) {
    Map<String, String> edited = new TreeMap<>(files);
    edited.replaceAll((file, text) -> text + "// " + directory.getFileName() + "\n");
    return edited;
  }

  private Cost measureTests(String lab, Path solution, double maxSeconds)
      throws IOException, InterruptedException {
    return run(List.of("test", "--lab", lab, "--solution", solution.toString()), maxSeconds);
  }

  private Cost run(List<String> arguments, double maxSeconds)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(ROOT.resolve("lab").toString()));
    command.addAll(arguments);
    Process process =
        new ProcessBuilder(command)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    // The launcher replaces itself by the JVM, whose CPU time is known only while it lives.
    double seconds = 0;
    while (!process.waitFor(50, TimeUnit.MILLISECONDS)) {
      seconds = process.info().totalCpuDuration().map(t -> t.toMillis() / 1e3).orElse(seconds);
      if (seconds > maxSeconds) {
        process.destroyForcibly().waitFor();
        return new Cost(seconds, STOPPED);
      }
    }
    return new Cost(seconds, process.exitValue());
  }

  /** Prints and saves one result immediately, so that a long run shows its progress. */
  private void logCost(String lab, Cost cost, Cost reference, String description)
      throws IOException {
    String outcome =
        switch (cost.status) {
          case STOPPED -> "stopped";
          case ALL_PASSED -> "passes";
          default -> "fails";
        };
    double ratio = cost.seconds / reference.seconds;
    String line =
        String.format(
            Locale.ROOT,
            "%-9s %5.1f s %4.1fx %-7s %s",
            lab,
            cost.seconds,
            ratio,
            outcome,
            description);
    System.out.println(line);
    log.add(line);
    Files.write(ROOT.resolve("target/lab/mutant-costs.txt"), log);
  }
}
