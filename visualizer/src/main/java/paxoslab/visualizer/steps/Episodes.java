package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.selection.CountedVotes;
import paxoslab.visualizer.playback.state.ClientOperation;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.Roles;

/**
 * Finds the actions without which another one can't be understood: the rest of its broadcast, the
 * messages that caused it, and the beginning and end of its instance or operation. Actions are
 * given by their position in the run's list.
 */
final class Episodes {
  private final Timeline run;
  private final List<Action> actions;

  /** By the index of a request's send, the position of its broadcast. */
  private final Map<Integer, Integer> broadcasts = new HashMap<>();

  /** By the position of a broadcast, those of its replies. */
  private final Map<Integer, List<Integer>> replies = new HashMap<>();

  /** By the index of a call, a result or a change of state, its position. */
  private final Map<Integer, Integer> changes = new HashMap<>();

  /** By Paxos instance, the positions of its proposals and decisions. */
  private final Map<Integer, List<Integer>> instances = new HashMap<>();

  /** By instance and value, the position of the first accept that proposes it. */
  private final Map<List<Object>, Integer> firstAccepts = new HashMap<>();

  Episodes(List<Action> actions, Timeline run) {
    this.run = run;
    this.actions = actions;
    Set<Integer> decided = new HashSet<>();
    Set<List<Integer>> proposers = new HashSet<>();
    for (int position = 0; position < actions.size(); position++) {
      Action action = actions.get(position);
      if (action.kind() == Action.Kind.REQUESTS) {
        for (Arrow request : action.layer().arrows()) {
          broadcasts.put(request.start(), position);
        }
        if (action.arrow().phase() == Phase.ACCEPT) {
          firstAccepts.putIfAbsent(proposal(action.arrow()), position);
        }
      } else if (action.kind() == Action.Kind.REPLIES) {
        replies
            .computeIfAbsent(broadcastOf(action.arrow().start()), any -> new ArrayList<>())
            .add(position);
      } else if (action.kind() == Action.Kind.CHANGE) {
        changes.put(action.index(), position);
        // A peer that is asked again, or after the decision, adds nothing to its instance.
        int instance = action.instance(run);
        boolean learns = run.event(action.index()) instanceof TraceEvent.Result;
        if (learns) {
          decided.add(instance);
        }
        if (instance >= 0
            && (learns
                || (!decided.contains(instance)
                    && proposers.add(List.of(instance, action.lane()))))) {
          instances.computeIfAbsent(instance, any -> new ArrayList<>()).add(position);
        }
      }
    }
  }

  /**
   * Adds an action and all that it needs to {@code shown}, and returns the positions that are new.
   */
  List<Integer> add(int position, BitSet shown) {
    List<Integer> added = new ArrayList<>(List.of(position));
    shown.set(position);
    for (int i = 0; i < added.size(); i++) {
      for (int needed : needs(added.get(i))) {
        if (needed >= 0 && !shown.get(needed)) {
          shown.set(needed);
          added.add(needed);
        }
      }
    }
    return added;
  }

  /** The positions that an action needs directly; -1 stands for an event without an action. */
  private List<Integer> needs(int position) {
    Action action = actions.get(position);
    List<Integer> needs = new ArrayList<>(replies.getOrDefault(position, List.of()));
    if (action.kind() == Action.Kind.REPLIES || action.kind() == Action.Kind.ARRIVAL) {
      needs.add(broadcastOf(action.arrow().start()));
      action.layer().arrows().stream()
          .filter(reply -> run.bringsValue(reply.start()))
          .forEach(promise -> needs.add(firstAccepts.getOrDefault(proposal(promise), -1)));
      if (run.answersClient(action.arrow().start()) && !action.arrow().rejected()) {
        needs.addAll(workFor(action.arrow(), position));
      }
    } else if (action.kind() != Action.Kind.FAULT) {
      needs.addAll(causes(action));
    }
    TraceEvent event = run.event(action.index());
    if (event instanceof TraceEvent.Result result && ForgettingTracker.isRise(result)) {
      needs.addAll(lastDoneCalls(action.index()));
    } else if (event instanceof TraceEvent.Call && action.instance(run) < 0) {
      IntStream.rangeClosed(action.index(), run.lastOfStep(action.index()))
          .forEach(sent -> needs.add(broadcasts.getOrDefault(sent, -1)));
    }
    if (!run.hasClients()) {
      needs.addAll(instances.getOrDefault(action.instance(run), List.of()));
    } else if (run.isClient(action.lane()) || action.instance(run) >= 0) {
      ClientOperation operation = Operations.of(run).at(action.index()).orElse(null);
      if (operation != null) {
        needs.add(changes.getOrDefault(operation.call(), -1));
        needs.add(changes.getOrDefault(operation.result(), -1));
      }
    }
    return needs;
  }

  private List<Object> proposal(Arrow message) {
    return Arrays.asList(
        run.matter().instance(message.start()), run.matter().value(message.start()));
  }

  private List<Integer> lastDoneCalls(int index) {
    return ForgettingTracker.of(run)
        .lastDoneCalls(index)
        .mapToObj(call -> changes.getOrDefault(call, -1))
        .toList();
  }

  /** The broadcasts to which a node reacts when it sends requests or changes its state. */
  private List<Integer> causes(Action action) {
    List<Integer> causes = new ArrayList<>();
    int first = action.firstEvent();
    for (int index = run.firstOfStep(first); index <= first; index++) {
      CountedVotes.of(run).before(index).forEach(vote -> causes.add(broadcastOf(vote.start())));
    }
    int trigger = run.sent(first) >= 0 ? first : Origins.trigger(run, first);
    // A request that follows a reply or a timeout is only the next of a series, such as a retry.
    if (trigger >= 0
        && (action.kind() == Action.Kind.CHANGE
            || run.event(trigger) instanceof TraceEvent.Deliver)) {
      causes.add(broadcastOf(trigger));
    }
    if (action.kind() == Action.Kind.REQUESTS) {
      causes.add(changes.getOrDefault(trigger, -1));
      // A leader's requests need its election.
      if (Roles.of(run).at(first, action.lane()).leads()) {
        Roles.of(run).changes(action.lane()).stream()
            .filter(index -> index <= first)
            .reduce(Math::max)
            .ifPresent(elected -> causes.add(changes.getOrDefault(elected, -1)));
      }
    }
    return causes;
  }

  /** The last replies and the last change at a server while it worked on a client's request. */
  private Collection<Integer> workFor(Arrow reply, int position) {
    Map<Action.Kind, Integer> last = new EnumMap<>(Action.Kind.class);
    int asked = run.matter().sentAt(reply.start());
    for (int earlier = position; earlier >= 0 && actions.get(earlier).index() > asked; earlier--) {
      Action action = actions.get(earlier);
      boolean awaited = action.kind() == Action.Kind.REPLIES || action.kind() == Action.Kind.CHANGE;
      if (awaited && action.lane() == reply.from() && action.index() <= reply.start()) {
        last.putIfAbsent(action.kind(), earlier);
      }
    }
    return last.values();
  }

  /** The position of the broadcast that an event sends, delivers or answers; -1 if it has none. */
  private int broadcastOf(int index) {
    int request = run.matter().sentAt(index);
    if (request >= 0
        && run.event(request) instanceof TraceEvent.Send send
        && send.from() == send.to()) {
      // A broadcast has no arrow for the request to its own sender.
      for (int other = run.firstOfStep(request); other <= run.lastOfStep(request); other++) {
        if (broadcasts.containsKey(other) && send.msg().equals(run.carries(other))) {
          request = other;
          break;
        }
      }
    }
    return broadcasts.getOrDefault(request, -1);
  }
}
