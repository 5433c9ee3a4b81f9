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
 * Repeats a store's failed tests on the reference base. A bug in the student's own consensus
 * protocol may show only at a line of their store, and the report should not blame that line.
 */
public final class BaseComparison {
  private final Predicate<LessonMethod> passesOnReference;
  private final Map<String, String> notes = new HashMap<>();

  /** The bugs that also failed on the reference, whose further tests need no repetition. */
  private final Set<List<String>> ofTheStore = new HashSet<>();

  /** The predicate runs a test, or is false if there is no reference to run it on. */
  public BaseComparison(Predicate<LessonMethod> passesOnReference) {
    this.passesOnReference = passesOnReference;
  }

  public void add(LessonResult result) {
    LessonMethod test = result.lesson();
    if (result.passed() || !test.isOnPaxos()) {
      return;
    }
    Mistake failure = Mistake.of(result);
    List<String> bug = BugKey.of(failure.finding());
    if (failure.isBrief()
        || StuckTaskException.isCause(failure.finding().cause())
        || ofTheStore.contains(bug)) {
      return;
    }
    if (passesOnReference.test(test)) {
      notes.put(
          test.id(),
          "%s passes with --base reference, so the cause may be in your %s."
              .formatted(test.id(), ConsensusProtocol.below(test.lab()).title()));
    } else {
      ofTheStore.add(bug);
    }
  }

  /** The sentence that precedes a failure's line; empty unless it passed on the reference. */
  public Optional<String> note(LessonMethod test) {
    return Optional.ofNullable(notes.get(test.id()));
  }
}
