package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.Layer;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Proposers;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.RequestedOperation;

/**
 * Gives each Paxos instance of a store one action, from its proposals to the first server that
 * learns its value. A slow proposal, and a server that learns much later, get their own.
 */
final class LogActions {
  private static final long SLOW_MICROS = 200_000;

  private final Timeline run;

  /** The proposals and learned values that have a symbol, but no action. */
  final List<Integer> silentPoints = new ArrayList<>();

  LogActions(Timeline run) {
    this.run = run;
  }

  /** Replaces the calls and results of Paxos among the nodes' actions. */
  List<Action> replacePaxos(List<Action> nodeActions) {
    List<Action> actions = new ArrayList<>();
    Map<Integer, List<Action>> proposals = new HashMap<>();
    Map<Integer, Integer> firstLearned = new HashMap<>();
    Map<List<Integer>, Integer> lateStarts = new HashMap<>();
    Action catchUp = null;
    for (Action action : nodeActions) {
      int index = action.index();
      int instance = action.instance(run);
      if (action.kind() == Action.Kind.FAULT || run.isClient(action.lane())) {
        actions.add(action);
      } else if (instance < 0) {
        continue; // Forgetting has no step.
      } else if (run.event(index) instanceof TraceEvent.Call) {
        if (NodeActions.start(index, run) != NodeActions.Start.FIRST) {
          if (!Proposers.of(run).ownValues(index).contains(run.matter().value(index))) {
            silentPoints.add(index);
          }
        } else if (!firstLearned.containsKey(instance)) {
          proposals.computeIfAbsent(instance, _ -> new ArrayList<>()).add(action);
        } else {
          lateStarts.put(List.of(action.lane(), instance), index);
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
          if (spansInstances(catchUp, run)) {
            lateStarts.remove(List.of(action.lane(), instance - 1));
          }
        }
        catchUp =
            new Action(Action.Kind.INSTANCE, index, action.lane(), new Layer(List.of(), points));
        actions.add(catchUp);
      } else {
        silentPoints.add(index);
      }
    }
    silentPoints.addAll(lateStarts.values());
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

  /** The proposals of earlier pages are marked in the servers' logs. */
  String describe(Action action, Content.Stepwise diagram) {
    List<Integer> points = action.layer().points();
    List<Integer> starts =
        points.subList(0, points.size() - 1).stream()
            .filter(diagram.current().points()::contains)
            .toList();
    String server = run.laneName(action.lane());
    String value = StepCaptions.formatValue(run.matter().value(action.index()), run);
    if (spansInstances(action, run)) {
      int first = run.matter().instance(points.getFirst());
      int last = action.instance(run);
      return "%s learns instances %d to %d".formatted(server, first, last)
          + (last > first + 1 ? "; those in between aren't drawn" : "");
    }
    Object chosen = content(action.index());
    int choice =
        Objects.requireNonNullElse(
            Votes.of(run).choices(action.instance(run)).floorKey(action.index()), action.index());
    boolean isStale =
        isSlow(choice, action.index())
            || !Cut.after(choice, run).equals(Cut.after(action.index(), run));
    Map<Boolean, List<Integer>> byOutcome =
        Stream.concat(
                starts.stream(),
                Proposers.of(run).firstStarts(action.instance(run), action.index()).stream()
                    .filter(
                        first -> starts.stream().noneMatch(s -> run.lane(s) == run.lane(first))))
            .filter(start -> start < choice)
            .collect(Collectors.partitioningBy(start -> Objects.equals(content(start), chosen)));
    List<Integer> winners = byOutcome.getOrDefault(true, List.of());
    List<Integer> losers = byOutcome.getOrDefault(false, List.of());
    // The value may have been chosen long before anybody learns that.
    String text =
        names(winners).equals(server) && starts.containsAll(winners)
            ? "%s proposes %s, and learns that it was chosen".formatted(server, value)
            : "%s learns that %s%s was chosen%s"
                .formatted(
                    server,
                    value,
                    winners.isEmpty() ? "" : ", proposed by " + names(winners) + ",",
                    isStale ? " at " + VirtualTime.formatPrecise(run.time(choice)) : "");
    if (losers.isEmpty()) {
      return text;
    }
    return losers.size() > 1
        ? text + "; " + names(losers) + " proposed other values"
        : "%s; %s proposed %s in vain"
            .formatted(
                text,
                names(losers),
                StepCaptions.formatValue(run.matter().value(losers.getFirst()), run));
  }

  private String names(List<Integer> starts) {
    return StepCaptions.listNames(starts.stream().map(run::lane).toList(), run);
  }
}
