package paxoslab.visualizer.sample;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.IntConsumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AcceptReply;
import paxoslab.api.ChooseArgs;
import paxoslab.api.ChooseReply;
import paxoslab.api.Fate;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.Request;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Why;
import paxoslab.trace.TraceSink;
import paxoslab.visualizer.playback.Replies;
import paxoslab.wire.Location;
import paxoslab.wire.Value;

/**
 * A trace of any length, made up, but shaped like that of a lesson: new instances begin all the
 * time, five peers agree on them; messages are lost, doubled and held back, and the network is cut
 * from time to time. The same length gives the same trace, and a shorter one is its beginning, but
 * for the finding in its middle.
 */
public final class LongRun {
  private static final int PEERS = 5;
  private static final int MAJORITY = PEERS / 2 + 1;
  private static final long BETWEEN_INSTANCES = 2_500;
  private static final long BETWEEN_CUTS = 300_000;
  private static final long TIMEOUT = 500_000;
  private static final String SENT_AT = "PaxosPeer.java:88";
  private static final String ANSWERED_AT = "PaxosPeer.java:61";

  private final TraceSink sink;
  private final int events;
  private final Random random = new Random(1);
  private final PriorityQueue<Due> agenda =
      new PriorityQueue<>(Comparator.comparingLong(Due::t).thenComparingInt(Due::order));
  private int order;
  private int id;
  private int rpc;
  private int seq;
  private long now;
  private boolean cut;

  private LongRun(int events, TraceSink sink) {
    this.events = events;
    this.sink = sink;
  }

  /** Something to be done at a time; what comes first at one time is done first. */
  private record Due(long t, int order, Runnable action) {}

  /** Answers a request that arrives at a peer. */
  private interface Handler {
    Record answer(int peer, int arrival);
  }

  /** Tells a sink a trace of so many events. */
  public static void write(int events, TraceSink sink) {
    new LongRun(events, sink).write();
  }

  private void write() {
    List<Header.Node> nodes =
        IntStream.range(0, PEERS).mapToObj(i -> new Header.Node("p" + i, "peer")).toList();
    sink.header(new Header("LONG", "A long run", 1, Map.of(), nodes, "made up", null, TIMEOUT));
    begin();
    at(50_000, this::cutOrHeal);
    while (id < events) {
      Due due = agenda.remove();
      now = due.t;
      due.action.run();
    }
    int middle = events / 2;
    List<Integer> evidence = List.of(Math.max(0, middle - 40), Math.max(0, middle - 7), middle);
    String text = "made up, so that a long run has a finding.";
    sink.finding(
        new Finding(
            ViolatedRule.withId(Rules.AGREEMENT.id()),
            Severity.HARD,
            middle,
            0,
            text,
            evidence,
            null));
  }

  private void at(long delay, Runnable action) {
    agenda.add(new Due(now + delay, order++, action));
  }

  private int tell(TraceEvent event) {
    if (id < events) {
      sink.event(event);
    }
    return id++;
  }

  private void cutOrHeal() {
    cut = !cut;
    tell(cut ? new TraceEvent.Partition(id, now, "0 1 2 | 3 4") : new TraceEvent.Heal(id, now));
    at(BETWEEN_CUTS, this::cutOrHeal);
  }

  /** Begins an instance; now and then another peer wants it too, at a higher ballot. */
  private void begin() {
    int instance = seq++;
    int[] promised = new int[PEERS];
    propose(instance, 1, instance % PEERS, promised);
    if (random.nextInt(10) == 0) {
      at(1_000, () -> propose(instance, 2, (instance + 1) % PEERS, promised));
    }
    at(BETWEEN_INSTANCES, this::begin);
  }

  private void propose(int instance, int n, int peer, int[] promised) {
    Value value = new Value.Text("value " + instance + " of p" + peer);
    Handler acceptor =
        (to, _) -> {
          boolean ok = n > promised[to];
          promised[to] = Math.max(n, promised[to]);
          return new PrepareReply(ok, promised[to], -1, null);
        };
    Handler voter = (to, _) -> new AcceptReply(n >= promised[to], promised[to]);
    Handler learner =
        (to, arrival) -> {
          tell(new TraceEvent.StatusIs(id, now, to, instance, Fate.CHOSEN, value, arrival, null));
          return new ChooseReply(true);
        };
    IntConsumer choose =
        cause -> round(new ChooseArgs(instance, value), peer, cause, learner, _ -> {});
    IntConsumer accept =
        cause -> round(new AcceptArgs(instance, n, value), peer, cause, voter, choose);
    int call = tell(new TraceEvent.Start(id, now, peer, instance, value));
    round(new PrepareArgs(instance, n), peer, call, acceptor, accept);
  }

  /** Asks all, and goes on when a majority agrees. */
  private void round(
      Request<?> request, int from, int cause, Handler handler, IntConsumer onMajority) {
    int[] agreed = {0};
    ObjIntConsumer<Record> caller =
        (answer, heard) -> {
          if (Replies.isOk(answer) && ++agreed[0] == MAJORITY) {
            onMajority.accept(heard);
          }
        };
    for (int to = 0; to < PEERS; to++) {
      call(
          new Send(id, now, rpc++, from, to, request, cause, Location.parse(SENT_AT)),
          handler,
          caller);
    }
  }

  private void call(Send request, Handler handler, ObjIntConsumer<Record> caller) {
    int call = request.rpc();
    int from = request.from();
    int to = request.to();
    boolean[] over = {false};
    int send = tell(request);
    Runnable arrives =
        () -> {
          int arrival = tell(new TraceEvent.Deliver(id, now, call, from, to, send));
          Record answer = handler.answer(to, arrival);
          int reply =
              tell(
                  new TraceEvent.Reply(
                      id, now, call, to, from, answer, arrival, Location.parse(ANSWERED_AT)));
          Runnable returns =
              () -> {
                if (over[0]) {
                  tell(new TraceEvent.Drop(id, now, reply, Why.LATE));
                  return;
                }
                over[0] = true;
                caller.accept(
                    answer, tell(new TraceEvent.DeliverReply(id, now, call, to, from, reply)));
              };
          travel(to, from, reply, returns);
        };
    travel(from, to, send, arrives);
    if (from != to && random.nextInt(200) == 0) {
      tell(new TraceEvent.Duplicate(id, now, send));
      travel(from, to, send, arrives);
    }
    at(
        TIMEOUT,
        () -> {
          if (!over[0]) {
            over[0] = true;
            tell(new TraceEvent.Timeout(id, now, call, from, send));
          }
        });
  }

  private void travel(int from, int to, int message, Runnable arrives) {
    if (from == to) {
      at(0, arrives);
    } else if (cut && (from < MAJORITY) != (to < MAJORITY)) {
      tell(new TraceEvent.Drop(id, now, message, Why.PARTITION));
    } else if (random.nextInt(50) == 0) {
      tell(new TraceEvent.Drop(id, now, message, Why.LOSS));
    } else {
      boolean held = random.nextInt(200) == 0;
      at(held ? 100_000 + random.nextInt(350_000) : 500 + random.nextInt(1_500), arrives);
    }
  }
}
