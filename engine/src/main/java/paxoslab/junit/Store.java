package paxoslab.junit;

import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.api.KvClient;
import paxoslab.api.SeqArgs;
import paxoslab.rules.Rules;
import paxoslab.rules.StoreRules;
import paxoslab.trace.TraceEvent;

/**
 * The API through which a test controls the key-value store on Paxos (part B): its servers with
 * their Paxos peers, its clients and the network.
 */
public final class Store extends Service<KvClient> {
  static final List<Method> OPERATIONS =
      Stream.of(KvClient.class.getMethods()).sorted(Comparator.comparing(Method::getName)).toList();

  /** What {@link #doneNumber} has found in the first {@link #eventsRead} events. */
  private final Map<Integer, Integer> doneByServer = new HashMap<>();

  private int eventsRead;

  Store(Cluster cluster) {
    super(cluster, StoreRules.KV_PROGRESS, null, node -> new Client(cluster, node));
  }

  @Override
  public Client client(int index) {
    return (Client) super.client(index);
  }

  /** Unsupported, because the store's servers use part A's peers, which don't restart. */
  @Override
  public void crash(int server) {
    throw new UnsupportedOperationException("a store's servers don't restart; use kill");
  }

  /** Expects at most this many requests between peers since an earlier count. */
  @Override
  public void expectRemoteCalls(long since, long atMost) {
    cluster.expectRemoteCalls(since, atMost);
  }

  /**
   * Expects that the requests between peers since an earlier count stay within the test's budget
   * for this many operations. Repeating a done number is free, because the handout advises it.
   */
  public void expectCallsFor(long since, int operations) {
    long budget = (long) operations * player.bounds().calls();
    cluster.resources().expectPeerCalls(since, budget, operations, repeatedDoneNumbers(since), "");
  }

  private Set<Integer> repeatedDoneNumbers(long since) {
    record Report(int from, int to, int done) {}
    Set<Report> sent = new HashSet<>();
    long calls = 0;
    Set<Integer> repeats = new HashSet<>();
    for (TraceEvent event : supervisor.events()) {
      if (event instanceof TraceEvent.Send send && world.isRemoteCall(send)) {
        calls++;
        boolean isRepeat =
            send.msg() instanceof SeqArgs args
                && !sent.add(new Report(send.from(), send.to(), args.seq()));
        if (isRepeat && calls > since) {
          repeats.add(send.id());
        }
      }
    }
    return repeats;
  }

  // ---- expectations ----

  /**
   * Expects that a client's latest operation is not complete. Use it when the client reaches only a
   * minority of the servers, whose values may be stale.
   */
  public void expectStalled(Client client) {
    if (client.isFree() && !player.isPartial()) {
      supervisor.fail(ReplyWithoutMajority.finding(supervisor, client.node));
    }
  }

  /**
   * Fails the test unless the condition holds. The strings are either a rule's id and a message, as
   * in {@link Cluster#expect}, or a message and a question, as in {@link Service}.
   */
  @Override
  public void expect(boolean condition, String first, String second) {
    if (Rules.find(first).isPresent()) {
      cluster.expect(condition, first, second);
    } else {
      super.expect(condition, first, second);
    }
  }

  /** Waits until min has reached this number at each server that is alive. */
  public void awaitMin(int min) {
    cluster.awaitMin(min);
  }

  /** The highest instance that any live server's peer knows of. */
  public int highestInstance() {
    int highest = -1;
    for (int server = 0; server < servers(); server++) {
      if (!world.isDead(server)) {
        highest = Math.max(highest, world.knowledge().max(server));
      }
    }
    return highest;
  }

  /** The highest number that a server has passed to its peer's {@code done}, or -1. */
  public int doneNumber(int server) {
    // A test polls this while a server lags, so each event is read only once.
    List<TraceEvent> events = supervisor.events();
    for (; eventsRead < events.size(); eventsRead++) {
      if (events.get(eventsRead) instanceof TraceEvent.Done call) {
        doneByServer.merge(call.peer(), call.seq(), Math::max);
      }
    }
    return doneByServer.getOrDefault(server, -1);
  }

  /** Starts tracking the strings of at least 10,000 characters that servers receive. */
  public void followTexts() {
    cluster.followValues();
  }

  /** Expects that no live server still holds a string that {@link #followTexts} tracks. */
  public void expectTextsReleased() {
    // If some puts are left out, a held string may be the current value of a key.
    if (!player.isPartial()) {
      cluster.resources().expectForgottenReleased();
    }
  }

  /** As {@link Cluster#warnIfMemoryGrows}, for steps that complete this many operations. */
  public void warnIfMemoryGrows(int operations, Runnable steps) {
    cluster.resources().warnIfMemoryGrows(operations, "operations", steps);
  }

  /** Expects no more live tasks than in an earlier count, with a tolerance of one per server. */
  public void expectNobodyWaits(int before) {
    cluster.expectNobodyWaits(before);
  }
}
