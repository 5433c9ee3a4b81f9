package paxoslab.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.pitest.mutationtest.engine.MutationDetails;
import paxoslab.faults.FaultTrial;
import paxoslab.graded.GradedSuite;
import paxoslab.host.CarrierPool;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionException;
import paxoslab.trace.Finding;

/**
 * Checks that the graded tests or the reference's unit tests kill nearly every bytecode mutant of
 * part A's reference, and that the manual lists and justifies exactly the survivors.
 */
class MutationScoreTest {
  private static final Path ROOT = Path.of(System.getProperty("lab.root", ".."));
  private static final Path PAGE = ROOT.resolve("docs/maintainer/mutation-testing.md");
  private static final Path SOURCES =
      ROOT.resolve("reference-solution/src/main/java/paxoslab/reference");
  private static final Path CLASSES =
      ROOT.resolve("reference-solution/target/classes/paxoslab/reference");
  private static final Path TEST_CLASSES = ROOT.resolve("reference-solution/target/test-classes");
  private static final double MIN_KILL_RATE = 0.95;

  private final FaultTrial trial = trial();
  private final UnitTests unitTests = new UnitTests(TEST_CLASSES);

  @TempDir Path directory;

  @Test
  void onlyTheDocumentedMutantsSurvive() throws IOException {
    Mutants mutants = new Mutants(CLASSES);
    List<MutationDetails> all = mutants.all();
    List<Survivor> survivors = new ArrayList<>();
    List<String> log = new ArrayList<>();
    for (MutationDetails mutant : all) {
      Optional<String> killedBy = findKiller(mutants, mutant, log.size());
      if (killedBy.isEmpty()) {
        survivors.add(Survivor.of(mutant));
      }
      String outcome = killedBy.map(killer -> "killed by " + killer).orElse("SURVIVED");
      log.add("%s:%d | %s".formatted(Survivor.of(mutant), mutant.getLineNumber(), outcome));
      printProgress(log, all.size(), survivors.size());
    }
    Path report = ROOT.resolve("target/lab/mutants.txt");
    Files.createDirectories(report.getParent());
    Files.write(report, log);

    assertThat(survivors).containsExactlyInAnyOrderElementsOf(Survivor.listedIn(PAGE));
    assertThat(1 - survivors.size() / (double) all.size()).isGreaterThanOrEqualTo(MIN_KILL_RATE);
  }

  private static FaultTrial trial() {
    try {
      return FaultTrial.of(SOURCES, GradedSuite.lessons());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Names what detects a mutant: a rule (even a warning), a unit test, or the scan for forbidden
   * code.
   */
  private Optional<String> findKiller(Mutants mutants, MutationDetails mutant, int number)
      throws IOException {
    Path mutantClasses = directory.resolve(String.valueOf(number));
    try {
      Optional<Finding> finding = firstFinding(mutants.solution(mutant, mutantClasses));
      return finding.isPresent()
          ? finding.map(Finding::ruleId)
          : unitTests.findFailingTest(mutantClasses);
    } catch (SolutionException e) {
      return Optional.of("the scan");
    }
  }

  /** Runs the suite, cheap runs first, until one has a violation or a warning. */
  private Optional<Finding> firstFinding(Solution mutant) {
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(mutant, pool);
      return trial.cheapFirst().stream()
          .flatMap(turn -> turn.runWith(runner).trace().findings().stream())
          .findFirst();
    }
  }

  /** Prints each result immediately, because the whole test takes minutes. */
  private static void printProgress(List<String> log, int total, int survived) {
    System.out.printf(
        Locale.ROOT,
        "%d of %d mutants, %d survived: %s%n",
        log.size(),
        total,
        survived,
        log.get(log.size() - 1));
  }
}
