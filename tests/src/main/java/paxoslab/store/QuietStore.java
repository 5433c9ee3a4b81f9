package paxoslab.store;

import static paxoslab.graded.Durations.seconds;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import paxoslab.junit.Store;
import paxoslab.sim.Channel;

/**
 * Checks what the servers must do by themselves once faults have ended. A request would hide a
 * server that doesn't catch up, so only the most advanced server gets any.
 */
public final class QuietStore {
  /**
   * Long enough for the simulator to track whether a server still holds the value, and short enough
   * for all values of a test to fit into one message or disk record.
   */
  public static final int LONG_VALUE_LENGTH = 20_000;

  /** The time in which an idle server must call done, or free memory (handout section 13.1). */
  public static final Duration IDLE_TIME = seconds(12);

  private static final Duration TIME_PER_MISSED_INSTANCE = seconds(5);
  private static final Duration POLL_INTERVAL = seconds(2);

  /** A server may put off calling done for this many of the latest instances. */
  private static final int MAX_UNFORGOTTEN = 3;

  private QuietStore() {}

  /** Ends the faults. Every server must then catch up, so that the peers can forget. */
  public static void expectCatchUp(Store store) {
    store.clearRules();
    store.heal();
    store.channel(Channel.reliable());
    store.await();
    List<Integer> servers = IntStream.range(0, store.servers()).boxed().toList();
    int mostAdvanced = Collections.max(servers, Comparator.comparingInt(store::doneNumber));
    store.rule(ClientGroup.reachesOnly(store, /* client= */ 0, mostAdvanced));
    // This operation's instance shows the other servers what they have missed.
    ClientGroup.read(store, 0, "quiet");

    int mustBeDone = store.highestInstance() - MAX_UNFORGOTTEN;
    int missed = Math.max(0, mustBeDone - lowestDoneNumber(store));
    Duration limit = IDLE_TIME.plus(TIME_PER_MISSED_INSTANCE.multipliedBy(missed));
    for (Duration waited = Duration.ZERO;
        waited.compareTo(limit) < 0 && lowestDoneNumber(store) < mustBeDone;
        waited = waited.plus(POLL_INTERVAL)) {
      store.run(POLL_INTERVAL);
    }
    // Peers may send their done numbers only with the next decision.
    ClientGroup.read(store, 0, "quiet");
    store.awaitMin(mustBeDone + 1);
    store.clearRules();
  }

  private static int lowestDoneNumber(Store store) {
    return IntStream.range(0, store.servers()).map(store::doneNumber).min().orElseThrow();
  }

  /** Queues a put of a long value at each client, for {@link #expectLongValuesFreed}. */
  public static void putLongValues(Store store) {
    store.followTexts();
    for (int client = 0; client < store.clients(); client++) {
      store.client(client).put("long" + client, longValue(client));
    }
  }

  /** A different long value for each number from 0 to 25. */
  public static String longValue(int number) {
    return String.valueOf((char) ('a' + number)).repeat(LONG_VALUE_LENGTH);
  }

  /** Overwrites the values of {@link #putLongValues}, which every server must then free. */
  public static void expectLongValuesFreed(Store store) {
    for (int client = 0; client < store.clients(); client++) {
      store.client(client).put("long" + client, "small");
    }
    store.await();
    expectFreed(store);
  }

  /** Gives the servers the time that the handout allows, and checks that they hold no old value. */
  public static void expectFreed(Store store) {
    readAfterAPause(store);
    store.run(IDLE_TIME);
    store.expectTextsReleased();
  }

  /** Idle servers need time to call done, and their peers may send it with the next decision. */
  public static void readAfterAPause(Store store) {
    store.run(IDLE_TIME);
    store.client(0).get("k");
    store.await();
  }
}
