package paxoslab.course.people;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import paxoslab.course.RosterColumn;

/**
 * Finds people from submission names such as {@code paxos-jdoe} or {@code Jane Doe - PaxosPeer},
 * trying the most reliable kinds of match first.
 */
final class SubmissionNameMatcher {
  /** A string to look for in a submission's name. A lower rank is more reliable. */
  private record Clue(int rank, String text) {}

  // The ranks of the kinds of match.
  private static final int LISTED_SUBMISSION = 0;
  private static final int IDENTIFIER = 1;
  private static final int NORMALIZED_IDENTIFIER = 2;
  private static final int EMAIL = 3;
  private static final int IDENTIFIER_AS_SUFFIX = 4;
  private static final int WHOLE_NAME = 5;
  private static final int NAME_AMONG_WORDS = 6;
  private static final int NAME_INSIDE_WORD = 7;

  /** A shorter name occurs inside too many words by chance. */
  private static final int MIN_LENGTH_INSIDE_WORD = 6;

  private final Map<Clue, Set<Integer>> people = new HashMap<>();
  private final Map<Integer, Set<String>> names = new HashMap<>();

  /** A number this short is more likely a lab's or a group's than a student's id. */
  private static final Pattern SHORT_NUMBER = Pattern.compile("\\d{1,2}");

  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");

  /**
   * The people whom a submission's name may refer to.
   *
   * @param rank lower is more reliable
   * @param isTeam true if a roster lists all of them as its authors, or the name has each of them
   */
  record Match(Set<Integer> people, int rank, boolean isTeam) {
    /** True if the staff must confirm the match. */
    boolean isGuess() {
      return rank == NAME_INSIDE_WORD;
    }
  }

  void add(int person, PersonMention mention) {
    if (!mention.submission().isEmpty()) {
      put(LISTED_SUBMISSION, PersonMention.normalizeId(mention.submission()), person);
    }
    addWithoutSubmission(person, mention);
  }

  void addWithoutSubmission(int person, PersonMention mention) {
    String email = RosterColumn.foldCase(mention.email());
    Stream.of(mention.login(), email.replaceFirst("@.*", ""), mention.sisId(), mention.id())
        .forEach(identifier -> {
          put(IDENTIFIER, RosterColumn.foldCase(identifier), person);
          put(NORMALIZED_IDENTIFIER, PersonMention.normalizeId(identifier), person);
        });
    put(EMAIL, email.contains("@") ? email : "", person);
    for (String name : PersonName.normalizedForms(mention.name())) {
      put(WHOLE_NAME, name, person);
      Stream.of(name.split(" ")).forEach(word -> put(NAME_AMONG_WORDS, word, person));
    }
    PersonName.joinedForms(mention.name()).forEach(name -> put(NAME_INSIDE_WORD, name, person));
    names.computeIfAbsent(person, _ -> new TreeSet<>()).add(mention.name());
  }

  private void put(int rank, String text, int person) {
    if (!text.isEmpty()) {
      people.computeIfAbsent(new Clue(rank, text), _ -> new TreeSet<>()).add(person);
    }
  }

  private Set<Integer> get(int rank, String text) {
    return people.getOrDefault(new Clue(rank, text), Set.of());
  }

  /** Finds the most reliable match for any of one person's submission names. */
  Match find(Collection<String> submissions) {
    Match best = new Match(Set.of(), Integer.MAX_VALUE, false);
    for (String submission : submissions) {
      Match found = find(submission);
      if (found.rank > NORMALIZED_IDENTIFIER && found.rank != WHOLE_NAME) {
        Set<Integer> partners = findPartners(submission);
        found = partners.isEmpty() ? found : new Match(partners, found.rank, /* isTeam= */ true);
      }
      best = found.rank < best.rank ? found : best;
    }
    return best;
  }

  private Match find(String submission) {
    String folded = RosterColumn.foldCase(submission);
    Set<Integer> listedAuthors = get(LISTED_SUBMISSION, PersonMention.normalizeId(submission));
    if (listedAuthors.isEmpty()) {
      // Gradescope's table of grades has only the number.
      listedAuthors =
          get(
              LISTED_SUBMISSION,
              PersonMention.normalizeId(submission.replaceFirst("^submission_", "")));
    }
    if (!listedAuthors.isEmpty()) {
      return new Match(listedAuthors, LISTED_SUBMISSION, listedAuthors.size() > 1);
    }
    if (submission.contains("@")) {
      Set<Integer> addressOwners = new TreeSet<>();
      people.forEach((clue, owners) -> {
        if (clue.rank == EMAIL && hasAddress(folded, clue.text)) {
          addressOwners.addAll(owners);
        }
      });
      if (!addressOwners.isEmpty()) {
        return new Match(addressOwners, EMAIL, false);
      }
    }
    // Prefer the longest suffix: "paxos-r-roe" belongs to "r-roe", not "roe".
    for (int from = 0; from >= 0; from = afterNextDash(folded, from)) {
      String identifier = folded.substring(from);
      for (Clue clue :
          List.of(
              new Clue(IDENTIFIER, identifier),
              new Clue(NORMALIZED_IDENTIFIER, PersonMention.normalizeId(identifier)))) {
        Set<Integer> owners = people.getOrDefault(clue, Set.of());
        if (!owners.isEmpty() && (from == 0 || clue.rank == IDENTIFIER)) {
          return new Match(owners, from == 0 ? clue.rank : IDENTIFIER_AS_SUFFIX, false);
        }
      }
    }
    Set<Integer> namesakes = new TreeSet<>();
    PersonName.normalizedForms(submission).forEach(name -> namesakes.addAll(get(WHOLE_NAME, name)));
    return namesakes.isEmpty()
        ? findAmongWords(submission)
        : new Match(namesakes, WHOLE_NAME, false);
  }

  /**
   * The students in a name such as {@code aash-bbirch}; empty unless different words name several.
   * Words that are part of another student's login or name don't count.
   */
  private Set<Integer> findPartners(String submission) {
    // Of an address, only the part before the @ is personal.
    String folded = RosterColumn.foldCase(submission).replaceAll("@[\\p{L}\\p{N}.]+", "");
    List<MatchResult> words = WORD.matcher(folded).results().toList();
    Map<Integer, Set<String>> wordsByPerson = new HashMap<>();
    for (int from = 0; from < words.size(); from++) {
      for (int to = from; to < words.size(); to++) {
        String text = folded.substring(words.get(from).start(), words.get(to).end());
        Set<Integer> owners =
            new HashSet<>(SHORT_NUMBER.matcher(text).matches() ? Set.of() : get(IDENTIFIER, text));
        if (to - from < PersonName.MAX_JOINED_WORDS) {
          PersonName.normalizedForms(text).forEach(name -> owners.addAll(get(WHOLE_NAME, name)));
        }
        for (int owner : owners) {
          words
              .subList(from, to + 1)
              .forEach(word ->
                  wordsByPerson.computeIfAbsent(owner, _ -> new HashSet<>()).add(word.group()));
        }
      }
    }
    List<Set<String>> all = List.copyOf(wordsByPerson.values());
    wordsByPerson
        .values()
        .removeIf(own ->
            all.stream().anyMatch(other -> other.size() > own.size() && other.containsAll(own)));
    return Set.copyOf(wordsByPerson.values()).size() > 1
        ? new TreeSet<>(wordsByPerson.keySet())
        : Set.of();
  }

  /** Matches only a whole address, so ann@uni.example is not found in joann@uni.example. */
  private static boolean hasAddress(String submission, String address) {
    return submission.contains(address)
        && Pattern.compile("(?<![\\p{L}\\p{N}.])" + Pattern.quote(address))
            .matcher(submission)
            .find();
  }

  private static int afterNextDash(String text, int from) {
    int dash = text.indexOf('-', from);
    return dash < 0 || dash == text.length() - 1 ? -1 : dash + 1;
  }

  /** Finds the longest full name in a file name, as is usual for emailed or shared files. */
  private Match findAmongWords(String submission) {
    Set<String> pieces = PersonName.pieces(submission);
    Set<Integer> candidates = new TreeSet<>();
    pieces.forEach(piece -> candidates.addAll(get(NAME_AMONG_WORDS, piece)));
    TreeMap<Integer, Set<Integer>> byMatchedLetters = new TreeMap<>();
    for (int person : candidates) {
      int letters =
          names.getOrDefault(person, Set.of()).stream()
              .mapToInt(name -> PersonName.countMatchedLetters(submission, name))
              .max()
              .orElse(0);
      byMatchedLetters.computeIfAbsent(letters, _ -> new TreeSet<>()).add(person);
    }
    return byMatchedLetters.isEmpty() || byMatchedLetters.lastKey() == 0
        ? findInsideWord(pieces)
        : new Match(byMatchedLetters.lastEntry().getValue(), NAME_AMONG_WORDS, false);
  }

  /**
   * Guesses from a word's start or end: janedoehw3 may be Jane Doe's, but joannlee need not be Ann
   * Lee's.
   */
  private Match findInsideWord(Set<String> pieces) {
    Set<Integer> candidates = new TreeSet<>();
    for (String piece : pieces) {
      for (int length = MIN_LENGTH_INSIDE_WORD; length < piece.length(); length++) {
        candidates.addAll(get(NAME_INSIDE_WORD, piece.substring(0, length)));
        candidates.addAll(get(NAME_INSIDE_WORD, piece.substring(piece.length() - length)));
      }
    }
    return new Match(
        candidates, candidates.isEmpty() ? Integer.MAX_VALUE : NAME_INSIDE_WORD, false);
  }
}
