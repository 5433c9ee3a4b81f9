package paxoslab.visualizer.branch;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import paxoslab.trace.Sentence;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.state.Acceptors;

/**
 * A short summary of one of two compared runs, shown beside or below its diagram.
 *
 * @param verdict how the run ends; empty while it continues
 * @param ending the kind of verdict
 * @param wrong the indexes of the steps that are part of a bug
 * @param goal the index of the milestone that the verdict names; -1 for none
 */
public record RunSummary(
    String title,
    String verdict,
    Ending ending,
    List<ProofPoint> steps,
    Set<Integer> wrong,
    int goal) {
  public static final RunSummary NONE = of("", "", Ending.CORRECT, Map.of(), Set.of(), -1);

  /** How a run ends. */
  public enum Ending {
    CORRECT,
    /** The peers have a bug, but no rule is violated. */
    HIDDEN,
    BROKEN,
    TWO_VALUES
  }

  /** A summary whose steps are the given captions, by event index. */
  static RunSummary of(
      String title,
      String verdict,
      Ending ending,
      Map<Integer, String> words,
      Set<Integer> red,
      int goal) {
    return new RunSummary(title, verdict, ending, numbered(words), red, goal);
  }

  /** True if the run violates a rule. The steps are then the proof. */
  public boolean hasViolation() {
    return ending == Ending.BROKEN || ending == Ending.TWO_VALUES;
  }

  private static List<ProofPoint> numbered(Map<Integer, String> events) {
    List<ProofPoint> steps = new ArrayList<>();
    for (Map.Entry<Integer, String> event : new TreeMap<>(events).entrySet()) {
      String words = Wording.asHeadline(event.getValue());
      steps.add(new ProofPoint(steps.size() + 1, event.getKey(), words));
    }
    return steps;
  }

  /** Adds each decision to the caption of the step that causes it, or as a separate step. */
  static void addDecisions(Map<Integer, String> steps, Timeline run, int divergence) {
    steps.replaceAll((index, words) -> Sentence.of(words).words());
    for (Milestone chosen : Milestone.decisions(run, 0)) {
      int at = chosen.index();
      Predicate<Integer> same = index -> index < run.size() && run.column(index) == run.column(at);
      int step = steps.keySet().stream().filter(same).findFirst().orElse(at);
      boolean votes = run.event(at) instanceof TraceEvent.Reply;
      String by =
          votes
              ? chosen.sentence() + " by " + Acceptors.choosers(at, run).orElseThrow()
              : chosen.step();
      String so = votes ? ", so " + by : "";
      steps.merge(step, by, (words, own) -> step < divergence ? own : words + so);
    }
  }

  /** A copy with an extra last step, whose event isn't drawn. */
  RunSummary withLastStep(String words) {
    List<ProofPoint> all = new ArrayList<>(steps);
    all.add(new ProofPoint(steps.size() + 1, -1, words));
    return new RunSummary(title, verdict, ending, all, wrong, goal);
  }

  /**
   * A copy that includes the other run's proof steps from before the divergence.
   *
   * @param lecture true if all steps of that proof are red, although the first is still harmless
   */
  RunSummary after(RunSummary other, int divergence, boolean lecture) {
    if (!other.hasViolation() || hasViolation()) {
      return this;
    }
    Map<Integer, String> all = new HashMap<>();
    steps.stream()
        .filter(s -> s.index() >= divergence)
        .forEach(s -> all.put(s.index(), s.caption()));
    Stream<ProofPoint> shared = other.steps.stream().filter(step -> step.index() < divergence);
    shared.forEach(step -> all.put(step.index(), step.caption()));
    int from = lecture ? other.steps.get(0).index() + 1 : 0;
    Stream<Integer> made =
        other.wrong.stream().filter(index -> index >= from && index < divergence);
    Set<Integer> red = Set.copyOf(made.sorted().limit(1).toList());
    return new RunSummary(title, verdict, ending, numbered(all), red, goal);
  }

  /** True if the peers have a bug, but no rule is violated. */
  public boolean isHidden() {
    return ending == Ending.HIDDEN;
  }

  /** The index of the step that states a correct outcome; -1 for none. */
  public int outcome() {
    return ending == Ending.CORRECT && events().contains(goal) ? goal : -1;
  }

  /** The indexes of the events that have a number. */
  public List<Integer> events() {
    return steps.stream().map(ProofPoint::index).filter(index -> index >= 0).toList();
  }
}
