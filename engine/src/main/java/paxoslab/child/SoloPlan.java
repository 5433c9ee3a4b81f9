package paxoslab.child;

import java.util.OptionalInt;

/** Chooses the peers that {@link GradedHosts} replays alone, to detect cheating. */
public interface SoloPlan {
  /** The peer to replay from this run of a test; the choice is deterministic. */
  OptionalInt peer(String testId, long seed);
}
