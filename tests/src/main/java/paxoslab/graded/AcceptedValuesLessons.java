package paxoslab.graded;

import static paxoslab.graded.Durations.millis;
import static paxoslab.graded.Durations.seconds;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.junit.Cluster;
import paxoslab.junit.Lesson;
import paxoslab.junit.Peers;
import paxoslab.sim.Rule;
import paxoslab.sim.Verdict;

/** Tests which value is proposed and chosen after peers have accepted different values. */
class AcceptedValuesLessons {
  @Lesson(id = "B23")
  void whoOutbidIsDead(@Peers(3) Cluster cluster) {
    // p1 prepares between p0's two phases, and is killed before any of its accepts arrives.
    cluster.rule(MessageFilter.requests(AcceptArgs.class).from(0).late(millis(40)));
    cluster.rule(MessageFilter.requests(AcceptArgs.class).from(1).lost());
    cluster.peer(0).start(0, "outbid");
    cluster.run(millis(15));
    cluster.peer(1).start(0, "of the dead");
    cluster.run(millis(10));
    cluster.peer(1).kill();
    cluster.awaitDecided(0, 2);
  }

  @Lesson(id = "B24")
  void ownVoteIsOlder(@Peers(5) Cluster cluster) {
    acceptAnOlderAndANewer(cluster, 0);
    // p2 must propose the newer value, and the others must accept it. By then p2 has promised p4 a
    // higher ballot, so its own acceptor keeps the older value.
    heardBy(cluster, PrepareArgs.class, 2, 1, 3);
    heardBy(cluster, PrepareArgs.class, 4, 2);
    cluster.rule(MessageFilter.repliesTo(PrepareArgs.class).to(2).late(millis(20)));
    cluster.peer(2).start(0, "too late");
    cluster.run(millis(10));
    cluster.peer(4).start(0, "far too late");
    cluster.run(millis(50));
    decide(cluster, 0);
    // p4 has accepted neither value, and the promise with the older one arrives last.
    acceptAnOlderAndANewer(cluster, 1);
    heardBy(cluster, PrepareArgs.class, 4, 0, 1);
    cluster.rule(MessageFilter.repliesTo(PrepareArgs.class).from(0).to(4).late(millis(20)));
    cluster.peer(4).start(1, "too late");
    cluster.run(millis(50));
    decide(cluster, 1);
  }

  @Lesson(id = "B25")
  void refusalAfterPromise(@Peers(5) Cluster cluster) {
    acceptAnOlderAndANewer(cluster, 0);
    heardBy(cluster, PrepareArgs.class, 4, 0);
    cluster.peer(4).start(0, "too late");
    cluster.run(millis(10));
    // p2 learns the newer value from p1's promise. Then p0, which has the older one, rejects it.
    cluster.rule(MessageFilter.repliesTo(PrepareArgs.class).from(0).late(millis(10)));
    cluster.rule(MessageFilter.repliesTo(PrepareArgs.class).from(3).late(millis(20)));
    cluster.peer(2).start(0, "far too late");
    cluster.run(millis(50));
    decide(cluster, 0);
    rejectionBetweenTwoPromises(cluster);
  }

  /**
   * The same situation for a proposer that calls one peer after another, in either direction. p2
   * has the older value and the highest ballot. The newer value is at p1 in instance 1, and at p3
   * in instance 2.
   */
  private static void rejectionBetweenTwoPromises(Cluster cluster) {
    heardBy(cluster, AcceptArgs.class, 2);
    cluster.peer(2).start(1, "older");
    cluster.peer(2).start(2, "older");
    cluster.run(seconds(3));
    // From now on p2 retries alone, so only its own acceptor sees its ballots rise.
    heardBy(cluster, PrepareArgs.class, 2);
    cluster.rule(MessageFilter.requests().from(0).to(2).lost());
    // p4 first has to outbid p0. A rejection from p2 in those rounds would let it outbid p2 too.
    cluster.rule(lostUntilAbove(0, 4, 2));
    onlyAcceptedBy(cluster, 1, 0, 1);
    onlyAcceptedBy(cluster, 2, 0, 3);
    cluster.peer(0).start(1, "newer");
    cluster.peer(0).start(2, "newer");
    cluster.run(seconds(6));
    cluster.peer(0).kill();
    cluster.run(seconds(10));
    // One instance at a time, because a proposer may use one counter for the ballots of both.
    for (int seq = 1; seq <= 2; seq++) {
      cluster.peer(4).start(seq, "newest");
      cluster.run(seconds(10));
    }
    cluster.peer(2).kill();
    cluster.clearRules();
    cluster.awaitDecided(1, 1);
    cluster.awaitDecided(2, 1);
  }

  /** Drops a proposer's requests to an acceptor, unless their ballot exceeds all of a rival's. */
  private static Rule lostUntilAbove(int rival, int proposer, int acceptor) {
    Map<Integer, Integer> highest = new HashMap<>();
    Rule lost = MessageFilter.requests().from(proposer).to(acceptor).lost();
    return (m, choices) -> {
      if (m.from() == rival && !m.reply()) {
        highest.merge(m.seq(), m.ballot(), Math::max);
      }
      return m.ballot() > highest.getOrDefault(m.seq(), -1) ? Verdict.PASS : lost.judge(m, choices);
    };
  }

  /** p0 and p2 accept a value. Then p1, which hasn't seen that value, accepts another one. */
  private static void acceptAnOlderAndANewer(Cluster cluster, int seq) {
    heardBy(cluster, PrepareArgs.class, 0, 2, 3, 4);
    heardBy(cluster, AcceptArgs.class, 0, 2);
    cluster.peer(0).start(seq, "older");
    cluster.run(millis(10));
    heardBy(cluster, PrepareArgs.class, 1, 3, 4);
    heardBy(cluster, AcceptArgs.class, 1);
    cluster.peer(1).start(seq, "newer");
    cluster.run(millis(10));
  }

  /**
   * Two of p2, p3 and p4 accept an older and a newer value, in all six ways, and both proposers
   * die. Then p4 needs all three promises. So the newer value comes first, last and from p4 itself,
   * in whatever order p4 asks, and however long its rounds take.
   */
  static void highestAtEveryPeer(Cluster cluster, int firstSeq) {
    int[] older = {2, 2, 3, 3, 4, 4};
    int[] newer = {3, 4, 2, 4, 2, 3};
    for (int i = 0; i < older.length; i++) {
      onlyAcceptedBy(cluster, firstSeq + i, 0, older[i]);
      onlyAcceptedBy(cluster, firstSeq + i, 1, newer[i]);
      // p1 never hears of the older value.
      cluster.rule(about(firstSeq + i, MessageFilter.requests().from(1).to(older[i]).lost()));
    }
    for (int proposer = 0; proposer < 2; proposer++) {
      for (int i = 0; i < older.length; i++) {
        cluster.peer(proposer).start(firstSeq + i, proposer == 0 ? "older" : "newer");
      }
      // Calls to four peers may time out in turn, and p1 must first outbid p0.
      cluster.run(proposer == 0 ? seconds(2) : seconds(6));
      cluster.peer(proposer).kill();
    }
    cluster.clearRules();
    for (int i = 0; i < older.length; i++) {
      cluster.peer(4).start(firstSeq + i, "newest");
    }
    for (int i = 0; i < older.length; i++) {
      cluster.awaitDecided(firstSeq + i, 1);
    }
  }

  private static void onlyAcceptedBy(Cluster cluster, int seq, int proposer, int acceptor) {
    Rule lost = about(seq, MessageFilter.requests(AcceptArgs.class).from(proposer).lost());
    cluster.rule((m, choices) -> m.to() == acceptor ? Verdict.PASS : lost.judge(m, choices));
  }

  private static Rule about(int seq, Rule rule) {
    return (m, choices) -> m.seq() == seq ? rule.judge(m, choices) : Verdict.PASS;
  }

  private static void decide(Cluster cluster, int seq) {
    cluster.clearRules();
    // A peer that missed a message need not learn before it starts the instance.
    cluster.peer(3).start(seq, "last");
    cluster.awaitDecided(seq, 5);
  }

  /** Drops a peer's requests of this type to all other peers except the listeners. */
  private static void heardBy(Cluster cluster, Class<?> requests, int from, int... listeners) {
    for (int peer = 0; peer < cluster.size(); peer++) {
      int listener = peer;
      if (peer != from && Arrays.stream(listeners).noneMatch(l -> l == listener)) {
        cluster.rule(MessageFilter.requests(requests).from(from).to(peer).lost());
      }
    }
  }

  @Lesson(id = "B26")
  void ballotsFarApart(@Peers(5) Cluster cluster) {
    int instances = 5;
    // p2 accepts p0's value, and p0 is killed.
    heardBy(cluster, AcceptArgs.class, 0, 2);
    for (int seq = 0; seq < instances; seq++) {
      cluster.peer(0).start(seq, "early" + seq);
    }
    cluster.run(millis(10));
    cluster.peer(0).kill();
    // p3 accepts p1's value after p1 has retried for a minute. Then p1 is killed too.
    cluster.partition("1 | 2 3 4");
    for (int seq = 0; seq < instances; seq++) {
      cluster.peer(1).start(seq, "late" + seq);
      cluster.run(seconds(5));
    }
    cluster.run(seconds(60));
    heardBy(cluster, AcceptArgs.class, 1, 3);
    cluster.partition("1 3 4 | 2");
    cluster.run(seconds(3));
    cluster.peer(1).kill();
    cluster.clearRules();
    cluster.heal();
    // Only a bare majority is left, and it holds both values.
    for (int seq = 0; seq < instances; seq++) {
      cluster.peer(4).start(seq, "last" + seq);
    }
    cluster.awaitAllDecided(instances, 3);
  }

  @Lesson(id = "B27", splitFrom = "B24")
  void acceptAfterTheDecision(@Peers(5) Cluster cluster) {
    // p2 promises p0's ballot, and p0's accept for it is delayed.
    heardBy(cluster, PrepareArgs.class, 0, 1, 2);
    heardBy(cluster, AcceptArgs.class, 0, 2);
    cluster.rule(MessageFilter.requests(AcceptArgs.class).from(0).to(2).late(millis(300)));
    cluster.peer(0).start(0, "older");
    cluster.run(millis(10));
    // p4 decides without either of them. p2 learns that, but has seen no higher ballot.
    heardBy(cluster, PrepareArgs.class, 4, 1, 3);
    heardBy(cluster, AcceptArgs.class, 4, 1, 3);
    cluster.peer(4).start(0, "chosen");
    cluster.run(millis(400));
    decide(cluster, 0);
  }
}
