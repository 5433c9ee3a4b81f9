package paxoslab.util;

import java.util.Locale;
import java.util.regex.Pattern;

/** Compares a title with what a user has typed for it, whatever the case and the punctuation. */
public final class TypedName {
  private static final Pattern SEPARATOR = Pattern.compile("[^\\p{L}\\p{N}]+");

  private TypedName() {}

  public static boolean matches(String typed, String title) {
    String letters = SEPARATOR.matcher(typed).replaceAll("");
    return !letters.isEmpty() && letters.equalsIgnoreCase(SEPARATOR.matcher(title).replaceAll(""));
  }

  /** A title as one argument that needs no quotes, such as {@code leader-election}. */
  public static String asArgument(String title) {
    return SEPARATOR
        .matcher(title)
        .replaceAll(" ")
        .strip()
        .replace(' ', '-')
        .toLowerCase(Locale.ROOT);
  }
}
