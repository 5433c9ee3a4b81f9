package paxoslab.config;

import java.util.Comparator;
import java.util.List;
import org.apache.commons.text.similarity.LevenshteinDistance;

/** Guesses the word that a user meant. */
public final class Nearest {
  private Nearest() {}

  /** The known word that needs the fewest changes; the first of several. */
  public static String of(String word, List<String> known) {
    return known.stream()
        .min(Comparator.comparingInt(k -> distance(k, word)))
        .orElseThrow(() -> new IllegalArgumentException("nothing is like " + word));
  }

  /** Levenshtein's distance. */
  public static int distance(String a, String b) {
    return LevenshteinDistance.getDefaultInstance().apply(a, b);
  }
}
