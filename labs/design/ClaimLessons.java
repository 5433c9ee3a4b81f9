package design;

import design.api.Store;
import paxoslab.junit.Lesson;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;
import paxoslab.junit.Topic;

/** Conflicting claims fail only a test without points, so this one repeats runs of I08. */
@Topic(value = "Your own invariants", stage = 4)
class ClaimLessons {
  @Lesson(id = "I13", seeds = 20, title = "Your claims hold under random faults")
  void claims(@Servers(value = 3, clients = 4) Service<Store> store) {
    new SwarmLessons().races(store);
  }
}
