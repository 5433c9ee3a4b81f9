package paxoslab.localize;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import paxoslab.host.Effect;
import paxoslab.host.LonePeer;
import paxoslab.host.Stimulus;
import paxoslab.localize.ReplayableTest.Outcome;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;

/**
 * Finds the line at which one change makes a failed lesson pass, such as the one that computes a
 * majority.
 *
 * <p>The lesson is played again and again. Each time its peers take another step of their code
 * otherwise: a condition comes out the other way, a number is one more or one less, or a call is
 * left out. Several steps may help, such as one that makes peers ask for too many votes; so the
 * other lessons of the topic must pass as well.
 */
final class RepairSearch {
  /** A longer run is not played so often. */
  private static final int LONGEST = 1_500;

  /** A lesson that passes may go on for longer than one that fails. */
  private static final int MORE_EVENTS = 1_000;

  /** No step has this number. */
  private static final int UNCHANGED = -1;

  /** If more lines help, nothing tells which of them is wrong. */
  private static final int MOST_LINES = 2;

  /** By bug: the steps at which a change helps, with their lines. */
  private final Map<List<String>, Map<Integer, String>> known = new HashMap<>();

  /** The events that all trials for a solution may still have: they take a second or two. */
  private long left = 100_000;

  /** The finding with that line, if there is one. */
  Optional<Finding> explain(ReplayableTest test, Trace trace, Finding finding) {
    List<String> mistake = BugKey.of(finding);
    int events = trace.length();
    boolean searches = !known.containsKey(mistake) && events <= LONGEST;
    if (searches) {
      known.put(mistake, repairs(test, finding.rule(), events + MORE_EVENTS));
    }
    Map<Integer, String> steps = known.getOrDefault(mistake, Map.of());
    List<String> lines = steps.values().stream().distinct().toList();
    if (lines.isEmpty()) {
      return Optional.empty();
    }
    // Of two, the one that the peers come to later is nearer to what goes wrong.
    String line = lines.get(lines.size() - 1);
    if (!searches && !passes(test, steps, line)) {
      // The line was found in another test. It still groups this failure with that one.
      return Optional.of(finding.shownBy(finding.evidence(), line));
    }
    String repair = " With a change at %s, this test passes with this seed.".formatted(line);
    Finding found =
        finding
            .saying(finding.text() + repair, finding.steps())
            .withAside(repair)
            .shownBy(finding.evidence(), line);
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
    return left <= 0 || lines > MOST_LINES ? Map.of() : helping;
  }

  /** True for a lesson that passes without the change, or that fails by the same mistake. */
  private boolean concerns(ReplayableTest test, String rule) {
    Outcome run = play(test, 3 * MORE_EVENTS, UNCHANGED);
    return run.violated() == null ? run.events() < 3 * MORE_EVENTS : run.violated().equals(rule);
  }

  /** The steps that the peers take in the lesson, with their lines. */
  private Map<Integer, String> steps(ReplayableTest test) {
    Map<Integer, String> steps = new LinkedHashMap<>();
    for (int peer = 0; peer < test.peers(); peer++) {
      ReplayableRun run = test.seeded();
      List<LonePeer.Turn> turns = new ArrayList<>();
      turns.add(new LonePeer.Turn(0, new Stimulus.Survey()));
      run.record(peer)
          .forEach(heard -> turns.add(new LonePeer.Turn(heard.nowMicros(), heard.stimulus())));
      run.playAlone(peer, turns).stream()
          .flatMap(List::stream)
          .filter(effect -> effect instanceof Effect.Passed passed && passed.at() != null)
          .map(Effect.Passed.class::cast)
          .forEach(passed -> steps.putIfAbsent(passed.step(), passed.at()));
    }
    return steps;
  }

  /** Those of some steps of which each, taken otherwise, makes a lesson pass. */
  private Map<Integer, String> helping(
      ReplayableTest test, int mostEvents, Map<Integer, String> steps) {
    Map<Integer, String> helping = new LinkedHashMap<>();
    for (Map.Entry<Integer, String> step : steps.entrySet()) {
      if (left <= 0) {
        return Map.of();
      }
      Outcome run = play(test, mostEvents, step.getKey());
      if (run.violated() == null && run.events() < mostEvents) {
        helping.put(step.getKey(), step.getValue());
      }
    }
    return helping;
  }

  private Outcome play(ReplayableTest test, int mostEvents, int step) {
    Outcome run = test.mutated(step, mostEvents);
    left -= run.events();
    return run;
  }
}
