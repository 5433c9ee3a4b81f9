package design;

import static design.Steps.readAll;

import design.api.Store;
import paxoslab.junit.Lesson;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;
import paxoslab.junit.Swarm;
import paxoslab.junit.Topic;

/** Without invariants, a bug counts only if it reaches a client, so these tests have many seeds. */
@Topic(value = "Random faults", stage = 2)
class SwarmLessons {
  @Lesson(id = "I07", points = 15, seeds = 12, title = "A majority recovers from random faults")
  void anyFaults(
      @Servers(
              value = 3,
              or = {4, 5},
              clients = 5)
          Service<Store> store) {
    Swarm.of(store).withCrashes().play();
  }

  /** There are no puts, so each result shows the key's whole history. */
  @Lesson(id = "I08", points = 15, seeds = 50, title = "Faults strike in the middle of operations")
  void races(@Servers(value = 3, clients = 4) Service<Store> store) {
    Swarm.of(store, "get", "append").withCrashes().playRaces();
    readAll(store, 0);
  }
}
