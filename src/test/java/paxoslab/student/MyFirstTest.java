package paxoslab.student;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static paxoslab.graded.MessageFilter.requests;

import org.junit.jupiter.api.Test;
import paxoslab.junit.Cluster;
import paxoslab.junit.Peers;

/** Your own tests: see section 9 of the handout. */
class MyFirstTest {
  @Test
  void lateProposerAdoptsTheChosenValue(@Peers(3) Cluster cluster) {
    cluster.rule(requests().from(0).to(2).lost()); // drops p0's requests to p2
    cluster.peer(0).start(0, "a");
    cluster.awaitDecided(0, 2);
    cluster.peer(2).start(0, "c");
    cluster.awaitDecided(0, 3);
    assertEquals(0, cluster.peer(2).max());
  }
}
