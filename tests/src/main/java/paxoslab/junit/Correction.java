package paxoslab.junit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import paxoslab.host.Effect;
import paxoslab.host.LonePeer;
import paxoslab.host.Stimulus;
import paxoslab.trace.Finding;

/**
 * Finds the line at which one change makes a failed lesson pass, such as the one that computes a
 * majority.
 *
 * <p>The lesson is played again and again. Each time its peers take another step of their code
 * otherwise: a condition comes out the other way, a number is one more or one less, or a call is
 * left out. Several steps may help, such as one that makes peers ask for too many votes; so the
 * other lessons of the topic must pass as well.
 */
final class Correction {
  /** A longer run is not played so often. */
  private static final int LONGEST = 1_500;

  /** A lesson that passes may go on for longer than one that fails. */
  private static final int MORE_EVENTS = 1_000;

  /** No step has this number. */
  private static final int UNCHANGED = -1;

  /** If more lines help, nothing tells which of them is wrong. */
  private static final int MOST_LINES = 2;

  /** Makes the runs of lessons, with peers that can take a step otherwise. */
  interface Trials {
    /**
     * A run to be played.
     *
     * @param mostEvents the run is abandoned when it has more
     */
    LessonRun of(LessonMethod lesson, long seed, int mostEvents);
  }

  private final Trials trials;

  /** By mistake: its line, if there is one. */
  private final Map<List<String>, Optional<String>> known = new HashMap<>();

  /** The events that all trials for a solution may still have: they take a second or two. */
  private long left = 100_000;

  private long seed;

  Correction(Trials trials) {
    this.trials = trials;
  }

  /** The finding with that line, if there is one. */
  Optional<Finding> explain(FailedRun run) {
    Finding finding = run.finding;
    List<String> mistake = Shortener.mistake(finding);
    int events = run.trace.events().size();
    if (!known.containsKey(mistake) && events <= LONGEST) {
      seed = run.trace.header().seed();
      known.put(mistake, line(run.lesson, finding.rule(), events + MORE_EVENTS));
    }
    return known
        .getOrDefault(mistake, Optional.empty())
        .map(
            line ->
                finding
                    .saying(
                        "%s A change at %s repairs it.".formatted(finding.text(), line),
                        finding.steps())
                    .shownBy(finding.evidence(), line));
  }

  private Optional<String> line(LessonMethod lesson, String rule, int mostEvents) {
    Map<Integer, String> helping = helping(lesson, mostEvents, steps(lesson));
    for (LessonMethod other : LessonMethod.in(List.of(lesson.method().getDeclaringClass()))) {
      if (helping.isEmpty() || left <= 0) {
        break;
      } else if (!other.id().equals(lesson.id()) && concerns(other, rule)) {
        helping = helping(other, 3 * MORE_EVENTS, helping);
      }
    }
    // Of two, the one that the peers come to later is nearer to what goes wrong.
    List<String> lines = helping.values().stream().distinct().toList();
    return left <= 0 || lines.size() > MOST_LINES
        ? Optional.empty()
        : lines.stream().reduce((a, b) -> b);
  }

  /** True for a lesson that passes without the change, or that fails by the same mistake. */
  private boolean concerns(LessonMethod lesson, String rule) {
    SeedRun run = play(lesson, 3 * MORE_EVENTS, UNCHANGED);
    return run.failure().map(failure -> failure.rule().equals(rule)).orElse(!isAbandoned(run));
  }

  private static boolean isAbandoned(SeedRun run) {
    return run.events() >= 3 * MORE_EVENTS;
  }

  /** The steps that the peers take in the lesson, with their lines. */
  private Map<Integer, String> steps(LessonMethod lesson) {
    Map<Integer, String> steps = new LinkedHashMap<>();
    for (int peer = 0; peer < lesson.peers(); peer++) {
      LessonRun run = trials.of(lesson, seed, Integer.MAX_VALUE);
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
      LessonMethod lesson, int mostEvents, Map<Integer, String> steps) {
    Map<Integer, String> helping = new LinkedHashMap<>();
    for (Map.Entry<Integer, String> step : steps.entrySet()) {
      if (left <= 0) {
        return Map.of();
      }
      SeedRun run = play(lesson, mostEvents, step.getKey());
      if (run.passed() && run.events() < mostEvents) {
        helping.put(step.getKey(), step.getValue());
      }
    }
    return helping;
  }

  private SeedRun play(LessonMethod lesson, int mostEvents, int step) {
    SeedRun run = trials.of(lesson, seed, mostEvents).playChanged(step);
    left -= run.events();
    return run;
  }
}
