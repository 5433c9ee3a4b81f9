package paxoslab.os;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Encodes any text so that it survives as a command-line argument of one of our own programs. On
 * Windows, Java loses the characters that the code page lacks, drops quotes and expands wildcards.
 * For paths in the JVM's own options, which can't be encoded, see {@link PathArguments}.
 */
public final class JvmArguments {
  private static final String ENCODED = "utf8:";

  private JvmArguments() {}

  /** Leaves a harmless argument as it is, so that a list of processes stays readable. */
  public static String encode(String text) {
    boolean isHarmless = text.matches("[ -~&&[^\"*?]]+") && !text.startsWith(ENCODED);
    return isHarmless
        ? text
        : ENCODED + HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Reverses {@link #encode}, and returns any other argument unchanged. */
  public static String decode(String argument) {
    if (!argument.matches(ENCODED + "(?:[0-9a-f]{2})*+")) {
      return argument;
    }
    byte[] bytes = HexFormat.of().parseHex(argument, ENCODED.length(), argument.length());
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
