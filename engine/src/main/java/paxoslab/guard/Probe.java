package paxoslab.guard;

import org.jspecify.annotations.Nullable;

/**
 * A change to, or an observation of, one turn (the handling of one stimulus) of a peer that is
 * replayed alone.
 *
 * @param number a count, a position or a value, depending on the {@link Kind}
 */
public record Probe(Kind kind, int number) {
  public enum Kind {
    /** Stops the peer's code after this many line starts and method returns. */
    STOP,
    /** Inverts the condition at this position in the turn, counted from 1. */
    INVERT,
    /**
     * Inverts the boolean or Optional method result at this position in the turn, counted from 1.
     */
    DENY,
    /** Reports each computation of this number to the host. */
    SEEK
  }

  /** The probe's number if it is of this kind; otherwise a number that no counter reaches. */
  public static long number(Kind kind, @Nullable Probe probe) {
    return probe != null && probe.kind == kind ? probe.number : Long.MAX_VALUE;
  }
}
