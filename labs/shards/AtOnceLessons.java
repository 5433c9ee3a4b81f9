package shards;

import static paxoslab.graded.Durations.millis;

import java.util.List;
import paxoslab.junit.Lesson;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;
import paxoslab.junit.Topic;
import paxoslab.sim.Channel;
import shards.api.ShardedStore;

/** Tests concurrent clients while shards move, and servers crash or the network is unreliable. */
@Topic(value = "Everything at once", title = "Migration under faults", stage = 3)
public class AtOnceLessons {
  public static final List<String> KEYS = List.of("a", "b", "c");

  @Lesson(
      id = "W11",
      points = 4,
      seeds = 3,
      title = "Clients work while shards move and servers crash")
  void serversDie(@Servers(value = 4, clients = 3) Service<ShardedStore> store) {
    appendAndRead(store, 4);
    store.client(2).ask(c -> c.join(2));
    store.client(2).ask(c -> c.join(3));
    store.run(millis(600));
    List.of("m1", "g1a", "g2b", "g3c").forEach(server -> store.kill(store.node(server)));
    store.client(2).ask(c -> c.leave(1));
    appendAndRead(store, 4);
    store.await();
    readAll(store);
  }

  @Lesson(id = "W12", points = 6, seeds = 10, title = "Messages are lost, delayed and duplicated")
  void everythingAtOnce(@Servers(value = 4, clients = 3) Service<ShardedStore> store) {
    store.lossyChannel(Channel.hostile());
    appendAndRead(store, 4);
    store.client(2).ask(c -> c.join(2));
    store.client(2).tell(c -> c.move(0, 2));
    store.client(2).ask(c -> c.join(3));
    store.client(2).ask(c -> c.leave(1));
    store.client(2).ask(c -> c.join(1));
    store.client(2).ask(c -> c.leave(2));
    store.await();
    readAll(store);
  }

  /** All clients but the last append to a few keys, and read them. */
  private static void appendAndRead(Service<ShardedStore> store, int rounds) {
    for (int client = 0; client < store.clients() - 1; client++) {
      for (int round = 0; round < rounds; round++) {
        String key = KEYS.get(store.random().nextInt(KEYS.size()));
        String text = "" + client + round;
        store.client(client).tell(c -> c.append(key, text));
        store.client(client).ask(c -> c.get(key));
      }
    }
  }

  public static void readAll(Service<ShardedStore> store) {
    KEYS.forEach(key -> store.client(store.clients() - 1).ask(c -> c.get(key)));
    store.await();
  }
}
