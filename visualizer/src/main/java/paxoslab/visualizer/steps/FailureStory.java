package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.Layer;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.selection.Selection;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.ShardHistory;

/**
 * Divides a violation's diagram into steps. It visits the diagram's events in the order of the run
 * and joins only neighbours, so no action precedes its cause.
 */
final class FailureStory {
  private final Timeline run;
  private final BitSet pictured;
  private final List<Arrow> arrows;

  /** The event at which the diagram is complete. */
  private final int verdict;

  /** The numbered evidence, by the column of the diagram. */
  private final Map<Integer, ProofPoint> points = new HashMap<>();

  private final List<ActionGroup> steps = new ArrayList<>();

  /** The actions since the last numbered evidence. */
  private final List<Action> actions = new ArrayList<>();

  FailureStory(Finding violation, Timeline run) {
    this.run = run;
    this.verdict = run.indexOf(violation);
    this.pictured = Selection.of(run).proof(violation).get(0, run.lastOfStep(verdict) + 1);
    for (ProofPoint point : ProofPoint.of(violation, run)) {
      if (point.number() > 0) {
        points.put(run.column(point.index()), point);
        pictured.set(point.index());
      }
    }
    this.arrows = drawnArrows(Selection.of(run).idle(Selection.of(run).proof(violation)));
    for (int index : pictured.stream().toArray()) {
      arrows.stream().filter(arrow -> arrow.end() == index).forEach(this::addEnd);
      addNodeEvent(index);
      arrows.stream().filter(arrow -> arrow.start() == index).forEach(this::addDeparture);
      ProofPoint point = points.get(run.column(index));
      if (point != null && pictured.previousSetBit(run.lastOfStep(index)) == index) {
        addEvidence(point);
      }
    }
    steps.addAll(ActionGroup.join(actions, -1, run));
  }

  List<ActionGroup> steps() {
    return steps;
  }

  /** The messages of the diagram. One of shards has none. */
  private List<Arrow> drawnArrows(List<Integer> omittedLanes) {
    if (ShardHistory.of(run).isPresent()) {
      return List.of();
    }
    return pictured.stream()
        .boxed()
        .flatMap(run.arrows()::leaving)
        .filter(
            arrow ->
                arrow.end() < 0
                    || hasEnd(arrow)
                    || run.column(arrow.start()) == run.column(verdict))
        .filter(arrow -> !omittedLanes.contains(arrow.to()))
        .toList();
  }

  private boolean hasEnd(Arrow arrow) {
    return arrow.end() >= 0 && pictured.get(arrow.end());
  }

  private boolean isNumbered(int index) {
    return points.containsKey(run.column(index));
  }

  /** True if a message is slow, or its sender crashes meanwhile, so that each end needs a step. */
  private boolean isDelayed(Arrow arrow) {
    return run.time(arrow.end()) - run.time(arrow.start()) >= MessageActions.LATE
        || IntStream.range(arrow.start(), arrow.end())
            .anyMatch(index -> pictured.get(index) && NodeActions.isFault(run.event(index)));
  }

  private boolean isDroppedWhenSent(Arrow arrow) {
    return hasEnd(arrow) && run.column(arrow.end()) == run.column(arrow.start());
  }

  private void addDeparture(Arrow arrow) {
    int index = isDroppedWhenSent(arrow) ? arrow.end() : arrow.start();
    if (arrow.kind() == Arrow.Kind.REQUEST) {
      add(Action.Kind.REQUESTS, index, arrow.from(), arrow);
    } else if (isNumbered(index)
        || !hasEnd(arrow)
        || isDelayed(arrow)
        || isDroppedWhenSent(arrow)) {
      add(Action.Kind.REPLY_SENT, index, arrow.from(), arrow);
    }
  }

  /** A request that arrives in time has no step, because the step that sends it shows that. */
  private void addEnd(Arrow arrow) {
    if (isDroppedWhenSent(arrow)) {
      return;
    }
    if (arrow.kind() == Arrow.Kind.REPLY) {
      add(Action.Kind.REPLIES, arrow.end(), arrow.to(), arrow);
    } else if (!arrow.isHeard()) {
      add(Action.Kind.REPLIES, arrow.end(), arrow.from(), arrow);
    } else if (arrow.copy() || isDelayed(arrow)) {
      add(Action.Kind.ARRIVAL, arrow.end(), arrow.to(), arrow);
    }
  }

  /** Adds a message, to the last action if that is of the same broadcast. */
  private void add(Action.Kind kind, int index, int lane, Arrow arrow) {
    Layer layer = new Layer(List.of(arrow), List.of());
    Action last = actions.isEmpty() ? null : actions.get(actions.size() - 1);
    if (last != null
        && last.kind() == kind
        && last.lane() == lane
        && run.time(index) - run.time(last.index()) < MessageActions.LATE
        && Objects.equals(run.matter().asked(last.index()), run.matter().asked(index))) {
      layer = actions.remove(actions.size() - 1).layer().and(layer);
    }
    actions.add(new Action(kind, index, lane, layer));
  }

  private void addNodeEvent(int index) {
    TraceEvent event = run.event(index);
    if (NodeActions.isFault(event) || event instanceof TraceEvent.Note) {
      actions.add(Action.at(Action.Kind.FAULT, index, run));
    } else if (event instanceof TraceEvent.Call
        || (event instanceof TraceEvent.Result result
            && (result.isStores() || result.isChosen() || ForgettingTracker.isRise(result)))) {
      actions.add(Action.at(Action.Kind.CHANGE, index, run));
    } else if (isTimeoutOfDrawnCall(index) || ShardHistory.of(run).isPresent()) {
      actions.add(Action.at(Action.Kind.EVENT, index, run));
    } else if (run.lane(index) >= 0 && NodeActions.beginsToLead(index, run)) {
      actions.add(Action.at(Action.Kind.CHANGE, index, run));
    }
  }

  /** Any other timeout would be taken for that of an earlier request. */
  private boolean isTimeoutOfDrawnCall(int index) {
    return run.event(index) instanceof TraceEvent.Timeout
        && arrows.stream().anyMatch(request -> request.start() == run.sent(index));
  }

  /** Numbers the step in which evidence happens, and adds that step if it is missing. */
  private void addEvidence(ProofPoint point) {
    int index = point.index();
    if (actions.stream().noneMatch(action -> action.index() >= index)) {
      actions.add(Action.at(Action.Kind.EVENT, index, run));
    }
    boolean numbered = false;
    for (ActionGroup step : ActionGroup.join(actions, -1, run)) {
      boolean reached = step.index() >= index;
      steps.add(reached && !numbered ? step.proving(point) : step);
      numbered |= reached;
    }
    actions.clear();
  }

  /** True if the diagram has an event, with its message. */
  boolean shows(Action event) {
    return pictured.get(event.index()) && arrows.containsAll(event.layer().arrows());
  }

  /**
   * The last event that a step reveals: it includes what follows without a step, such as arrivals.
   */
  int lastRevealed(int number) {
    if (number == steps.size() - 1) {
      return pictured.length() - 1;
    }
    ActionGroup step = steps.get(number);
    int next = steps.get(number + 1).actions().get(0).firstEvent();
    int last = step.index();
    for (Arrow arrow : step.layer().arrows()) {
      if (hasEnd(arrow) && arrow.end() < next) {
        last = Math.max(last, Math.min(run.lastOfStep(arrow.end()), next - 1));
      }
    }
    return last;
  }

  /** The diagram up to the event {@code last}, at a step or an event that adds {@code current}. */
  Content.Reveal diagram(int last, Layer current) {
    Layer earlier = Layer.EMPTY;
    int instance = -1;
    for (ActionGroup step : steps) {
      boolean happened = step.index() <= last;
      if (happened) {
        earlier = earlier.and(step.layer());
      }
      if (step.subject(run) >= 0 && (happened || instance < 0)) {
        instance = step.subject(run);
      }
    }
    return new Content.Reveal(verdict, last, earlier, current, instance, false);
  }
}
