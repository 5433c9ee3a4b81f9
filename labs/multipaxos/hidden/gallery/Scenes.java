package multipaxos.hidden.gallery;

import static paxoslab.graded.Durations.millis;

import java.util.Optional;
import multipaxos.api.AcceptArgs;
import multipaxos.api.Appender;
import multipaxos.api.HeartbeatArgs;
import paxoslab.junit.Lesson;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;
import paxoslab.sim.Verdict;

/**
 * Short, ungraded scenarios whose runs {@code ./lab gallery} records for a lecture on Multi-Paxos.
 */
class Scenes {
  private static final int STEP_MILLIS = 10;

  @Lesson(id = "steady-state", title = "A stable leader needs only phase 2")
  void steady(@Servers(value = 3, clients = 1) Service<Appender> paxos) {
    leaderAfter(-1, paxos);
    paxos.client(0).ask(c -> c.append("a"));
    paxos.client(0).ask(c -> c.append("b"));
    paxos.await();
    paxos.run(millis(100));
  }

  @Lesson(id = "hole", title = "A new leader fills a hole")
  void hole(@Servers(value = 3, clients = 2) Service<Appender> paxos) {
    HeartbeatArgs firstHeartbeat = leaderAfter(-1, paxos);
    paxos.rule((message, _) ->
        message
                .as(AcceptArgs.class)
                .filter(accept -> accept.entries().getFirst().slot() == 1)
                .isPresent()
            ? Verdict.DROP
            : Verdict.PASS);
    paxos.client(0).ask(c -> c.append("x"));
    paxos.run(millis(STEP_MILLIS));
    paxos.client(1).ask(c -> c.append("y"));
    paxos.run(millis(STEP_MILLIS));
    paxos.kill(paxos.node(firstHeartbeat.leader()));
    paxos.clearRules();
    paxos.await();
  }

  @Lesson(id = "deposed-leader", title = "A deposed leader's accept is rejected")
  void deposed(@Servers(value = 3, clients = 2) Service<Appender> paxos) {
    HeartbeatArgs firstHeartbeat = leaderAfter(-1, paxos);
    paxos.client(0).ask(c -> c.append("a"));
    paxos.await();
    int oldLeader = paxos.node(firstHeartbeat.leader());
    paxos.partition("s%d | s%d s%d".formatted(oldLeader, (oldLeader + 1) % 3, (oldLeader + 2) % 3));
    leaderAfter(firstHeartbeat.ballot(), paxos);
    paxos.client(1).ask(c -> c.append("b"));
    while (!paxos.client(1).isFree()) {
      paxos.run(millis(1));
    }
    // The old leader proposes before a heartbeat can tell it of the new one.
    paxos.heal();
    paxos.client(0).ask(c -> c.append("x"));
    paxos.await();
    paxos.run(millis(100));
  }

  /** Waits for the first heartbeat of a ballot above this one. */
  private static HeartbeatArgs leaderAfter(int ballot, Service<Appender> paxos) {
    Optional<HeartbeatArgs> heartbeat = Optional.empty();
    for (int i = 0; i < 500 && heartbeat.isEmpty(); i++) {
      paxos.run(millis(STEP_MILLIS));
      heartbeat = paxos.latest(HeartbeatArgs.class, sent -> sent.ballot() > ballot);
    }
    return heartbeat.orElseThrow();
  }
}
