package paxoslab.course.grading;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.commons.codec.digest.HmacAlgorithms;
import org.apache.commons.codec.digest.HmacUtils;

/**
 * Derives each test's seeds deterministically from a secret. Knowing some seeds reveals neither the
 * others nor the secret (HMAC-SHA-256, RFC 2104).
 */
public final class SecretSeeds {
  /**
   * The number of possible seeds. It is too large for a peer, which sees a hash of its run's seed,
   * to try them all, and small enough that every JSON reader keeps a seed exact.
   */
  private static final long SEED_COUNT = (1L << 53) - 1_000_000L;

  /** Lower seeds are reserved for the ones that students run by default. */
  private static final long MIN_SEED = 1_000_000L;

  private final HmacUtils hmac;

  public SecretSeeds(String secret) {
    hmac = new HmacUtils(HmacAlgorithms.HMAC_SHA_256, secret);
  }

  /** The first {@code count} seeds of a test, each from 1,000,000 to 2^53 - 1. */
  public List<Long> seedsFor(String lesson, int count) {
    return LongStream.rangeClosed(1, count)
        .map(i -> ByteBuffer.wrap(hmac.hmac("seed/" + lesson + "/" + i)).getLong())
        .map(number -> MIN_SEED + Long.remainderUnsigned(number, SEED_COUNT))
        .boxed()
        .toList();
  }

  /** A string that shows whether two secrets are equal without revealing them. */
  String fingerprint() {
    return HexFormat.of().formatHex(hmac.hmac("fingerprint"), 0, 8);
  }
}
