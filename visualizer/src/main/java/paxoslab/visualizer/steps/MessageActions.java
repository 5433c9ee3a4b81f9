package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import paxoslab.visualizer.drawing.layout.Layer;
import paxoslab.visualizer.drawing.layout.Pause;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.selection.CountedVotes;
import paxoslab.visualizer.playback.selection.Round;
import paxoslab.visualizer.playback.state.ServerTable;

/**
 * Turns rounds of messages into the {@link Action}s of a replay. A round has one action for its
 * requests, one for each batch of replies, and one for each message that is late or duplicated.
 *
 * <p>Some actions are <i>minor</i>, such as an acknowledgement or a promise beyond a majority. They
 * need no step if another follows soon.
 */
final class MessageActions {
  /** A message is late after this much virtual time, and then gets a separate step. */
  static final long LATE_MICROS = 50_000;

  private final Timeline run;
  private final List<Action> actions = new ArrayList<>();
  private final List<Action> minorActions = new ArrayList<>();
  private final List<Arrow> drawn = new ArrayList<>();

  /** By lane, the events at which a node sends a message or changes its state. */
  private final Map<Integer, NavigableSet<Integer>> activity = new HashMap<>();

  /** The events to which those are reactions. */
  private final Set<Integer> stimuli = new HashSet<>();

  private final Map<Integer, NavigableSet<Integer>> replyArrivals = new HashMap<>();

  MessageActions(Timeline run, List<Round> rounds, List<Action> nodeActions) {
    this.run = run;

    nodeActions.forEach(action -> recordActivity(action.index()));
    for (Round round : rounds) {
      for (Arrow message : round.messages()) {
        if (!message.loopback() || round.requests().size() == 1) {
          recordActivity(message.start());
          if (message.kind() == Arrow.Kind.REPLY && message.isHeard()) {
            replyArrivals.computeIfAbsent(message.to(), _ -> new TreeSet<>()).add(message.end());
          }
        }
      }
    }
    rounds.forEach(this::addRound);
    actions.addAll(nodeActions);
    addMinorActions();
    actions.sort(
        Comparator.comparingInt(Action::index)
            .thenComparing(action -> action.kind() == Action.Kind.REQUESTS));
  }

  /** The actions of the messages and the nodes, in order. */
  List<Action> actions() {
    return actions;
  }

  /** The messages, including those without an action. */
  List<Arrow> all() {
    return drawn;
  }

  static boolean isLate(Arrow arrow, Timeline run) {
    return arrow.end() >= 0 && run.time(arrow.end()) - run.time(arrow.start()) >= LATE_MICROS;
  }

  private void recordActivity(int index) {
    activity.computeIfAbsent(run.lane(index), _ -> new TreeSet<>()).add(index);
    stimuli.add(Origins.stimulus(run, index));
  }

  private void addRound(Round round) {
    List<Arrow> messages = new ArrayList<>(round.messages());
    if (isOwnVoteImplied(round)) {
      messages.removeIf(Arrow::loopback);
    }
    drawn.addAll(messages);
    List<Arrow> requests = new ArrayList<>();
    List<Arrow> outcomes = new ArrayList<>();
    int sent = 0;
    for (Arrow message : messages) {
      boolean isRequest = message.kind() == Arrow.Kind.REQUEST;
      boolean isLostWhenSent =
          message.isLost() && run.column(message.end()) == run.column(message.start());
      if (isRequest && !message.copy()) {
        requests.add(message);
        sent = Math.max(sent, isLostWhenSent ? message.end() : message.start());
      } else if (!isRequest && !message.copy() && !isLostWhenSent) {
        addReplySent(message);
      }
      if (isRequest && message.isHeard()) {
        addArrival(message);
      } else if (message.end() >= 0 && !(isRequest && isLostWhenSent)) {
        outcomes.add(message);
      }
    }
    actions.add(action(Action.Kind.REQUESTS, sent, round.first().from(), requests));
    outcomes.sort(Comparator.comparingInt(Arrow::end));
    addReplies(round, outcomes);
  }

  /** A broadcast stands for its sender's own vote too, unless that is a rejection or takes time. */
  private boolean isOwnVoteImplied(Round round) {
    for (Arrow message : round.messages()) {
      if (message.loopback()
          && (message.rejected()
              || run.time(Math.max(message.start(), message.end())) > run.time(round.start()))) {
        return false;
      }
    }
    return round.requests().size() > 1;
  }

  private void addArrival(Arrow request) {
    boolean isNotable = request.copy() || isLate(request, run);
    (isNotable ? actions : minorActions)
        .add(action(Action.Kind.ARRIVAL, request.end(), request.to(), List.of(request)));
  }

  /** A reply for which a server has waited gets a step where it leaves, next to its cause. */
  private void addReplySent(Arrow reply) {
    boolean hasWaited =
        reply.phase() == Phase.OTHER
            && Origins.stimulus(run, reply.start()) != Origins.trigger(run, reply.start());
    Action sent = action(Action.Kind.REPLY_SENT, reply.start(), reply.from(), List.of(reply));
    if (hasWaited) {
      actions.add(sent);
    } else if (reply.end() < 0 || isLate(reply, run)) {
      minorActions.add(sent);
    }
  }

  /**
   * Adds replies, and requests that are dropped in flight, in batches. A batch ends when the
   * requester acts or gets a reply in another round, or before a wait.
   */
  private void addReplies(Round round, List<Arrow> outcomes) {
    int requester = round.first().from();
    Phase phase = Protocol.of(run).phase(round.first());
    boolean needsReplies =
        phase != Phase.DECIDE && phase != Phase.FORGET && !round.isHeartbeat(run);
    int first = 0;
    for (int i = 0; i < outcomes.size(); i++) {
      int end = outcomes.get(i).end();
      if (i + 1 < outcomes.size() && !endsBatch(requester, end, outcomes.get(i + 1).end())) {
        continue;
      }
      List<Arrow> batch = outcomes.subList(first, i + 1);
      first = i + 1;
      boolean isUsed = stimuli.contains(end);
      boolean isNotable = needsReplies || isUsed || batch.stream().anyMatch(this::isNotable);
      (isNotable ? actions : minorActions).add(action(Action.Kind.REPLIES, end, requester, batch));
      needsReplies &= !isUsed;
    }
  }

  private boolean endsBatch(int requester, int end, int nextEnd) {
    Integer acts = activity.getOrDefault(requester, Collections.emptyNavigableSet()).ceiling(end);
    Integer hears =
        replyArrivals.getOrDefault(requester, Collections.emptyNavigableSet()).higher(end);
    return (acts != null && acts < nextEnd)
        || (hears != null && hears < nextEnd)
        || run.time(nextEnd) - run.time(end) >= Pause.MIN_MICROS;
  }

  private boolean isNotable(Arrow outcome) {
    return outcome.rejected()
        || isLate(outcome, run)
        || (!outcome.isHeard() && run.isClient(outcome.to()))
        || CountedVotes.of(run).isCounted(outcome);
  }

  private void addMinorActions() {
    NavigableSet<Integer> steps = new TreeSet<>();
    actions.forEach(action -> steps.add(action.index()));
    minorActions.sort(Comparator.comparingInt(Action::index).reversed());
    for (Action minor : minorActions) {
      Integer next = steps.ceiling(minor.index());
      if (next == null || run.time(next) - run.time(minor.index()) >= LATE_MICROS) {
        actions.add(minor);
        steps.add(minor.index());
      }
    }
    // Without a later step, the state table would never show a final write.
    int lastChange = ServerTable.of(run).changes().length() - 1;
    if (lastChange >= 0 && steps.ceiling(lastChange) == null) {
      actions.add(Action.at(Action.Kind.EVENT, lastChange, run));
    }
  }

  private static Action action(Action.Kind kind, int index, int lane, List<Arrow> arrows) {
    return new Action(kind, index, lane, new Layer(List.copyOf(arrows), List.of()));
  }

  /** True if an event follows another so soon that one action may describe both. */
  static boolean isPrompt(int earlier, int later, Timeline run) {
    return run.time(later) - run.time(earlier) < LATE_MICROS;
  }
}
