package paxoslab.junit;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import paxoslab.rules.HostRules;
import paxoslab.sim.Choices;
import paxoslab.trace.Finding;

/**
 * Decides whether a run counts in which idle tasks slept longer than they had asked for ({@link
 * Choices#IDLE}). It does if nothing is wrong with it. So that nobody is blamed for the lab's
 * shortcut, any other run is played again with each sleep as it was asked for.
 */
final class LongSleeps {
  /** The lines at which tasks have been seen not to end. To prove that again would take long. */
  private final Set<String> leaks = new HashSet<>();

  static boolean areIn(SeedRun run) {
    return run.trace().choices().stream().anyMatch(choice -> choice.key().equals(Choices.IDLE));
  }

  /**
   * True if the run must be played again.
   *
   * @param noticed true if a task did something right after a longer sleep
   */
  boolean areInDoubt(SeedRun run, boolean noticed) {
    boolean known =
        run.trace().findings().isEmpty() || leak(run).filter(leaks::contains).isPresent();
    return areIn(run) && (noticed || !known);
  }

  /** Notes a run that counts. */
  void note(SeedRun run) {
    leak(run).ifPresent(leaks::add);
  }

  private static Optional<String> leak(SeedRun run) {
    return run.failure().filter(f -> f.rule().equals(HostRules.TASK_LEAK.id())).map(Finding::where);
  }
}
