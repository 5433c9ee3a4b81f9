package paxoslab.scenario;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import paxoslab.config.JsonFile;

/**
 * The limits of a lesson: missing one of them breaks a rule of severity "bound".
 *
 * @param decide virtual time for a decision that a majority can reach
 * @param min virtual time for min to rise once every peer's done can reach the others
 * @param calls requests to other peers that one instance may take; 0 if the lesson doesn't count
 */
public record Bounds(Duration decide, Duration min, int calls) {
  /** The bounds of a test that states none. */
  public static final Bounds USUAL = new Bounds(Duration.ofSeconds(30), Duration.ofSeconds(10), 0);

  /**
   * Changes to other bounds; null leaves a bound as it is.
   *
   * @param decideSeconds {@link Bounds#decide} in seconds of virtual time, 1 or more
   * @param minSeconds {@link Bounds#min} in seconds of virtual time, 1 or more
   * @param calls {@link Bounds#calls}, 0 or more
   */
  public record Changes(
      @Nullable Integer decideSeconds, @Nullable Integer minSeconds, @Nullable Integer calls) {
    /** The changes in the fields {@code decideSeconds}, {@code minSeconds} and {@code calls}. */
    public static Changes in(JsonFile.Fields json) {
      return new Changes(
          json.integer("decideSeconds", 1),
          json.integer("minSeconds", 1),
          json.integer("calls", 0));
    }
  }

  /** The same bounds with some changes. */
  public Bounds with(Changes changes) {
    return new Bounds(
        changes.decideSeconds() == null ? decide : Duration.ofSeconds(changes.decideSeconds()),
        changes.minSeconds() == null ? min : Duration.ofSeconds(changes.minSeconds()),
        changes.calls() == null ? calls : changes.calls());
  }

  /** The text that saved checksums include, so its format must not change. */
  public String key() {
    return "Bounds[decide=" + decide + ", min=" + min + ", calls=" + calls + "]";
  }

  /** The same bounds, or the others if these are the usual ones. */
  public Bounds usual(Bounds others) {
    return new Bounds(
        decide.equals(USUAL.decide) ? others.decide : decide,
        min.equals(USUAL.min) ? others.min : min,
        calls);
  }
}
