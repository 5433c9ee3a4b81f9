package paxoslab.runner;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.explore.EventBudget;
import paxoslab.explore.ShrinkResult;
import paxoslab.host.StuckTaskException;
import paxoslab.localize.BugKey;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;

/**
 * Shrinks the failing runs that a report shows in full: the first run of each bug, for as many bugs
 * as a student reads at a time. Shrinking all eighty failures would take minutes.
 */
public final class FailureShortener {
  /** The most bugs to shrink. A report's first screen shows three, not always the first found. */
  public static final int MAX_BUGS = 5;

  /** Another test's run of the same bug is also shrunk if it is shorter by this factor. */
  private static final int MIN_IMPROVEMENT_FACTOR = 10;

  /** The budget in events for all failures of a grading; it takes about as long as the tests. */
  private static final long MAX_EVENTS = 1_000_000;

  /**
   * The shrinking budget per event of the failing run, in labs other than Paxos. Their events cost
   * several times as much, and most of the reduction comes early.
   */
  private static final int BUDGET_PER_LAB_EVENT = 40;

  /** The budget per event if a randomized test timed out; only its earlier parts can be removed. */
  private static final int BUDGET_PER_SWARM_TIMEOUT_EVENT = 6;

  /** The budget per event if any other test timed out. */
  private static final int BUDGET_PER_TIMEOUT_EVENT = 2;

  /** The largest budget for one failure in those labs. */
  private static final int MAX_LAB_BUDGET = 100_000;

  /** A run that times out hardly shrinks, so one with more events is left unchanged. */
  private static final int MAX_TIMEOUT_EVENTS = 30_000;

  private static final Set<RuleEntry> UNSHRINKABLE_RULES =
      Set.of(
          HostRules.NOT_IMPLEMENTED,
          HostRules.REFUSED,
          HostRules.RUN_LIMITS,
          HostRules.DETERMINISTIC,
          HostRules.PEER_PROCESS,
          HostRules.SOLO_REPLAY);

  /** By bug: the number of events in the run that the report shows. */
  private final Map<List<String>, Integer> shownLengthByBug = new HashMap<>();

  private long remainingBudget = MAX_EVENTS;

  /** Adds a shrunk run to the result if the report will show its failure in full. */
  public LessonResult shorten(LessonRunner runner, LessonResult result) {
    SeedRun failing = result.firstFailure().orElse(null);
    if (failing == null) {
      return result;
    }
    Finding finding = failing.failure().orElseThrow();
    List<String> bug = BugKey.compute(finding);
    Integer shownLength = shownLengthByBug.get(bug);
    boolean worthShrinking =
        isShrinkable(finding)
            && !failing.trace().events().isEmpty()
            && (shownLength == null
                ? shownLengthByBug.size() < MAX_BUGS
                : MIN_IMPROVEMENT_FACTOR * (long) failing.events() < shownLength);
    if (!worthShrinking) {
      return result;
    }
    LessonResult shortened;
    try {
      shortened = runner.quietly(() -> shrink(runner, result, failing));
    } catch (OutOfMemoryError _) {
      shortened = result; // The original run shows the bug too.
    }
    // A run that is too long to search leaves the bug to its next test.
    if (shortened.shortest() != null) {
      shownLengthByBug.put(bug, shortened.told().orElseThrow().length());
    }
    return shortened;
  }

  /** False if no shorter run is searched for this kind of violation. */
  public static boolean isShrinkable(Finding finding) {
    return !finding.violatesAny(UNSHRINKABLE_RULES)
        && !finding.hasAnyCause(StuckTaskException.CAUSES)
        && !finding.hasCause(Cause.TOO_MANY_WAIT);
  }

  private LessonResult shrink(LessonRunner runner, LessonResult result, SeedRun failing) {
    Finding failure = failing.failure().orElseThrow();
    long eventBudget = eventBudget(runner, result.lesson(), failing, failure);
    long maxEvents =
        failure.severity() == Severity.HARD
            ? eventBudget
            : Math.min(eventBudget, MAX_TIMEOUT_EVENTS);
    if (failing.events() > maxEvents) {
      return result; // A few attempts would use up the budget.
    }
    EventBudget budget = runner.budget(result.lesson(), eventBudget);
    ShrinkResult shortest = runner.shrink(result.lesson(), failing, budget);
    remainingBudget -= (eventBudget - budget.remaining()) * Effort.eventCost(result.lesson());
    Finding shortenedFailure = shortest.trace().failure().orElseThrow();
    boolean causeWasLocated =
        failure.hasCause(Cause.STATE_LOST) || failure.hasCause(Cause.VOTE_SWAYED);
    if (causeWasLocated && !BugKey.compute(shortenedFailure).equals(BugKey.compute(failure))) {
      // The shorter run violates the same rule, but has another cause.
      shortest = new ShrinkResult(failing.trace(), shortest.runs(), false);
    }
    return new LessonResult(result.lesson(), result.runs(), shortest);
  }

  /**
   * The budget in events for shrinking one run. It leaves a reserve for later bugs, and is smaller
   * for a timeout, which hardly shrinks.
   */
  private long eventBudget(
      LessonRunner runner, LessonMethod lesson, SeedRun failing, Finding failure) {
    boolean isSafetyViolation = failure.severity() == Severity.HARD;
    long available = Math.min(remainingBudget, runner.explanations().remaining());
    long fairShare = available / (isSafetyViolation ? 2 : 8) / Effort.eventCost(lesson);
    if (lesson.lab() == null) {
      return fairShare;
    }
    int ifTimeout =
        runner.isRandomized(lesson) ? BUDGET_PER_SWARM_TIMEOUT_EVENT : BUDGET_PER_TIMEOUT_EVENT;
    long perEvent = isSafetyViolation ? BUDGET_PER_LAB_EVENT : ifTimeout;
    return Math.min(fairShare, Math.min(MAX_LAB_BUDGET, perEvent * failing.events()));
  }
}
