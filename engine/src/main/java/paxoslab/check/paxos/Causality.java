package paxoslab.check.paxos;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.ChooseArgs;
import paxoslab.api.Fate;
import paxoslab.api.PrepareReply;
import paxoslab.api.Request;
import paxoslab.api.SeqArgs;
import paxoslab.check.ballots.BallotBook;
import paxoslab.check.ballots.Handling;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Brief;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/**
 * Detects peers that share memory within a process, by checking what each can know under Lamport's
 * "happened before". Both checks report the rule {@link Rules#NO_TELEPATHY}.
 *
 * <ul>
 *   <li><b>Taint.</b> A peer outputs (in an accept, a choose, a promise, or as chosen) only values
 *       that have reached it: by its own start, a request or a reply.
 *   <li><b>Quorum causality.</b> When a peer announces or reports a decision, a majority has taken
 *       part in the instance in its causal past: whoever started it, sent or got one of its
 *       requests, and whose messages led to this peer.
 * </ul>
 *
 * <p>Both hold for every correct peer however it is written, because it can't learn of a vote in
 * any other way; a peer that calls its own handlers directly has taken part as well.
 */
public final class Causality extends Monitor {
  /** The number of bits in a mask of peers. No Paxos group is larger. */
  private static final int MAX_PEERS = Long.SIZE;

  /**
   * The shortest string that counts as a secret. Shorter ones, such as "none", may mean no value.
   */
  private static final int LEAST_SECRET = 5;

  private final Map<Integer, Past> instances = new HashMap<>();

  /** By the event that sent a message: the mask of peers in its sender's causal past. */
  private final Map<Integer, Long> sent = new HashMap<>();

  /** For one instance and each peer: its causal past, and the values that have reached it. */
  private static final class Past {
    final long[] tookPart;
    final List<Set<Value>> values;

    Past(int nodes) {
      tookPart = new long[nodes];
      values = Stream.<Set<Value>>generate(HashSet::new).limit(nodes).toList();
    }

    /** Whether some peer has this value, and another would not produce it by chance. */
    boolean isSecret(@Nullable Value value) {
      return value instanceof Value.Text text
          && text.text().length() >= LEAST_SECRET
          && values.stream().anyMatch(known -> known.contains(value));
    }

    void reaches(int peer, long past, @Nullable Value value) {
      tookPart[peer] |= past | 1L << peer;
      if (value != null) {
        values.get(peer).add(value);
      }
    }
  }

  /**
   * Creates the check for one run.
   *
   * @param book sees each event first
   * @param sink gets each violation when it shows, at most one per instance
   */
  public Causality(BallotBook book, Consumer<Finding> sink) {
    super(Rules.NO_TELEPATHY, new Run(book, sink, new ArrayList<>()));
    if (book.peers() > MAX_PEERS) {
      throw new IllegalArgumentException("more than " + MAX_PEERS + " peers");
    }
  }

  public void on(TraceEvent event) {
    Handling handling = book.handling();
    if (event instanceof Call call && call.op().equals("start")) {
      past(call.seq()).reaches(call.peer(), 0, call.value());
    } else if (event instanceof Result result && result.fate() == Fate.CHOSEN) {
      checkOutput(result.seq(), result, "reports CHOSEN", result.value());
      decides(result.seq(), result);
    } else if (event instanceof Send send && isOfAnInstance(send.msg())) {
      sent(send);
    } else if (handling != null && isOfAnInstance(handling.send.msg())) {
      handled(event, handling, past(handling.seq()));
    }
  }

  private static boolean isOfAnInstance(Request<?> msg) {
    return !(msg instanceof SeqArgs) && !Messages.isOfStore(msg);
  }

  private Past past(int seq) {
    return instances.computeIfAbsent(seq, s -> new Past(book.nodes()));
  }

  private void sent(Send send) {
    int seq = Messages.seq(send.msg());
    Past past = past(seq);
    past.reaches(send.from(), 0, null);
    sent.put(send.id(), past.tookPart[send.from()]);
    boolean choose = send.msg() instanceof ChooseArgs;
    checkOutput(seq, send, choose ? "sends choose" : "sends accept", value(send.msg()));
    if (choose) {
      decides(seq, send);
    }
  }

  /** The value that a request brings, or null. */
  private static @Nullable Value value(Request<?> msg) {
    if (msg instanceof AcceptArgs accept) {
      return (Value) accept.v();
    }
    return msg instanceof ChooseArgs choose ? (Value) choose.v() : null;
  }

  private void handled(TraceEvent event, Handling handling, Past past) {
    if (event instanceof Deliver deliver) {
      long known = sent.getOrDefault(deliver.send(), 0L);
      past.reaches(deliver.to(), known, value(handling.send.msg()));
      return;
    }
    Value value = handling.reply().msg() instanceof PrepareReply p ? (Value) p.va() : null;
    if (event instanceof Reply reply) {
      sent.put(reply.id(), past.tookPart[reply.from()]);
      if (handling.isYes() || past.isSecret(value)) {
        checkOutput(handling.seq(), reply, "replies to prepare with", value);
      }
    } else {
      // A rejection may carry any placeholder there, which doesn't count as a value.
      boolean news = value != null && past.values.get(handling.peer()).contains(value);
      long known = sent.getOrDefault(event.send(), 0L);
      past.reaches(event.peer(), known, news ? value : null);
    }
  }

  private void checkOutput(int seq, TraceEvent event, String how, @Nullable Value value) {
    if (value != null && !hasReached(event.peer(), seq, value)) {
      String text = "%s %s %s for instance %d, but it never received that value";
      report(seq, event, text.formatted(name(event.peer()), how, Brief.of(value), seq));
    }
  }

  /**
   * A value from another instance counts too: that bug mixes up instances, but shares no memory.
   */
  private boolean hasReached(int peer, int seq, Value value) {
    return past(seq).values.get(peer).contains(value)
        || instances.values().stream().anyMatch(past -> past.values.get(peer).contains(value));
  }

  private void decides(int seq, TraceEvent event) {
    int known = Long.bitCount(past(seq).tookPart[event.peer()]);
    if (known < book.majority()) {
      String text =
          "%s treats instance %d as decided, but has information about it from only %d of %d peers; a majority is %d"
              .formatted(name(event.peer()), seq, known, book.peers(), book.majority());
      report(seq, event, text);
    }
  }
}
