package multipaxos.tests;

import static multipaxos.tests.MultipaxosSteps.awaitLeader;
import static multipaxos.tests.MultipaxosSteps.expectWithHeartbeats;
import static multipaxos.tests.MultipaxosSteps.highestBallot;
import static multipaxos.tests.MultipaxosSteps.runUntil;
import static paxoslab.graded.Durations.seconds;

import multipaxos.api.Appender;
import multipaxos.api.PrepareArgs;
import paxoslab.junit.Lesson;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;
import paxoslab.junit.Topic;

/** Tests phase 1 and heartbeats, which need no client. */
@Topic(value = "A stable leader", stage = 1)
class ElectionLessons {
  @Lesson(id = "H01", points = 5, seeds = 3, title = "A leader is elected, and stays")
  void stable(@Servers(value = 3, clients = 1) Service<Appender> paxos) {
    awaitLeader(paxos);
    paxos.run(seconds(2));
    var lastPrepare = paxos.latest(PrepareArgs.class);
    paxos.run(seconds(3));
    expectWithHeartbeats(
        paxos,
        lastPrepare.equals(paxos.latest(PrepareArgs.class)),
        "a server started phase 1 although the leader was alive and no message was lost",
        "What resets the election timer, and does the leader's own timer still run?");
  }

  @Lesson(id = "H02", points = 5, seeds = 3, title = "Two leaders in a row fail")
  void replaced(@Servers(value = 5, clients = 1) Service<Appender> paxos) {
    for (int failed = 0; failed < 2; failed++) {
      int leader = awaitLeader(paxos);
      int ballot = highestBallot(paxos);
      paxos.kill(leader);
      paxos.expect(
          runUntil(paxos, MultipaxosSteps.MAX_ELECTION_TIME, () -> highestBallot(paxos) > ballot),
          "no server sent a heartbeat with a ballot above %d within 10 s after %s stopped"
              .formatted(ballot, paxos.name(leader)),
          "What starts a new election, and which replies does the candidate wait for?");
    }
  }
}
