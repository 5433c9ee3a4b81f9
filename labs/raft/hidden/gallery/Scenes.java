package raft.hidden.gallery;

import static paxoslab.graded.Durations.millis;
import static paxoslab.graded.MessageFilter.requests;

import java.util.Optional;
import paxoslab.junit.Lesson;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;
import paxoslab.sim.Rule;
import raft.Steps;
import raft.api.EntriesArgs;
import raft.api.WriteArgs;
import raft.api.Writer;

/** Short, ungraded scenarios whose runs {@code ./lab gallery} records for two lectures on Raft. */
class Scenes {
  private static final int STEP_MILLIS = 10;

  @Lesson(id = "election", title = "An election")
  void election(@Servers(value = 3, clients = 1) Service<Writer> raft) {
    raft.note("all servers start as followers");
    leaderAfter(0, raft);
  }

  @Lesson(id = "one-word", title = "An entry is replicated and committed")
  void word(@Servers(value = 3, clients = 1) Service<Writer> raft) {
    leaderAfter(0, raft);
    // After a few heartbeats, the diagram begins with the write and not with the election.
    raft.run(millis(300));
    raft.client(0).ask(c -> c.write("a"));
    raft.await();
    raft.run(millis(100));
  }

  @Lesson(
      id = "next-leader",
      title = "The leader crashes, and the next one has the committed entry")
  void leaderCrashes(@Servers(value = 3, clients = 1) Service<Writer> raft) {
    int oldLeader = leaderAfter(0, raft);
    raft.client(0).ask(c -> c.write("a"));
    raft.await();
    raft.kill(oldLeader);
    leaderAfter(term(raft), raft);
    raft.client(0).ask(c -> c.write("b"));
    raft.await();
  }

  @Lesson(id = "split-vote", title = "Two candidates split the votes")
  void splitVote(@Servers(value = 3, clients = 1) Service<Writer> raft) {
    raft.kill(leaderAfter(0, raft));
    leaderAfter(term(raft), raft);
  }

  @Lesson(id = "who-may-lead", title = "A candidate lacks a committed entry")
  void shortLog(@Servers(value = 3, clients = 1) Service<Writer> raft) {
    int oldLeader = leaderAfter(0, raft);
    cutOff((oldLeader + 1) % 3, raft);
    raft.client(0).ask(c -> c.write("a"));
    raft.await();
    raft.kill(oldLeader);
    raft.heal();
    leaderAfter(term(raft), raft);
    raft.run(millis(10));
  }

  @Lesson(id = "repair", title = "A follower has missed two entries")
  void repair(@Servers(value = 3, clients = 1) Service<Writer> raft) {
    int oldLeader = leaderAfter(0, raft);
    cutOff((oldLeader + 1) % 3, raft);
    raft.client(0).ask(c -> c.write("a"));
    raft.client(0).ask(c -> c.write("b"));
    raft.await();
    raft.kill(oldLeader);
    raft.heal();
    leaderAfter(term(raft), raft);
    raft.run(millis(150));
  }

  @Lesson(id = "old-leader", title = "A deposed leader rejoins")
  void comesBack(@Servers(value = 3, clients = 2) Service<Writer> raft) {
    int oldLeader = leaderAfter(0, raft);
    raft.client(0).ask(c -> c.write("a"));
    raft.await();
    cutOff(oldLeader, raft);
    raft.client(0).ask(c -> c.write("x"));
    leaderAfter(term(raft), raft);
    raft.client(1).ask(c -> c.write("b"));
    while (!raft.client(1).isFree()) {
      raft.run(millis(STEP_MILLIS));
    }
    raft.heal();
    raft.await();
  }

  /** The steps of T20, after which the second leader is elected again. */
  @Lesson(id = "figure-8", title = "Figure 8: a replicated entry can be overwritten")
  void figure8(@Servers(value = 5, clients = 2) Service<Writer> raft) {
    int first = Steps.firstLeader(raft);
    Steps.cutOff(raft, "c0", first, (first + 1) % 5);
    Steps.writeToLog(raft, 0, "old");
    int second = Steps.leaderAfter(1, raft);
    // A retry would give the third leader an entry of its own term, which would commit "old".
    Rule noRetry = requests(WriteArgs.class).from(raft.node("c0")).lost();
    raft.rule(noRetry);
    Steps.cutOff(raft, "c1", second);
    Steps.writeToLog(raft, 1, "new");
    int third = Steps.leaderAfter(2, raft);
    raft.run(millis(100));
    raft.kill(third);
    raft.heal();
    Steps.leaderAfter(3, raft);
    raft.run(millis(STEP_MILLIS));
    raft.clearRules();
    raft.await();
    raft.run(millis(100));
  }

  /** Cuts a server off from the others; clients still reach all of them. */
  private static void cutOff(int server, Service<Writer> raft) {
    String others = raft.name((server + 1) % 3) + " " + raft.name((server + 2) % 3);
    raft.partition(raft.name(server) + " | " + others);
  }

  /** Waits for a leader in a term above this one, and returns its index. */
  private static int leaderAfter(int term, Service<Writer> raft) {
    Optional<EntriesArgs> heartbeat = Optional.empty();
    for (int i = 0; i < 500 && heartbeat.isEmpty(); i++) {
      raft.run(millis(STEP_MILLIS));
      heartbeat = raft.latest(EntriesArgs.class, sent -> sent.term() > term);
    }
    return raft.node(heartbeat.orElseThrow().leaderId());
  }

  private static int term(Service<Writer> raft) {
    return raft.latest(EntriesArgs.class).orElseThrow().term();
  }
}
