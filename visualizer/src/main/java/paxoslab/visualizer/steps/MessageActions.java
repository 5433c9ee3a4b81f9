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
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.selection.CountedVotes;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerLog;
import paxoslab.visualizer.playback.state.ServerTable;

/** Groups a run's messages into broadcasts and their replies, and leaves out repetitions. */
final class MessageActions {
  /** In virtual microseconds. A reply that comes this long after the one before is a new step. */
  static final long LATE = 50_000;

  private final Timeline run;
  private final CountedVotes votes;
  private final boolean hidesPaxos;
  private final List<Action> actions = new ArrayList<>();

  /** By the index of a request's send, its reply. */
  private final Map<Integer, Arrow> replies = new HashMap<>();

  /** The arrivals on which a node acts. */
  private final BitSet triggers;

  /** The indexes of the nodes' calls, results and changes of state. */
  private final BitSet changes = new BitSet();

  /** The exchanges since the last fault, each with the index at which its broadcast began. */
  private final Map<Exchange, Integer> seen = new HashMap<>();

  /** By that index, how often a broadcast is repeated. */
  private final Map<Integer, Integer> repetitions = new HashMap<>();

  /** By a client's lane, the indexes of its calls. */
  private final Map<Integer, BitSet> calls = new HashMap<>();

  /** What an observer notices of a request. An equal one is a repetition. */
  private record Exchange(int from, int to, Object request, @Nullable Object reply) {}

  private record BroadcastKey(int from, long time, Object content) {}

  private MessageActions(Timeline run, boolean hidesPaxos) {
    this.run = run;
    this.triggers = triggers(run);
    this.votes = CountedVotes.of(run);
    this.hidesPaxos = hidesPaxos;
  }

  /**
   * The actions in no particular order. No group of replies spans one of its receiver's changes.
   */
  static List<Action> of(Timeline run, List<Action> changes, boolean hidesPaxos) {
    MessageActions messages = new MessageActions(run, hidesPaxos);
    BitSet faults = run.where(NodeActions::isFault);
    int nextFault = faults.nextSetBit(0);
    List<List<Arrow>> news = new ArrayList<>();
    for (List<Arrow> broadcast : messages.broadcasts()) {
      int start = broadcast.get(0).start();
      if (nextFault >= 0 && nextFault < start) {
        messages.seen.clear();
        nextFault = faults.nextSetBit(start);
      }
      if (messages.isNews(broadcast)) {
        news.add(broadcast);
      }
    }
    changes.forEach(change -> messages.changes.set(change.index()));
    for (List<Arrow> broadcast : news) {
      messages.addRequests(messages.drawn(broadcast));
      messages.addReplies(broadcast);
    }
    return messages.actions;
  }

  private static BitSet triggers(Timeline run) {
    BitSet triggers = new BitSet();
    Map<Integer, Integer> lastReply = new HashMap<>();
    for (int i = 0; i < run.size(); i++) {
      if (run.event(i) instanceof TraceEvent.DeliverReply) {
        lastReply.put(run.lane(i), i);
        triggers.set(
            i,
            !run.isPaxos()
                && ServerTable.of(run).log().update(i, run.lane(i)).action()
                    == ServerLog.Action.COMMITS);
      } else if (run.carries(i) != null) {
        int trigger = Math.max(0, Origins.trigger(run, i));
        int reply = lastReply.getOrDefault(run.lane(i), trigger);
        // A node may act on a reply through a timer without delay.
        boolean woken =
            run.event(trigger) instanceof TraceEvent.Timer && run.time(reply) == run.time(trigger);
        triggers.set(woken ? reply : trigger);
      }
    }
    return triggers;
  }

  private Collection<List<Arrow>> broadcasts() {
    Map<BroadcastKey, List<Arrow>> broadcasts = new LinkedHashMap<>();
    for (Arrow arrow : run.arrows()) {
      int start = arrow.start();

      if (arrow.kind() == Arrow.Kind.REPLY) {
        replies.merge(
            run.matter().sentAt(start),
            arrow,
            (first, later) -> first.isHeard() || !later.isHeard() ? first : later);
      } else if (!arrow.copy() && !(hidesPaxos && arrow.phase() != Phase.STORE)) {

        Object content =
            arrow.phase() == Phase.STORE ? MessageLabel.of(arrow, run).text() : message(arrow);
        List<Arrow> same =
            broadcasts.computeIfAbsent(
                new BroadcastKey(arrow.from(), run.time(start), content), any -> new ArrayList<>());
        // A buggy loop may send thousands, which no diagram can show.
        if (same.size() < 2 * run.laneNames().size()) {
          same.add(arrow);
        }
      }
    }
    return broadcasts.values();
  }

  /** A request to its own sender goes without saying, unless there is no other server. */
  private List<Arrow> drawn(List<Arrow> broadcast) {
    return broadcast.stream()
        .filter(request -> !request.loopback() || run.peerLanes().size() == 1)
        .toList();
  }

  private Record message(Arrow arrow) {
    return Objects.requireNonNull(run.carries(arrow.start()));
  }

  /** True if a node sends a message or changes its state between two replies, in their instance. */
  private boolean actsBetween(int lane, Arrow earlier, Arrow later) {
    int instance = Acceptors.of(run).instance(earlier.start());
    for (int index = earlier.end(); index < later.end(); index++) {
      if (run.lane(index) == lane
          && (changes.get(index)
              || run.arrows().leaving(index).anyMatch(sent -> !sent.loopback()))) {
        int other = Acceptors.of(run).instance(index);
        if (other == instance || other < 0 || run.hasClients()) {
          return true;
        }
      }
    }
    return false;
  }

  /** True if a reply's receiver acts on it, immediately or once it has a majority. */
  private boolean hasEffect(Arrow reply) {
    return reply.isHeard() && (triggers.get(reply.end()) || votes.isCounted(reply));
  }

  private boolean isNews(List<Arrow> broadcast) {
    List<Arrow> requests = drawn(broadcast);
    boolean answered =
        broadcast.stream()
            .map(request -> replies.get(request.start()))
            .anyMatch(reply -> reply != null && hasEffect(reply));
    boolean news = false;
    Integer original = null;
    for (Arrow request : requests) {
      Arrow reply = replies.get(request.start());
      boolean unlucky = isLostByChance(request) || (reply != null && isLostByChance(reply));
      if (!(unlucky && isHeartbeat(request))) {
        original =
            seen.putIfAbsent(
                exchange(request, reply, answered, requests.size() == 1), requests.get(0).start());
        news |= original == null;
      }
      news |= reply != null && votes.isCounted(reply);
    }
    if (!news && original != null && !isHeartbeat(requests.get(0))) {
      repetitions.merge(original, 1, Integer::sum);
    }
    return news;
  }

  private boolean isLostByChance(Arrow arrow) {
    return arrow.end() < 0
        || (run.event(arrow.end()) instanceof TraceEvent.Drop drop
            && drop.why() == TraceEvent.Why.LOSS);
  }

  private boolean isHeartbeat(Arrow request) {
    return request.phase() == Phase.STORE
        && ServerTable.ofReplication(run).isHeartbeat(message(request));
  }

  /**
   * The traits by which a request is compared with earlier ones.
   *
   * @param answered true if the sender acts on a reply to the request's broadcast
   * @param alone true if the request is sent to only one node
   */
  private Exchange exchange(Arrow request, @Nullable Arrow reply, boolean answered, boolean alone) {
    int start = request.start();
    Object asked = message(request);
    Object result = reply == null || !reply.isHeard() ? null : reply.rejected();
    boolean campaigns =
        request.phase() == Phase.PREPARE || ServerTable.ofReplication(run).asksForVote(start);
    int trigger = Origins.trigger(run, start);
    if (campaigns && !answered) {
      // Futile attempts differ only in their ballots or terms.
      asked = run.matter().instance(start);
    } else if (isHeartbeat(request)) {
      asked = List.of(MessageLabel.Kind.HEARTBEAT, Roles.of(run).numberOf(start, run));
    } else if (request.phase() == Phase.STORE) {
      if (run.isClient(request.from())) {
        asked =
            List.of(
                asked, calls.computeIfAbsent(request.from(), this::callsOf).previousSetBit(start));
      } else if (trigger >= 0 && Origins.endsWait(run.event(trigger))) {
        // A poll may carry a counter that its label omits.
        asked = MessageLabel.of(request, run).brief();
      }
      if (reply != null && reply.isHeard()) {
        result = MessageLabel.of(reply, run).text();
      }
    }
    boolean futile = reply == null || !reply.isHeard() || reply.rejected();
    boolean searches = run.isClient(request.from()) || run.group(request.from()).isPresent();
    if (futile && alone && searches) {
      // A search for a server that will help is mentioned once, and then where it succeeds.
      return new Exchange(
          representative(request.from()), -1, asked, List.of(request.isHeard(), result == null));
    } else if (!run.group(request.from()).equals(run.group(request.to()))) {
      return new Exchange(
          representative(request.from()), representative(request.to()), asked, result);
    }
    return new Exchange(request.from(), request.to(), asked, result);
  }

  private BitSet callsOf(int client) {
    return run.where(event -> event instanceof TraceEvent.Call && event.peer() == client);
  }

  /** To other nodes, the servers of a group are alike. */
  private int representative(int lane) {
    return run.group(lane).map(group -> group.nodes().get(0)).orElse(lane);
  }

  private boolean isLostWhenSent(Arrow request) {
    return request.isLost() && run.column(request.end()) == run.column(request.start());
  }

  private void addRequests(List<Arrow> requests) {
    int last = 0;
    for (Arrow request : requests) {
      last = Math.max(last, isLostWhenSent(request) ? request.end() : request.start());
      run.arrows()
          .leaving(request.start())
          .filter(copy -> copy.copy() && copy.isHeard() && needsReply(request))
          .forEach(copy -> add(Action.Kind.ARRIVAL, copy.end(), copy.to(), List.of(copy)));
    }
    Arrow first = requests.get(0);
    actions.add(
        new Action(Action.Kind.REQUESTS, last, first.from(), new Layer(requests, List.of()))
            .repeated(repetitions.getOrDefault(first.start(), 0)));
  }

  /** False for an announcement, whose reply only acknowledges it. */
  private boolean needsReply(Arrow request) {
    Phase phase = Protocol.of(run).phase(request);
    return phase != Phase.DECIDE && phase != Phase.FORGET && !isHeartbeat(request);
  }

  /** The replies worth mentioning and the requests that are dropped on their way, as they end. */
  private List<Arrow> outcomes(List<Arrow> requests) {
    List<Arrow> outcomes = new ArrayList<>();
    for (Arrow request : requests) {
      Arrow outcome = replies.getOrDefault(request.start(), request);
      boolean ends =
          outcome.end() >= 0
              && (outcome.kind() == Arrow.Kind.REPLY
                  || !(request.isHeard() || isLostWhenSent(request)));
      if (!ends || (outcome.loopback() && !triggers.get(outcome.end()))) {
        continue;
      }
      if (needsReply(request) || outcome.rejected()) {
        outcomes.add(outcome);
      }
    }
    outcomes.sort(Comparator.comparingInt(Arrow::end));
    return outcomes;
  }

  /** Replies are one step until their receiver acts. Those that follow promptly are surplus. */
  private void addReplies(List<Arrow> requests) {
    int asker = requests.get(0).from();
    List<Arrow> batch = new ArrayList<>();
    boolean surplus = false;
    long before = run.time(requests.get(0).start());
    for (Arrow outcome : outcomes(requests)) {
      if (run.time(outcome.end()) - before >= LATE) {
        flush(batch, asker);
        surplus = false;
      }
      before = run.time(outcome.end());
      if (!batch.isEmpty() && actsBetween(asker, batch.get(batch.size() - 1), outcome)) {
        surplus |= batch.stream().anyMatch(votes::isCounted);
        flush(batch, asker);
      }
      if (!surplus || hasEffect(outcome)) {
        batch.add(outcome);
      }
      if (triggers.get(outcome.end())) {
        flush(batch, asker);
        surplus = true;
      }
    }
    flush(batch, asker);
  }

  private void flush(List<Arrow> batch, int asker) {
    if (!batch.isEmpty()) {
      add(Action.Kind.REPLIES, batch.get(batch.size() - 1).end(), asker, List.copyOf(batch));
      batch.clear();
    }
  }

  private void add(Action.Kind kind, int index, int lane, List<Arrow> arrows) {
    actions.add(new Action(kind, index, lane, new Layer(arrows, List.of())));
  }
}
