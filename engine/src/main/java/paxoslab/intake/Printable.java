package paxoslab.intake;

import java.util.Locale;
import java.util.regex.Pattern;

/** Makes text from a submission safe to show, even on a terminal. */
final class Printable {
  private static final int MAX_LENGTH = 160;

  private static final Pattern CONTROL =
      Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}\\p{Cn}\\p{Co}&&[\\x{0}-\\x{ffff}]]");

  private Printable() {}

  /**
   * Returns the text on one line. Characters that control a terminal or reverse the writing
   * direction are escaped, and the middle of a very long text is cut.
   */
  static String escape(String text) {
    String escaped =
        CONTROL
            .matcher(text)
            .replaceAll(c -> String.format(Locale.ROOT, "\\\\u%04x", (int) c.group().charAt(0)));
    if (escaped.length() <= MAX_LENGTH) {
      return escaped;
    }
    int half = MAX_LENGTH / 2;
    return escaped.substring(0, half) + "..." + escaped.substring(escaped.length() - half);
  }

  /** True if the text needs neither escaping nor shortening. */
  static boolean isPrintable(String text) {
    return escape(text).equals(text);
  }
}
