package paxoslab.visualizer.branch;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import paxoslab.visualizer.playback.Evidence;
import paxoslab.visualizer.playback.ProofPoint;

/**
 * One of two runs in a few words, which stand beside its picture.
 *
 * @param verdict how it ends; empty while it goes on
 * @param broken true if it breaks a rule, which its steps prove
 */
public record Tale(String title, String verdict, boolean broken, List<ProofPoint> steps) {
  public static final Tale NONE = new Tale("", "", false, List.of());

  /** With the words for some events by their indexes. */
  static Tale of(String title, String verdict, boolean broken, Map<Integer, String> events) {
    List<ProofPoint> steps = new ArrayList<>();
    new TreeMap<>(events)
        .forEach(
            (index, words) -> {
              String step = Evidence.asHeadline(words);
              steps.add(new ProofPoint(steps.size() + 1, index, step, false));
            });
    return new Tale(title, verdict, broken, steps);
  }

  /** The same with the choice that it comes of, at its event. That step has no number. */
  Tale given(int index, String choice) {
    List<ProofPoint> all = new ArrayList<>(steps);
    int before = (int) steps.stream().filter(step -> step.index() <= index).count();
    all.add(before, new ProofPoint(0, index, Evidence.asHeadline(choice), false));
    return new Tale(title, verdict, broken, all);
  }

  /** The indexes of the events that have a number. */
  public List<Integer> events() {
    return steps.stream().filter(step -> step.number() > 0).map(ProofPoint::index).toList();
  }
}
