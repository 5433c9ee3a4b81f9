package paxoslab.guard;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.util.Formatter;
import java.util.Locale;
import java.util.Scanner;
import java.util.regex.Pattern;

/**
 * Replaces the JDK's methods that read the default charset or line separator, so that a student's
 * code behaves the same on every system. Its bytecode is rewritten to call these methods instead.
 * The receiver of an instance method becomes the first parameter, and a constructor such as {@code
 * String::new} becomes {@code newString}.
 */
public final class PortableText {
  private static final Pattern SPECIFIER = Pattern.compile("%[^a-zA-Z%]*[a-zA-Z%]");

  private PortableText() {}

  public static String lineSeparator() {
    return "\n";
  }

  public static byte[] getBytes(String text) {
    return text.getBytes(UTF_8);
  }

  public static String formatted(String format, Object... args) {
    return format(format, args);
  }

  public static String format(String format, Object... args) {
    return String.format(withLineFeeds(format), args);
  }

  public static String format(Locale locale, String format, Object... args) {
    return String.format(locale, withLineFeeds(format), args);
  }

  public static Formatter format(Formatter to, String format, Object... args) {
    return to.format(withLineFeeds(format), args);
  }

  public static Formatter format(Formatter to, Locale locale, String format, Object... args) {
    return to.format(locale, withLineFeeds(format), args);
  }

  public static String newString(byte[] bytes) {
    return new String(bytes, UTF_8);
  }

  public static String newString(byte[] bytes, int from, int length) {
    return new String(bytes, from, length, UTF_8);
  }

  public static InputStreamReader newInputStreamReader(InputStream in) {
    return new InputStreamReader(in, UTF_8);
  }

  public static OutputStreamWriter newOutputStreamWriter(OutputStream out) {
    return new OutputStreamWriter(out, UTF_8);
  }

  public static Scanner newScanner(InputStream in) {
    return new Scanner(in, UTF_8);
  }

  public static Formatter newFormatter(OutputStream out) {
    return new Formatter(out, UTF_8, Locale.US);
  }

  /** Replaces each {@code %n} of a format, but not the end of {@code %%n}. */
  static String withLineFeeds(String format) {
    if (!format.contains("%n")) {
      return format;
    }
    return SPECIFIER.matcher(format).replaceAll(found -> found.group().equals("%n") ? "\n" : "$0");
  }
}
