package design;

import static design.Steps.names;
import static design.Steps.readAll;
import static design.Steps.work;
import static paxoslab.graded.Durations.millis;
import static paxoslab.graded.Durations.seconds;

import design.api.Store;
import java.util.List;
import java.util.stream.IntStream;
import paxoslab.junit.CrashPoint;
import paxoslab.junit.Lesson;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;
import paxoslab.junit.Topic;
import paxoslab.sim.Channel;
import paxoslab.sim.Latency;

/** Tests that results are linearizable, and that a majority makes progress. */
@Topic(value = "Safety and progress", stage = 1)
class SafetyLessons {
  @Lesson(id = "I01", points = 5, seeds = 1, title = "One client on a reliable network")
  void alone(@Servers(value = 3, clients = 1) Service<Store> store) {
    readAll(store, 0);
    work(store, 1);
    readAll(store, 0);
  }

  @Lesson(id = "I02", points = 8, title = "Four clients compete for two keys")
  void concurrent(@Servers(value = 3, or = 5, clients = 4) Service<Store> store) {
    store.channel(new Channel(Latency.uniform(500, 20_000), List.of()));
    IntStream.range(0, 3).forEach(round -> work(store, round));
    store.await();
    readAll(store, 0);
  }

  @Lesson(id = "I03", points = 8, title = "Messages are lost, delayed and duplicated")
  void lossy(@Servers(value = 3, clients = 3) Service<Store> store) {
    store.lossyChannel(Channel.hostile());
    IntStream.range(0, 2).forEach(round -> work(store, round));
    store.await();
    store.channel(Channel.reliable());
    store.run(seconds(3)); // Duplicates arrive.
    readAll(store, 0);
  }

  @Lesson(id = "I04", points = 8, seeds = 2, title = "Any two of five servers may be down")
  void minorityDown(@Servers(value = 5, clients = 2) Service<Store> store) {
    for (int server = 0; server < 5; server++) {
      List<Integer> down = List.of(server, (server + 1) % 5);
      down.forEach(store::crash);
      work(store, server);
      store.await();
      down.forEach(store::restart);
    }
    readAll(store, 0);
  }

  /** The minorities are tried one after another, so one of them has the leader, if there is one. */
  @Lesson(id = "I05", points = 8, seeds = 4, title = "A minority returns no stale value")
  void staleRead(@Servers(value = 3, or = 4, clients = 2) Service<Store> store) {
    int minority = store.servers() / 2; // Of four servers, neither half is a majority.
    for (int server = 0; server < store.servers(); server++) {
      readAll(store, 0);
      String others = names(store, server + minority, store.servers() - minority);
      store.partition(names(store, server, minority) + " c0 | c1 " + others);
      String value = "v" + server;
      store.client(1).tell(c -> c.put("a", value));
      if (store.servers() - minority >= store.majority()) {
        store.await();
      } else {
        store.run(seconds(2));
      }
      store.client(0).ask(c -> c.get("a"));
      store.run(seconds(2));
      store.heal();
      store.await();
    }
    store.added("latest-server", () -> isolateServingServer(store));
  }

  /**
   * Isolates the server that has just served c0. Leadership may move between partitions, so
   * isolating the servers in a fixed order can miss the leader.
   */
  private static void isolateServingServer(Service<Store> store) {
    int server = Steps.findServingServer(store);
    store.partition(
        store.name(server) + " c0 | c1 " + names(store, server + 1, store.servers() - 1));
    store.client(1).tell(c -> c.put("a", "newest"));
    store.await();
    store.client(0).ask(c -> c.get("a"));
    store.run(seconds(2));
    store.heal();
    store.await();
  }

  @Lesson(id = "I06", points = 5, title = "Completed operations survive a crash of all servers")
  void powerCut(@Servers(value = 3, clients = 2) Service<Store> store) {
    for (int round = 0; round < 4; round++) {
      readAll(store, 0);
      work(store, round);
      store.run(millis(store.random().nextInt(40)));
      IntStream.range(0, 3).forEach(store::crash);
      IntStream.range(0, 3).forEach(store::restart);
      store.await();
    }
    readAll(store, 0);
  }

  @Lesson(
      id = "I14",
      splitFrom = "I06",
      points = 3,
      seeds = 1,
      title = "An operation survives a crash at each write")
  void operationAtEachWrite(@Servers(value = 3, clients = 1) Service<Store> store) {
    CrashPoint.eachOfOperation(
        store, number -> store.client(0).ask(c -> c.append("a", "A" + number)));
    readAll(store, 0);
  }
}
