package paxoslab.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import paxoslab.faults.FaultTrial;
import paxoslab.faults.FaultTrial.Turn;
import paxoslab.lab.Labs;
import paxoslab.mutation.MutantTrial.Outcome;
import paxoslab.mutation.SampleTable.Entry;
import paxoslab.mutation.SurvivorLabels.Label;
import paxoslab.solution.Solution;
import paxoslab.store.Assignment;
import paxoslab.store.Part;
import paxoslab.trace.Finding;

/**
 * Tests a seeded sample of each lab's mutants, and reports the detection rate and how often the
 * reported line is right. It fails only if a correct solution fails. The options are explained in
 * docs/maintainer/mutation-testing.md.
 */
class MutantSampleTest {
  private static final Path ROOT = Path.of(System.getProperty("lab.root", "..")).toAbsolutePath();
  private static final Path LABELS = ROOT.resolve("reference-solution/src/mutation/survivors.txt");
  private static final Path OUTPUT = ROOT.resolve("target/lab/mutants");
  private static final int COUNT = Integer.getInteger("mutants.count", 20);
  private static final long SEED = Long.getLong("mutants.seed", 1);
  private static final String ONLY_LABEL = System.getProperty("mutants.only", "");
  private static final boolean QUICK = Boolean.getBoolean("mutants.quick");

  private final SampleTable table = new SampleTable();
  private final List<String> log = new ArrayList<>();
  private final List<String> unexamined = new ArrayList<>();

  static List<String> labs() {
    String chosen = System.getProperty("mutants.labs");
    return chosen != null
        ? List.of(chosen.split(","))
        : Stream.concat(Stream.of(Part.values()).map(Part::name), Labs.names(ROOT).stream())
            .toList();
  }

  @Test
  void measure() throws IOException {
    assertThat(ONLY_LABEL).as("mutants.only").isIn("", "harmful", "harmless");
    List<Assignment> labs = labs().stream().map(name -> Assignment.of(name, ROOT)).toList();
    SurvivorLabels labels = new SurvivorLabels(LABELS);
    Files.createDirectories(OUTPUT);
    for (Assignment lab : labs) {
      MutatedSolution reference = MutatedSolution.reference(lab, ROOT);
      FaultTrial referenceTrial = new FaultTrial(reference.sources(), lab.lessons());
      sample(lab, reference, referenceTrial, labels);
      Optional<MutatedSolution> otherStyle = MutatedSolution.otherStyle(lab, ROOT);
      if (otherStyle.isPresent()) {
        sample(lab, otherStyle.get(), referenceTrial, labels);
      } else {
        System.out.println(lab.name() + " has no solution in another style");
      }
    }
    System.out.printf("%n%s%nThe results are in %s%n", summary(), OUTPUT.normalize());
  }

  /**
   * Tests up to {@link #COUNT} mutants that compile. The reference's trial orders the runs by cost.
   */
  private void sample(
      Assignment lab, MutatedSolution solution, FaultTrial referenceTrial, SurvivorLabels labels)
      throws IOException {
    Iterator<LineMutant> mutants =
        solution.mutants(SEED).stream()
            .filter(mutant ->
                ONLY_LABEL.isEmpty()
                    || labels.labelOf(solution, mutant).toString().equals(ONLY_LABEL))
            .iterator();
    if (!mutants.hasNext()) {
      return;
    }
    List<Turn> runs = referenceTrial.cheapFirst();
    MutantTrial trial = new MutantTrial(solution, QUICK ? runs.subList(0, runs.size() / 2) : runs);
    for (int done = 0; done < COUNT && mutants.hasNext(); ) {
      Duration before = cpuTime();
      LineMutant mutant = mutants.next();
      Optional<Solution> compiled = solution.with(mutant);
      if (compiled.isPresent()) {
        Label label = labels.labelOf(solution, mutant);
        // A harmless mutant costs the whole suite, and the rate doesn't depend on it.
        boolean skip = label == Label.HARMLESS && ONLY_LABEL.isEmpty();
        Outcome outcome = skip ? Outcome.NOT_RUN : trial.run(compiled.get());
        record(solution, new Entry(lab.name(), mutant, outcome, label), cpuTime().minus(before));
        done++;
      }
    }
  }

  /** Writes the files after each mutant, so that a run that is stopped keeps its results. */
  private void record(MutatedSolution solution, Entry entry, Duration cost) throws IOException {
    table.add(entry);
    String line =
        String.format(
            Locale.ROOT,
            "%s %s | %.1f CPU-s | %s",
            solution.name(),
            entry.mutant(),
            cost.toMillis() / 1e3,
            describeResult(entry));
    System.out.println(line);
    log.add(line);
    if (entry.survivedAs(Label.UNEXAMINED)) {
      unexamined.add(SurvivorLabels.key(solution, entry.mutant()) + "\n");
    }
    Files.write(OUTPUT.resolve("log.txt"), log);
    Files.write(OUTPUT.resolve("unexamined.txt"), unexamined);
    Files.writeString(OUTPUT.resolve("table.md"), summary());
  }

  private String summary() {
    return table.text() + (QUICK ? "Only the cheaper half of the runs was made.\n" : "");
  }

  private static String describeResult(Entry entry) {
    Outcome outcome = entry.outcome();
    Finding failure = outcome.failure();
    if (failure == null) {
      return "not detected, "
          + entry.label()
          + (outcome.warnings().isEmpty() ? "" : ", with warnings " + outcome.warnings());
    }
    return "%s: %s, %s %s%s"
        .formatted(
            outcome.run(),
            failure.ruleId(),
            entry.claimsCause() ? "cause" : "detected at",
            failure.line() == null ? "no line" : failure.line(),
            entry.label() == Label.HARMLESS ? "; BUT LABELLED HARMLESS" : "");
  }

  private static Duration cpuTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
  }
}
