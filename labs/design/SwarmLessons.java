package design;

import design.api.Store;
import paxoslab.junit.Lesson;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;
import paxoslab.junit.Swarm;
import paxoslab.junit.Topic;

/** Without invariants, a bug counts only if it reaches a client, so these tests have many seeds. */
@Topic(value = "Random faults", stage = 2)
class SwarmLessons {
  @Lesson(id = "I07", points = 15, seeds = 20, title = "Three servers recover from random faults")
  void three(@Servers(value = 3, clients = 4) Service<Store> store) {
    Swarm.of(store).withCrashes().play();
  }

  @Lesson(
      id = "I08",
      points = 15,
      seeds = 10,
      title = "Four or five servers recover from random faults")
  void more(@Servers(value = 5, or = 4, clients = 5) Service<Store> store) {
    Swarm.of(store).withCrashes().play();
  }
}
