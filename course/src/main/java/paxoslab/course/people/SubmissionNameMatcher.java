package paxoslab.course.people;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import paxoslab.course.RosterColumn;

/**
 * Finds people from submission names such as {@code paxos-jdoe} or {@code Jane Doe - PaxosPeer},
 * trying the most reliable kinds of match first.
 */
final class SubmissionNameMatcher {
  /** A string to look for in a submission's name. A lower rank is more reliable. */
  private record Text(int rank, String text) {}

  private static final int FOLDER = 0;
  private static final int KEY = 1;
  private static final int PLAIN_KEY = 2;
  private static final int MAIL = 3;
  private static final int NAME = 5;
  private static final int LETTERS = 6;
  private static final int INSIDE = 7;

  /** A shorter name occurs inside too many words by chance. */
  private static final int SHORTEST_INSIDE = 6;

  private final Map<Text, Set<Integer>> people = new HashMap<>();
  private final Map<Integer, Set<String>> names = new HashMap<>();

  /**
   * The people whom a submission's name may refer to.
   *
   * @param rank lower is more reliable
   * @param isTeam true if a roster lists all of them as its authors
   */
  record Found(Set<Integer> people, int rank, boolean isTeam) {
    /** True if the staff must confirm the match. */
    boolean isGuess() {
      return rank == INSIDE;
    }
  }

  void add(int person, PersonLine line) {
    if (!line.folder().isEmpty()) {
      put(FOLDER, PersonLine.number(line.folder()), person);
    }
    String mail = RosterColumn.caseless(line.email());
    Stream.of(line.login(), mail.replaceFirst("@.*", ""), line.sisId(), line.id())
        .forEach(
            key -> {
              put(KEY, RosterColumn.caseless(key), person);
              put(PLAIN_KEY, PersonLine.number(key), person);
            });
    put(MAIL, mail.contains("@") ? mail : "", person);
    for (String name : PersonName.keys(line.name())) {
      put(NAME, name, person);
      Stream.of(name.split(" ")).forEach(word -> put(LETTERS, word, person));
    }
    PersonName.joined(line.name()).forEach(name -> put(INSIDE, name, person));
    names.computeIfAbsent(person, p -> new TreeSet<>()).add(line.name());
  }

  private void put(int rank, String text, int person) {
    if (!text.isEmpty()) {
      people.computeIfAbsent(new Text(rank, text), t -> new TreeSet<>()).add(person);
    }
  }

  private Set<Integer> get(int rank, String text) {
    return people.getOrDefault(new Text(rank, text), Set.of());
  }

  /** Finds the most reliable match for any of one person's submission names. */
  Found find(Collection<String> folders) {
    Found best = new Found(Set.of(), Integer.MAX_VALUE, false);
    for (String folder : folders) {
      Found found = find(folder);
      best = found.rank < best.rank ? found : best;
    }
    return best;
  }

  private Found find(String folder) {
    String whole = RosterColumn.caseless(folder);
    Set<Integer> named = get(FOLDER, PersonLine.number(folder));
    if (named.isEmpty()) {
      // Gradescope's table of grades has only the number.
      named = get(FOLDER, PersonLine.number(folder.replaceFirst("^submission_", "")));
    }
    if (!named.isEmpty()) {
      return new Found(named, FOLDER, named.size() > 1);
    }
    if (folder.contains("@")) {
      Set<Integer> mailed = new TreeSet<>();
      people.forEach(
          (text, who) -> {
            if (text.rank == MAIL && hasAddress(whole, text.text)) {
              mailed.addAll(who);
            }
          });
      if (!mailed.isEmpty()) {
        return new Found(mailed, MAIL, false);
      }
    }
    // Prefer the longest suffix: "paxos-r-roe" belongs to "r-roe", not "roe".
    for (int from = 0; from >= 0; from = next(whole, from)) {
      String key = whole.substring(from);
      for (Text text : List.of(new Text(KEY, key), new Text(PLAIN_KEY, PersonLine.number(key)))) {
        Set<Integer> who = people.getOrDefault(text, Set.of());
        if (!who.isEmpty() && (from == 0 || text.rank == KEY)) {
          return new Found(who, text.rank + (from == 0 ? 0 : MAIL), false);
        }
      }
    }
    Set<Integer> called = new TreeSet<>();
    PersonName.keys(folder).forEach(name -> called.addAll(get(NAME, name)));
    return called.isEmpty() ? byLetters(folder) : new Found(called, NAME, false);
  }

  /** Matches only a whole address, so ann@uni.example is not found in joann@uni.example. */
  private static boolean hasAddress(String folder, String address) {
    return folder.contains(address)
        && Pattern.compile("(?<![\\p{L}\\p{N}.])" + Pattern.quote(address)).matcher(folder).find();
  }

  private static int next(String text, int from) {
    int dash = text.indexOf('-', from);
    return dash < 0 || dash == text.length() - 1 ? -1 : dash + 1;
  }

  /** Finds the longest full name in a file name, as is usual for emailed or shared files. */
  private Found byLetters(String folder) {
    Set<String> pieces = PersonName.pieces(folder);
    Set<Integer> candidates = new TreeSet<>();
    pieces.forEach(piece -> candidates.addAll(get(LETTERS, piece)));
    TreeMap<Integer, Set<Integer>> found = new TreeMap<>();
    for (int who : candidates) {
      int letters =
          names.getOrDefault(who, Set.of()).stream()
              .mapToInt(name -> PersonName.lettersIn(folder, name))
              .max()
              .orElse(0);
      found.computeIfAbsent(letters, l -> new TreeSet<>()).add(who);
    }
    return found.isEmpty() || found.lastKey() == 0
        ? insideAWord(pieces)
        : new Found(found.lastEntry().getValue(), LETTERS, false);
  }

  /**
   * Guesses from a word's start or end: janedoehw3 may be Jane Doe's, but joannlee need not be Ann
   * Lee's.
   */
  private Found insideAWord(Set<String> pieces) {
    Set<Integer> who = new TreeSet<>();
    for (String piece : pieces) {
      for (int length = SHORTEST_INSIDE; length < piece.length(); length++) {
        who.addAll(get(INSIDE, piece.substring(0, length)));
        who.addAll(get(INSIDE, piece.substring(piece.length() - length)));
      }
    }
    return new Found(who, who.isEmpty() ? Integer.MAX_VALUE : INSIDE, false);
  }
}
