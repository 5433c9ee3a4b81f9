package paxoslab.trace;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** A digest of a run: equal for two runs exactly if {@link TraceDiff} finds no difference. */
public final class TraceHash {
  private TraceHash() {}

  /** The hash of a whole trace: 64 hexadecimal digits in lower case. */
  public static String of(Trace trace) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      for (TraceDiff.Part part : TraceDiff.Part.values()) {
        TraceDiff.lines(part, trace)
            .forEachRemaining(
                line -> digest.update((line.text() + '\n').getBytes(StandardCharsets.UTF_8)));
      }
      return HexFormat.of().formatHex(digest.digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
