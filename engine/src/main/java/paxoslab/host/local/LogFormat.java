package paxoslab.host.local;

import java.util.BitSet;
import java.util.IllegalFormatException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import paxoslab.guard.PortableText;

/** Formats a line of {@code env.log}, which shows every argument whatever the format is. */
final class LogFormat {
  /** A valid format specifier. The groups are its argument index, flags and conversion. */
  private static final Pattern SPECIFIER =
      Pattern.compile("%(?:(\\d+)\\$)?([^a-zA-Z%]*)([a-zA-Z%])");

  private LogFormat() {}

  static String format(String format, Object @Nullable [] args) {
    if (args == null || args.length == 0) {
      return format;
    }
    try {
      String text = PortableText.format(Locale.ROOT, format, args);
      return appendOthers(text, args, usedArguments(format));
    } catch (IllegalFormatException _) {
      // Logging must not fail a test, and the unformatted line shows the student what is wrong.
      return appendOthers(format, args, new BitSet());
    }
  }

  private static String appendOthers(String text, Object[] args, BitSet shown) {
    StringBuilder line = new StringBuilder(text);
    for (int i = shown.nextClearBit(0); i < args.length; i = shown.nextClearBit(i + 1)) {
      line.append(' ').append(args[i]);
    }
    return line.toString();
  }

  /** The indexes of the arguments that a valid format refers to. */
  private static BitSet usedArguments(String format) {
    BitSet used = new BitSet();
    int next = 0;
    Matcher specifier = SPECIFIER.matcher(format);
    while (specifier.find()) {
      boolean repeatsPrevious = specifier.group(2).contains("<");
      boolean takesArgument = !"%n".contains(specifier.group(3));
      if (takesArgument && !repeatsPrevious) {
        String position = specifier.group(1);
        used.set(position == null ? next++ : Integer.parseInt(position) - 1);
      }
    }
    return used;
  }
}
