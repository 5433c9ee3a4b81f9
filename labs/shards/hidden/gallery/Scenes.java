package shards.hidden.gallery;

import static paxoslab.graded.Durations.millis;
import static paxoslab.graded.MessageFilter.repliesTo;

import paxoslab.junit.Lesson;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;
import shards.api.AppendArgs;
import shards.api.ShardedStore;

/**
 * Short runs for a lecture on shards. With a seeded bug, each continues until a client reads a
 * wrong value.
 */
class Scenes {
  @Lesson(
      id = "append-twice",
      title = "A reply is lost, and then the shard moves",
      noted = "table-goes-along")
  void appendTwice(@Servers(value = 3, clients = 2) Service<ShardedStore> store) {
    // Gives all of g2 time to get the shard before c0 retries. The lecture's script must mention a
    // timer that fires during this wait, or else shrinking the run would remove the wait.
    store.run(millis(200));
    store.rule(repliesTo(AppendArgs.class).from(store.node("g1a")).lost());
    store.client(0).tell(c -> c.append("a", "1"));
    // g2 gets half of the shards, including the shard of key a.
    store.client(1).ask(c -> c.join(2));
    store.await();
    store.run(millis(1));
    store.client(1).ask(c -> c.get("a"));
    store.await();
  }

  @Lesson(id = "half-a-swap", title = "A swap of two keys is atomic", noted = "swap-at-once")
  void halfASwap(@Servers(value = 2, clients = 2) Service<ShardedStore> store) {
    store.client(0).tell(c -> c.put("a", "1"));
    store.client(1).tell(c -> c.put("b", "2"));
    store.await();
    store.client(0).tell(c -> c.swap("a", "b"));
    store.client(1).tell(c -> c.swap("b", "a"));
    store.await();
    store.run(millis(1));
    store.client(0).ask(c -> c.get("b"));
    store.await();
  }

  @Lesson(id = "two-groups", title = "A correct move, and a swap between two groups")
  void twoGroups(@Servers(value = 3, clients = 1) Service<ShardedStore> store) {
    store.client(0).tell(c -> c.put("a", "1"));
    store.await();
    store.client(0).tell(c -> c.put("f", "2"));
    store.await();
    store.client(0).ask(c -> c.join(2));
    store.await();
    store.run(millis(600));
    store.client(0).tell(c -> c.swap("a", "f"));
    store.await();
    store.run(millis(1));
    store.client(0).ask(c -> c.get("f"));
    store.await();
  }
}
