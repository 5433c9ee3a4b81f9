package kv;

import static kv.Steps.readAll;
import static kv.Steps.work;
import static paxoslab.graded.Durations.seconds;

import java.util.List;
import kv.api.Store;
import paxoslab.junit.Lesson;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;
import paxoslab.junit.Topic;

/** Tests the store when one of three servers is partitioned from the others. */
@Topic(value = "A server is cut off", title = "Partitions", stage = 2)
class CutOffLessons {
  @Lesson(id = "J05", points = 5, seeds = 3, title = "Clients continue with the majority")
  void othersGoOn(@Servers(value = 1, clients = 2) Service<Store> store) {
    for (int server = 0; server < 3; server++) {
      String others = "s%d s%d".formatted((server + 1) % 3, (server + 2) % 3);
      store.partition("s%d | %s".formatted(server, others));
      work(store, server);
      store.await();
      store.heal();
      store.run(seconds(1));
    }
    readAll(store);
  }

  @Lesson(id = "J06", points = 6, seeds = 3, title = "An isolated server returns no stale value")
  void oldValue(@Servers(value = 1, clients = 2) Service<Store> store) {
    store.client(0).tell(c -> c.put("a", "old"));
    store.await();
    for (int server = 0; server < 3; server++) {
      readAtIsolatedServer(store, server, "a");
    }
    store.scenario(
        "The key doesn't exist yet when the server is isolated",
        () -> readAtIsolatedServer(store, /* server= */ 0, "b"));
  }

  private static void readAtIsolatedServer(Service<Store> store, int server, String key) {
    String value = "new" + server;
    String others = "s%d s%d".formatted((server + 1) % 3, (server + 2) % 3);
    store.partition("s%d c0 | %s c1".formatted(server, others));
    store.client(1).tell(c -> c.put(key, value));
    store.await(List.of(store.client(1)));
    store.client(0).ask(c -> c.get(key));
    store.run(seconds(2));
    store.heal();
    store.await();
  }
}
