package paxoslab.report;

import java.util.HashSet;
import java.util.List;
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
 * their store. If all tests of a problem pass on the reference, and its cause isn't proved, the
 * report adds a note that says so.
 */
public final class BaseComparison {
  private final Predicate<LessonMethod> passesOnReference;

  /** The failed tests whose cause may be in the base. */
  private final Set<LessonMethod> suspectTests = new HashSet<>();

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
        || failure.finding().origin().proved()
        || SameBug.isProven(failure.finding())
        || failure.finding().hasAnyCause(StuckTaskException.CAUSES)
        || storeBugs.contains(bug)) {
      return;
    }
    if (passesOnReference.test(test)) {
      suspectTests.add(test);
    } else {
      storeBugs.add(bug);
    }
  }

  /** The sentence that precedes the line of a problem that fails these tests, if there is one. */
  public Optional<String> note(List<LessonMethod> tests) {
    if (!suspectTests.containsAll(tests)) {
      return Optional.empty();
    }
    LessonMethod first = tests.getFirst();
    String subject = tests.size() == 1 ? first.id() + " passes" : "Its tests pass";
    return Optional.of(
        "%s with --base reference, so the cause may be in your %s."
            .formatted(subject, ConsensusProtocol.baseOf(first.lab()).title()));
  }
}
