package kv.hidden.gallery;

import static paxoslab.graded.Durations.millis;
import static paxoslab.graded.Durations.seconds;
import static paxoslab.graded.MessageFilter.repliesTo;

import kv.api.Operation;
import kv.api.Store;
import paxoslab.junit.Lesson;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;

/** Short runs for a lecture on a replicated store. The reference client tries s0 first, then s1. */
class Scenes {
  @Lesson(id = "counted-twice", title = "A reply is lost")
  void countedTwice(@Servers(value = 1, clients = 1) Service<Store> store) {
    store.rule(repliesTo(Operation.class).from(0).lost());
    store.client(0).ask(c -> c.append("a", "1"));
    store.await();
  }

  @Lesson(id = "old-value", title = "An isolated server returns a stale value")
  void oldValue(@Servers(value = 1, clients = 2) Service<Store> store) {
    store.partition("s2 c0 | s0 s1 c1");
    store.client(1).tell(c -> c.put("a", "new"));
    store.await();
    store.run(millis(1));
    store.client(0).ask(c -> c.get("a"));
    store.run(seconds(2));
    store.heal();
    store.await();
  }
}
