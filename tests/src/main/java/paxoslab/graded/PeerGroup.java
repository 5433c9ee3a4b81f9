package paxoslab.graded;

import static paxoslab.graded.Durations.millis;
import static paxoslab.graded.Durations.seconds;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import paxoslab.api.AcceptArgs;
import paxoslab.api.ChooseArgs;
import paxoslab.api.Fate;
import paxoslab.api.PrepareArgs;
import paxoslab.junit.Cluster;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.sim.Channel;
import paxoslab.sim.Latency;
import paxoslab.sim.Verdict;

/** Actions of many lessons on all peers at once, and expectations of each. */
public final class PeerGroup {
  /**
   * The most instances that a test starts together. Each waiting task needs a thread, a correct
   * peer may have ten for an instance, and a small Mac allows 2,048.
   */
  public static final int BATCH = 100;

  /** Lets a batch's tasks end that outlive its decisions, such as those that wait for a timeout. */
  public static final Duration AFTER_BATCH = seconds(2);

  private PeerGroup() {}

  /** Every peer starts every instance from 0 up, each with a value of its own. */
  public static void startEverywhere(Cluster cluster, int instances) {
    for (int seq = 0; seq < instances; seq++) {
      startEverywhere(cluster, seq, "v" + seq);
    }
  }

  /** Every peer starts this instance, each with a value of its own. */
  public static void startEverywhere(Cluster cluster, int seq, String value) {
    for (int peer = 0; peer < cluster.size(); peer++) {
      cluster.peer(peer).start(seq, value + "." + peer);
    }
  }

  /**
   * A scenario in which an accept takes a minute to arrive. Its receivers have promised a newer
   * ballot by then, and heard nothing since. A promise never expires, so they must reject it.
   */
  public static void acceptAMinuteLate(Cluster cluster, int seq) {
    cluster.scenario(
        "An accept arrives a minute after a higher promise", () -> delayAccept(cluster, seq));
  }

  private static void delayAccept(Cluster cluster, int seq) {
    cluster.rule(MessageFilter.requests(AcceptArgs.class).from(0).late(seconds(60)));
    cluster.peer(0).start(seq, "a minute late");
    cluster.run(millis(20));
    cluster.clearRules();
    cluster.rule(MessageFilter.requests().from(0).lost());
    cluster.rule(MessageFilter.requests(AcceptArgs.class).lost());
    cluster.peer(1).start(seq, "newer");
    cluster.run(seconds(1));
    cluster.rule(MessageFilter.requests().lost());
    cluster.run(seconds(60));
    cluster.clearRules();
  }

  /**
   * From now on each prepare, accept and choose arrives again after its instance can be forgotten.
   */
  public static void duplicateRequestsLate(Cluster cluster) {
    for (Class<?> type : List.of(PrepareArgs.class, AcceptArgs.class, ChooseArgs.class)) {
      cluster.rule(MessageFilter.requests(type).twice(seconds(20)));
    }
  }

  /** Every peer's application is done with all instances up to this one. */
  public static void doneEverywhere(Cluster cluster, int seq) {
    for (int peer = 0; peer < cluster.size(); peer++) {
      cluster.peer(peer).done(seq);
    }
  }

  /** News of done may travel with the next agreement, so there is one. */
  public static void agreeOnOneMore(Cluster cluster, int seq) {
    cluster.peer(0).start(seq, "one more");
    cluster.awaitDecided(seq, cluster.size());
  }

  /** One peer after another starts an instance, from 0 up. */
  public static void startInTurns(Cluster cluster, int instances, String value) {
    for (int seq = 0; seq < instances; seq++) {
      cluster.peer(seq % cluster.size()).start(seq, value + seq);
    }
  }

  /** The same, until every peer knows all decisions. */
  public static void agreeOn(Cluster cluster, int instances) {
    startInTurns(cluster, instances, "v");
    cluster.awaitAllDecided(instances, cluster.size());
  }

  /** Every peer is done with all instances below this one, and forgets them. */
  public static void forgetBelow(Cluster cluster, int seq) {
    doneEverywhere(cluster, seq - 1);
    agreeOnOneMore(cluster, seq);
    cluster.awaitMin(seq);
  }

  /** Puts each node into one of three groups of a partition, as in MIT's lab; some stay empty. */
  public static String scattered(List<String> nodes, Random random) {
    List<List<String>> groups = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    nodes.forEach(node -> groups.get(random.nextInt(3)).add(node));
    return groups.stream()
        .filter(group -> !group.isEmpty())
        .map(group -> String.join(" ", group))
        .collect(Collectors.joining(" | "));
  }

  /** Messages take some milliseconds, and overtake each other. */
  public static Channel quick() {
    return new Channel(Latency.uniform(500, 5_000), List.of());
  }

  /** Expects a peer to report this instance as pending, because nobody could tell it anything. */
  public static void expectPending(Cluster cluster, int peer, int seq) {
    expect(
        cluster, peer, seq, Fate.PENDING, Rules.LESSON, "that peer can't have learned a decision");
  }

  /** Expects a peer to report this instance as forgotten. */
  public static void expectForgotten(Cluster cluster, int peer, int seq) {
    expect(
        cluster, peer, seq, Fate.FORGOTTEN, Rules.FORGOTTEN_STAYS, "that instance is below min()");
  }

  public static void expectForgottenEverywhere(Cluster cluster, int seq) {
    for (int peer = 0; peer < cluster.size(); peer++) {
      expectForgotten(cluster, peer, seq);
    }
  }

  /** Starts an instance at a peer, which must send nothing for it if it has forgotten it. */
  public static void expectStartIgnored(Cluster cluster, int peer, int seq) {
    boolean isForgotten = seq < cluster.peer(peer).min();
    AtomicBoolean prepared = new AtomicBoolean();
    cluster.rule((message, choices) -> {
      if (message.from() == peer
          && !message.reply()
          && message.is(PrepareArgs.class)
          && message.seq() == seq) {
        prepared.set(true);
      }
      return Verdict.PASS;
    });
    cluster.peer(peer).start(seq, "forgotten");
    cluster.run(seconds(5));
    String otherwise = "p%d proposes in instance %d, which is below its min()".formatted(peer, seq);
    cluster.expect(!(isForgotten && prepared.get()), Rules.FORGOTTEN_STAYS.id(), otherwise);
  }

  /** Expects a peer to know the decision of this instance still. */
  public static void expectChosen(Cluster cluster, int peer, int seq) {
    String why = "that instance was chosen, and is not below min()";
    expect(cluster, peer, seq, Fate.CHOSEN, Rules.FORGOTTEN_STAYS, why);
  }

  private static void expect(
      Cluster cluster, int peer, int seq, Fate expected, RuleEntry rule, String why) {
    Fate fate = cluster.peer(peer).fate(seq);
    String otherwise = "status(%d) at p%d is %s, though %s".formatted(seq, peer, fate, why);
    cluster.expect(fate == expected, rule.id(), otherwise);
  }

  public static void expectMax(Cluster cluster, int peer, int expected) {
    int max = cluster.peer(peer).max();
    String otherwise = "max() at p%d is %d, and should be %d".formatted(peer, max, expected);
    cluster.expect(max == expected, Rules.MAX_LAW.id(), otherwise);
  }

  public static void expectMaxEverywhere(Cluster cluster, int expected) {
    for (int peer = 0; peer < cluster.size(); peer++) {
      expectMax(cluster, peer, expected);
    }
  }

  /**
   * Expects that every live peer's min stays at this number: some peer still needs the instance.
   */
  public static void expectMinStays(Cluster cluster, int expected) {
    for (int peer = 0; peer < cluster.size(); peer++) {
      int min = cluster.peer(peer).min();
      String tooHigh =
          "min() at p%d is %d, though some peer has not called done for instance %d or a later one";
      cluster.expect(min <= expected, Rules.MIN_BOUND.id(), tooHigh.formatted(peer, min, expected));
      String fell = "min() at p%d is %d, and was %d before";
      cluster.expect(min >= expected, Rules.MIN_MONOTONE.id(), fell.formatted(peer, min, expected));
    }
  }
}
