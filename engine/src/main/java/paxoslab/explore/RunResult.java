package paxoslab.explore;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;

/**
 * The result of one run, with the steps and parts that the {@link Shrinker} may omit.
 *
 * @param trace its events and choices
 * @param steps for each step of its scenario, in order, the key of the {@linkplain
 *     paxoslab.sim.Choices choice} that omits it
 * @param parts the keys of the choices that skip the parts of a randomized test, such as its fault
 *     cycles: one list for each kind, the largest kind first
 * @param coverage the states and coverage goals that it reached; null outside a search
 */
public record RunResult(
    Trace trace, List<String> steps, List<List<String>> parts, @Nullable RunCoverage coverage) {
  /** Copies the lists. */
  public RunResult {
    steps = List.copyOf(steps);
    parts = List.copyOf(parts);
  }

  /** A run without parts. */
  public RunResult(Trace trace, List<String> steps, @Nullable RunCoverage coverage) {
    this(trace, steps, List.of(), coverage);
  }

  /** A run that is not part of a search. */
  public RunResult(Trace trace, List<String> steps) {
    this(trace, steps, null);
  }

  /** The first violation that is not a warning. */
  public Optional<Finding> failure() {
    return trace.failure();
  }

  boolean violates(String rule) {
    return failure().filter(finding -> finding.ruleId().equals(rule)).isPresent();
  }
}
