package paxoslab.junit.swarm;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.sim.Choices;
import paxoslab.sim.Message;
import paxoslab.sim.Rule;
import paxoslab.sim.Verdict;
import paxoslab.wire.Messages;

/**
 * Makes a leader fail, and then disturbs the recovery. A server counts as a <em>candidate</em> once
 * it sends a type of request that its idle group doesn't use, such as a prepare. It <em>takes
 * over</em> when it goes on to another type. Times are microseconds.
 */
final class Takeovers {
  private enum Failure {
    /** The server's own calls fail, but it still handles requests. */
    MUTE,
    CUT_OFF,
    /** It restarts immediately. */
    CRASH
  }

  /** One to three usual election timeouts, so the winner may have given up by then. */
  private static final int SHORTEST_HOLD = 500_000;

  private static final int LONGEST_HOLD = 1_000_000;

  private static final int ROUND_TRIP = 10_000;
  private static final int ELECTION = 1_000_000;
  private static final int MAX_FAILED_TAKEOVERS = 3;

  private final SwarmNetwork network;
  private final SwarmFaults faults;
  private final SwarmWorkload workload;
  private final List<Integer> crashing;

  Takeovers(
      SwarmNetwork network, SwarmFaults faults, SwarmWorkload workload, List<Integer> crashing) {
    this.network = network;
    this.faults = faults;
    this.workload = workload;
    this.crashing = crashing;
  }

  /**
   * The first candidate's requests, or their replies, are held while a rival wins. The rival is cut
   * off as it takes over. Clients stay idle, so neither gets ahead of the other.
   */
  void holdRival(SwarmRandom random) {
    Recovery recovery = new Recovery(faults.target(random), Failure.CUT_OFF, 1, random.fork());
    recovery.holdsReplies = random.onceIn(4);
    recovery.hold =
        recovery.holdsReplies ? SwarmFaults.SHORT_DELAY : random.from(SHORTEST_HOLD, LONGEST_HOLD);
    network.rule(recovery);
    if (workload.clients().isEmpty()) {
      // Paxos peers have no leader, and become candidates only when they propose.
      workload.compete(random.fork());
    }
    network.runUntil(recovery::isOver, 2 * ELECTION);
    network.run(LONGEST_HOLD);
  }

  /** The leader fails during operations, and then so does each of its first successors. */
  void interrupt(SwarmRandom random) {
    List<Integer> group = faults.target(random);
    Failure failure = random.onceIn(2) ? Failure.MUTE : random.one(List.of(Failure.values()));
    if (failure == Failure.CRASH && !crashing.containsAll(group)) {
      failure = Failure.CUT_OFF;
    }
    int takeovers = random.from(2, MAX_FAILED_TAKEOVERS);
    Recovery recovery = new Recovery(group, failure, takeovers, random.fork());
    recovery.stillSent = random.from(1, group.size());
    network.rule(recovery);
    workload.compete(random.fork());
    network.runUntil(recovery::isOver, (long) takeovers * ELECTION);
    network.runUntil(workload::isIdle, ELECTION);
  }

  /** Only one server fails at a time: first the leader, then each server that takes over. */
  private final class Recovery implements Rule {
    private final List<Integer> group;
    private final Set<String> idleTypes;
    private final Failure successorsFailure;
    private final SwarmRandom random;

    /** By candidate: the type of its first request. */
    private final Map<Integer, String> candidates = new HashMap<>();

    private int takeoversLeft;
    private int failed;
    private Failure failure = Failure.MUTE;

    /** The number of requests that the failed server still gets out. */
    private int stillSent;

    /** How long the first candidate's first round is held; zero for not at all. */
    private long hold;

    private boolean holdsReplies;
    private int firstCandidate = -1;
    private long firstRoundAt;

    /** Lets the group settle, to see which requests it sends when idle. */
    Recovery(List<Integer> group, Failure successorsFailure, int takeovers, SwarmRandom random) {
      this.group = group;
      network.settle();
      this.idleTypes = network.observeTypes(group);
      this.successorsFailure = successorsFailure;
      this.takeoversLeft = takeovers;
      this.failed = faults.busiest(group);
      this.random = random;
    }

    boolean isOver() {
      return takeoversLeft == 0;
    }

    @Override
    public Verdict judge(Message m, Choices choices) {
      if (!group.contains(m.from()) || !group.contains(m.to())) {
        return Verdict.PASS;
      }
      boolean takesOver = !m.reply() && m.from() != failed && takesOver(m);
      if (takesOver) {
        takeoversLeft--;
        failed = m.from();
        failure = successorsFailure;
        stillSent = random.onceIn(2) ? 0 : random.from(0, group.size() - 1);
      }
      if (choices.happensIf("crash-at-takeover", m, takesOver && failure == Failure.CRASH)) {
        return new Verdict.Crash(1);
      } else if (choices.happensIf("drop-failed", m, isLost(m))) {
        return Verdict.DROP;
      }
      boolean held = hold > 0 && choices.happensIf("hold", m, isOfFirstRound(m));
      return held ? new Verdict.Delay(hold) : Verdict.PASS;
    }

    private boolean takesOver(Message request) {
      int sender = request.from();
      String type = Messages.name(request.request());
      if (!idleTypes.contains(type)) {
        candidates.putIfAbsent(sender, type);
      }
      if (firstCandidate < 0 && candidates.containsKey(sender)) {
        firstCandidate = sender;
        firstRoundAt = network.world().now();
      }
      if (isOver() || candidates.getOrDefault(sender, type).equals(type)) {
        return false;
      }
      candidates.clear();
      return true;
    }

    private boolean isLost(Message m) {
      if (!m.reply() && m.from() == failed && stillSent > 0) {
        stillSent--;
        return false;
      }
      return switch (failure) {
        case MUTE -> caller(m) == failed;
        case CUT_OFF -> m.from() == failed || m.to() == failed;
        case CRASH -> false;
      };
    }

    private boolean isOfFirstRound(Message m) {
      return caller(m) == firstCandidate
          && m.reply() == holdsReplies
          && network.world().now() - firstRoundAt < ROUND_TRIP;
    }

    private static int caller(Message m) {
      return m.reply() ? m.to() : m.from();
    }
  }
}
