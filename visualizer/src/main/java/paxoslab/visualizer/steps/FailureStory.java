package paxoslab.visualizer.steps;

import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.layout.Layer;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.selection.Selection;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ServerLog;
import paxoslab.visualizer.playback.state.ServerTable;

/** Picks the few steps that lead to a violation. */
final class FailureStory {
  /** With the start, the violation and the line, a story has 15 steps. */
  private static final int MAX_STEPS = 12;

  /** A story with less evidence also shows what else happened just before. */
  private static final int MIN_STEPS = 8;

  private final Timeline run;
  private final Finding violation;
  private final BitSet evidence = new BitSet();
  private final BitSet pictured;
  private final Set<Integer> instances = new HashSet<>();
  private final Set<Integer> lanes = new HashSet<>();

  /** Why a step is in the story, from the best reason to none. */
  private enum Reason {
    NUMBERED,
    EVIDENCE,
    TURNING_POINT,
    PICTURED,
    CONTEXT,
    NONE
  }

  FailureStory(Finding violation, Timeline run) {
    this.run = run;
    this.violation = violation;
    this.pictured = Selection.of(run).proof(violation).get(0);
    pictured.stream().map(run::lane).forEach(lanes::add);
    Evidence.of(violation, run).numbers().keySet().forEach(evidence::set);
    evidence.stream()
        .map(Acceptors.of(run)::instance)
        .filter(instance -> instance >= 0)
        .forEach(instances::add);
  }

  List<ActionGroup> steps() {
    int end = run.lastOfStep(run.indexOf(violation));
    List<Action> actions = ActionGroup.actionsOf(run, evidence);
    actions.removeIf(action -> action.index() > end);
    List<ActionGroup> all = ActionGroup.join(actions, -1, run);
    for (ProofPoint point : ProofPoint.of(violation, run)) {
      if (point.number() > 0) {
        add(point, all);
      }
    }
    all.sort(Comparator.comparingInt(ActionGroup::index));
    List<Reason> reasons = all.stream().map(this::reason).toList();
    BitSet chosen = new BitSet();
    for (Reason reason : Reason.values()) {
      int room =
          switch (reason) {
            case NUMBERED -> all.size();
            case EVIDENCE, PICTURED -> MAX_STEPS;
            case TURNING_POINT -> Math.min(MAX_STEPS, chosen.cardinality() + MAX_STEPS / 3);
            case CONTEXT -> all.size() <= MAX_STEPS ? MAX_STEPS : MIN_STEPS;
            case NONE -> 0;
          };
      for (int i = all.size() - 1; i >= 0 && chosen.cardinality() < room; i--) {
        if (reasons.get(i) == reason) {
          chosen.set(i);
        }
      }
    }
    return chosen.stream().mapToObj(all::get).toList();
  }

  /** Numbers the step in which a point of the proof happens, or gives the point its own step. */
  private void add(ProofPoint point, List<ActionGroup> all) {
    int index = point.index();
    for (int i = 0; i < all.size(); i++) {
      if (all.get(i).actions().stream().anyMatch(action -> describes(action, index))) {
        all.set(i, all.get(i).proving(point));
        return;
      }
    }
    Action own = Action.ofEvent(index, run);
    // The arrival of the same reply would only repeat this step.
    all.removeIf(
        step ->
            step.layer().points().isEmpty()
                && step.last().kind() == Action.Kind.REPLIES
                && step.layer().arrows().equals(own.layer().arrows())
                && own.layer().arrows().get(0).isHeard());
    all.add(new ActionGroup(own, -1).proving(point));
  }

  private boolean describes(Action action, int index) {
    boolean sends = action.kind() == Action.Kind.REQUESTS;
    if (sends && run.event(index) instanceof TraceEvent.Send send && send.from() == send.to()) {
      // A broadcast has no arrow for the request to its own sender.
      int first = action.layer().arrows().get(0).start();
      return run.column(first) == run.column(index)
          && Objects.equals(run.carries(first), run.carries(index));
    }
    return action.layer().points().contains(index)
        || action.layer().arrows().stream()
            .anyMatch(arrow -> index == (sends ? arrow.start() : arrow.end()));
  }

  private Reason reason(ActionGroup step) {
    int instance = step.last().instance(run);
    if (!step.evidence().isEmpty()) {
      return Reason.NUMBERED;
    } else if (touches(step, evidence)) {
      return Reason.EVIDENCE;
    } else if (step.actions().stream().anyMatch(this::isTurningPoint)
        && step.index() > evidence.nextSetBit(0)) {
      return Reason.TURNING_POINT;
    } else if (touches(step, pictured)) {
      return Reason.PICTURED;
    }
    boolean otherInstance = instance >= 0 && !instances.isEmpty() && !instances.contains(instance);
    boolean otherClient =
        step.layer().lanes(run).stream()
            .anyMatch(lane -> run.isClient(lane) && !lanes.contains(lane));
    return otherInstance || otherClient ? Reason.NONE : Reason.CONTEXT;
  }

  /** True for a fault, a new leader, and an entry that is overwritten. */
  private boolean isTurningPoint(Action action) {
    int index = action.index();
    if (action.kind() != Action.Kind.CHANGE) {
      return NodeActions.isFault(run.event(index));
    }
    return NodeActions.beginsToLead(index, run)
        || ServerTable.of(run).log().update(index, run.lane(index)).action()
            == ServerLog.Action.REPLACES;
  }

  private static boolean touches(ActionGroup step, BitSet events) {
    Layer layer = step.layer();
    return layer.points().stream().anyMatch(events::get)
        || layer.arrows().stream()
            .anyMatch(
                arrow ->
                    events.get(arrow.start()) || (arrow.end() >= 0 && events.get(arrow.end())));
  }
}
