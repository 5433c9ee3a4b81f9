package paxoslab.report;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import paxoslab.host.StuckTaskException;
import paxoslab.lab.ConsensusProtocol;
import paxoslab.localize.BugKey;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;

/**
 * Repeats a store's failed tests with the reference solution as its <i>base</i>, the consensus
 * protocol on which the store runs. A bug in the student's own protocol may show only at a line of
 * their store. If the test passes on the reference, the report adds a note that says so.
 */
public final class BaseComparison {
  private final Predicate<LessonMethod> passesOnReference;
  private final Map<String, String> notes = new HashMap<>();

  /** The bugs that also failed on the reference, whose further tests need no repetition. */
  private final Set<List<String>> storeBugs = new HashSet<>();

  /**
   * Takes a predicate that runs a test on the reference base. It returns false if the test fails,
   * or if no reference is available.
   */
  public BaseComparison(Predicate<LessonMethod> passesOnReference) {
    this.passesOnReference = passesOnReference;
  }

  /** Repeats the test if it failed in a way that the base could have caused. */
  public void add(LessonResult result) {
    LessonMethod test = result.lesson();
    if (result.passed() || !test.isOnPaxos()) {
      return;
    }
    Mistake failure = Mistake.of(result);
    List<String> bug = BugKey.compute(failure.finding());
    if (failure.isBrief()
        || StuckTaskException.isCause(failure.finding().cause())
        || storeBugs.contains(bug)) {
      return;
    }
    if (passesOnReference.test(test)) {
      notes.put(
          test.id(),
          "%s passes with --base reference, so the cause may be in your %s."
              .formatted(test.id(), ConsensusProtocol.baseOf(test.lab()).title()));
    } else {
      storeBugs.add(bug);
    }
  }

  /** The sentence that precedes a failure's line; empty unless it passed on the reference. */
  public Optional<String> note(LessonMethod test) {
    return Optional.ofNullable(notes.get(test.id()));
  }
}
