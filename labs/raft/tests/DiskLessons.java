package raft.tests;

import static paxoslab.graded.Durations.millis;
import static paxoslab.graded.Durations.seconds;
import static paxoslab.graded.MessageFilter.repliesTo;
import static paxoslab.graded.MessageFilter.requests;
import static raft.Steps.firstLeader;
import static raft.Steps.leader;
import static raft.Steps.write;

import java.time.Duration;
import java.util.List;
import paxoslab.junit.CrashPoint;
import paxoslab.junit.Lesson;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;
import paxoslab.junit.Swarm;
import paxoslab.junit.Topic;
import raft.HonestRaft;
import raft.ScriptedLeaders;
import raft.api.EntriesArgs;
import raft.api.VoteArgs;
import raft.api.Writer;

/** Tests persistence: servers crash and restart from their disks. */
@Topic(value = "The disk", title = "Persistence", stage = 4)
class DiskLessons {
  @Lesson(id = "T21", points = 4, title = "All servers crash, and the log survives")
  void allCrash(@Servers(value = 3, clients = 2) Service<Writer> raft) {
    write(raft, 1, 2);
    raft.await();
    for (int server = 0; server < raft.servers(); server++) {
      raft.crash(server);
    }
    raft.run(millis(100));
    for (int server = 0; server < raft.servers(); server++) {
      raft.restart(server);
    }
    write(raft, 3, 3);
    raft.await();
  }

  @Lesson(id = "T22", points = 5, seeds = 10, title = "A voter crashes after each reply")
  void voterCrashes(@Servers(value = 3, clients = 1) Service<Writer> raft) {
    // s0 and s2 both need the vote of s1, and don't hear each other.
    cut(raft, 0, 2);
    raft.rule(repliesTo(VoteArgs.class).from(1).crash(millis(5)));
    raft.run(seconds(4));
    raft.clearRules();
    raft.heal();
    write(raft, 1, 1);
    raft.await();
    refusesAndCrashes(raft);
    write(raft, 3, 3);
    raft.await();
    votesForADuplicate(raft);
  }

  /** As at the start, but a duplicate of each request arrives while s1 syncs its vote. */
  private static void votesForADuplicate(Service<Writer> raft) {
    cut(raft, 0, 2);
    raft.rule(requests(EntriesArgs.class).lost());
    raft.rule(requests(VoteArgs.class).from(1).lost());
    raft.rule(requests(VoteArgs.class).to(1).twice(millis(1)));
    raft.rule(repliesTo(VoteArgs.class).from(1).crash(millis(5)));
    raft.run(seconds(3));
  }

  /** A server that lacks an entry starts elections in later terms, and reaches only one voter. */
  private static void refusesAndCrashes(Service<Writer> raft) {
    int leader = leader(raft);
    int voter = (leader + 1) % 3;
    int candidate = (leader + 2) % 3;
    cut(raft, candidate, leader);
    cut(raft, candidate, voter);
    write(raft, 2, 2);
    raft.run(seconds(2));
    raft.heal();
    cut(raft, candidate, leader);
    raft.rule(repliesTo(VoteArgs.class).from(voter).crash(millis(5)));
    raft.run(seconds(1));
    raft.clearRules();
    raft.heal();
  }

  private static void cut(Service<Writer> raft, int one, int other) {
    raft.cut(one, other);
    raft.cut(other, one);
  }

  @Lesson(id = "T23", points = 3, seeds = 10, title = "A follower crashes while clients write")
  void followerCrashes(@Servers(value = 3, clients = 2) Service<Writer> raft) {
    int follower = (firstLeader(raft) + 1) % 3;
    write(raft, 1, 1);
    raft.await();
    for (int round = 2; round <= 6; round++) {
      write(raft, round, round);
      raft.run(millis(1 + raft.random().nextInt(10)));
      raft.crash(follower);
      raft.restart(follower);
    }
    raft.await();

    // A duplicate arrives while the follower syncs, and the follower crashes before that sync ends.
    raft.rule(requests(EntriesArgs.class).to(follower).twice(Duration.ofNanos(200_000)));
    for (int round = 7; round <= 8; round++) {
      raft.run(millis(300));
      String word = "a" + round;
      raft.client(0).ask(c -> c.write(word));
      raft.run(millis(3));
      raft.crash(follower);
      raft.restart(follower);
      raft.await();
    }
    raft.run(millis(300));
  }

  @Lesson(id = "T24", points = 3, seeds = 10, title = "The leader crashes while clients write")
  void leaderCrashes(@Servers(value = 3, clients = 2) Service<Writer> raft) {
    write(raft, 1, 1);
    raft.await();
    for (int round = 2; round <= 4; round++) {
      write(raft, round, round);
      raft.run(millis(1 + raft.random().nextInt(10)));
      int leader = leader(raft);
      raft.crash(leader);
      raft.restart(leader);
      raft.run(seconds(1));
    }
    raft.await();
  }

  @Lesson(id = "T25", points = 4, seeds = 9, title = "Persistence, against scripted servers")
  void othersGoOn(@Servers(value = 5, clients = 3) Service<Writer> raft) {
    raft.storm(0, HonestRaft::new).withCrashes().play();
  }

  @Lesson(
      id = "T26",
      splitFrom = "T25",
      points = 3,
      seeds = 15,
      title = "A majority recovers from random faults")
  void swarm(
      @Servers(
              value = 3,
              or = {4, 5},
              clients = 8)
          Service<Writer> raft) {
    Swarm.of(raft).withCrashes().play();
  }

  @Lesson(
      id = "T27",
      splitFrom = "T23",
      points = 2,
      seeds = 1,
      title = "A voter or follower crashes at each write")
  void followerAtEachWrite(@Servers(value = 5, clients = 1) Service<Writer> raft) {
    ScriptedLeaders others = new ScriptedLeaders(raft);
    // s0 moves from its vote in one term to a vote in the next. Rivals then ask in both.
    CrashPoint.each(
        raft,
        point -> {
          int old = others.nextTerm();
          others.requestVote(1, old);
          int term = others.nextTerm();
          point.crashDuring(0, millis(50), () -> others.sendTwice(others.voteRequest(2, term)));
          others.requestVote(2, old);
          others.requestVote(3, term);
        });
    // The same when its next vote is for itself.
    CrashPoint.each(
        raft,
        point -> {
          int old = others.nextTerm();
          others.requestVote(1, old);
          point.crashDuring(0, seconds(1), () -> {});
          others.requestVote(2, old);
          others.requestVote(3, Math.max(old, others.candidacy()));
        });
    others.commit(2);
    others.replicate();
    // s0 appends entries, and then replaces a longer, conflicting tail.
    for (int conflicting : List.of(0, 3)) {
      others.crashAtEachWrite(
          millis(50),
          () -> {
            others.appendStale(conflicting);
            others.commit(conflicting == 0 ? 2 : 1);
            return others.missingEntries(0);
          });
    }
  }

  @Lesson(
      id = "T28",
      splitFrom = "T24",
      points = 2,
      seeds = 1,
      title = "A command survives a crash at each write")
  void commandAtEachWrite(@Servers(value = 3, clients = 1) Service<Writer> raft) {
    CrashPoint.eachOfOperation(raft, number -> write(raft, number, number));
  }
}
