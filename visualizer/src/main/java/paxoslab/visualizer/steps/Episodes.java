package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.EventMessages;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.selection.CountedVotes;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.Roles;

/**
 * Finds the <i>episode</i> of an {@link Action}, such as a broadcast or a decision: the other
 * actions that a shortened replay must show for it to make sense. These are the rest of its
 * broadcast, the messages that caused it, and the beginning and end of its Paxos instance or client
 * operation. The episode is the transitive closure of these dependencies.
 *
 * <p>A <i>position</i> identifies an action in the run's list of actions, and an <i>index</i>
 * identifies an event in the trace.
 */
final class Episodes {
  /** The position for an event that has no action. */
  private static final int NO_ACTION = -1;

  private record Proposal(int instance, @Nullable Object value) {}

  private record Proposer(int instance, int lane) {}

  private final Timeline run;
  private final List<Action> actions;

  /** Maps the index at which a request is sent to the position of its broadcast. */
  private final Map<Integer, Integer> broadcasts = new HashMap<>();

  /** Maps the position of a broadcast to the positions of its replies. */
  private final Map<Integer, List<Integer>> replies = new HashMap<>();

  /** Maps the index of a call, a result or a change of state to its position. */
  private final Map<Integer, Integer> changes = new HashMap<>();

  /** Maps a Paxos instance to the positions at which peers propose or learn its value. */
  private final Map<Integer, List<Integer>> instances = new HashMap<>();

  /** Maps a proposal to the position of the first accept broadcast that carries it. */
  private final Map<Proposal, Integer> firstAccepts = new HashMap<>();

  Episodes(List<Action> actions, Timeline run) {
    this.run = run;
    this.actions = actions;
    Set<Integer> decided = new HashSet<>();
    Set<Proposer> proposers = new HashSet<>();
    for (int position = 0; position < actions.size(); position++) {
      Action action = actions.get(position);
      if (action.kind() == Action.Kind.REQUESTS) {
        for (Arrow request : action.layer().arrows()) {
          broadcasts.put(request.start(), position);
        }
        if (action.firstArrow().phase() == Phase.ACCEPT) {
          firstAccepts.putIfAbsent(proposal(action.firstArrow()), position);
        }
      } else if (action.kind() == Action.Kind.REPLIES) {
        replies
            .computeIfAbsent(broadcastOf(action.firstArrow().start()), any -> new ArrayList<>())
            .add(position);
      } else if (action.kind() == Action.Kind.CHANGE) {
        changes.put(action.index(), position);
        int instance = action.instance(run);
        boolean learns = run.event(action.index()) instanceof TraceEvent.Result;
        if (learns) {
          decided.add(instance);
        }
        // Only a peer's first proposal matters, and only before the decision.
        boolean isNewProposer =
            !decided.contains(instance) && proposers.add(new Proposer(instance, action.lane()));
        if (instance >= 0 && (learns || isNewProposer)) {
          instances.computeIfAbsent(instance, any -> new ArrayList<>()).add(position);
        }
      }
    }
  }

  /**
   * Adds an action's episode to {@code shown}, and returns its position and those of the newly
   * shown actions.
   */
  List<Integer> add(int position, BitSet shown) {
    List<Integer> added = new ArrayList<>(List.of(position));
    shown.set(position);
    for (int i = 0; i < added.size(); i++) {
      for (int needed : dependencies(added.get(i))) {
        if (needed != NO_ACTION && !shown.get(needed)) {
          shown.set(needed);
          added.add(needed);
        }
      }
    }
    return added;
  }

  /**
   * Returns the positions on which an action depends directly, which may include {@link
   * #NO_ACTION}.
   */
  private List<Integer> dependencies(int position) {
    Action action = actions.get(position);
    List<Integer> dependencies = new ArrayList<>(replies.getOrDefault(position, List.of()));
    if (action.kind() == Action.Kind.REPLIES || action.kind() == Action.Kind.ARRIVAL) {
      dependencies.addAll(originsOfMessages(action, position));
    } else if (action.kind() != Action.Kind.FAULT) {
      dependencies.addAll(causes(action));
    }
    TraceEvent event = run.event(action.index());
    if (event instanceof TraceEvent.Result result && ForgettingTracker.isMinAboveZero(result)) {
      // A rise of min() is explained by the calls of done() that allowed it.
      dependencies.addAll(lastDoneCalls(action.index()));
    } else if (event instanceof TraceEvent.Call && action.instance(run) < 0) {
      // A call outside any instance is shown with the requests that it sends.
      IntStream.rangeClosed(action.index(), run.lastOfStep(action.index()))
          .forEach(sent -> dependencies.add(broadcasts.getOrDefault(sent, NO_ACTION)));
    }
    dependencies.addAll(beginningAndEnd(action));
    return dependencies;
  }

  /**
   * Returns what explains arriving messages: their broadcast, the accept whose value a promise
   * reports, and the server's work behind a reply to a client.
   */
  private List<Integer> originsOfMessages(Action arrivals, int position) {
    Arrow first = arrivals.firstArrow();
    List<Integer> origins = new ArrayList<>();
    origins.add(broadcastOf(first.start()));
    for (Arrow message : arrivals.layer().arrows()) {
      boolean isPromiseWithValue = run.bringsValue(message.start());
      if (isPromiseWithValue) {
        origins.add(firstAccepts.getOrDefault(proposal(message), NO_ACTION));
      }
    }
    if (run.answersClient(first.start()) && !first.rejected()) {
      origins.addAll(workBehindReply(first, position));
    }
    return origins;
  }

  /**
   * Returns the call and result of an action's operation or, without clients, the proposals and
   * decisions of its instance.
   */
  private List<Integer> beginningAndEnd(Action action) {
    if (!run.hasClients()) {
      return instances.getOrDefault(action.instance(run), List.of());
    } else if (!run.isClient(action.lane()) && action.instance(run) < 0) {
      return List.of();
    }
    return Operations.of(run)
        .at(action.index())
        .map(operation -> List.of(changeAt(operation.call()), changeAt(operation.result())))
        .orElse(List.of());
  }

  private int changeAt(int index) {
    return changes.getOrDefault(index, NO_ACTION);
  }

  private Proposal proposal(Arrow message) {
    return new Proposal(
        eventMessages().instance(message.start()), eventMessages().value(message.start()));
  }

  private List<Integer> lastDoneCalls(int index) {
    return ForgettingTracker.of(run).lastDoneCalls(index).mapToObj(this::changeAt).toList();
  }

  /** Returns the actions to which a node reacts when it sends requests or changes its state. */
  private List<Integer> causes(Action action) {
    List<Integer> causes = new ArrayList<>();
    int first = action.firstEvent();
    for (int index = run.firstOfStep(first); index <= first; index++) {
      CountedVotes.of(run).votesFor(index).forEach(vote -> causes.add(broadcastOf(vote.start())));
    }
    boolean concernsEarlierMessage = run.sent(first) >= 0;
    int trigger = concernsEarlierMessage ? first : Origins.trigger(run, first);
    // Don't follow a request back to a reply or timeout, which would pull in every earlier retry.
    if (trigger >= 0
        && (action.kind() == Action.Kind.CHANGE
            || run.event(trigger) instanceof TraceEvent.Deliver)) {
      causes.add(broadcastOf(trigger));
    }
    if (action.kind() == Action.Kind.REQUESTS) {
      causes.add(changeAt(trigger));
      // A leader's requests need its election.
      if (Roles.of(run).at(first, action.lane()).leads()) {
        Roles.of(run).changes(action.lane()).stream()
            .filter(index -> index <= first)
            .reduce(Math::max)
            .ifPresent(elected -> causes.add(changeAt(elected)));
      }
    }
    return causes;
  }

  /** The last replies and the last change at a server while it worked on a client's request. */
  private Collection<Integer> workBehindReply(Arrow reply, int position) {
    Map<Action.Kind, Integer> last = new EnumMap<>(Action.Kind.class);
    int requestSend = eventMessages().requestIndex(reply.start());
    for (int earlier = position;
        earlier >= 0 && actions.get(earlier).index() > requestSend;
        earlier--) {
      Action action = actions.get(earlier);
      boolean awaited = action.kind() == Action.Kind.REPLIES || action.kind() == Action.Kind.CHANGE;
      if (awaited && action.lane() == reply.from() && action.index() <= reply.start()) {
        last.putIfAbsent(action.kind(), earlier);
      }
    }
    return last.values();
  }

  /**
   * The position of the broadcast that an event sends, delivers or replies to, or {@link
   * #NO_ACTION}.
   */
  private int broadcastOf(int index) {
    int request = eventMessages().requestIndex(index);
    if (request >= 0
        && run.event(request) instanceof TraceEvent.Send send
        && send.from() == send.to()) {
      // A node's request to itself isn't in the map, so look up an equal request to another node.
      for (int other = run.firstOfStep(request); other <= run.lastOfStep(request); other++) {
        if (broadcasts.containsKey(other) && send.msg().equals(run.carries(other))) {
          request = other;
          break;
        }
      }
    }
    return broadcasts.getOrDefault(request, NO_ACTION);
  }

  /** Looks up the message that an event sends, delivers, drops or replies to. */
  private EventMessages eventMessages() {
    return run.matter();
  }
}
