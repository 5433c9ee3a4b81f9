package paxoslab.runner;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.explore.Budget;
import paxoslab.explore.Divergence;
import paxoslab.explore.ShrinkResult;
import paxoslab.host.StuckTaskException;
import paxoslab.localize.BugKey;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;

/**
 * Shortens the failures that a report tells in full: the first of each mistake, and no more
 * mistakes than a student reads at once. To shrink all of eighty would take minutes.
 */
public final class Shortener {
  /** A report's first screen has three mistakes; they may not be the first that lessons find. */
  public static final int MOST = 5;

  /** Another lesson is tried as well if its run has so many times fewer events. */
  private static final int CLEARER = 10;

  /** For all failures of a grading: to play so many takes about as long as its lessons. */
  private static final long MOST_EVENTS = 1_000_000;

  /**
   * In a lab of its own an event costs several times as much as in Paxos, and most of the
   * shortening comes early: each event of the failing run earns so many.
   */
  private static final int EVENTS_OF_LAB = 40;

  /** The same if a randomized test missed a bound, which can lose only its earlier parts. */
  private static final int EVENTS_OF_LATE_SWARM = 6;

  /** The most for one failure there. */
  private static final int MOST_OF_LAB = 100_000;

  /** For the nearest passing run of one failure. */
  private static final int MOST_TO_PART = 60_000;

  /** A run that misses a bound gets hardly shorter, so a longer one is left as it is. */
  private static final int LONGEST_LATE = 30_000;

  private static final Set<String> NOTHING_TO_TELL =
      Set.of(
          HostRules.NOT_IMPLEMENTED.id(),
          HostRules.REFUSED.id(),
          HostRules.RUN_LIMITS.id(),
          HostRules.DETERMINISTIC.id(),
          HostRules.PEER_PROCESS.id(),
          HostRules.SOLO_REPLAY.id());

  /** By mistake, the number of events of the run that tells it. */
  private final Map<List<String>, Integer> done = new HashMap<>();

  private long left = MOST_EVENTS;

  /** The same result, with its shortest failure where a report will tell it. */
  public LessonResult shorten(LessonRunner runner, LessonResult result) {
    SeedRun failing = result.firstFailure().orElse(null);
    if (failing == null) {
      return result;
    }
    Finding finding = failing.failure().orElseThrow();
    List<String> mistake = BugKey.of(finding);
    Integer before = done.get(mistake);
    boolean tells =
        !NOTHING_TO_TELL.contains(finding.rule())
            && !StuckTaskException.isCause(finding.cause())
            && !Cause.TOO_MANY_WAIT.id().equals(finding.cause())
            && !failing.trace().events().isEmpty()
            && (before == null ? done.size() < MOST : CLEARER * (long) failing.events() < before);
    if (!tells) {
      return result;
    }
    LessonResult told;
    try {
      told = runner.quietly(() -> withShortest(runner, result, failing));
    } catch (OutOfMemoryError e) {
      told = result; // The run itself is known, and tells the mistake as well.
    }
    done.put(mistake, told.told().orElseThrow().length());
    return told;
  }

  private LessonResult withShortest(LessonRunner runner, LessonResult result, SeedRun failing) {
    Finding found = failing.failure().orElseThrow();
    long share = share(runner, result.lesson(), failing, found);
    if (failing.events()
        > (found.severity() == Severity.HARD ? share : Math.min(share, LONGEST_LATE))) {
      return result; // A few tries would take it all.
    }
    Budget budget = new Budget(share);
    ShrinkResult shortest = runner.shrink(result.lesson(), failing, budget);
    left -= (share - budget.left()) * Effort.ofEvent(result.lesson());
    Finding told = shortest.trace().failure().orElseThrow();
    boolean located =
        Cause.STATE_LOST.id().equals(found.cause()) || Cause.VOTE_SWAYED.id().equals(found.cause());
    if (located && !BugKey.of(told).equals(BugKey.of(found))) {
      // A shorter run breaks the same rule, but for another cause.
      shortest = new ShrinkResult(failing.trace(), shortest.runs(), false);
    }
    Budget tries = new Budget(MOST_TO_PART / Effort.ofEvent(result.lesson()));
    Divergence parting = runner.nearest(result.lesson(), shortest, tries).orElse(null);
    return new LessonResult(result.lesson(), result.runs(), shortest, parting);
  }

  /**
   * The events that may be played to shorten a run. Something is left for the mistakes that follow,
   * and a missed bound gets hardly shorter.
   */
  private long share(LessonRunner runner, LessonMethod lesson, SeedRun failing, Finding found) {
    boolean isHard = found.severity() == Severity.HARD;
    long ofAll = left / (isHard ? 2 : 8) / Effort.ofEvent(lesson);
    int ifLate = runner.isRandomized(lesson) ? EVENTS_OF_LATE_SWARM : 2;
    long ofLab = Math.min(MOST_OF_LAB, (isHard ? EVENTS_OF_LAB : ifLate) * (long) failing.events());
    return lesson.lab() == null ? ofAll : Math.min(ofAll, ofLab);
  }
}
