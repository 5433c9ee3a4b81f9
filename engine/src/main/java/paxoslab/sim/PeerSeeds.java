package paxoslab.sim;

import java.nio.ByteBuffer;
import org.apache.commons.codec.digest.DigestUtils;

/** Derives the seed of each peer's random number generator from the run's seed. */
public final class PeerSeeds {
  private PeerSeeds() {}

  /**
   * The seed of one peer in a run of this seed. One-way, so that a peer that knows its own seed
   * can't guess the world's choices.
   */
  public static long derive(long seed, int peer) {
    return ByteBuffer.wrap(DigestUtils.sha256("peer " + peer + " seed " + seed)).getLong();
  }
}
