package kv;

import static kv.Steps.readAll;
import static kv.Steps.work;
import static paxoslab.graded.Durations.millis;
import static paxoslab.graded.Durations.seconds;
import static paxoslab.graded.MessageFilter.repliesTo;
import static paxoslab.graded.MessageFilter.requests;

import kv.api.Operation;
import kv.api.Store;
import paxoslab.junit.Lesson;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;
import paxoslab.junit.Topic;

/** Tests the state machine and exactly-once execution, with faults only in clients' messages. */
@Topic(value = "One store on three servers", title = "The state machine, exactly once", stage = 1)
class OnceLessons {
  @Lesson(id = "J01", points = 4, seeds = 3, title = "One client writes and reads")
  void oneClient(@Servers(value = 1, clients = 1) Service<Store> store) {
    store.client(0).ask(c -> c.get("a"));
    store.client(0).tell(c -> c.put("a", "1"));
    store.client(0).ask(c -> c.append("a", "2"));
    store.client(0).ask(c -> c.append("b", "3"));
    readAll(store);
  }

  @Lesson(id = "J02", points = 4, seeds = 3, title = "Concurrent clients; save and restore")
  void threeClients(@Servers(value = 1, clients = 3) Service<Store> store) {
    work(store, 1);
    work(store, 2);
    store.await();
    readAll(store);
    store.expectSnapshotsRestore();
  }

  @Lesson(id = "J03", points = 5, title = "A reply is lost")
  void answerIsLost(@Servers(value = 1, clients = 2) Service<Store> store) {
    store.client(1).ask(c -> c.append("a", "1"));
    store.await();
    store.rule(repliesTo(Operation.class).to(store.node("c0")).lost());
    store.client(0).ask(c -> c.append("a", "2"));
    store.run(millis(700));
    store.clearRules();
    store.client(1).ask(c -> c.append("a", "3"));
    store.await();
    readAll(store);
  }

  @Lesson(id = "J04", points = 5, title = "Old requests are duplicated")
  void oldRequests(@Servers(value = 1, clients = 2) Service<Store> store) {
    store.rule(requests(Operation.class).from(store.node("c0")).twice(millis(700)));
    work(store, 1);
    store.run(millis(300));
    work(store, 2);
    store.await();
    store.run(seconds(2));
    readAll(store);
  }
}
