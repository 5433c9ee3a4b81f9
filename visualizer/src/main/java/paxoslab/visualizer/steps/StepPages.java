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
 * Divides the steps of a replay into pages that each fit a screen. A page is laid out as a whole,
 * so each of its steps only adds to the diagram and nothing moves.
 */
final class StepPages {
  /** Enough for both phases of a ballot and its decision. */
  private static final int MAX_STEPS = 6;

  /** The limit per page. A reply counts twice, because its request is drawn with it. */
  private static final int MAX_ARROWS = 20;

  /** With more servers, a page has lanes only for those that take part in it. */
  private static final int MAX_LANES = 7;

  private final Timeline run;
  private final List<ActionGroup> steps;

  /** The numbers of the steps that begin a page. */
  private final BitSet pageStarts = new BitSet();

  private final Memo<BitSet, Axis> axes = new Memo<>();

  StepPages(Timeline run, List<ActionGroup> steps) {
    this.run = run;
    this.steps = steps;
    boolean crowded = run.laneNames().size() > MAX_LANES;
    Set<Integer> lanes = new HashSet<>(run.peerLanes());
    int first = 0;
    int arrows = 0;
    for (int i = 0; i < steps.size(); i++) {
      Set<Integer> stepLanes = crowded ? lanes(steps.get(i).layer()) : Set.of();
      boolean hasTooManyLanes = lanes.addAll(stepLanes) && lanes.size() > MAX_LANES;
      // Allow one extra step, to keep replies with their request and the final step with its cause.
      boolean isReplyStep = steps.get(i).actions().get(0).kind() == Action.Kind.REPLIES;
      int maxSteps = MAX_STEPS + (isReplyStep || i == steps.size() - 1 ? 1 : 0);
      int stepArrows = steps.get(i).layer().arrows().size() * (isReplyStep ? 2 : 1);
      arrows += stepArrows;
      if (i == 0
          || i - first >= maxSteps
          || arrows > MAX_ARROWS
          || hasTooManyLanes
          || steps.get(i).instance() != steps.get(first).instance()) {
        pageStarts.set(i);
        first = i;
        arrows = stepArrows;
        lanes.retainAll(stepLanes);
      }
    }
  }

  /**
   * The diagram of a step, or of an event on a step's page.
   *
   * @param number the steps before this one have happened
   * @param index the current event
   * @param current the arrows and symbols to highlight
   * @param instance the Paxos instance that the state table shows; -1 for the latest
   */
  Content.Replay diagram(int number, int index, Layer current, int instance) {
    int first = Math.max(0, pageStarts.previousSetBit(number));
    int next = pageStarts.nextSetBit(first + 1);
    Layer earlier = answeredRequests(current);
    Layer page = earlier.and(current).and(new Layer(List.of(), List.of(index)));
    Map<Integer, Integer> numbers = new LinkedHashMap<>();
    // A page repeats the previous page's last step, to which its own first step usually reacts.
    boolean repeatsPreviousStep =
        first > 0
            && steps.get(first - 1).instance() == steps.get(first).instance()
            && run.peerLanes().size() <= MAX_LANES;
    for (int i = repeatsPreviousStep ? first - 1 : first;
        i < (next < 0 ? steps.size() : next);
        i++) {
      Layer layer = steps.get(i).layer();
      layer = answeredRequests(layer).and(layer);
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
        axes.get(placed, () -> PageAxis.layOut(placed, run)),
        lanes.isEmpty() ? Set.copyOf(run.peerLanes()) : lanes,
        earlier,
        current,
        numbers,
        instance,
        /* asks= */ false);
  }

  private Set<Integer> lanes(Layer layer) {
    Set<Integer> lanes = layer.lanes(run);
    if (run.peerLanes().size() <= MAX_LANES) {
      lanes.addAll(run.peerLanes());
    }
    return lanes;
  }

  /** The requests that a layer's replies answer, because a reply alone can't be understood. */
  private Layer answeredRequests(Layer layer) {
    return new Layer(
        layer.arrows().stream()
            .filter(arrow -> arrow.kind() == Arrow.Kind.REPLY)
            .flatMap(
                reply ->
                    run.arrows()
                        .leaving(run.matter().requestIndex(reply.start()))
                        .filter(Arrow::isHeard)
                        .limit(1))
            .toList(),
        List.of());
  }
}
