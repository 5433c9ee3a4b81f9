package paxoslab.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import paxoslab.faults.FaultTrial.Turn;
import paxoslab.host.CarrierPool;
import paxoslab.runner.FailureShortener;
import paxoslab.runner.LessonResult;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;

/**
 * Runs a lab's tests on the mutants of one solution, and stops at a mutant's first failure. A
 * {@link Turn} is one test with one seed.
 */
final class MutantTrial {
  /**
   * The result for one mutant.
   *
   * @param run the test and seed that detected it; null if it survived
   * @param failure the violation as the report shows it; null if it survived
   * @param warnings the rules that warned about the mutant, but not about the correct solution
   */
  record Outcome(@Nullable String run, @Nullable Finding failure, Set<String> warnings) {
    static final Outcome NOT_RUN = survived(Set.of());

    static Outcome survived(Set<String> warnings) {
      return new Outcome(null, null, warnings);
    }
  }

  private final MutatedSolution correct;
  private final Solution original;
  private final List<Turn> turns;

  /** The correct solution's warnings, for each run that it has passed so far. */
  private final Map<Turn, List<String>> correctWarnings = new HashMap<>();

  MutantTrial(MutatedSolution correct, List<Turn> cheapFirst) {
    this.correct = correct;
    this.original = correct.original();
    this.turns = cheapFirst.stream().filter(turn -> turn.lesson().points() > 0).toList();
  }

  Outcome run(Solution mutant) {
    Set<String> warnings = new TreeSet<>();
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(mutant, pool);
      for (Turn turn : turns) {
        SeedRun run = runner.run(turn.lesson(), turn.seed());
        if (!run.passed()) {
          correctWarnings.computeIfAbsent(turn, this::requirePass);
          LessonResult result = new LessonResult(turn.lesson(), List.of(run));
          Trace shown = new FailureShortener().shorten(runner, result).told().orElseThrow();
          return new Outcome(name(turn), shown.failure().orElseThrow(), warnings);
        }
        for (Finding warning : run.advice()) {
          if (!warnings.contains(warning.ruleId())
              && !correctWarnings
                  .computeIfAbsent(turn, this::requirePass)
                  .contains(warning.ruleId())) {
            warnings.add(warning.ruleId());
          }
        }
      }
    }
    return Outcome.survived(warnings);
  }

  /**
   * Asserts that the correct solution passes a run, which otherwise says nothing about a mutant.
   * Returns the rules that warn about the correct solution.
   */
  private List<String> requirePass(Turn turn) {
    try (CarrierPool pool = new CarrierPool()) {
      SeedRun run = new LessonRunner(original, pool).run(turn.lesson(), turn.seed());
      assertThat(run.failure()).as("%s in %s", correct.name(), name(turn)).isEmpty();
      return run.advice().stream().map(Finding::ruleId).toList();
    }
  }

  private static String name(Turn turn) {
    return turn.lesson().id() + " seed " + turn.seed();
  }
}
