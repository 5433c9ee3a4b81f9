package paxoslab.visualizer.steps;

import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.visualizer.drawing.canvas.Memo;
import paxoslab.visualizer.drawing.layout.Axis;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.Layer;
import paxoslab.visualizer.drawing.layout.PageAxis;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.ProofPoint;

/**
 * Divides steps into pages that fit a screen. Within a page, each step only adds to the diagram.
 */
final class StepPages {
  /** Enough for both phases of a ballot and its decision. */
  private static final int MAX_STEPS = 6;

  /** A reply counts twice, because it brings its request. */
  private static final int MAX_ARROWS = 20;

  /** With more servers, a page has lanes only for those that take part in it. */
  private static final int MAX_LANES = 7;

  private final Timeline run;
  private final List<ActionGroup> steps;
  private final BitSet firsts = new BitSet();
  private final Memo<BitSet, Axis> axes = new Memo<>();

  StepPages(Timeline run, List<ActionGroup> steps) {
    this.run = run;
    this.steps = steps;
    boolean crowded = run.laneNames().size() > MAX_LANES;
    Set<Integer> lanes = new HashSet<>(run.peerLanes());
    int first = 0;
    int arrows = 0;
    for (int i = 0; i < steps.size(); i++) {
      Set<Integer> own = crowded ? lanes(steps.get(i).layer()) : Set.of();
      boolean overflows = lanes.addAll(own) && lanes.size() > MAX_LANES;
      // Replies stay with their request if they can, and the last step with its cause.
      boolean replies = steps.get(i).actions().get(0).kind() == Action.Kind.REPLIES;
      int room = MAX_STEPS + (replies || i == steps.size() - 1 ? 1 : 0);
      int added = steps.get(i).layer().arrows().size() * (replies ? 2 : 1);
      arrows += added;
      if (i == 0
          || i - first >= room
          || arrows > MAX_ARROWS
          || overflows
          || steps.get(i).instance() != steps.get(first).instance()) {
        firsts.set(i);
        first = i;
        arrows = added;
        lanes.retainAll(own);
      }
    }
  }

  /**
   * The diagram of a step, or of an event on a step's page.
   *
   * @param number the steps before this one have happened
   * @param index the current event
   */
  Content.Replay diagram(int number, int index, Layer current, int instance) {
    int first = Math.max(0, firsts.previousSetBit(number));
    int next = firsts.nextSetBit(first + 1);
    Layer earlier = requests(current);
    Layer page = earlier.and(current).and(new Layer(List.of(), List.of(index)));
    Map<Integer, Integer> numbers = new LinkedHashMap<>();
    // A page repeats the step before it, because its first one usually reacts to that.
    boolean continues =
        first > 0
            && steps.get(first - 1).instance() == steps.get(first).instance()
            && run.peerLanes().size() <= MAX_LANES;
    for (int i = continues ? first - 1 : first; i < (next < 0 ? steps.size() : next); i++) {
      Layer layer = steps.get(i).layer();
      layer = requests(layer).and(layer);
      page = page.and(layer);
      if (i < number) {
        earlier = earlier.and(layer);
      } else if (i == number) {
        // A single event may lie in the middle of a broadcast.
        earlier =
            earlier.and(
                new Layer(
                    layer.arrows().stream().filter(arrow -> arrow.start() < index).toList(),
                    List.of()));
      }
      for (ProofPoint point : steps.get(i).evidence()) {
        if (i < number || current.points().contains(point.index())) {
          numbers.put(point.index(), point.number());
        }
      }
    }
    BitSet placed = page.events();
    Set<Integer> lanes = lanes(page);
    return new Content.Replay(
        axes.get(placed, () -> PageAxis.of(placed, run)),
        lanes.isEmpty() ? Set.copyOf(run.peerLanes()) : lanes,
        earlier,
        current,
        numbers,
        instance,
        false);
  }

  private Set<Integer> lanes(Layer layer) {
    Set<Integer> lanes = layer.lanes(run);
    if (run.peerLanes().size() <= MAX_LANES) {
      lanes.addAll(run.peerLanes());
    }
    return lanes;
  }

  /** The requests that a layer's replies answer, because a reply alone can't be understood. */
  private Layer requests(Layer layer) {
    return new Layer(
        layer.arrows().stream()
            .filter(arrow -> arrow.kind() == Arrow.Kind.REPLY)
            .flatMap(
                reply ->
                    run.arrows()
                        .leaving(run.matter().sentAt(reply.start()))
                        .filter(Arrow::isHeard)
                        .limit(1))
            .toList(),
        List.of());
  }
}
