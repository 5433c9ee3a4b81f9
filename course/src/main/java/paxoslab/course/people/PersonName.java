package paxoslab.course.people;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import paxoslab.course.RosterColumn;

/**
 * Compares names as rosters, learning platforms and students write them. Letter case is ignored,
 * even as a word boundary, because registrars write names in capitals.
 */
public final class PersonName {
  private static final Pattern WORD_SEPARATOR = Pattern.compile("[^\\p{L}\\p{N}]+");
  private static final Pattern ACCENTS = Pattern.compile("\\p{M}+");

  /** Words that students attach to their name in a file name, as in JaneDoePaxos. */
  private static final String FILLER_WORDS = "(?:paxos|peer|raft|lab|submission|solution|\\d)+";

  private static final Pattern ATTACHED_FILLER =
      Pattern.compile("^" + FILLER_WORDS + "|" + FILLER_WORDS + "$");

  /** Names with more words are only rotated, because they have too many permutations. */
  private static final int MAX_PERMUTED_WORDS = 4;

  static final int MAX_JOINED_WORDS = 6;

  private PersonName() {}

  /** True for {@code Jane Doe}, {@code DOE, Jane} and {@code doejane}, with or without accents. */
  public static boolean areAlike(String first, String second) {
    return !Collections.disjoint(normalizedForms(first), normalizedForms(second));
  }

  /** A name's normalized forms. Two names are {@link #areAlike} if they share one. */
  static Set<String> normalizedForms(String name) {
    Set<String> keys = joinedForms(name);
    spellings(name).forEach(words -> keys.add(String.join(" ", new TreeSet<>(words))));
    keys.remove("");
    return keys;
  }

  /**
   * Counts the letters of a person's name in a file name, in any word order: seven for {@code Jane
   * Doe - PaxosPeer}. Returns 0 unless the whole name, of at least two words, is there.
   */
  static int countMatchedLetters(String file, String name) {
    Set<String> filePieces = pieces(file);
    for (List<String> spelling : spellings(name)) {
      Set<String> words = new TreeSet<>(spelling);
      if (words.size() > 1
          && (filePieces.containsAll(words)
              || !Collections.disjoint(filePieces, joinedForms(spelling)))) {
        return words.stream().mapToInt(String::length).sum();
      }
    }
    return 0;
  }

  /** The words of a file's name, and adjacent ones joined: {@code Mc Donald} may be McDonald. */
  static Set<String> pieces(String file) {
    Set<String> pieces = new HashSet<>();
    for (List<String> words : spellings(file)) {
      for (int from = 0; from < words.size(); from++) {
        for (int to = from + 1; to <= Math.min(words.size(), from + MAX_JOINED_WORDS); to++) {
          String piece = String.join("", words.subList(from, to));
          pieces.add(piece);
          pieces.add(ATTACHED_FILLER.matcher(piece).replaceAll(""));
        }
      }
    }
    return pieces;
  }

  /** A name's words joined without spaces, in every order; empty for a single word. */
  static Set<String> joinedForms(String name) {
    Set<String> forms = new HashSet<>();
    spellings(name).stream()
        .filter(words -> words.size() > 1)
        .forEach(words -> forms.addAll(joinedForms(words)));
    return forms;
  }

  private static List<String> joinedForms(List<String> words) {
    if (words.size() < 2) {
      return words;
    }
    List<String> forms = new ArrayList<>();
    List<String> rotated = new ArrayList<>(words);
    for (int i = 0; i < words.size(); i++) {
      if (words.size() > MAX_PERMUTED_WORDS) {
        forms.add(String.join("", rotated));
      } else {
        joinedForms(rotated.subList(1, rotated.size()))
            .forEach(rest -> forms.add(rotated.getFirst() + rest));
      }
      Collections.rotate(rotated, 1);
    }
    return forms;
  }

  /**
   * A text's words without accents, in each likely spelling: {@code Jörg} may become {@code Joerg}.
   */
  private static List<List<String>> spellings(String text) {
    String folded = RosterColumn.foldCase(Normalizer.normalize(text, Normalizer.Form.NFKC));
    String german = folded.replace("ä", "ae").replace("ö", "oe").replace("ü", "ue");
    return Stream.of(folded, german).distinct().map(PersonName::words).toList();
  }

  private static List<String> words(String text) {
    String unaccented =
        ACCENTS
            .matcher(Normalizer.normalize(text, Normalizer.Form.NFKD))
            .replaceAll("")
            .replace('ø', 'o')
            .replace('ł', 'l')
            .replace("æ", "ae");
    return WORD_SEPARATOR.splitAsStream(unaccented).filter(word -> !word.isEmpty()).toList();
  }
}
