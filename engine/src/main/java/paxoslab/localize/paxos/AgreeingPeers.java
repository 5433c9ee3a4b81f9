package paxoslab.localize.paxos;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AcceptReply;
import paxoslab.api.ChooseArgs;
import paxoslab.api.ChooseReply;
import paxoslab.api.GetArgs;
import paxoslab.api.GetReply;
import paxoslab.api.KvResult;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.Request;
import paxoslab.api.SeqReply;
import paxoslab.host.Effect;
import paxoslab.host.IsolatedPeer.Turn;
import paxoslab.host.Stimulus;
import paxoslab.localize.replay.PeerReplay;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/**
 * Reads a key from a key-value server that is replayed alone, to reveal its state at any point of a
 * run. This iterator supplies the server's inputs, one for each {@link Turn}. It first supplies the
 * recorded ones. Then it acts as a client that sends a get, and as the other Paxos peers, which
 * reply ok to every request so that the get can complete.
 */
final class AgreeingPeers implements Iterator<Turn> {
  /** A client that the run doesn't have, with an opId above those that real clients use. */
  private static final String CLIENT = "c999";

  private static final long OP_ID = 1_000_000;
  private static final long REPLY_MICROS = 1_000;
  private static final long MAX_WAIT_MICROS = 3_000_000;
  private static final int MAX_TURNS = 2_000;
  private static final int MAX_REQUESTS = 5;

  /** A number above those of all deliveries in a run. */
  private static final int FIRST_SELF_DELIVERY_ID = 1 << 30;

  private final int server;
  private final List<List<Effect>> effects;
  private final List<Turn> recorded;
  private final String key;
  private final Map<Integer, StatusIs> decisions;

  /** The simulated inputs that are still to be supplied, by time. */
  private final PriorityQueue<Turn> agenda =
      new PriorityQueue<>(Comparator.comparingLong(Turn::nowMicros));

  /** Maps the delivery id of each of the server's calls to itself to its call id. */
  private final Map<Integer, Integer> selfCalls = new HashMap<>();

  private int turnsProcessed;
  private int turnsSupplied;
  private int getsSent;
  private long nowMicros;
  private long firstGetMicros;
  private @Nullable String answer;

  /**
   * Creates the environment for one get.
   *
   * @param server the server's node index
   * @param effects receives the server's effects in each turn
   * @param recorded the run's turns before the get
   * @param key the key to get
   * @param decisions the values that the other peers have chosen by then, by instance
   */
  AgreeingPeers(
      int server,
      List<List<Effect>> effects,
      List<Turn> recorded,
      String key,
      Map<Integer, StatusIs> decisions) {
    this.server = server;
    this.effects = effects;
    this.recorded = recorded;
    this.key = key;
    this.decisions = decisions;
  }

  /** The value that the server returned, or null. */
  @Nullable String answer() {
    return answer;
  }

  @Override
  public boolean hasNext() {
    for (; turnsProcessed < effects.size(); turnsProcessed++) {
      effects.get(turnsProcessed).forEach(this::reactTo);
    }
    return turnsSupplied < recorded.size()
        || (answer == null
            && !agenda.isEmpty()
            && turnsSupplied < recorded.size() + MAX_TURNS
            && nowMicros < firstGetMicros + MAX_WAIT_MICROS);
  }

  @Override
  public Turn next() {
    Turn turn = turnsSupplied < recorded.size() ? recorded.get(turnsSupplied) : agenda.remove();
    nowMicros = Math.max(nowMicros, turn.nowMicros());
    turnsSupplied++;
    if (turnsSupplied == recorded.size()) {
      firstGetMicros = nowMicros;
      sendGet();
    }
    return new Turn(nowMicros, turn.stimulus());
  }

  private void sendGet() {
    if (getsSent < MAX_REQUESTS) {
      getsSent++;
      schedule(
          0,
          new Stimulus.Deliver(
              PeerReplay.PROBE_DELIVERY_ID - getsSent, new GetArgs(key, CLIENT, OP_ID)));
    }
  }

  private void schedule(long micros, Stimulus stimulus) {
    agenda.add(new Turn(nowMicros + micros, stimulus));
  }

  private void reactTo(Effect effect) {
    if (effect instanceof Effect.SetTimer set) {
      schedule(set.micros(), new Stimulus.TimerFired(set.timer()));
    } else if (effect instanceof Effect.DiskSync sync) {
      schedule(REPLY_MICROS, new Stimulus.TimerFired(sync.timer()));
    } else if (effect instanceof Effect.SendRequest call && call.to() == server) {
      int delivery = FIRST_SELF_DELIVERY_ID + selfCalls.size();
      selfCalls.put(delivery, call.call());
      schedule(REPLY_MICROS, new Stimulus.Deliver(delivery, call.request()));
    } else if (effect instanceof Effect.SendReply reply
        && selfCalls.containsKey(reply.delivery())) {
      schedule(0, new Stimulus.ReplyArrived(selfCalls.get(reply.delivery()), reply.reply()));
    } else if (effect instanceof Effect.SendRequest call) {
      schedule(REPLY_MICROS, new Stimulus.ReplyArrived(call.call(), okReply(call.request())));
    } else if (effect instanceof Effect.SendReply reply
        && reply.delivery() >= PeerReplay.PROBE_DELIVERY_ID - MAX_REQUESTS) {
      if (Messages.result(reply.reply()) == KvResult.DONE) {
        answer = ((GetReply) reply.reply()).value();
      } else {
        sendGet();
      }
    }
  }

  private Record okReply(Request<?> request) {
    if (request instanceof PrepareArgs prepare) {
      StatusIs decision = decisions.get(prepare.seq());
      Value chosen = decision == null ? null : decision.value();
      int ballot = chosen == null ? TraceEvent.NONE : Math.max(0, prepare.n() - 1);
      return new PrepareReply(true, prepare.n(), ballot, chosen);
    }
    if (request instanceof AcceptArgs accept) {
      return new AcceptReply(true, accept.n());
    }
    return request instanceof ChooseArgs ? new ChooseReply(true) : new SeqReply(true);
  }
}
