package paxoslab.localize;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import paxoslab.host.Effect;
import paxoslab.host.IsolatedPeer;
import paxoslab.host.Stimulus;
import paxoslab.localize.ReplayableTest.Outcome;
import paxoslab.localize.replay.ReplayableRun;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.wire.Location;

/**
 * Finds a line at which one mutation makes a failed test pass, such as the line that computes a
 * majority.
 *
 * <p>The test is rerun many times, each with a different point in the peers' code mutated: a
 * condition is inverted, a number is changed by one, or a call is skipped. Several mutations may
 * help, such as one that makes peers demand too many votes, so the topic's other tests must pass as
 * well.
 */
final class RepairSearch {
  /** The most events in a run that is searched. Longer runs cost too much to repeat. */
  private static final int MAX_SEARCHED_EVENTS = 1_500;

  /** Extra events allowed, because a passing run may be longer than a failing one. */
  private static final int EXTRA_EVENTS = 1_000;

  /** The event limit for a run that confirms a repair in another test. */
  private static final int MAX_CONFIRMATION_EVENTS = 3_000;

  /** A mutation point's number that mutates nothing. */
  private static final int NO_MUTATION = -1;

  /** If more lines than this help, the search can't say which is wrong. */
  private static final int MAX_LINES = 2;

  /** For each bug, the mutation points that help, with their lines. */
  private final Map<List<String>, Map<Integer, Location>> repairsByBug = new HashMap<>();

  /**
   * The remaining event budget for all of a solution's mutated runs. The whole budget takes a
   * second or two.
   */
  private long remainingEvents = 100_000;

  /**
   * Returns the violation with the line whose mutation makes the test pass; empty if none is found.
   */
  Optional<Finding> explain(ReplayableTest test, Trace trace, Finding finding) {
    List<String> bug = BugKey.compute(finding);
    int events = trace.length();
    boolean isNewSearch = !repairsByBug.containsKey(bug) && events <= MAX_SEARCHED_EVENTS;
    if (isNewSearch) {
      repairsByBug.put(bug, findRepairs(test, finding.ruleId(), events + EXTRA_EVENTS));
    }
    Map<Integer, Location> points = repairsByBug.getOrDefault(bug, Map.of());
    List<Location> lines = points.values().stream().distinct().toList();
    if (lines.isEmpty()) {
      return Optional.empty();
    }
    // Of two lines, the one that runs later is closer to the failure.
    Location line = lines.getLast();
    if (!isNewSearch && !passes(test, points, line)) {
      // The repair was found in another test, and doesn't fix this one. Attach its line without
      // claiming a fix, so that the report groups both failures.
      return Optional.of(
          finding
              .shownBy(finding.evidence(), line)
              .withNote(line, "changing this line makes another such test pass"));
    }
    Finding found =
        finding
            .shownBy(finding.evidence(), line)
            .withNote(line, "with this line changed, the test passes with this seed");
    return Optional.of(lines.size() == 1 ? found.proved() : found);
  }

  private static boolean passes(ReplayableTest test, Map<Integer, Location> points, Location line) {
    return points.keySet().stream()
        .filter(point -> line.equals(points.get(point)))
        .map(point -> test.runMutated(point, MAX_CONFIRMATION_EVENTS))
        .anyMatch(run -> run.violated() == null && run.events() < MAX_CONFIRMATION_EVENTS);
  }

  private Map<Integer, Location> findRepairs(ReplayableTest test, String rule, int maxEvents) {
    Map<Integer, Location> repairs = selectRepairs(test, maxEvents, mutationPoints(test));
    for (ReplayableTest other : test.siblings()) {
      if (repairs.isEmpty() || remainingEvents <= 0) {
        break;
      } else if (canConfirmRepairs(other, rule)) {
        repairs = selectRepairs(other, MAX_CONFIRMATION_EVENTS, repairs);
      }
    }
    long lines = repairs.values().stream().distinct().count();
    return remainingEvents <= 0 || lines > MAX_LINES ? Map.of() : repairs;
  }

  /** True for a test that passes without a mutation, or that violates the same rule. */
  private boolean canConfirmRepairs(ReplayableTest test, String rule) {
    Outcome run = runWithinBudget(test, MAX_CONFIRMATION_EVENTS, NO_MUTATION);
    return run.violated() == null
        ? run.events() < MAX_CONFIRMATION_EVENTS
        : run.violated().equals(rule);
  }

  /** The mutation points that the peers execute in the test, with their lines. */
  private Map<Integer, Location> mutationPoints(ReplayableTest test) {
    Map<Integer, Location> points = new LinkedHashMap<>();
    for (int peer = 0; peer < test.peers(); peer++) {
      ReplayableRun run = test.seededRun();
      List<IsolatedPeer.Turn> turns = new ArrayList<>();
      turns.add(new IsolatedPeer.Turn(0, new Stimulus.Survey()));
      run.record(peer)
          .forEach(input -> turns.add(new IsolatedPeer.Turn(input.nowMicros(), input.stimulus())));
      run.replayAlone(peer, turns).stream()
          .flatMap(List::stream)
          .filter(effect -> effect instanceof Effect.Passed passed && passed.at() != null)
          .map(Effect.Passed.class::cast)
          .forEach(passed -> points.putIfAbsent(passed.step(), passed.at()));
    }
    return points;
  }

  /** Selects the points whose mutation alone makes a test pass. */
  private Map<Integer, Location> selectRepairs(
      ReplayableTest test, int maxEvents, Map<Integer, Location> points) {
    Map<Integer, Location> repairs = new LinkedHashMap<>();
    for (Map.Entry<Integer, Location> point : points.entrySet()) {
      if (remainingEvents <= 0) {
        return Map.of();
      }
      Outcome run = runWithinBudget(test, maxEvents, point.getKey());
      if (run.violated() == null && run.events() < maxEvents) {
        repairs.put(point.getKey(), point.getValue());
      }
    }
    return repairs;
  }

  private Outcome runWithinBudget(ReplayableTest test, int maxEvents, int point) {
    Outcome run = test.runMutated(point, maxEvents);
    remainingEvents -= run.events();
    return run;
  }
}
