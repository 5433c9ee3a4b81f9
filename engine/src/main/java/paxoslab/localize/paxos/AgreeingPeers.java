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
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/**
 * Simulates the environment of a store's server that is replayed alone. After the recorded
 * {@linkplain paxoslab.host.Host turns}, a client asks the server for a key, and all other peers
 * agree immediately. The reply reveals the server's store at any point of a run.
 */
final class AgreeingPeers implements Iterator<Turn> {
  /** A client that the run doesn't have, with an opId above those that real clients use. */
  private static final String CLIENT = "c999";

  private static final long NUMBER = 1_000_000;
  private static final long REPLY_MICROS = 1_000;
  private static final long PATIENCE_MICROS = 3_000_000;
  private static final int MAX_TURNS = 2_000;
  private static final int MAX_REQUESTS = 5;

  /** A number above those of all deliveries in a run. */
  private static final int FIRST_OF_OWN = 1 << 30;

  private final int server;
  private final List<List<Effect>> effects;
  private final List<Turn> recorded;
  private final String key;
  private final Map<Integer, Value> decisions;
  private final PriorityQueue<Turn> agenda =
      new PriorityQueue<>(Comparator.comparingLong(Turn::nowMicros));

  /** Maps the delivery id of each of the server's calls to itself to its call id. */
  private final Map<Integer, Integer> own = new HashMap<>();

  private int read;
  private int given;
  private int requests;
  private long now;
  private long asked;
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
      Map<Integer, Value> decisions) {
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
    for (; read < effects.size(); read++) {
      effects.get(read).forEach(this::see);
    }
    return given < recorded.size()
        || (answer == null
            && !agenda.isEmpty()
            && given < recorded.size() + MAX_TURNS
            && now < asked + PATIENCE_MICROS);
  }

  @Override
  public Turn next() {
    Turn turn = given < recorded.size() ? recorded.get(given) : agenda.remove();
    now = Math.max(now, turn.nowMicros());
    given++;
    if (given == recorded.size()) {
      asked = now;
      ask();
    }
    return new Turn(now, turn.stimulus());
  }

  private void ask() {
    if (requests < MAX_REQUESTS) {
      requests++;
      after(0, new Stimulus.Deliver(PeerReplay.ALL - requests, new GetArgs(key, CLIENT, NUMBER)));
    }
  }

  private void after(long micros, Stimulus stimulus) {
    agenda.add(new Turn(now + micros, stimulus));
  }

  private void see(Effect effect) {
    if (effect instanceof Effect.SetTimer set) {
      after(set.micros(), new Stimulus.TimerFired(set.timer()));
    } else if (effect instanceof Effect.SendRequest call && call.to() == server) {
      int delivery = FIRST_OF_OWN + own.size();
      own.put(delivery, call.call());
      after(REPLY_MICROS, new Stimulus.Deliver(delivery, call.request()));
    } else if (effect instanceof Effect.SendReply reply && own.containsKey(reply.delivery())) {
      after(0, new Stimulus.ReplyArrived(own.get(reply.delivery()), reply.reply()));
    } else if (effect instanceof Effect.SendRequest call) {
      after(REPLY_MICROS, new Stimulus.ReplyArrived(call.call(), yes(call.request())));
    } else if (effect instanceof Effect.SendReply reply
        && reply.delivery() >= PeerReplay.ALL - MAX_REQUESTS) {
      if (Messages.result(reply.reply()) == KvResult.DONE) {
        answer = ((GetReply) reply.reply()).value();
      } else {
        ask();
      }
    }
  }

  private Record yes(Request<?> request) {
    if (request instanceof PrepareArgs prepare) {
      Value chosen = decisions.get(prepare.seq());
      int ballot = chosen == null ? TraceEvent.NONE : Math.max(0, prepare.n() - 1);
      return new PrepareReply(true, prepare.n(), ballot, chosen);
    }
    if (request instanceof AcceptArgs accept) {
      return new AcceptReply(true, accept.n());
    }
    return request instanceof ChooseArgs ? new ChooseReply(true) : new SeqReply(true);
  }
}
