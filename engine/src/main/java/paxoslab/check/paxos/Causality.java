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
import paxoslab.api.PrepareReply;
import paxoslab.api.Request;
import paxoslab.api.SeqArgs;
import paxoslab.check.ballots.BallotBook;
import paxoslab.check.ballots.Handling;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.trace.TraceEvent.StatusIs;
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
 *       part in the instance in its causal past. A peer takes part by starting the instance, or by
 *       sending or receiving one of its requests.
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
  private static final int MIN_SECRET_LENGTH = 5;

  private final Map<Integer, CausalPast> instances = new HashMap<>();

  /** By the event that sent a message: the mask of peers in its sender's causal past. */
  private final Map<Integer, Long> pastByMessage = new HashMap<>();

  /** For one instance and each peer: its causal past, and the values that have reached it. */
  private static final class CausalPast {
    /** For each peer, a bit mask of the participants in its causal past. */
    final long[] tookPart;

    final List<Set<Value>> values;

    CausalPast(int nodes) {
      tookPart = new long[nodes];
      values = Stream.<Set<Value>>generate(HashSet::new).limit(nodes).toList();
    }

    /** Whether some peer has this value, and another would not produce it by chance. */
    boolean isSecret(@Nullable Value value) {
      return value instanceof Value.Text text
          && text.text().length() >= MIN_SECRET_LENGTH
          && values.stream().anyMatch(known -> known.contains(value));
    }

    void learn(int peer, long past, @Nullable Value value) {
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
    if (event instanceof Start call) {
      pastOf(call.seq()).learn(call.peer(), 0, call.value());
    } else if (event instanceof StatusIs result && result.isChosen()) {
      checkOutput(result.seq(), result, "reports CHOSEN", result.value());
      checkQuorum(result.seq(), result);
    } else if (event instanceof Send send && isOfAnInstance(send.msg())) {
      onSend(send);
    } else if (handling != null && isOfAnInstance(handling.send.msg())) {
      onHandling(event, handling, pastOf(handling.seq()));
    }
  }

  private static boolean isOfAnInstance(Request<?> msg) {
    return !(msg instanceof SeqArgs) && !Messages.isOfStore(msg);
  }

  private CausalPast pastOf(int seq) {
    return instances.computeIfAbsent(seq, _ -> new CausalPast(book.nodes()));
  }

  private void onSend(Send send) {
    int seq = Messages.seq(send.msg());
    CausalPast past = pastOf(seq);
    past.learn(send.from(), 0, null);
    pastByMessage.put(send.id(), past.tookPart[send.from()]);
    boolean choose = send.msg() instanceof ChooseArgs;
    checkOutput(seq, send, choose ? "sends choose" : "sends accept", valueIn(send.msg()));
    if (choose) {
      checkQuorum(seq, send);
    }
  }

  /** The value that a request brings, or null. */
  private static @Nullable Value valueIn(Request<?> msg) {
    if (msg instanceof AcceptArgs accept) {
      return (Value) accept.v();
    }
    return msg instanceof ChooseArgs choose ? (Value) choose.v() : null;
  }

  private void onHandling(TraceEvent event, Handling handling, CausalPast past) {
    if (event instanceof Deliver deliver) {
      long senderPast = pastByMessage.getOrDefault(deliver.send(), 0L);
      past.learn(deliver.to(), senderPast, valueIn(handling.send.msg()));
      return;
    }
    Value value = handling.reply().msg() instanceof PrepareReply p ? (Value) p.va() : null;
    if (event instanceof Reply reply) {
      pastByMessage.put(reply.id(), past.tookPart[reply.from()]);
      boolean reportsVote = reply.msg() instanceof PrepareReply p && p.ok() && p.na() >= 0;
      if (reportsVote || past.isSecret(value)) {
        checkOutput(handling.seq(), reply, "replies to prepare with", value);
      }
    } else {
      // A reply without a vote may carry a placeholder, so count only values that its sender knew.
      boolean isRealValue = value != null && past.values.get(handling.peer()).contains(value);
      long senderPast = pastByMessage.getOrDefault(event.send(), 0L);
      past.learn(event.peer(), senderPast, isRealValue ? value : null);
    }
  }

  private void checkOutput(int seq, TraceEvent event, String action, @Nullable Value value) {
    if (value != null && !hasReached(event.peer(), seq, value)) {
      String text = "%s %s %s for instance %d, but it never received that value";
      report(seq, event, text.formatted(name(event.peer()), action, Brief.of(value), seq));
    }
  }

  /**
   * A value from another instance counts too: that bug mixes up instances, but shares no memory.
   */
  private boolean hasReached(int peer, int seq, Value value) {
    return pastOf(seq).values.get(peer).contains(value)
        || instances.values().stream().anyMatch(past -> past.values.get(peer).contains(value));
  }

  private void checkQuorum(int seq, TraceEvent event) {
    int participants = Long.bitCount(pastOf(seq).tookPart[event.peer()]);
    if (participants < book.majority()) {
      String text =
          "%s treats instance %d as decided, but has information about it from only %d of %d peers; a majority is %d"
              .formatted(name(event.peer()), seq, participants, book.peers(), book.majority());
      report(seq, event, text);
    }
  }
}
