package paxoslab.child;

import java.util.OptionalInt;

/** Chooses the peers that are replayed alone. */
public interface SoloPlan {
  /** The peer to replay from this run of a test; the choice is deterministic. */
  OptionalInt peer(String lesson, long seed);
}
