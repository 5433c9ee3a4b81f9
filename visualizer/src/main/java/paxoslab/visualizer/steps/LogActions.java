package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.layout.Layer;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.RequestedOperation;
import paxoslab.visualizer.playback.state.ValueLabel;

/**
 * Gives each Paxos instance of a store one action, from its proposals to the first server that
 * learns its value. A slow proposal, and a server that learns much later, get their own.
 */
final class LogActions {
  private static final long SLOW_MICROS = 200_000;

  private final Timeline run;

  LogActions(Timeline run) {
    this.run = run;
  }

  /** Replaces the calls and results of Paxos among the nodes' actions. */
  List<Action> replacePaxos(List<Action> nodeActions) {
    List<Action> actions = new ArrayList<>();
    Map<Integer, List<Action>> proposals = new HashMap<>();
    Map<Integer, Integer> firstLearned = new HashMap<>();

    Action catchUp = null;
    for (Action action : nodeActions) {
      int index = action.index();
      int instance = action.instance(run);
      if (action.kind() == Action.Kind.FAULT || run.isClient(action.lane())) {
        actions.add(action);
      } else if (instance < 0) {
        continue; // Forgetting has no step.
      } else if (run.event(index) instanceof TraceEvent.Call) {
        if (NodeActions.start(index, run) == NodeActions.Start.FIRST
            && !firstLearned.containsKey(instance)) {
          proposals.computeIfAbsent(instance, _ -> new ArrayList<>()).add(action);
        }
      } else if (firstLearned.putIfAbsent(instance, index) == null) {
        List<Integer> points = new ArrayList<>();
        for (Action proposal : proposals.getOrDefault(instance, List.of())) {
          if (isSlow(proposal.index(), index)) {
            actions.add(proposal);
          } else {
            points.add(proposal.index());
          }
        }
        proposals.remove(instance);
        points.add(index);
        actions.add(
            new Action(Action.Kind.INSTANCE, index, action.lane(), new Layer(List.of(), points)));
      } else if (isSlow(Objects.requireNonNull(firstLearned.get(instance)), index)) {
        List<Integer> points = List.of(index);
        if (catchUp != null
            && catchUp.lane() == action.lane()
            && catchUp.instance(run) == instance - 1
            && catchUp.equals(actions.getLast())) {
          actions.remove(actions.size() - 1);
          points = List.of(catchUp.layer().points().getFirst(), index);
        }
        catchUp =
            new Action(Action.Kind.INSTANCE, index, action.lane(), new Layer(List.of(), points));
        actions.add(catchUp);
      }
    }

    proposals.values().forEach(actions::addAll);
    actions.sort(Comparator.comparingInt(Action::index));
    return actions;
  }

  private boolean isSlow(int earlier, int later) {
    return run.time(later) - run.time(earlier) >= SLOW_MICROS;
  }

  /** True for an action in which a server catches up on consecutive instances. */
  static boolean spansInstances(Action action, Timeline run) {
    return action.kind() == Action.Kind.INSTANCE
        && run.matter().instance(action.layer().points().getFirst()) != action.instance(run);
  }

  /** Servers may wrap the same operations in different values, which look alike on a slide. */
  private @Nullable Object content(int index) {
    Object value = run.matter().value(index);
    List<RequestedOperation> operations = Operations.of(run).encodedIn(value);
    return operations.isEmpty()
        ? value
        : operations.stream().map(RequestedOperation::operation).toList();
  }

  String describe(Action action, CaptionRoom room) {
    List<Integer> points = action.layer().points();
    String server = run.laneName(action.lane());
    if (spansInstances(action, run)) {
      return "%s catches up: it learns instances %d to %d"
          .formatted(server, run.matter().instance(points.getFirst()), action.instance(run));
    }
    Object value = run.matter().value(action.index());
    String label = StepCaptions.formatValue(value, run);
    // The value may have been chosen long before anybody learns that.
    int choice =
        Objects.requireNonNullElse(
            Votes.of(run).choices(action.instance(run)).floorKey(action.index()), action.index());
    if (isSlow(choice, action.index())) {
      return room.firstFitting(
          "%s catches up: it learns that %s was chosen".formatted(server, label),
          "%s learns late that %s was chosen".formatted(server, ValueLabel.of(value, run)));
    }
    Object chosen = content(action.index());
    List<Integer> starts = points.subList(0, points.size() - 1);
    List<Integer> losers =
        starts.stream().filter(start -> !Objects.equals(content(start), chosen)).toList();
    String fact = "%s learns that %s was chosen".formatted(server, label);
    String brief = "%s learns that %s was chosen".formatted(server, ValueLabel.of(value, run));
    if (!losers.isEmpty()) {
      String rivals =
          names(losers).equals(server)
              ? ", not its own proposal"
              : ", not the value of " + names(losers);
      return room.firstFitting(fact + rivals, fact, brief);
    }
    return names(starts).equals(server) && starts.getFirst() < choice
        ? room.firstFitting(
            "%s proposes %s, and learns that it was chosen".formatted(server, label), fact, brief)
        : room.firstFitting(fact, brief);
  }

  private String names(List<Integer> starts) {
    return StepCaptions.listNames(starts.stream().map(run::lane).toList(), run);
  }
}
