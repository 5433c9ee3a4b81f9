package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.topology.ActiveFaults;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.layout.Layer;
import paxoslab.visualizer.drawing.layout.Pause;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.ProofPoint;

/**
 * The actions that one step of a replay shows and describes in one sentence, in order.
 *
 * @param evidence the steps of the violation's proof that happen here
 */
record ActionGroup(List<Action> actions, List<ProofPoint.Numbered> evidence) {
  private static final int MAX_ACTIONS = 4;

  /** Joins the consecutive actions that one sentence can describe. */
  static List<ActionGroup> join(List<Action> actions, Timeline run) {
    List<ActionGroup> groups = new ArrayList<>();
    for (Action action : actions) {
      ActionGroup joined = groups.isEmpty() ? null : groups.getLast().tryAppend(action, run);
      if (joined == null) {
        groups.add(new ActionGroup(List.of(action), List.of()));
      } else {
        groups.set(groups.size() - 1, joined);
      }
    }
    return groups;
  }

  /** Returns this group with one more action, or null if that action needs its own step. */
  private @Nullable ActionGroup tryAppend(Action next, Timeline run) {
    if (last().standsAlone()
        || next.standsAlone()
        || (Math.min(subjectInstance(run), next.instance(run)) >= 0
            && subjectInstance(run) != next.instance(run))) {
      return null;
    }
    List<Action> joined = new ArrayList<>(actions);
    boolean isSame =
        isAlike(run.event(index()), run.event(next.index()), run)
            && run.time(next.index()) - run.time(last().firstEvent()) < Pause.MIN_MICROS
            && !last().layer().lanes(run).contains(next.lane());
    if (next.kind() == last().kind()
        && actions.size() == 1
        && (isSame || (changesNetwork(last(), run) && changesNetwork(next, run)))) {
      // Another node does the same, so merge the two into one action: "p0 and p1 crash".
      joined.set(0, new Action(next.kind(), next.index(), -1, last().layer().and(next.layer())));
    } else if (actions.size() < MAX_ACTIONS && continues(next, run)) {
      joined.add(next);
    } else {
      return null;
    }
    return new ActionGroup(joined, evidence);
  }

  /**
   * True if two events are the same call, result, crash or restart, apart from their nodes and
   * proposed values.
   */
  private static boolean isAlike(TraceEvent first, TraceEvent second, Timeline run) {
    if (first instanceof TraceEvent.StatusIs a && second instanceof TraceEvent.StatusIs b) {
      return a.seq() == b.seq() && Objects.equals(a.value(), b.value());
    } else if (first instanceof TraceEvent.MinIs a && second instanceof TraceEvent.MinIs b) {
      return a.number() == b.number()
          && NodeActions.directionOfMin(a.id(), run) == NodeActions.directionOfMin(b.id(), run);
    } else if (first instanceof TraceEvent.MaxIs a && second instanceof TraceEvent.MaxIs b) {
      return a.number() == b.number();
    } else if (first instanceof TraceEvent.Start a && second instanceof TraceEvent.Start b) {
      // A list of several stores' values wouldn't say which is whose.
      return a.seq() == b.seq() && (!run.hasClients() || a.value().equals(b.value()));
    } else if (first instanceof TraceEvent.Done a && second instanceof TraceEvent.Done b) {
      return a.seq() == b.seq();
    } else if (first instanceof TraceEvent.Restart a && second instanceof TraceEvent.Restart b) {
      return a.memory() == b.memory();
    }
    return first instanceof TraceEvent.Kill && second instanceof TraceEvent.Kill;
  }

  /**
   * True if the same node promptly follows up on this group, as in "p0 proposes x and sends
   * prepare".
   */
  private boolean continues(Action next, Timeline run) {
    if (next.lane() != last().lane()
        || run.time(next.index()) - run.time(index()) >= Pause.MIN_MICROS) {
      return false;
    }
    return switch (next.kind()) {
      case REQUESTS ->
          actions.stream()
              .allMatch(action ->
                  action.kind() == Action.Kind.CHANGE
                      || Origins.isCrashOrRestart(run.event(action.index())));
      case CHANGE ->
          !run.isPaxosAlone()
              && last().kind() != Action.Kind.FAULT
              && (last().kind() != Action.Kind.REQUESTS
                  || run.time(index()) == run.time(next.index()))
              && !(run.event(next.index()) instanceof TraceEvent.Call);
      case FAULT ->
          (run.event(index()) instanceof TraceEvent.Kill && next.lane() >= 0)
              || (isOneWayCut(index(), run) && isOneWayCut(next.index(), run));
      case REPLY_SENT ->
          run.time(index()) == run.time(next.index())
              && subjectInstance(run) < 0
              && (last().kind() == Action.Kind.REPLIES || last().kind() == Action.Kind.CHANGE);
      case PHASE, INSTANCE, REPLIES, ARRIVAL, EVENT -> false;
    };
  }

  /** In the steps of a Paxos instance, only the outcome of consecutive changes matters. */
  private static boolean changesNetwork(Action action, Timeline run) {
    return run.isPaxosAlone() && ActiveFaults.concernsWholeNetwork(run.event(action.index()));
  }

  private static boolean isOneWayCut(int index, Timeline run) {
    return run.cuts().stream().anyMatch(cut -> cut.start() == index && cut.isOneWay());
  }

  /** The Paxos instance that its actions are about, or -1. */
  int subjectInstance(Timeline run) {
    return actions.stream().mapToInt(action -> action.instance(run)).max().orElse(-1);
  }

  /** True for calls of done, their messages and results of min(), which span many instances. */
  boolean isAboutForgetting(Timeline run) {
    TraceEvent event = run.event(last().index());
    return last().kind() == Action.Kind.PHASE
        ? last().firstArrow().phase() == Phase.FORGET
        : event instanceof TraceEvent.Done || event instanceof TraceEvent.MinIs;
  }

  Action last() {
    return actions.getLast();
  }

  /** The event after which the step has happened. */
  int index() {
    int index = last().index();
    for (ProofPoint.Numbered point : evidence) {
      index = Math.max(index, point.index());
    }
    return index;
  }

  List<Claim> claims() {
    return actions.stream().flatMap(action -> action.claims().stream()).toList();
  }

  Layer layer() {
    Layer numbered = new Layer(List.of(), evidence.stream().map(ProofPoint::index).toList());
    return actions.stream().map(Action::layer).reduce(numbered, Layer::and);
  }

  ActionGroup withEvidence(ProofPoint.Numbered point) {
    return new ActionGroup(actions, Stream.concat(evidence.stream(), Stream.of(point)).toList());
  }
}
