package paxoslab.explore;

import java.util.List;
import paxoslab.api.ChooseArgs;
import paxoslab.api.Request;
import paxoslab.sim.Channel;
import paxoslab.sim.Choices;
import paxoslab.sim.Latency;

/**
 * The scheduling strategies of a search. Each seed picks one, because no strategy is fastest for
 * all bugs. The weights, times and delays are those that found the seeded bugs of {@code lab bench}
 * in the fewest runs.
 *
 * <p>A strategy decides only message latencies, so a run can be replayed and shrunk from those
 * alone. Loss needs no separate choice, because a message that takes forever is lost.
 */
enum Strategy {
  /** In order of sending, except for about one to ten messages, which come much later. */
  FEW_DELAYS("a few long delays", 1),
  /** Each message in flight is as likely as any other to arrive next. */
  RANDOM_WALK("random walk", 3),
  /** Latencies of many magnitudes, and partitions that come and go. */
  PARTITIONS("partitions", 2),
  /** Links that hold all messages back for a while, each in one direction. */
  CLOGGED_LINKS("clogged links", 1),
  /** See {@link PctcpPicker}. */
  PCTCP("priorities (PCTCP)", 3);

  /**
   * The length of a run's faulty phase. Several ballots can compete in it, even if many calls time
   * out.
   */
  static final long SAFETY_MICROS = 5_000_000;

  /** The average time until the announcement of a decision arrives, in virtual microseconds. */
  private static final long DECISION_DELAY_MICROS = 4 * SAFETY_MICROS;

  private static final List<Strategy> ALL = List.of(values());
  private static final int TOTAL_WEIGHT = ALL.stream().mapToInt(s -> s.weight).sum();

  /** The key of the choice of a strategy. */
  static final String KEY = "strategy";

  private static final long MILLI = 1_000;

  final String description;

  /** The number of seeds out of ten that use it. */
  private final int weight;

  Strategy(String description, int weight) {
    this.description = description;
    this.weight = weight;
  }

  /** The strategy of a seed, or of a recorded run; the first one if its number is unknown. */
  static Strategy choose(Choices choices) {
    long number = choices.drawn(KEY, Strategy::pickByWeight);
    return number >= 0 && number < ALL.size() ? ALL.get((int) number) : FEW_DELAYS;
  }

  /**
   * As {@link #choose}, but never {@link #PCTCP}, which picks messages instead of drawing
   * latencies.
   */
  static Strategy chooseLatencyBased(Choices choices) {
    Strategy strategy = choose(choices);
    return strategy == PCTCP ? RANDOM_WALK : strategy;
  }

  private static long pickByWeight(double u) {
    double remaining = u * TOTAL_WEIGHT;
    int strategy = 0;
    while (remaining >= ALL.get(strategy).weight) {
      remaining -= ALL.get(strategy).weight;
      strategy++;
    }
    return strategy;
  }

  /**
   * The time within which proposers may start, in virtual microseconds: no longer than a message
   * takes, or the first would finish before the second begins.
   */
  long startWindowMicros() {
    return switch (this) {
      case FEW_DELAYS -> 4 * MILLI;
      case RANDOM_WALK -> 100 * MILLI;
      case PARTITIONS -> 50 * MILLI;
      case CLOGGED_LINKS -> 300 * MILLI;
      case PCTCP -> 10;
    };
  }

  /** The latencies of messages. */
  Channel channel(Choices choices) {
    return new Channel(latency(choices), List.of());
  }

  /**
   * As {@link #channel}, but most announcements of a decision arrive after the faulty phase. A peer
   * that doesn't know the decision keeps proposing, and so must learn the value from the promises.
   * Bugs in later ballots then appear after half as many runs.
   */
  Channel withLateDecisions(Choices choices) {
    Latency usual = latency(choices);
    if (this == PCTCP) {
      return new Channel(usual, List.of());
    }
    Latency late = Latency.exponential(DECISION_DELAY_MICROS);
    return new Channel(
        (m, c) -> (!m.reply() && isDecision(m.request()) ? late : usual).micros(m, c), List.of());
  }

  /** True for a request that announces a decision. */
  static boolean isDecision(Request<?> request) {
    return request instanceof ChooseArgs;
  }

  private Latency latency(Choices choices) {
    return switch (this) {
      case FEW_DELAYS -> fewDelays(choices);
      case RANDOM_WALK -> Latency.exponential(500 * MILLI);
      case PARTITIONS -> Latency.logUniform(10 * MILLI, 2_000 * MILLI);
      case CLOGGED_LINKS -> Latency.uniform(MILLI, 500 * MILLI);
      case PCTCP -> Latency.recorded();
    };
  }

  private static Latency fewDelays(Choices choices) {
    long delays = choices.drawn("delays", u -> 1 + (long) (u * 10));
    // A ballot has about twenty messages.
    double probability = delays / 20.0;
    return (m, c) ->
        c.drawn(
            Latency.KEY,
            m,
            u -> u < probability ? 100 * MILLI + (long) (u / probability * 1_500 * MILLI) : 0);
  }
}
