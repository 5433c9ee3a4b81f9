package design;

import static design.Steps.overwrite;
import static paxoslab.graded.Durations.millis;
import static paxoslab.graded.Durations.seconds;

import design.api.Store;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import paxoslab.junit.Attested;
import paxoslab.junit.Lesson;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;
import paxoslab.junit.Topic;
import paxoslab.sim.Channel;
import paxoslab.sim.Latency;

/**
 * Tests the store's costs in messages, time and space. The limits are loose enough for a protocol
 * that forwards each operation and then needs two rounds for it.
 */
@Topic(value = "Costs", stage = 3)
class CostLessons {
  // The reference's figures. The project's DesignLabTest fails if they are out of date.
  private static final double REFERENCE_MESSAGES = 6.2;
  private static final double REFERENCE_LATENCY = 42.0;
  private static final double REFERENCE_RECOVERY = 828.0;

  private static final int KEYS = 25;
  private static final int OPERATIONS = 2 * KEYS;
  private static final Channel TEN_MILLIS = new Channel(Latency.uniform(10_000, 10_001), List.of());

  @Lesson(id = "I09", points = 7, seeds = 1, title = "An operation needs few and small messages")
  void messages(@Servers(value = 3, clients = 1) Service<Store> store) {
    warmUp(store);
    long messagesBefore = store.networkMessages();
    long sizeBefore = store.networkSize();
    putAndGet(store);
    double messages = (double) (store.networkMessages() - messagesBefore) / OPERATIONS;
    store.measure("Messages per operation", messages, REFERENCE_MESSAGES);
    store.limits().expectNetworkMessages(messagesBefore, 30 * OPERATIONS);
    store.limits().expectNetworkSize(sizeBefore, 3_000 * OPERATIONS);
  }

  @Lesson(id = "I10", points = 5, seeds = 1, title = "An operation takes few message delays")
  void latency(@Servers(value = 5, clients = 1) Service<Store> store) {
    store.channel(TEN_MILLIS);
    warmUp(store);
    double latency = measureMillis(store, () -> putAndGet(store)) / OPERATIONS;
    store.measure("Latency per operation, in ms", latency, REFERENCE_LATENCY);
    expectAtMost(store, latency, 100, "ms per operation");
  }

  /** Each server crashes in turn. If there is a leader, its crash causes the longest wait. */
  @Lesson(id = "I11", points = 3, title = "The store recovers soon after its leader crashes")
  void recovery(@Servers(value = 3, clients = 1) Service<Store> store) {
    store.channel(TEN_MILLIS);
    double longest = 0;
    for (int server = 0; server < store.servers(); server++) {
      store.run(seconds(2));
      overwrite(store, /* keys= */ 1, /* times= */ 3);
      store.run(millis(store.random().nextInt(100))); // Anywhere between two heartbeats.
      store.crash(server);
      longest =
          Math.max(
              longest, measureMillis(store, () -> overwrite(store, /* keys= */ 1, /* times= */ 1)));
      store.restart(server);
    }
    store.measure("Recovery from a leader's crash, in ms", longest, REFERENCE_RECOVERY);
    expectAtMost(store, longest, 5_000, "ms for a put after one server has crashed");
  }

  @Attested
  @Lesson(id = "I12", points = 10, seeds = 1, title = "Old values leave memory and disk")
  void space(@Servers(value = 3, clients = 1) Service<Store> store) {
    store.followValues(List.of("an old value"));
    store.client(0).tell(c -> c.put("k0", "an old value"));
    overwrite(store, /* keys= */ 2, /* times= */ 200);
    store.run(seconds(2));
    for (int server = 0; server < store.servers(); server++) {
      store.limits().expectDiskSize(server, 10_000);
    }
    store.expectValuesReleased();
  }

  /** Leaves time for an election, and fills the store, so that sending all of it is too costly. */
  private static void warmUp(Service<Store> store) {
    store.run(seconds(2));
    overwrite(store, KEYS, KEYS);
  }

  private static void putAndGet(Service<Store> store) {
    overwrite(store, KEYS, KEYS);
    for (int i = 0; i < KEYS; i++) {
      String key = "k" + i;
      store.client(0).ask(c -> c.get(key));
    }
    store.await();
  }

  private static double measureMillis(Service<Store> store, Runnable steps) {
    Duration start = store.now();
    steps.run();
    return store.now().minus(start).toNanos() / 1e6;
  }

  private static void expectAtMost(Service<Store> store, double used, int limit, String unit) {
    store.expect(
        used <= limit,
        String.format(
            Locale.ROOT,
            "your store needs %,.0f %s; the limit is %,d",
            Math.ceil(used),
            unit,
            limit));
  }
}
