package design.hidden.gallery;

import static paxoslab.graded.Durations.seconds;

import design.api.Store;
import paxoslab.junit.Lesson;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;

/** Runs for a lecture; they are not graded. */
class Scenes {
  @Lesson(id = "I90", title = "A claim finds two leaders before any client does")
  void evenSplit(@Servers(value = 4, clients = 1) Service<Store> store) {
    store.partition("s0 s1 | s2 s3");
    store.run(seconds(1));
    store.heal();
    store.client(0).tell(c -> c.put("a", "x"));
    store.await();
  }
}
