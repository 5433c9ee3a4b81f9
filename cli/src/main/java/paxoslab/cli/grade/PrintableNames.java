package paxoslab.cli.grade;

import java.util.List;
import paxoslab.wire.Brief;

/**
 * Prepares student-supplied names for printing. They may be very long, or contain control
 * characters that would move the terminal's cursor.
 */
final class PrintableNames {
  private static final int MAX_LISTED = 5;
  private static final int MAX_NAME_LENGTH = 32;

  private PrintableNames() {}

  /** Replaces the control characters in a line that contains names. */
  static String sanitize(String line) {
    return shorten(line, Integer.MAX_VALUE);
  }

  /** Sanitizes a name, and shortens it to fit in a table. */
  static String shorten(String name) {
    return shorten(name, MAX_NAME_LENGTH);
  }

  static String shorten(String text, int maxLength) {
    return Brief.fit(text.replaceAll("\\p{Cntrl}", "?"), maxLength);
  }

  /** Lists the first few names and counts the rest. */
  static String firstFew(List<String> names) {
    int omitted = names.size() - MAX_LISTED;
    if (omitted <= 0) {
      return sanitize(String.join("; ", names));
    }
    return sanitize(String.join("; ", names.subList(0, MAX_LISTED))) + " and " + omitted + " more";
  }
}
