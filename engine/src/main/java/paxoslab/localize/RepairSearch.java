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
  private static final int LONGEST = 1_500;

  /** Extra events allowed, because a passing run may be longer than a failing one. */
  private static final int MORE_EVENTS = 1_000;

  /** A mutation point's number that mutates nothing. */
  private static final int UNCHANGED = -1;

  /** If more lines than this help, the search can't say which is wrong. */
  private static final int MAX_LINES = 2;

  /** For each bug, the mutation points that help, with their lines. */
  private final Map<List<String>, Map<Integer, String>> known = new HashMap<>();

  /**
   * The remaining event budget for all of a solution's mutated runs. The whole budget takes a
   * second or two.
   */
  private long left = 100_000;

  /** Returns the violation with that line, if there is one. */
  Optional<Finding> explain(ReplayableTest test, Trace trace, Finding finding) {
    List<String> bug = BugKey.of(finding);
    int events = trace.length();
    boolean searches = !known.containsKey(bug) && events <= LONGEST;
    if (searches) {
      known.put(bug, repairs(test, finding.rule(), events + MORE_EVENTS));
    }
    Map<Integer, String> steps = known.getOrDefault(bug, Map.of());
    List<String> lines = steps.values().stream().distinct().toList();
    if (lines.isEmpty()) {
      return Optional.empty();
    }
    // Of two lines, the one that runs later is closer to the failure.
    String line = lines.get(lines.size() - 1);
    if (!searches && !passes(test, steps, line)) {
      // The line was found in another test. It still groups this failure with that one.
      return Optional.of(finding.shownBy(finding.evidence(), line));
    }
    String repair = "With a change at %s, this test passes with this seed".formatted(line);
    Finding found = finding.followedByAside(repair).shownBy(finding.evidence(), line);
    return Optional.of(lines.size() == 1 ? found.proved() : found);
  }

  private static boolean passes(ReplayableTest test, Map<Integer, String> steps, String line) {
    return steps.keySet().stream()
        .filter(step -> line.equals(steps.get(step)))
        .map(step -> test.mutated(step, 3 * MORE_EVENTS))
        .anyMatch(run -> run.violated() == null && run.events() < 3 * MORE_EVENTS);
  }

  private Map<Integer, String> repairs(ReplayableTest test, String rule, int mostEvents) {
    Map<Integer, String> helping = helping(test, mostEvents, steps(test));
    for (ReplayableTest other : test.siblings()) {
      if (helping.isEmpty() || left <= 0) {
        break;
      } else if (concerns(other, rule)) {
        helping = helping(other, 3 * MORE_EVENTS, helping);
      }
    }
    long lines = helping.values().stream().distinct().count();
    return left <= 0 || lines > MAX_LINES ? Map.of() : helping;
  }

  /** True for a test that passes without a mutation, or that violates the same rule. */
  private boolean concerns(ReplayableTest test, String rule) {
    Outcome run = runWithinBudget(test, 3 * MORE_EVENTS, UNCHANGED);
    return run.violated() == null ? run.events() < 3 * MORE_EVENTS : run.violated().equals(rule);
  }

  /** The mutation points that the peers execute in the test, with their lines. */
  private Map<Integer, String> steps(ReplayableTest test) {
    Map<Integer, String> steps = new LinkedHashMap<>();
    for (int peer = 0; peer < test.peers(); peer++) {
      ReplayableRun run = test.seeded();
      List<IsolatedPeer.Turn> turns = new ArrayList<>();
      turns.add(new IsolatedPeer.Turn(0, new Stimulus.Survey()));
      run.record(peer)
          .forEach(heard -> turns.add(new IsolatedPeer.Turn(heard.nowMicros(), heard.stimulus())));
      run.replayAlone(peer, turns).stream()
          .flatMap(List::stream)
          .filter(effect -> effect instanceof Effect.Passed passed && passed.at() != null)
          .map(Effect.Passed.class::cast)
          .forEach(passed -> steps.putIfAbsent(passed.step(), passed.at()));
    }
    return steps;
  }

  /** Selects the steps whose mutation alone makes a test pass. */
  private Map<Integer, String> helping(
      ReplayableTest test, int mostEvents, Map<Integer, String> steps) {
    Map<Integer, String> helping = new LinkedHashMap<>();
    for (Map.Entry<Integer, String> step : steps.entrySet()) {
      if (left <= 0) {
        return Map.of();
      }
      Outcome run = runWithinBudget(test, mostEvents, step.getKey());
      if (run.violated() == null && run.events() < mostEvents) {
        helping.put(step.getKey(), step.getValue());
      }
    }
    return helping;
  }

  private Outcome runWithinBudget(ReplayableTest test, int mostEvents, int step) {
    Outcome run = test.mutated(step, mostEvents);
    left -= run.events();
    return run;
  }
}
