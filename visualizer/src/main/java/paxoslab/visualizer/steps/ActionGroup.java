package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.layout.Layer;
import paxoslab.visualizer.drawing.layout.Pause;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.state.Operations;

/**
 * The actions of one step, in order.
 *
 * @param instance the Paxos instance that the step follows, in a run that has several; else -1
 * @param evidence the steps of the violation's proof that happen here
 */
record ActionGroup(List<Action> actions, int instance, List<ProofPoint> evidence) {
  private static final int MAX_ACTIONS = 4;

  ActionGroup(Action action, int instance) {
    this(List.of(action), instance, List.of());
  }

  /** The actions of a whole run, in order. */
  static List<Action> actionsOf(Timeline run) {
    // The clients' operations explain a service, unless the bug is in the Paxos below it.
    boolean hidesPaxos =
        !Operations.of(run).all().isEmpty()
            && Evidence.of(run).numbers().keySet().stream()
                .map(run::phase)
                .noneMatch(phase -> phase != null && phase != Phase.STORE);
    List<Action> changes = NodeActions.of(run, hidesPaxos);
    List<Action> actions = MessageActions.of(run, changes, hidesPaxos);
    actions.addAll(changes);
    actions.sort(
        Comparator.comparingInt(Action::index)
            .thenComparing(action -> action.kind() == Action.Kind.REQUESTS));
    return actions;
  }

  /** Joins the consecutive actions that one sentence can describe. */
  static List<ActionGroup> join(List<Action> actions, int instance, Timeline run) {
    List<ActionGroup> groups = new ArrayList<>();
    for (Action action : actions) {
      ActionGroup joined =
          groups.isEmpty() ? null : groups.get(groups.size() - 1).with(action, run);
      if (joined == null) {
        groups.add(new ActionGroup(action, instance));
      } else {
        groups.set(groups.size() - 1, joined);
      }
    }
    return groups;
  }

  private @Nullable ActionGroup with(Action next, Timeline run) {
    boolean otherInstance =
        Math.min(subject(run), next.instance(run)) >= 0 && subject(run) != next.instance(run);
    if (last().kind() == Action.Kind.FOLD || otherInstance) {
      return null;
    }
    List<Action> joined = new ArrayList<>(actions);
    if (next.kind() == last().kind()
        && actions.size() == 1
        && isAlike(run.event(index()), run.event(next.index()))
        && !last().layer().lanes(run).contains(next.lane())) {
      joined.set(0, new Action(next.kind(), next.index(), -1, last().layer().and(next.layer())));
    } else if (actions.size() < MAX_ACTIONS && continues(next, run)) {
      joined.add(next);
    } else {
      return null;
    }
    return new ActionGroup(joined, instance, evidence);
  }

  /** True if two nodes do the same. */
  static boolean isAlike(TraceEvent first, TraceEvent second) {
    if (first instanceof TraceEvent.Result a && second instanceof TraceEvent.Result b) {
      return !a.isStores()
          && a.op().equals(b.op())
          && a.seq() == b.seq()
          && a.number() == b.number()
          && Objects.equals(a.value(), b.value());
    } else if (first instanceof TraceEvent.Call a && second instanceof TraceEvent.Call b) {
      return !a.isStores() && a.op().equals(b.op()) && a.seq() == b.seq();
    } else if (first instanceof TraceEvent.Restart a && second instanceof TraceEvent.Restart b) {
      return a.memory() == b.memory();
    }
    return first instanceof TraceEvent.Kill && second instanceof TraceEvent.Kill;
  }

  private boolean continues(Action next, Timeline run) {
    if (next.lane() != last().lane() || run.time(next.index()) - run.time(index()) >= Pause.LEAST) {
      return false;
    }
    return switch (next.kind()) {
      case REQUESTS ->
          actions.stream()
              .allMatch(
                  action ->
                      action.kind() == Action.Kind.CHANGE
                          || Origins.isCrash(run.event(action.index())));
      case CHANGE ->
          last().kind() != Action.Kind.FAULT
              && (last().kind() != Action.Kind.REQUESTS
                  || run.time(index()) == run.time(next.index()))
              && !(run.event(next.index()) instanceof TraceEvent.Call);
      case FAULT ->
          (run.event(index()) instanceof TraceEvent.Kill && next.lane() >= 0)
              || (isOneWayCut(index(), run) && isOneWayCut(next.index(), run));
      case REPLIES, REPLY_SENT, ARRIVAL, FOLD, EVENT -> false;
    };
  }

  private static boolean isOneWayCut(int index, Timeline run) {
    return run.cuts().stream().anyMatch(cut -> cut.start() == index && cut.isOneWay());
  }

  /** The Paxos instance that its actions are about, or -1. */
  int subject(Timeline run) {
    return actions.stream().mapToInt(action -> action.instance(run)).max().orElse(-1);
  }

  Action last() {
    return actions.get(actions.size() - 1);
  }

  /** The event after which the step has happened. */
  int index() {
    int index = last().index();
    for (ProofPoint point : evidence) {
      index = Math.max(index, point.index());
    }
    return index;
  }

  Layer layer() {
    Layer numbered = new Layer(List.of(), evidence.stream().map(ProofPoint::index).toList());
    return actions.stream().map(Action::layer).reduce(numbered, Layer::and);
  }

  ActionGroup proving(ProofPoint point) {
    return new ActionGroup(
        actions, instance, Stream.concat(evidence.stream(), Stream.of(point)).toList());
  }
}
