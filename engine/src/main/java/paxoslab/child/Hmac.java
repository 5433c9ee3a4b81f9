package paxoslab.child;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Computes a keyed hash of a string, which is unpredictable without the secret (HMAC-SHA-256, RFC
 * 2104). Not thread-safe.
 */
public final class Hmac {
  private static final String ALGORITHM = "HmacSHA256";

  private final Mac mac;

  public Hmac(byte[] secret) {
    try {
      mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(secret, ALGORITHM));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has " + ALGORITHM, e);
    }
  }

  /** The 32-byte hash of a string, in which an unpaired surrogate counts as a question mark. */
  public byte[] hash(String text) {
    return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
  }
}
