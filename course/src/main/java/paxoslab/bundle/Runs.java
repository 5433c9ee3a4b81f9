package paxoslab.bundle;

import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Sequences of words that must not leave the staff's tree, and the source of each. */
final class Runs {
  /**
   * This many equal words in a row are no coincidence: two or three lines of code. Shorter runs
   * also occur when two people write against the same interfaces.
   */
  static final int LENGTH = 12;

  /** A shorter text can't be distinguished from other people's code. */
  static final int SHORTEST = 8;

  /** The first words of a run: few texts have those, and only there all runs are compared. */
  private static final int BEGINNING = 3;

  private static final int FILTER_BITS = 1 << 22;

  private final Map<Integer, Map<String, String>> originByRun = new TreeMap<>();

  /** The hashes of all that is guarded, and of its beginnings. Only these runs are compared. */
  private final BitSet filter = new BitSet(FILTER_BITS);

  private final Set<String> common = new LinkedHashSet<>();

  private final Map<String, String> originByFile = new HashMap<>();

  /** Where a text has guarded words, and which; line 0 is the text as a whole. */
  record Hit(int line, String what) {}

  /** Permits a text: students know its runs anyway. */
  void allow(String text) {
    TextTokens words = new TextTokens(text);
    for (int length = SHORTEST; length <= LENGTH; length++) {
      for (int i = 0; i + length <= words.size(); i++) {
        common.add(words.phrase(i, length));
      }
    }
  }

  /** Guards a text; one of fewer than {@link #SHORTEST} words is too short to be guarded. */
  void guard(String origin, String text) {
    TextTokens words = new TextTokens(text);
    int length = Math.min(LENGTH, words.size());
    if (length < SHORTEST) {
      return;
    }
    Map<String, String> runs = originByRun.computeIfAbsent(length, l -> new LinkedHashMap<>());
    for (int i = 0; i + length <= words.size(); i++) {
      String run = words.phrase(i, length);
      if (!common.contains(run)) {
        runs.putIfAbsent(run, origin + ":" + words.line(i));
        addToFilter(words, i, length);
      }
    }
  }

  /** Guards a phrase of any length, but of three words at least. */
  void guardPhrase(String origin, String phrase) {
    TextTokens words = new TextTokens(phrase);
    addToFilter(words, 0, words.size());
    originByRun
        .computeIfAbsent(words.size(), l -> new LinkedHashMap<>())
        .putIfAbsent(words.phrase(0, words.size()), origin);
  }

  private void addToFilter(TextTokens words, int from, int length) {
    filter.set(bit(words, from, BEGINNING));
    filter.set(bit(words, from, length));
  }

  /** Guards a file against whole copies only: its parts resemble files that students get. */
  void guardFile(String origin, String text) {
    TextTokens words = new TextTokens(text);
    if (words.size() >= LENGTH) {
      originByFile.putIfAbsent(words.phrase(0, words.size()), origin);
      addToFilter(words, 0, words.size());
    }
  }

  Optional<Hit> find(String text) {
    TextTokens words = new TextTokens(text);
    for (int i = 0; i + BEGINNING <= words.size(); i++) {
      if (!filter.get(bit(words, i, BEGINNING))) {
        continue;
      }
      for (Map.Entry<Integer, Map<String, String>> runs : originByRun.entrySet()) {
        int length = runs.getKey();
        if (i + length <= words.size() && filter.get(bit(words, i, length))) {
          String run = words.phrase(i, length);
          String origin = runs.getValue().get(run);
          if (origin != null) {
            return Optional.of(new Hit(words.line(i), "\"" + run + "\" is from " + origin));
          }
        }
      }
    }
    return filter.get(bit(words, 0, words.size()))
        ? Optional.ofNullable(originByFile.get(words.phrase(0, words.size())))
            .map(file -> new Hit(0, "a copy of " + file))
        : Optional.empty();
  }

  private static int bit(TextTokens words, int from, int length) {
    return words.hash(from, length) & (FILTER_BITS - 1);
  }
}
