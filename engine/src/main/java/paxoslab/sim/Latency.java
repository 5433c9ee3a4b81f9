package paxoslab.sim;

/**
 * The time that a message travels, in virtual microseconds; zero means the default of a
 * millisecond.
 */
@FunctionalInterface
public interface Latency {
  /** The time that a message takes when nothing else was chosen. */
  long DEFAULT_MICROS = 1_000;

  /** The latency recorded for a message that never arrives. It exceeds any run. */
  long NEVER_MICROS = 1_000_000_000_000L;

  /** The kind of choice. */
  String KEY = "latency";

  /** The travelling time of one message, or zero for the default. */
  long micros(Message message, Choices choices);

  /** Always the default. */
  Latency FIXED = (m, choices) -> 0;

  /** The recorded latency; in a run that draws its choices, the default. */
  static Latency recorded() {
    return (m, choices) -> choices.drawn(KEY, m, u -> 0);
  }

  /**
   * Exponential: because it has no memory, each message under way is as likely as any other to
   * arrive next, as in a random walk.
   */
  static Latency exponential(long meanMicros) {
    return (m, choices) ->
        choices.drawn(KEY, m, u -> Math.max(1, Math.round(-meanMicros * StrictMath.log(1 - u))));
  }

  /** Any time in the range, each as likely. */
  static Latency uniform(long lowMicros, long highMicros) {
    return (m, choices) -> choices.between(KEY, m, lowMicros, highMicros);
  }

  /**
   * Any order of magnitude in the range, each as likely: a few messages are overtaken by many,
   * which finds far more faults than a uniform latency does.
   */
  static Latency logUniform(long lowMicros, long highMicros) {
    double ratio = StrictMath.log((double) highMicros / lowMicros);
    return (m, choices) ->
        choices.drawn(KEY, m, u -> Math.max(1, Math.round(lowMicros * StrictMath.exp(u * ratio))));
  }

  /** Mostly short, rarely very long (Pareto with the given shape, cut at {@code high}). */
  static Latency heavyTail(long lowMicros, long highMicros, double shape) {
    return (m, choices) ->
        choices.drawn(
            KEY,
            m,
            u -> Math.min(highMicros, Math.round(lowMicros / StrictMath.pow(1 - u, 1 / shape))));
  }
}
