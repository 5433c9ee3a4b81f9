package multipaxos.tests;

import static multipaxos.tests.Steps.append;
import static multipaxos.tests.Steps.complete;
import static multipaxos.tests.Steps.favour;
import static multipaxos.tests.Steps.isolate;
import static multipaxos.tests.Steps.leader;
import static multipaxos.tests.Steps.reboot;
import static paxoslab.graded.Durations.millis;
import static paxoslab.graded.Durations.seconds;

import java.util.Optional;
import multipaxos.api.Appender;
import multipaxos.api.HeartbeatReply;
import paxoslab.junit.Lesson;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;
import paxoslab.junit.Topic;

/** Servers crash, and restart with their disks. */
@Topic(value = "Crashes", stage = 4)
class CrashLessons {
  @Lesson(id = "H12", points = 5, seeds = 4, title = "All servers crash, and the log survives")
  void allCrash(@Servers(value = 3, clients = 2) Service<Appender> paxos) {
    for (int round = 0; round < 3; round++) {
      complete(paxos, 0, 2);
      append(paxos, 1, "x" + round);
      paxos.run(millis(paxos.random().nextInt(8)));
      reboot(paxos, 0, 1, 2);
    }
    paxos.await();
    complete(paxos, 0, 1);
    paxos.run(millis(300));
    int leader = leader(paxos);
    paxos.kill((leader + 1) % 3);
    reboot(paxos, (leader + 2) % 3);
    paxos.run(seconds(3));
    Optional<Integer> executed = paxos.latest(HeartbeatReply.class).map(HeartbeatReply::executed);
    paxos.expect(
        executed.orElse(0) >= 10,
        "3 s after a follower restarted, %s; at least 10 slots are chosen"
            .formatted(
                executed
                    .map("the latest reply to a heartbeat reports %d executed slots"::formatted)
                    .orElse("no heartbeat has had a reply")),
        "How does a follower learn what was chosen, and what does the leader send to one whose last executed slot has fallen after a restart?");
  }

  @Lesson(id = "H13", points = 5, seeds = 6, title = "An acceptor crashes after each reply")
  void acceptorCrashes(@Servers(value = 3, clients = 1) Service<Appender> paxos) {
    ScriptedLeaders script = new ScriptedLeaders(paxos);
    int old = script.lead(1);
    script.propose(old, ScriptedLeaders.entry(1, 1, "a"), ScriptedLeaders.entry(2, 2, "b"));
    reboot(paxos, 0);
    script.prepare(2);
    reboot(paxos, 0);
    script.offer(old, ScriptedLeaders.entry(3, 3, "c"));
    script.prepare(1);
  }

  @Lesson(id = "H14", points = 5, seeds = 6, title = "The leader's own vote survives a crash")
  void ownVote(@Servers(value = 3, clients = 1) Service<Appender> paxos) {
    complete(paxos, 0, 1);
    int old = leader(paxos);
    int voter = (old + 1) % 3;
    int absent = (old + 2) % 3;
    isolate(paxos, absent);
    complete(paxos, 0, 1);
    // Of the majority that chose the command, only the old leader is left.
    paxos.kill(voter);
    reboot(paxos, old);
    paxos.heal();
    favour(paxos, absent);
    complete(paxos, 0, 1);
  }
}
