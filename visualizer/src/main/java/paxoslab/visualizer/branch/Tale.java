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
 * @param given what happens in it where the two part; may be empty
 * @param verdict how it ends; empty while it goes on
 * @param broken true if it breaks a rule, which its steps prove
 */
public record Tale(
    String title, String given, String verdict, boolean broken, List<ProofPoint> steps) {
  public static final Tale NONE = new Tale("", "", "", false, List.of());

  /** With the words for some events by their indexes. */
  static Tale of(
      String title, String given, String verdict, boolean broken, Map<Integer, String> events) {
    List<ProofPoint> steps = new ArrayList<>();
    for (Map.Entry<Integer, String> event : new TreeMap<>(events).entrySet()) {
      String words = Evidence.asHeadline(event.getValue());
      steps.add(new ProofPoint(steps.size() + 1, event.getKey(), words, false));
    }
    return new Tale(title, Evidence.asHeadline(given), verdict, broken, steps);
  }

  /** The indexes of the events that have a number. */
  public List<Integer> events() {
    return steps.stream().map(ProofPoint::index).toList();
  }
}
