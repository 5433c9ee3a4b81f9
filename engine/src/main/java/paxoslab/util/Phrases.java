package paxoslab.util;

import java.util.List;
import java.util.Locale;

/** Words lists and counts for use in a sentence. */
public final class Phrases {
  private Phrases() {}

  /** Returns a list such as {@code a, b and c}. */
  public static String joinWithAnd(List<String> names) {
    return join(names, " and ");
  }

  /** Returns a list such as {@code a, b or c}. */
  public static String joinWithOr(List<String> names) {
    return join(names, " or ");
  }

  private static String join(List<String> names, String beforeLast) {
    int last = names.size() - 1;
    return last < 1
        ? String.join("", names)
        : String.join(", ", names.subList(0, last)) + beforeLast + names.get(last);
  }

  /** Such as {@code 1 point} or {@code 1,204 points}. */
  public static String count(long count, String noun) {
    return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
  }
}
