package paxoslab.explore;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import paxoslab.sim.Picker;

/**
 * Probabilistic concurrency testing with chain partitioning (Ozkan, Majumdar, Niksic, Befrouei and
 * Weissenbacher, "Randomized Testing of Distributed Systems with Probabilistic Guarantees", OOPSLA
 * 2018). It picks the message that arrives next.
 *
 * <p>Messages form chains, in which each message is caused by the one before. Chains have random
 * priorities, and the message of the highest chain arrives first. At a few random points that chain
 * falls to the lowest priority. If a bug needs d of n events in a certain order, and at most w
 * chains are concurrent, a run finds it with a probability of at least 1 / (w² n^(d-1)).
 *
 * <p>Sometimes the picker lets a timer or timeout fire instead, so that a late message can reach a
 * proposer that has given up on it. Announcements of a decision arrive last, for the reason given
 * at {@link Strategy#withLateDecisions}.
 */
final class PctcpPicker implements Picker {
  /** How often a chain's priority falls in one run; d - 1 in the formula above. */
  private static final int PRIORITY_CHANGES = 2;

  private static final int EXPECTED_MESSAGES = 60;
  private static final double TIMER_PROBABILITY = 0.4;

  /** The probability that time passes if only announcements of a decision are in flight. */
  private static final double TIMER_PROBABILITY_BEFORE_DECISION = 0.9;

  /** Added to the priority of an announcement, to put it below every other message. */
  private static final double DECISION_PENALTY = -1e6;

  private final SplittableRandom random;
  private final IntUnaryOperator causeOf;
  private final List<Integer> changePoints = new ArrayList<>();

  /** The chain of each message by the id of its Send or Reply. */
  private final Map<Integer, Integer> chainOf = new HashMap<>();

  /** The last message of each chain; only a successor of that may join. */
  private final List<Integer> tails = new ArrayList<>();

  private final List<Double> priorities = new ArrayList<>();
  private int picks;
  private boolean inOrder;

  /**
   * Takes the priorities from a seed.
   *
   * @param causeOf returns for the id of a Send or Reply that of the Send or Reply whose arrival
   *     caused it; negative if there was none
   */
  PctcpPicker(long seed, IntUnaryOperator causeOf) {
    this.random = new SplittableRandom(seed);
    this.causeOf = causeOf;
    for (int i = 0; i < PRIORITY_CHANGES; i++) {
      changePoints.add(random.nextInt(EXPECTED_MESSAGES));
    }
  }

  /** From now on messages arrive in the order of sending. */
  void deliverInOrder() {
    inOrder = true;
  }

  @Override
  public int pick(List<MessageInFlight> inFlight) {
    if (inOrder) {
      return 0;
    } else if (random.nextDouble() < TIMER_PROBABILITY) {
      return NOTHING;
    } else if (areAllDecisions(inFlight)
        && random.nextDouble() < TIMER_PROBABILITY_BEFORE_DECISION) {
      return NOTHING;
    }
    int highest = 0;
    for (int i = 0; i < inFlight.size(); i++) {
      if (priority(inFlight.get(i)) > priority(inFlight.get(highest))) {
        highest = i;
      }
    }
    if (changePoints.contains(picks++)) {
      priorities.set(chain(inFlight.get(highest)), -random.nextDouble() - picks);
    }
    return highest;
  }

  private double priority(MessageInFlight message) {
    return priorities.get(chain(message)) + (isDecision(message) ? DECISION_PENALTY : 0);
  }

  private static boolean isDecision(MessageInFlight message) {
    return Strategy.isDecision(message.request());
  }

  private static boolean areAllDecisions(List<MessageInFlight> inFlight) {
    for (MessageInFlight message : inFlight) {
      if (!isDecision(message)) {
        return false;
      }
    }
    return true;
  }

  private int chain(MessageInFlight message) {
    return chainOf.computeIfAbsent(message.sent(), this::assignChain);
  }

  private int assignChain(int message) {
    int cause = causeOf.applyAsInt(message);
    int chain = cause < 0 ? -1 : tails.indexOf(cause);
    if (chain < 0) {
      tails.add(message);
      priorities.add(random.nextDouble());
      return tails.size() - 1;
    }
    tails.set(chain, message);
    return chain;
  }
}
