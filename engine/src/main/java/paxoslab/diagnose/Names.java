package paxoslab.diagnose;

import java.util.List;

/** Joins names for use in a sentence. */
public final class Names {
  private Names() {}

  /** Returns a list such as {@code a, b and c}. */
  public static String joinWithAnd(List<String> names) {
    int last = names.size() - 1;
    return last < 1
        ? String.join("", names)
        : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
  }
}
