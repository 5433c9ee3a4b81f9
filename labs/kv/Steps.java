package kv;

import static paxoslab.graded.Durations.millis;

import kv.api.Store;
import paxoslab.junit.Service;

/** Steps that several tests share. */
public final class Steps {
  private Steps() {}

  /** Each client starts writes and a read on the same two keys. Doesn't wait for them. */
  public static void work(Service<Store> store, int round) {
    for (int client = 0; client < store.clients(); client++) {
      String value = "%c%d".formatted('x' + client, round);
      store.client(client).ask(c -> c.append("a", value));
      store.client(client).tell(c -> c.put("b", value));
      store.client(client).ask(c -> c.get("b"));
    }
  }

  /** Starts this many puts at a client, to make the log grow. */
  public static void fillLog(Service<Store> store, int client, int operations) {
    for (int i = 1; i <= operations; i++) {
      String value = String.valueOf(i);
      store.client(client).tell(c -> c.put("much", value));
    }
  }

  public static void crashAll(Service<Store> store) {
    for (int server = 0; server < store.servers(); server++) {
      store.crash(server);
    }
    store.run(millis(10));
    for (int server = 0; server < store.servers(); server++) {
      store.restart(server);
    }
  }

  /** Reads both keys, and waits for all operations. */
  public static void readAll(Service<Store> store) {
    store.client(0).ask(c -> c.get("a"));
    store.client(0).ask(c -> c.get("b"));
    store.await();
  }
}
