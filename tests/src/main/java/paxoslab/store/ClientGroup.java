package paxoslab.store;

import java.time.Duration;
import java.util.List;
import paxoslab.junit.Store;
import paxoslab.sim.Rule;
import paxoslab.sim.Verdict;
import paxoslab.wire.Messages;

/** Client workloads and network faults that the tests of the store share. */
public final class ClientGroup {
  private ClientGroup() {}

  /** A unique string that identifies the client and the operation that wrote it. */
  public static String mark(int client, int number) {
    return "(" + client + "." + number + ")";
  }

  /** Each client appends this many {@linkplain #mark unique strings} to a key, in order. */
  public static void appendMarks(Store store, String key, int appendsPerClient) {
    for (int client = 0; client < store.clients(); client++) {
      for (int number = 0; number < appendsPerClient; number++) {
        store.client(client).append(key, mark(client, number));
      }
    }
  }

  /** Reads a key and waits. The linearizability check at the end of the run verifies the result. */
  public static void read(Store store, int client, String key) {
    store.client(client).get(key);
    store.await(List.of(store.client(client)));
  }

  /**
   * Each client starts this many random operations on a few keys: 50 % appends, 10 % puts and 40 %
   * gets. Every fourth operation has a new key instead, so some gets race with a key's creation.
   */
  public static void mix(Store store, int operations, int keys) {
    for (int number = 1; number <= operations; number++) {
      for (int client = 0; client < store.clients(); client++) {
        String usualKey = "k" + store.random().nextInt(keys);
        String key = number % 4 == 0 ? "new" + number : usualKey;
        int roll = store.random().nextInt(10);
        if (roll < 5) {
          store.client(client).append(key, mark(client, number));
        } else if (roll < 6) {
          store.client(client).put(key, mark(client, number));
        } else {
          store.client(client).get(key);
        }
      }
    }
  }

  /** A network fault that leads a client to one server; see {@link ClientRoute}. */
  public static Rule reachesOnly(Store store, int client, int server) {
    return new ClientRoute(store.node("c" + client), server, store.servers());
  }

  /** A network fault that delays the other peers' messages to a server, but not its clients'. */
  public static Rule hearsLate(int server, Duration delay) {
    Verdict late = new Verdict.Delay(delay.toNanos() / 1_000);
    return (message, _) ->
        message.to() == server && message.from() != server && !Messages.isOfStore(message.request())
            ? late
            : Verdict.PASS;
  }

  /**
   * A client reads a key at each of these servers, one after another. {@link ClientRoute} steers it
   * to that server.
   */
  public static void readAtEach(Store store, int client, List<Integer> servers, String key) {
    for (int server : servers) {
      store.clearRules();
      store.rule(reachesOnly(store, client, server));
      read(store, client, key);
    }
    store.clearRules();
  }

  /**
   * All clients append at the same time. Call this once each has found its server, because one
   * client may finish while another still searches.
   */
  public static void race(Store store, int appendsPerClient) {
    appendMarks(store, "race", appendsPerClient);
    store.await();
    read(store, 0, "race");
  }
}
