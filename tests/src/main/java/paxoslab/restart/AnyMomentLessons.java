package paxoslab.restart;

import static paxoslab.graded.Durations.millis;
import static paxoslab.graded.Durations.seconds;

import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.graded.MessageFilter;
import paxoslab.junit.Cluster;
import paxoslab.junit.Lesson;
import paxoslab.junit.Peers;
import paxoslab.junit.Swarm;
import paxoslab.junit.Topic;
import paxoslab.sim.Channel;
import paxoslab.sim.Rule;
import paxoslab.sim.Verdict;

/** Tests recovery from random crashes, which can follow any message. */
@Topic(value = "At any moment", title = "Random crashes", stage = 4)
class AnyMomentLessons {
  private static final long SOON_MICROS = 100_000;

  @Lesson(id = "S01")
  void afterAnAnswer(@Peers(3) Cluster cluster) {
    Rule crash = Rule.crash(0.3, SOON_MICROS);
    cluster.rule(
        (message, choices) ->
            message.reply()
                    && (message.request() instanceof PrepareArgs
                        || message.request() instanceof AcceptArgs)
                ? crash.judge(message, choices)
                : Verdict.PASS);
    askAgainAndAgain(cluster, 1, 6);
    settle(cluster, 0, 1);
    cluster.added("after-promise", () -> crashAfterAPromise(cluster));
  }

  /** p1 crashes after its promise to p2, and then gets the older accept of p0. */
  private static void crashAfterAPromise(Cluster cluster) {
    cluster.rule(MessageFilter.requests(AcceptArgs.class).from(0).to(1).late(millis(400)));
    cluster.rule(MessageFilter.requests(AcceptArgs.class).lost());
    cluster.rule(MessageFilter.repliesTo(PrepareArgs.class).from(1).to(2).crash(millis(10)));
    cluster.peer(0).start(1, "older");
    cluster.run(millis(100));
    cluster.peer(2).start(1, "newer");
    cluster.run(millis(350));
    settle(cluster, 1, 2);
  }

  @Lesson(id = "S02")
  void afterARequest(@Peers(3) Cluster cluster) {
    Rule crash = Rule.crash(0.2, SOON_MICROS);
    cluster.rule(
        (message, choices) -> message.reply() ? Verdict.PASS : crash.judge(message, choices));

    askAgainAndAgain(cluster, 1, 6);
    settle(cluster, 0, 1);
    cluster.added("one-proposer", () -> crashWithoutRivals(cluster));
  }

  /** Among rivals, a ballot that is used again has usually been outbid, and so does no harm. */
  private static void crashWithoutRivals(Cluster cluster) {
    cluster.rule(MessageFilter.requests(AcceptArgs.class).to(1).crash(millis(100)));
    // Only p1 gets the value, and the next round doesn't ask p1.
    cluster.rule(MessageFilter.requests(AcceptArgs.class).to(2).lost());
    cluster.rule(MessageFilter.requests(PrepareArgs.class).to(1).lost());
    for (int life = 0; life < 2; life++) {
      cluster.peer(0).start(1, "v" + life);
      cluster.run(millis(150));
    }
    settle(cluster, 1, 2);
  }

  @Lesson(id = "S03")
  void badNetwork(@Peers(3) Cluster cluster) {
    cluster.lossyChannel(Channel.hostile());
    cluster.rule(Rule.crash(0.05, 2 * SOON_MICROS));
    askAgainAndAgain(cluster, 2, 6);
    settle(cluster, 0, 2);
  }

  @Lesson(id = "S04")
  void partitions(@Peers(5) Cluster cluster) {
    cluster.rule(Rule.crash(0.03, 2 * SOON_MICROS));
    String[] cuts = {"0 1 2 | 3 4", "0 3 4 | 1 2", "1 3 | 0 2 4", "0 1 | 2 | 3 4"};
    for (String cut : cuts) {
      cluster.partition(cut);
      askAgainAndAgain(cluster, 2, 2);
    }
    cluster.heal();
    settle(cluster, 0, 2);
  }

  @Lesson(id = "S05")
  void forgetting(@Peers(3) Cluster cluster) {
    cluster.lossyChannel(Channel.mitUnreliable());
    cluster.rule(Rule.crash(0.03, SOON_MICROS));
    for (int seq = 0; seq < 8; seq++) {
      askAgainAndAgain(cluster, seq, seq + 1, 2);
      CrashGroup.doneEverywhere(cluster, seq - 2);
    }
    settle(cluster, 6, 8);
    CrashGroup.doneEverywhere(cluster, 7);
    CrashGroup.startEverywhere(cluster, 8, "last");
    cluster.awaitDecided(8, 3);
    cluster.awaitMin(8);
    cluster.added("start-forgotten", () -> startForgottenInstance(cluster));
  }

  /** The application has lost its state too, and starts an instance whose records are gone. */
  private static void startForgottenInstance(Cluster cluster) {
    cluster.run(millis(500));
    CrashGroup.crash(cluster, 0, 1, 2);
    cluster.peer(0).start(0, "again");
    cluster.run(millis(500));
  }

  @Lesson(id = "S06")
  void everybodyAgainAndAgain(@Peers(5) Cluster cluster) {
    cluster.lossyChannel(Channel.hostile());
    cluster.rule(Rule.crash(0.05, 5 * SOON_MICROS));
    for (int round = 0; round < 5; round++) {
      askAgainAndAgain(cluster, 3, 2);
      CrashGroup.crash(cluster, 0, 1, 2, 3, 4);
    }
    settle(cluster, 0, 3);
  }

  @Lesson(id = "S07", splitFrom = "S04")
  void bareMajority(
      @Peers(
              value = 3,
              or = {4, 5})
          Cluster cluster) {
    Swarm.of(cluster).withCrashes().play();
  }

  private static void askAgainAndAgain(Cluster cluster, int instances, int rounds) {
    askAgainAndAgain(cluster, 0, instances, rounds);
  }

  /** Starts the instances repeatedly, because a peer that crashes may lose the proposal. */
  private static void askAgainAndAgain(Cluster cluster, int from, int to, int rounds) {
    for (int round = 0; round < rounds; round++) {
      for (int seq = from; seq < to; seq++) {
        CrashGroup.startEverywhere(cluster, seq, "v" + round + '.');
      }
      cluster.run(millis(600));
    }
  }

  /** Stops the faults, starts each instance once more everywhere, and waits until all decide. */
  private static void settle(Cluster cluster, int from, int to) {
    cluster.clearRules();
    cluster.channel(Channel.reliable());
    cluster.run(seconds(1));
    for (int seq = from; seq < to; seq++) {
      CrashGroup.startEverywhere(cluster, seq, "w");
    }
    cluster.awaitRangeDecided(from, to, cluster.size());
  }
}
