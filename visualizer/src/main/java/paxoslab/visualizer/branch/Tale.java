package paxoslab.visualizer.branch;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Evidence;
import paxoslab.visualizer.playback.Milestone;
import paxoslab.visualizer.playback.ProofPoint;
import paxoslab.visualizer.playback.Timeline;

/**
 * One of two runs in a few words, which stand beside its picture.
 *
 * @param given what happens in it where two recorded runs part; else empty
 * @param verdict how it ends; empty while it goes on
 * @param broken true if it breaks a rule, which its steps prove
 * @param also the indexes of the events that are drawn without a number, so that both pictures go
 *     equally far
 * @param harmless the indexes of the steps that have no part in the mistake
 */
public record Tale(
    String title,
    String given,
    String verdict,
    boolean broken,
    List<ProofPoint> steps,
    List<Integer> also,
    Set<Integer> harmless) {
  public static final Tale NONE = of("", "");

  /** That of a recorded run, which has no steps. */
  public static Tale of(String title, String given) {
    return new Tale(title, given, "", false, List.of(), List.of(), Set.of());
  }

  /** With the words for some events by their indexes. */
  static Tale of(String title, String verdict, boolean broken, Map<Integer, String> events) {
    List<ProofPoint> steps = new ArrayList<>();
    for (Map.Entry<Integer, String> event : new TreeMap<>(events).entrySet()) {
      String words = Evidence.asHeadline(event.getValue());
      steps.add(new ProofPoint(steps.size() + 1, event.getKey(), words, false));
    }
    return new Tale(title, "", verdict, broken, steps, List.of(), Set.of());
  }

  /** Adds what is chosen: to the step that brings it about, or as one of its own. */
  static void addDecisions(Map<Integer, String> steps, Timeline run, int parting) {
    steps.replaceAll((index, words) -> words.replaceFirst("\\.$", ""));
    for (Milestone chosen : Milestone.decisions(run, 0)) {
      int step =
          steps.keySet().stream()
              .filter(
                  index -> index < run.size() && run.column(index) == run.column(chosen.index()))
              .findFirst()
              .orElse(chosen.index());
      String so =
          run.event(chosen.index()) instanceof TraceEvent.Reply ? ", so " + chosen.words() : "";
      steps.merge(step, chosen.step(), (words, own) -> step < parting ? own : words + so);
    }
  }

  Tale showing(List<Integer> events) {
    return new Tale(title, given, verdict, broken, steps, events, harmless);
  }

  /** The same, where only some of its steps prove the mistake. */
  Tale provedBy(Set<Integer> proof) {
    Set<Integer> others = new HashSet<>(events());
    others.removeAll(proof);
    return new Tale(title, given, verdict, broken, steps, also, others);
  }

  /** The indexes of the events that have a number. */
  public List<Integer> events() {
    return steps.stream().map(ProofPoint::index).toList();
  }
}
