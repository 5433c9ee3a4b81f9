package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.Gap;
import paxoslab.visualizer.drawing.layout.Layer;
import paxoslab.visualizer.drawing.layout.ProofContents;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.selection.Round;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.ReconstructedDisks;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ShardHistory;

/**
 * Divides the diagram of a violation into steps, so that a replay can reveal it one key press at a
 * time.
 *
 * <p>The constructor visits the diagram's events in the order of the run, and turns them into
 * {@link Action}s. Whenever it reaches a <i>proof point</i>, one of the numbered events that
 * demonstrate the violation, it groups the pending actions into steps and attaches the point to one
 * of them. Only adjacent actions are grouped, so no action appears before its cause.
 *
 * <p>Events are given by index. The events of one <i>column</i> are a stimulus at a node and the
 * node's immediate reaction. A {@link Layer} holds the arrows and symbols that an action adds to
 * the diagram. An arrow's {@code end} is -1 if its message is still in flight when the run ends.
 */
final class FailureStory {
  private final Timeline run;
  private final BitSet drawnEvents;
  private final List<Arrow> arrows;
  private final List<Gap> gaps;

  /** The event at which the diagram is complete. */
  private final int violationIndex;

  /** The proof points, by column. */
  private final Map<Integer, ProofPoint.Numbered> proofPoints = new HashMap<>();

  private final List<ActionGroup> steps = new ArrayList<>();

  /** The actions since the last proof point, which aren't grouped into steps yet. */
  private final List<Action> pendingActions = new ArrayList<>();

  FailureStory(Finding violation, Timeline run) {
    this.run = run;
    this.violationIndex = run.eventOf(violation);
    ProofContents contents = ProofContents.of(violation, run);
    this.drawnEvents = contents.events();
    this.arrows = contents.arrows();
    this.gaps = contents.gaps();
    for (ProofPoint.Numbered point : ProofPoint.stepsOf(violation, run)) {
      proofPoints.put(run.column(point.index()), point);
    }
    if (run.isPaxosAlone()) {
      addPhases();
    } else {
      addMessages();
    }
  }

  /** Gives each phase of Paxos one step, and each proof point to the first step that reaches it. */
  private void addPhases() {
    drawnEvents.stream().forEach(this::addNodeEvent);
    List<ProofPoint.Numbered> points =
        proofPoints.values().stream().sorted(Comparator.comparingInt(ProofPoint::index)).toList();
    Set<Integer> evidence = points.stream().map(ProofPoint::index).collect(Collectors.toSet());
    pendingActions.removeIf(action ->
        run.isClient(action.lane())
            || (action.kind() == Action.Kind.EVENT && !isAtProofPoint(action.index())));
    List<Action> actions =
        new PhaseActions(
                run,
                Round.group(arrows, run),
                pendingActions,
                drawnEvents::get,
                evidence,
                /* omitsFutileResends= */ false)
            .actions();
    for (ProofPoint.Numbered point : points) {
      if (actions.stream()
          .noneMatch(action ->
              action.index() >= point.index()
                  && (action.layer().events().get(point.index())
                      || action.layer().votes().stream()
                          .anyMatch(vote -> vote.index() == point.index())))) {
        Action event = Action.ofEvent(point.index(), run);
        actions.add(shows(event) ? event : Action.at(Action.Kind.EVENT, point.index(), run));
      }
    }
    actions.sort(Comparator.comparingInt(Action::index));
    for (ActionGroup group : ActionGroup.join(actions, run)) {
      int previous = steps.isEmpty() ? -1 : steps.getLast().index();
      steps.add(
          new ActionGroup(
              group.actions(),
              points.stream()
                  .filter(point -> previous < point.index() && point.index() <= group.index())
                  .toList()));
    }
  }

  private void addMessages() {
    for (int index : drawnEvents.stream().toArray()) {
      arrows.stream().filter(arrow -> arrow.end() == index).forEach(this::addArrivalOrLoss);
      addNodeEvent(index);
      arrows.stream().filter(arrow -> arrow.start() == index).forEach(this::addDeparture);
      ProofPoint.Numbered point = proofPoints.get(run.column(index));
      // Add a proof point after the last drawn event of its column.
      if (point != null && drawnEvents.previousSetBit(run.lastOfStep(index)) == index) {
        addProofPoint(point);
      }
    }
    steps.addAll(ActionGroup.join(pendingActions, run));
  }

  /** The last event before the first step; -1 if that begins the run. */
  int startIndex() {
    if (steps.isEmpty()) {
      return 0;
    }
    if (run.isPaxosAlone()) {
      return drawnEvents.nextSetBit(0) - 1;
    }
    int first = steps.getFirst().actions().getFirst().firstEvent();
    // A candidate's term rises at its timeout, before it has saved that and sends its requests.
    int trigger = Origins.trigger(run, first);
    boolean isElection =
        trigger >= 0
            && run.event(first) instanceof TraceEvent.Send
            && ServerTable.of(run).beginsElection(trigger);
    return (isElection ? trigger : first) - 1;
  }

  List<ActionGroup> steps() {
    return steps;
  }

  private boolean isEndDrawn(Arrow arrow) {
    return arrow.end() >= 0 && drawnEvents.get(arrow.end());
  }

  private boolean isAtProofPoint(int index) {
    return proofPoints.containsKey(run.column(index));
  }

  /**
   * True if a message is slow, or a drawn fault occurs while it is in flight. Its send and its
   * arrival then need separate steps.
   */
  private boolean isDelayed(Arrow arrow) {
    return run.time(arrow.end()) - run.time(arrow.start()) >= MessageActions.LATE_MICROS
        || IntStream.range(arrow.start(), arrow.end())
            .anyMatch(index -> drawnEvents.get(index) && NodeActions.isFault(run.event(index)));
  }

  private boolean isDroppedWhenSent(Arrow arrow) {
    return isEndDrawn(arrow) && run.column(arrow.end()) == run.column(arrow.start());
  }

  /**
   * Adds the send of a message. An ordinary reply is skipped, because it is shown when it arrives.
   */
  private void addDeparture(Arrow arrow) {
    int index = isDroppedWhenSent(arrow) ? arrow.end() : arrow.start();
    if (arrow.kind() == Arrow.Kind.REQUEST) {
      addMessage(Action.Kind.REQUESTS, index, arrow.from(), arrow);
    } else if (isAtProofPoint(index)
        || !isEndDrawn(arrow)
        || isDelayed(arrow)
        || isDroppedWhenSent(arrow)) {
      addMessage(Action.Kind.REPLY_SENT, index, arrow.from(), arrow);
    }
  }

  /**
   * Adds the end of a message. A request that arrives promptly is skipped, because it is shown when
   * it is sent.
   */
  private void addArrivalOrLoss(Arrow arrow) {
    if (isDroppedWhenSent(arrow)) {
      return;
    }
    if (arrow.kind() == Arrow.Kind.REPLY) {
      addMessage(Action.Kind.REPLIES, arrow.end(), arrow.to(), arrow);
    } else if (arrow.outcome() != Arrow.Outcome.DELIVERED) {
      // For its sender, the loss of a request takes the place of the reply.
      addMessage(Action.Kind.REPLIES, arrow.end(), arrow.from(), arrow);
    } else if (arrow.copy() || isDelayed(arrow)) {
      addMessage(Action.Kind.ARRIVAL, arrow.end(), arrow.to(), arrow);
    }
  }

  /**
   * Adds an action for a message, or extends the last action if that belongs to the same broadcast.
   */
  private void addMessage(Action.Kind kind, int index, int lane, Arrow arrow) {
    Layer layer = new Layer(List.of(arrow), List.of());
    Action last = pendingActions.isEmpty() ? null : pendingActions.getLast();
    if (last != null
        && last.kind() == kind
        && last.lane() == lane
        && run.time(index) - run.time(last.index()) < MessageActions.LATE_MICROS
        && Objects.equals(
            run.matter().requestMessage(last.index()), run.matter().requestMessage(index))) {
      layer = pendingActions.remove(pendingActions.size() - 1).layer().and(layer);
    }
    pendingActions.add(new Action(kind, index, lane, layer));
  }

  /**
   * Adds an action for an event that is drawn as a symbol, such as a crash, a call or a decision.
   */
  private void addNodeEvent(int index) {
    TraceEvent event = run.event(index);
    if (NodeActions.isFault(event) || event instanceof TraceEvent.Note) {
      pendingActions.add(Action.at(Action.Kind.FAULT, index, run));
    } else if (event instanceof TraceEvent.Call
        || event instanceof TraceEvent.Return
        || (event instanceof TraceEvent.StatusIs status && status.isChosen())
        || ForgettingTracker.isMinAboveZero(event)) {
      pendingActions.add(Action.at(Action.Kind.CHANGE, index, run));
    } else if (isTimeoutOfDrawnCall(index) || ShardHistory.of(run).isPresent()) {
      pendingActions.add(Action.at(Action.Kind.EVENT, index, run));
    } else if (run.lane(index) >= 0 && NodeActions.beginsToLead(index, run)) {
      pendingActions.add(Action.at(Action.Kind.CHANGE, index, run));
    }
  }

  /**
   * True for the timeout of a drawn request. Any other timeout would seem to belong to the wrong
   * request.
   */
  private boolean isTimeoutOfDrawnCall(int index) {
    return run.event(index) instanceof TraceEvent.Timeout
        && arrows.stream().anyMatch(request -> request.start() == run.sent(index));
  }

  /**
   * Turns the pending actions into steps, and attaches a proof point to the first step that reaches
   * it.
   */
  private void addProofPoint(ProofPoint.Numbered point) {
    int index = point.index();
    if (pendingActions.stream().noneMatch(action -> action.index() >= index)) {
      pendingActions.add(Action.at(Action.Kind.EVENT, index, run));
    }
    boolean attached = false;
    for (ActionGroup step : ActionGroup.join(pendingActions, run)) {
      boolean reached = step.index() >= index;
      steps.add(reached && !attached ? step.withEvidence(point) : step);
      attached |= reached;
    }
    pendingActions.clear();
  }

  /** True if the diagram contains an event and its message. */
  boolean shows(Action event) {
    return drawnEvents.get(event.index()) && arrows.containsAll(event.layer().arrows());
  }

  /**
   * Returns the last event that a step reveals. This includes the arrivals of its messages, if they
   * come before the next step.
   */
  int lastRevealed(int stepNumber) {
    if (stepNumber == steps.size() - 1) {
      return drawnEvents.length() - 1;
    }
    ActionGroup step = steps.get(stepNumber);
    if (run.isPaxosAlone()) {
      return step.index();
    }
    int next = steps.get(stepNumber + 1).actions().getFirst().firstEvent();
    int last = Math.max(step.index(), Math.min(run.lastOfStep(step.index()), next - 1));
    for (Arrow arrow : step.layer().arrows()) {
      if (isEndDrawn(arrow) && arrow.end() < next) {
        last = Math.max(last, Math.min(run.lastOfStep(arrow.end()), next - 1));
      }
    }
    // Only its writes show what a handler has done, such as a candidate's vote for itself.
    return Math.max(last, Math.min(ReconstructedDisks.of(run).afterWrites(last), next - 1));
  }

  /**
   * Returns the diagram revealed up to the event {@code last}, with {@code current} highlighted.
   * Its state table shows the latest Paxos instance so far, or else the first one to come.
   */
  Content.Reveal diagram(int last, Layer current) {
    Layer earlier = Layer.EMPTY;
    int instance = -1;
    for (ActionGroup step : steps) {
      boolean happened = step.index() <= last;
      if (happened) {
        earlier = earlier.and(step.layer());
      }
      if (step.subjectInstance(run) >= 0 && (happened || instance < 0)) {
        instance = step.subjectInstance(run);
      }
    }
    List<Gap> gapsSoFar = gaps.stream().filter(gap -> gap.after() <= last).toList();
    return new Content.Reveal(violationIndex, last, gapsSoFar, earlier, current, instance);
  }
}
