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
 * The faults of a swarm test that make a leader fail, and then disturb the election of its
 * successor.
 *
 * <p>The test doesn't know the protocol, so it infers an election from the types of request. A
 * server counts as a <em>candidate</em> once it sends a type that its group doesn't use while idle,
 * such as a prepare. It <em>takes over</em> when it then sends another type, such as an accept.
 * Times are in microseconds.
 */
record TakeoverFaults(
    SwarmNetwork network, SwarmFaults faults, SwarmWorkload workload, List<Integer> crashable) {
  private enum Failure {
    /** The server's own calls fail, but it still handles requests. */
    MUTE,
    /** All messages between the server and its group are lost. */
    CUT_OFF,
    /** The server crashes and restarts immediately. */
    CRASH
  }

  /**
   * A hold lasts one to three usual election timeouts, so the winner may have given up by its end.
   */
  private static final int MIN_HOLD_TIME = 500_000;

  private static final int MAX_HOLD_TIME = 1_000_000;

  private static final int ROUND_TRIP_TIME = 10_000;
  private static final int ELECTION_TIME = 1_000_000;
  private static final int MAX_FAILED_TAKEOVERS = 3;

  /**
   * The first candidate's requests, or their replies, are held while a rival wins. The rival is cut
   * off as it takes over. Clients stay idle, so neither gets ahead of the other.
   */
  void delayFirstCandidate(SwarmRandom random) {
    Recovery recovery = new Recovery(faults.pickTarget(random), Failure.CUT_OFF, 1, random.fork());
    recovery.holdsReplies = random.onceIn(4);
    recovery.holdTime =
        recovery.holdsReplies
            ? SwarmFaults.SHORT_DELAY
            : random.between(MIN_HOLD_TIME, MAX_HOLD_TIME);
    network.addRule(recovery);
    if (workload.clients().isEmpty()) {
      // Paxos peers have no leader, and become candidates only when they propose.
      workload.compete(random.fork());
    }
    network.runUntil(recovery::isOver, 2 * ELECTION_TIME);
    network.run(MAX_HOLD_TIME);
  }

  /** The leader fails during operations, and then so does each of its first successors. */
  void failSuccessors(SwarmRandom random) {
    List<Integer> group = faults.pickTarget(random);
    Failure failure = random.onceIn(2) ? Failure.MUTE : random.pick(List.of(Failure.values()));
    if (failure == Failure.CRASH && !crashable.containsAll(group)) {
      failure = Failure.CUT_OFF;
    }
    int takeovers = random.between(2, MAX_FAILED_TAKEOVERS);
    Recovery recovery = new Recovery(group, failure, takeovers, random.fork());
    recovery.requestsBeforeFailure = random.between(1, group.size());
    network.addRule(recovery);
    workload.compete(random.fork());
    network.runUntil(recovery::isOver, (long) takeovers * ELECTION_TIME);
    network.runUntil(workload::isIdle, ELECTION_TIME);
  }

  /**
   * A network fault that makes one server fail at a time: first the leader, and then each server
   * that takes over.
   */
  private final class Recovery implements Rule {
    private final List<Integer> group;
    private final Set<String> idleTypes;
    private final Failure successorsFailure;
    private final SwarmRandom random;

    private final Map<Integer, String> firstTypeByCandidate = new HashMap<>();

    private int takeoversLeft;
    private int failedServer;
    private Failure failure = Failure.MUTE;

    /** The number of requests that the failed server may still send before they are lost. */
    private int requestsBeforeFailure;

    /** How long the first candidate's first round is held; zero for not at all. */
    private long holdTime;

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
      this.failedServer = faults.busiest(group);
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
      boolean takesOver = !m.reply() && m.from() != failedServer && detectTakeover(m);
      if (takesOver) {
        takeoversLeft--;
        failedServer = m.from();
        failure = successorsFailure;
        requestsBeforeFailure = random.onceIn(2) ? 0 : random.between(0, group.size() - 1);
      }
      if (choices.happensIf("crash-at-takeover", m, takesOver && failure == Failure.CRASH)) {
        return new Verdict.Crash(1);
      } else if (choices.happensIf("drop-failed", m, isLost(m))) {
        return Verdict.DROP;
      }
      boolean isDelayed = holdTime > 0 && choices.happensIf("hold", m, isOfFirstRound(m));
      return isDelayed ? new Verdict.Delay(holdTime) : Verdict.PASS;
    }

    /** Updates the candidates, and returns true if the sender takes over with this request. */
    private boolean detectTakeover(Message request) {
      int sender = request.from();
      String type = Messages.name(request.request());
      if (!idleTypes.contains(type)) {
        firstTypeByCandidate.putIfAbsent(sender, type);
      }
      if (firstCandidate < 0 && firstTypeByCandidate.containsKey(sender)) {
        firstCandidate = sender;
        firstRoundAt = network.world().now();
      }
      if (isOver() || firstTypeByCandidate.getOrDefault(sender, type).equals(type)) {
        return false;
      }
      firstTypeByCandidate.clear();
      return true;
    }

    private boolean isLost(Message m) {
      if (!m.reply() && m.from() == failedServer && requestsBeforeFailure > 0) {
        requestsBeforeFailure--;
        return false;
      }
      return switch (failure) {
        case MUTE -> caller(m) == failedServer;
        case CUT_OFF -> m.from() == failedServer || m.to() == failedServer;
        case CRASH -> false;
      };
    }

    private boolean isOfFirstRound(Message m) {
      return caller(m) == firstCandidate
          && m.reply() == holdsReplies
          && network.world().now() - firstRoundAt < ROUND_TRIP_TIME;
    }

    private static int caller(Message m) {
      return m.reply() ? m.to() : m.from();
    }
  }
}
