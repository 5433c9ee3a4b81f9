package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.layout.Layer;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.EventMessages;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.selection.CountedVotes;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.LogHistory;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;

/**
 * Turns a run's messages into the {@link Action}s of a replay, in three stages:
 *
 * <ol>
 *   <li>Equal requests that a node sends at the same time are grouped into a <i>broadcast</i>,
 *       which may have just one receiver.
 *   <li>Broadcasts that only repeat earlier ones, such as heartbeats and futile retries, are left
 *       out. After a crash or another fault, every broadcast counts as new again.
 *   <li>Each remaining broadcast gets one action for its requests, and one for each batch of
 *       replies.
 * </ol>
 *
 * <p>Events are given by index, and nodes by lane. An {@link Arrow} is a message from the event
 * {@code start} to the event {@code end}, which is -1 if the run ends first. Its {@code copy} flag
 * marks a duplicate made by the network, and {@link Phase#OTHER} a message that isn't Paxos's.
 */
final class MessageActions {
  /** A message is late after this much virtual time, and then gets a separate step. */
  static final long LATE_MICROS = 50_000;

  /** The receiver in an exchange for which it doesn't matter which server was asked. */
  private static final int ANY_SERVER = -1;

  private final Timeline run;
  private final CountedVotes votes;
  private final boolean hidesPaxos;
  private final List<Action> actions = new ArrayList<>();

  /** Maps the index at which a request is sent to its reply, preferring one that was delivered. */
  private final Map<Integer, Arrow> replies = new HashMap<>();

  /** The events to which a node reacts by sending a message or committing an entry. */
  private final BitSet triggers;

  /** The indexes of the nodes' calls, results and changes of state. */
  private final BitSet changes = new BitSet();

  /** The exchanges since the last fault, each with the index at which its broadcast began. */
  private final Map<Exchange, Integer> firstStartByExchange = new HashMap<>();

  /** Maps the index at which a broadcast begins to the number of its omitted repetitions. */
  private final Map<Integer, Integer> repetitions = new HashMap<>();

  /** Caches the indexes of each client's calls, by lane. */
  private final Map<Integer, BitSet> calls = new HashMap<>();

  /**
   * A request and its reply, reduced to what a viewer would notice. Equal exchanges are
   * repetitions.
   *
   * @param requestKey see {@link MessageActions#requestKey}; only compared for equality
   * @param replyKey see {@link MessageActions#replyKey}, or a {@link Failure}; only compared for
   *     equality
   */
  private record Exchange(int from, int to, Object requestKey, @Nullable Object replyKey) {}

  /** How far a failed request got. If its reply was delivered, that was a rejection. */
  private record Failure(boolean requestDelivered, boolean replyDelivered) {}

  /**
   * Requests with equal keys form a broadcast. The content is a Paxos message, or another message's
   * label.
   */
  private record BroadcastKey(int from, long time, Object content) {}

  private MessageActions(Timeline run, PaxosVisibility paxos) {
    this.run = run;
    this.triggers = findTriggers(run);
    this.votes = CountedVotes.of(run);
    this.hidesPaxos = paxos == PaxosVisibility.HIDDEN;
  }

  /**
   * Returns the actions of a run's messages, in no particular order.
   *
   * @param changes the run's {@link NodeActions}, each of which ends its node's current batch of
   *     replies
   */
  static List<Action> find(Timeline run, List<Action> changes, PaxosVisibility paxos) {
    MessageActions messages = new MessageActions(run, paxos);
    changes.forEach(change -> messages.changes.set(change.index()));
    for (List<Arrow> broadcast : messages.withoutRepetitions(messages.groupBroadcasts())) {
      messages.addRequests(messages.withoutSelfRequest(broadcast));
      messages.addReplies(broadcast);
    }
    return messages.actions;
  }

  private List<List<Arrow>> withoutRepetitions(Collection<List<Arrow>> broadcasts) {
    BitSet faults = run.where(NodeActions::isFault);
    int nextFault = faults.nextSetBit(0);
    List<List<Arrow>> kept = new ArrayList<>();
    for (List<Arrow> broadcast : broadcasts) {
      int start = broadcast.get(0).start();
      if (nextFault >= 0 && nextFault < start) {
        firstStartByExchange.clear();
        nextFault = faults.nextSetBit(start);
      }
      if (recordAndTestIfNew(broadcast)) {
        kept.add(broadcast);
      }
    }
    return kept;
  }

  private static BitSet findTriggers(Timeline run) {
    BitSet triggers = new BitSet();
    Map<Integer, Integer> lastReplyByLane = new HashMap<>();
    for (int i = 0; i < run.size(); i++) {
      if (run.event(i) instanceof TraceEvent.DeliverReply) {
        lastReplyByLane.put(run.lane(i), i);
        boolean commits =
            !run.isPaxos()
                && ServerTable.of(run).log().updateAt(i, run.lane(i)).action()
                    == LogHistory.Action.COMMITS;
        triggers.set(i, commits);
      } else if (run.carries(i) != null) {
        int trigger = Math.max(0, Origins.trigger(run, i));
        int reply = lastReplyByLane.getOrDefault(run.lane(i), trigger);
        // A node may act on a reply through a timer without delay.
        boolean isWokenByReply =
            run.event(trigger) instanceof TraceEvent.Timer && run.time(reply) == run.time(trigger);
        triggers.set(isWokenByReply ? reply : trigger);
      }
    }
    return triggers;
  }

  /** Groups the requests into broadcasts, and fills {@link #replies}. */
  private Collection<List<Arrow>> groupBroadcasts() {
    Map<BroadcastKey, List<Arrow>> broadcasts = new LinkedHashMap<>();
    for (Arrow arrow : run.arrows()) {
      int start = arrow.start();

      if (arrow.kind() == Arrow.Kind.REPLY) {
        replies.merge(
            eventMessages().requestIndex(start),
            arrow,
            (first, later) -> isDelivered(first) || !isDelivered(later) ? first : later);
      } else if (!arrow.copy() && !(hidesPaxos && arrow.phase() != Phase.OTHER)) {

        Object content =
            arrow.phase() == Phase.OTHER ? MessageLabel.of(arrow, run).text() : message(arrow);
        List<Arrow> broadcast =
            broadcasts.computeIfAbsent(
                new BroadcastKey(arrow.from(), run.time(start), content), any -> new ArrayList<>());
        // A buggy loop may send thousands, which no diagram can show.
        if (broadcast.size() < 2 * run.laneNames().size()) {
          broadcast.add(arrow);
        }
      }
    }
    return broadcasts.values();
  }

  /** Omits a node's request to itself, unless it is the only server. */
  private List<Arrow> withoutSelfRequest(List<Arrow> broadcast) {
    return broadcast.stream()
        .filter(request -> !request.loopback() || run.peerLanes().size() == 1)
        .toList();
  }

  private Record message(Arrow arrow) {
    return Objects.requireNonNull(run.carries(arrow.start()));
  }

  /**
   * True if a node sends a message or changes its state between the arrivals of two replies. In a
   * run without clients, Paxos instances are independent, so actions in other instances don't
   * count.
   */
  private boolean actsBetween(int lane, Arrow earlier, Arrow later) {
    int instance = Acceptors.of(run).instance(earlier.start());
    for (int index = earlier.end(); index < later.end(); index++) {
      boolean acts =
          run.lane(index) == lane
              && (changes.get(index)
                  || run.arrows().leaving(index).anyMatch(sent -> !sent.loopback()));
      if (acts) {
        int actionInstance = Acceptors.of(run).instance(index);
        boolean isInOtherInstance = actionInstance >= 0 && actionInstance != instance;
        if (!isInOtherInstance || run.hasClients()) {
          return true;
        }
      }
    }
    return false;
  }

  /** True if a reply's receiver acts on it, immediately or once it has a majority. */
  private boolean hasEffect(Arrow reply) {
    return isDelivered(reply) && (triggers.get(reply.end()) || votes.isCounted(reply));
  }

  /**
   * Records a broadcast's exchanges as seen. Returns true if the broadcast should be shown, because
   * an exchange is new or a reply counts towards a majority. Otherwise, counts it as a repetition.
   */
  private boolean recordAndTestIfNew(List<Arrow> broadcast) {
    List<Arrow> requests = withoutSelfRequest(broadcast);
    boolean senderReacts =
        broadcast.stream()
            .map(request -> replies.get(request.start()))
            .anyMatch(reply -> reply != null && hasEffect(reply));
    boolean hasOneReceiver = requests.size() == 1;
    boolean isNew = false;
    // The start of the earlier broadcast that this one repeats; null if there is none.
    Integer originalStart = null;
    for (Arrow request : requests) {
      Arrow reply = replies.get(request.start());
      boolean lost = isLostByChance(request) || (reply != null && isLostByChance(reply));
      // The random loss of a heartbeat is not worth a step.
      if (!(lost && isHeartbeat(request))) {
        Exchange exchange = toExchange(request, reply, senderReacts, hasOneReceiver);
        originalStart = firstStartByExchange.putIfAbsent(exchange, requests.get(0).start());
        isNew |= originalStart == null;
      }
      isNew |= reply != null && votes.isCounted(reply);
    }
    if (!isNew && originalStart != null && !isHeartbeat(requests.get(0))) {
      repetitions.merge(originalStart, 1, Integer::sum);
    }
    return isNew;
  }

  private boolean isLostByChance(Arrow arrow) {
    return arrow.end() < 0
        || (run.event(arrow.end()) instanceof TraceEvent.Drop drop
            && drop.why() == TraceEvent.Why.LOSS);
  }

  private boolean isHeartbeat(Arrow request) {
    return request.phase() == Phase.OTHER
        && ServerTable.ofReplication(run).isHeartbeat(message(request));
  }

  /**
   * Reduces a request and its reply to the key by which repetitions are recognized.
   *
   * @param senderReacts true if the sender acts on any reply to the request's broadcast
   */
  private Exchange toExchange(
      Arrow request, @Nullable Arrow reply, boolean senderReacts, boolean hasOneReceiver) {
    Arrow delivered = reply != null && isDelivered(reply) ? reply : null;
    boolean asksForVotes =
        request.phase() == Phase.PREPARE
            || ServerTable.ofReplication(run).asksForVote(request.start());
    boolean isFutileAttempt = asksForVotes && !senderReacts;
    Object requestKey = requestKey(request, isFutileAttempt);
    Object replyKey = delivered == null ? null : replyKey(request, delivered, isFutileAttempt);

    int from = request.from();
    boolean failed = delivered == null || delivered.rejected();
    boolean mayTryOtherServers = run.isClient(from) || run.group(from).isPresent();
    if (failed && hasOneReceiver && mayTryOtherServers) {
      // When a node tries one server after another, each kind of failure is shown only once.
      Failure failure = new Failure(isDelivered(request), delivered != null);
      return new Exchange(representative(from), ANY_SERVER, requestKey, failure);
    } else if (!run.group(from).equals(run.group(request.to()))) {
      // Between replica groups, it doesn't matter which of their servers communicate.
      return new Exchange(representative(from), representative(request.to()), requestKey, replyKey);
    }
    return new Exchange(from, request.to(), requestKey, replyKey);
  }

  /**
   * Returns the part of a request that must differ for it to count as new.
   *
   * @param isFutileAttempt true for a prepare or vote request whose replies lead to nothing
   */
  private Object requestKey(Arrow request, boolean isFutileAttempt) {
    if (isFutileAttempt) {
      // Futile attempts in one instance are all alike, whatever their ballots or terms.
      return eventMessages().instance(request.start());
    } else if (isHeartbeat(request)) {
      // So are the heartbeats of one term.
      return List.of(
          MessageLabel.Kind.HEARTBEAT, Roles.of(run).epochOfMessage(request.start(), run));
    }
    return request.phase() == Phase.OTHER ? nonPaxosRequestKey(request) : message(request);
  }

  /**
   * Returns the part of a reply that must differ for it to count as new. For futile attempts,
   * heartbeats and Paxos, that is only whether it rejects. Otherwise, it is the whole label.
   */
  private Object replyKey(Arrow request, Arrow reply, boolean isFutileAttempt) {
    if (isFutileAttempt || isHeartbeat(request) || request.phase() != Phase.OTHER) {
      return reply.rejected();
    }
    return MessageLabel.of(reply, run).text();
  }

  private Object nonPaxosRequestKey(Arrow request) {
    if (run.isClient(request.from())) {
      // Equal requests for different operations are not repetitions.
      int call =
          calls.computeIfAbsent(request.from(), this::callsOf).previousSetBit(request.start());
      return List.of(message(request), call);
    }
    // A poll may carry a counter, so compare its brief label, which omits that.
    int trigger = Origins.trigger(run, request.start());
    boolean isPoll = trigger >= 0 && Origins.isTimerOrTimeout(run.event(trigger));
    return isPoll ? MessageLabel.of(request, run).brief() : message(request);
  }

  private BitSet callsOf(int client) {
    return run.where(event -> event instanceof TraceEvent.Call && event.peer() == client);
  }

  /** Returns the first server of a node's replica group, or the node itself if it has no group. */
  private int representative(int lane) {
    return run.group(lane).map(group -> group.nodes().get(0)).orElse(lane);
  }

  private boolean isLostWhenSent(Arrow request) {
    return request.isLost() && run.column(request.end()) == run.column(request.start());
  }

  /**
   * Adds one action for a broadcast's requests, and one for the arrival of each duplicate that
   * matters.
   */
  private void addRequests(List<Arrow> requests) {
    int last = 0;
    for (Arrow request : requests) {
      last = Math.max(last, isLostWhenSent(request) ? request.end() : request.start());
      run.arrows()
          .leaving(request.start())
          .filter(copy -> copy.copy() && isDelivered(copy) && needsReply(request))
          .forEach(copy -> add(Action.Kind.ARRIVAL, copy.end(), copy.to(), List.of(copy)));
    }
    Arrow first = requests.get(0);
    actions.add(
        new Action(Action.Kind.REQUESTS, last, first.from(), new Layer(requests, List.of()))
            .withRepetitions(repetitions.getOrDefault(first.start(), 0)));
  }

  /** False for an announcement, whose reply only acknowledges it. */
  private boolean needsReply(Arrow request) {
    Phase phase = Protocol.of(run).phase(request);
    return phase != Phase.DECIDE && phase != Phase.FORGET && !isHeartbeat(request);
  }

  /**
   * Returns the replies worth mentioning and the requests that are dropped in flight, in the order
   * in which they end.
   */
  private List<Arrow> outcomes(List<Arrow> requests) {
    List<Arrow> outcomes = new ArrayList<>();
    for (Arrow request : requests) {
      Arrow outcome = replies.getOrDefault(request.start(), request);
      boolean isDroppedInFlight = !isDelivered(request) && !isLostWhenSent(request);
      boolean hasOutcome =
          outcome.end() >= 0 && (outcome.kind() == Arrow.Kind.REPLY || isDroppedInFlight);
      // A node's reply to itself matters only if the node acts on it.
      if (!hasOutcome || (outcome.loopback() && !triggers.get(outcome.end()))) {
        continue;
      }
      if (needsReply(request) || outcome.rejected()) {
        outcomes.add(outcome);
      }
    }
    outcomes.sort(Comparator.comparingInt(Arrow::end));
    return outcomes;
  }

  /**
   * Adds a broadcast's replies in batches. A batch ends when the requester acts, or before a late
   * reply. Once the requester has acted on the replies, it has enough of them, and further ones are
   * shown only if they are late or have an effect. For example, if a proposer sends its accepts
   * after two promises, those two form a batch, and a prompt third promise is omitted.
   */
  private void addReplies(List<Arrow> requests) {
    int requester = requests.get(0).from();
    List<Arrow> batch = new ArrayList<>();
    boolean hasEnoughReplies = false;
    long previousTime = run.time(requests.get(0).start());
    for (Arrow outcome : outcomes(requests)) {
      if (run.time(outcome.end()) - previousTime >= LATE_MICROS) {
        flush(batch, requester);
        hasEnoughReplies = false;
      }
      previousTime = run.time(outcome.end());
      if (!batch.isEmpty() && actsBetween(requester, batch.get(batch.size() - 1), outcome)) {
        // If the batch counted towards a majority, the requester needs no more replies.
        hasEnoughReplies |= batch.stream().anyMatch(votes::isCounted);
        flush(batch, requester);
      }
      if (!hasEnoughReplies || hasEffect(outcome)) {
        batch.add(outcome);
      }
      if (triggers.get(outcome.end())) {
        flush(batch, requester);
        hasEnoughReplies = true;
      }
    }
    flush(batch, requester);
  }

  private void flush(List<Arrow> batch, int requester) {
    if (!batch.isEmpty()) {
      add(Action.Kind.REPLIES, batch.get(batch.size() - 1).end(), requester, List.copyOf(batch));
      batch.clear();
    }
  }

  private void add(Action.Kind kind, int index, int lane, List<Arrow> arrows) {
    actions.add(new Action(kind, index, lane, new Layer(arrows, List.of())));
  }

  /** Looks up the message that an event sends, delivers, drops or replies to. */
  private EventMessages eventMessages() {
    return run.matter();
  }

  private static boolean isDelivered(Arrow arrow) {
    return arrow.isHeard();
  }
}
