package paxoslab.course.people;

import com.google.gson.annotations.SerializedName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import paxoslab.course.RosterColumn;
import paxoslab.course.people.PersonFacts.Similarity;
import paxoslab.course.people.PersonMention.Identifier;
import paxoslab.course.people.PersonMention.Kind;

/**
 * Decides which mentions of students refer to the same person. A <i>mention</i> is a row in a
 * roster, or a submitter's name in a download of submissions from a learning platform. Both rosters
 * and downloads are called <i>tables</i> here.
 *
 * <p>It is a union-find over the mentions' indexes, and a person is represented by the index of
 * their first mention. Each mention starts as a separate person. The constructor then joins people,
 * from the strongest evidence to the weakest:
 *
 * <ol>
 *   <li>They share an <i>identifier</i> (a student id, login or email), and no other field differs.
 *   <li>The staff have answered that they are the same.
 *   <li>They share an identifier, and few enough fields differ (see {@link PersonFacts#compare}).
 *   <li>One is known only by a submission's name, such as {@code paxos-jdoe}, which points to the
 *       other.
 *   <li>They share a name that nobody else has, and no identifier differs.
 * </ol>
 *
 * <p>Every remaining possible match becomes a {@link Question} for the staff.
 */
final class PersonGrouping {
  /**
   * A question for the staff on whether two mentions are the same person.
   *
   * @param isSame the answer; null until the staff give one
   */
  record Question(
      @SerializedName("one") int first,
      @SerializedName("other") int second,
      @Nullable Boolean isSame) {}

  /** The combined data from all mentions of one person. */
  private static final class Person {
    /** The numbers of the tables with any mention of the person: the union of the next two sets. */
    final Set<Integer> tables = new HashSet<>();

    /** The tables in which the person has a roster row. */
    final Set<Integer> rosters = new HashSet<>();

    /** The tables in which a download names the person. */
    final Set<Integer> downloads = new HashSet<>();

    final PersonFacts facts;
    final Set<String> normalizedNames = new LinkedHashSet<>();
    final Set<String> submissions = new LinkedHashSet<>();

    Person(PersonMention mention, Set<Identifier> ambiguous) {
      facts = new PersonFacts(mention, ambiguous);
      normalizedNames.addAll(PersonName.normalizedForms(mention.name()));
      if (!mention.login().isEmpty() && !mention.name().isEmpty()) {
        // Some universities have Brightspace write the login before the name.
        normalizedNames.addAll(PersonName.normalizedForms(mention.login() + " " + mention.name()));
      }
      if (!mention.submission().isEmpty()) {
        submissions.add(mention.submission());
      }
    }

    boolean hasName() {
      return !normalizedNames.isEmpty();
    }

    void absorb(Person other) {
      tables.addAll(other.tables);
      rosters.addAll(other.rosters);
      downloads.addAll(other.downloads);
      facts.add(other.facts);
      normalizedNames.addAll(other.normalizedNames);
      submissions.addAll(other.submissions);
    }
  }

  /**
   * An identifier, and whether it is from a roster row or from a download. One table may hold both
   * a download and its roster. Their mentions are compared separately, because a download may have
   * an outdated name.
   */
  private record ScopedIdentifier(boolean isFromRoster, Identifier identifier) {}

  /** Something that several mentions may share, and that suggests that they are one person. */
  private sealed interface MatchKey {}

  private record IdentifierKey(Identifier identifier) implements MatchKey {}

  /** A submission's name, which serves as an identifier for a mention that names no person. */
  private record SubmissionKey(String foldedName) implements MatchKey {}

  private final List<PersonMention> mentions;
  private final int[] parent;

  /** Keyed by the index of the person's first mention. */
  private final Map<Integer, Person> people = new TreeMap<>();

  private final List<Question> answers;
  private final Set<Question> possibleMatches = new LinkedHashSet<>();

  /**
   * Computes the grouping.
   *
   * @param tables the mentions that appeared together: in a roster, in a download, or in a download
   *     and its own roster. Two mentions in one table are different people unless they share an
   *     identifier
   */
  PersonGrouping(
      List<PersonMention> mentions, Collection<List<Integer>> tables, List<Question> answers) {
    this.mentions = mentions;
    this.answers = answers;
    parent = new int[mentions.size()];
    Set<Identifier> ambiguous = ambiguousIdentifiers(tables);
    for (int i = 0; i < parent.length; i++) {
      parent[i] = i;
      people.put(i, new Person(mentions.get(i), ambiguous));
    }
    int table = 0;
    for (List<Integer> tableMentions : tables) {
      addTable(table++, tableMentions, ambiguous);
    }

    Map<MatchKey, List<Integer>> byIdentifier = mentionsByIdentifier(ambiguous);
    joinByIdentifiers(byIdentifier, Similarity.SAME);
    joinConfirmedByStaff();
    // Match without student ids first: tables are likelier to swap people's ids than their emails.
    joinByIdentifiers(withoutStudentIds(byIdentifier), Similarity.CHANGED);
    joinByIdentifiers(byIdentifier, Similarity.CHANGED);
    // People who share an identifier but were not joined are left for the staff to decide.
    forEachPair(byIdentifier, this::addPossibleMatch);
    joinBySubmissionNames();
    joinByNames();
  }

  /** The person to whom a mention refers. */
  int personOf(int mention) {
    int root = mention;
    while (parent[root] != root) {
      parent[root] = parent[parent[root]];
      root = parent[root];
    }
    return root;
  }

  /** The pairs that may be the same person, but were not joined. */
  List<Question> questions() {
    return possibleMatches.stream()
        .map(pair -> new Question(personOf(pair.first), personOf(pair.second), /* isSame= */ null))
        .filter(
            pair -> pair.first != pair.second && !areCertainlyDifferent(pair.first, pair.second))
        .distinct()
        .toList();
  }

  /**
   * The identifiers that prove nothing because two people in one table share them, such as a
   * group's email.
   */
  private Set<Identifier> ambiguousIdentifiers(Collection<List<Integer>> tables) {
    Set<Identifier> ambiguous = new HashSet<>();
    for (List<Integer> tableMentions : tables) {
      Map<ScopedIdentifier, PersonMention> seen = new HashMap<>();
      for (int index : tableMentions) {
        PersonMention mention = mentions.get(index);
        for (Identifier identifier : mention.identifiers()) {
          PersonMention earlier =
              seen.putIfAbsent(new ScopedIdentifier(mention.isRow(), identifier), mention);
          if (earlier != null && !earlier.mayBeSamePerson(mention)) {
            ambiguous.add(identifier);
          }
        }
      }
    }
    return ambiguous;
  }

  /** Records who is in a table, and joins its mentions that share an identifier. */
  private void addTable(int table, List<Integer> tableMentions, Set<Identifier> ambiguous) {
    Map<ScopedIdentifier, Integer> firstMentions = new HashMap<>();
    for (int index : tableMentions) {
      PersonMention mention = mentions.get(index);
      Person person = details(index);
      person.tables.add(table);
      (mention.isRow() ? person.rosters : person.downloads).add(table);
      for (Identifier identifier : mention.identifiers()) {
        if (!ambiguous.contains(identifier)) {
          ScopedIdentifier scoped = new ScopedIdentifier(mention.isRow(), identifier);
          join(index, firstMentions.computeIfAbsent(scoped, _ -> index));
        }
      }
    }
  }

  /** Groups the mentions' indexes by identifier. */
  private Map<MatchKey, List<Integer>> mentionsByIdentifier(Set<Identifier> ambiguous) {
    Map<MatchKey, List<Integer>> byIdentifier = new LinkedHashMap<>();
    for (int i = 0; i < parent.length; i++) {
      PersonMention mention = mentions.get(i);
      for (Identifier identifier : mention.identifiers()) {
        if (!ambiguous.contains(identifier)) {
          byIdentifier
              .computeIfAbsent(new IdentifierKey(identifier), _ -> new ArrayList<>())
              .add(i);
        }
      }
    }
    // These come last, because a row may give the submission to somebody other than its uploader.
    for (int i = 0; i < parent.length; i++) {
      PersonMention mention = mentions.get(i);
      if (mention.name().isEmpty() && !mention.submission().isEmpty()) {
        byIdentifier
            .computeIfAbsent(
                new SubmissionKey(RosterColumn.foldCase(mention.submission())),
                _ -> new ArrayList<>())
            .add(i);
      }
    }
    return byIdentifier;
  }

  private static Map<MatchKey, List<Integer>> withoutStudentIds(
      Map<MatchKey, List<Integer>> byIdentifier) {
    Map<MatchKey, List<Integer>> others = new LinkedHashMap<>(byIdentifier);
    others.keySet().removeIf(PersonGrouping::isStudentId);
    return others;
  }

  private void joinConfirmedByStaff() {
    for (Question answer : answers) {
      if (Boolean.TRUE.equals(answer.isSame)) {
        join(answer.first, answer.second);
      }
    }
  }

  /** Joins people who share an identifier and whose other fields match well enough. */
  private void joinByIdentifiers(
      Map<MatchKey, List<Integer>> byIdentifier, Similarity worstAccepted) {
    int countBefore;
    do {
      // Repeat, because a join may explain another difference: a new email, and later a new name.
      countBefore = people.size();
      forEachPair(
          byIdentifier,
          (a, b) -> {
            boolean areSimilar =
                details(a).facts.compare(details(b).facts).compareTo(worstAccepted) <= 0;
            if (areSimilar
                && !shareRoster(a, b)
                && !shareDownload(a, b)
                && !isDeniedByStaff(a, b)) {
              join(a, b);
            }
          });
    } while (people.size() < countBefore);
  }

  /** Visits the pairs of different people who share an identifier. The visitor may join them. */
  private void forEachPair(
      Map<MatchKey, List<Integer>> byIdentifier, BiConsumer<Integer, Integer> visitor) {
    for (Map.Entry<MatchKey, List<Integer>> entry : byIdentifier.entrySet()) {
      List<Integer> owners = entry.getValue().stream().map(this::personOf).distinct().toList();
      for (int i = 1; i < owners.size(); i++) {
        for (int earlier : owners.subList(0, i)) {
          int a = personOf(earlier);
          int b = personOf(owners.get(i));
          // The ids u1234 and g1234 are both indexed under 1234, but don't match.
          boolean sharesOnlyDigits =
              isStudentId(entry.getKey()) && !details(a).facts.sharesId(details(b).facts);
          if (a != b && !sharesOnlyDigits) {
            visitor.accept(a, b);
          }
        }
      }
    }
  }

  private static boolean isStudentId(MatchKey key) {
    return key instanceof IdentifierKey(Identifier identifier) && identifier.kind() == Kind.ID;
  }

  /**
   * Joins each submitter without a name to the named person to whom the submission's name points.
   */
  private void joinBySubmissionNames() {
    List<Integer> nameless =
        people.keySet().stream()
            .filter(person -> !details(person).hasName() && !details(person).submissions.isEmpty())
            .toList();
    if (nameless.isEmpty()) {
      return;
    }
    SubmissionNameMatcher matcher = new SubmissionNameMatcher();
    for (int i = 0; i < parent.length; i++) {
      if (details(i).hasName()) {
        matcher.add(personOf(i), mentions.get(i));
      }
    }
    // For each named person, the submitters by rank, so that the most reliable are joined first.
    Map<Integer, SortedMap<Integer, List<Integer>>> submittersByNamedPerson = new LinkedHashMap<>();
    for (int submitter : nameless) {
      SubmissionNameMatcher.Match match = matcher.find(details(submitter).submissions);
      List<Integer> candidates =
          match.people().stream()
              .filter(person -> !areCertainlyDifferent(submitter, person))
              .filter(person -> !identifiersConflict(submitter, person))
              .toList();
      if (candidates.size() == 1 && !match.isGuess()) {
        submittersByNamedPerson
            .computeIfAbsent(candidates.getFirst(), _ -> new TreeMap<>())
            .computeIfAbsent(match.rank(), _ -> new ArrayList<>())
            .add(submitter);
      } else if (!match.isTeam()) {
        candidates.forEach(candidate -> addPossibleMatch(submitter, candidate));
      }
    }
    submittersByNamedPerson.forEach(
        (person, byRank) -> byRank.values().forEach(sameRank -> joinSubmitters(person, sameRank)));
  }

  /**
   * Joins a person to nameless submitters who match them equally well. If that would give the
   * person two submissions in one download, asks the staff instead.
   */
  private void joinSubmitters(int person, List<Integer> submitters) {
    for (int submitter : submitters) {
      if (shareTable(submitter, person)
          || submitters.stream()
              .anyMatch(other -> other != submitter && shareTable(submitter, other))) {
        addPossibleMatch(submitter, person);
      } else {
        join(submitter, person);
      }
    }
  }

  /** Joins people who share a name that nobody else has, and asks about the other namesakes. */
  private void joinByNames() {
    Map<Integer, Set<Integer>> namesakes;
    int countBefore;
    do {
      // Repeat, because a join may rule out other matches.
      countBefore = people.size();
      namesakes = namesakes();
      for (Set<Integer> group : namesakes.values()) {
        boolean isNotJoinedYet = people.keySet().containsAll(group);
        boolean matchOnlyEachOther = group.stream().map(namesakes::get).allMatch(group::equals);
        if (isNotJoinedYet && matchOnlyEachOther && !anyIdentifiersConflict(group)) {
          group.forEach(person -> join(Collections.min(group), person));
        }
      }
    } while (people.size() < countBefore);
    namesakes.forEach(
        (a, group) -> group.stream().filter(b -> b > a).forEach(b -> addPossibleMatch(a, b)));
  }

  /** Maps each person to everyone who may be the same person by name, including themselves. */
  private Map<Integer, Set<Integer>> namesakes() {
    Map<String, Set<Integer>> peopleByName = new HashMap<>();
    for (int person : people.keySet()) {
      for (String name : details(person).normalizedNames) {
        peopleByName.computeIfAbsent(name, _ -> new TreeSet<>()).add(person);
      }
    }
    Map<Integer, Set<Integer>> namesakes = new TreeMap<>();
    for (Set<Integer> sameName : peopleByName.values()) {
      for (int a : sameName) {
        for (int b : sameName) {
          if (a != b && !areCertainlyDifferent(a, b)) {
            namesakes.computeIfAbsent(a, self -> new TreeSet<>(Set.of(self))).add(b);
          }
        }
      }
    }
    return namesakes;
  }

  private void join(int a, int b) {
    int kept = Math.min(personOf(a), personOf(b));
    int absorbed = Math.max(personOf(a), personOf(b));
    if (kept != absorbed) {
      details(kept).absorb(details(absorbed));
      people.remove(absorbed);
      parent[absorbed] = kept;
    }
  }

  private void addPossibleMatch(int a, int b) {
    possibleMatches.add(new Question(Math.min(a, b), Math.max(a, b), /* isSame= */ null));
  }

  private Person details(int mention) {
    return Objects.requireNonNull(people.get(personOf(mention)));
  }

  private boolean areCertainlyDifferent(int a, int b) {
    // A nameless entry in the same download may be the other person's second submission.
    boolean bothHaveNames = details(a).hasName() && details(b).hasName();
    // Two Canvas users whose files have the same name are namesakes, or members of one group.
    boolean areTwoCanvasUsers =
        mentions.get(a).isCanvasUploader()
            && mentions.get(b).isCanvasUploader()
            && !details(a).facts.sharesId(details(b).facts);
    return (bothHaveNames && shareTable(a, b))
        || shareRoster(a, b)
        || areTwoCanvasUsers
        || isDeniedByStaff(a, b);
  }

  private boolean isDeniedByStaff(int a, int b) {
    return answers.stream()
        .filter(answer -> Boolean.FALSE.equals(answer.isSame))
        .anyMatch(denial ->
            List.of(personOf(denial.first), personOf(denial.second)).containsAll(List.of(a, b)));
  }

  private boolean shareTable(int a, int b) {
    return !Collections.disjoint(details(a).tables, details(b).tables);
  }

  private boolean shareRoster(int a, int b) {
    return !Collections.disjoint(details(a).rosters, details(b).rosters);
  }

  private boolean shareDownload(int a, int b) {
    return !Collections.disjoint(details(a).downloads, details(b).downloads);
  }

  /** True if both have the same kind of identifier, such as an email, yet it didn't join them. */
  private boolean identifiersConflict(int a, int b) {
    return details(a).facts.haveSameKindOfIdentifier(details(b).facts);
  }

  private boolean anyIdentifiersConflict(Collection<Integer> group) {
    return group.stream()
        .anyMatch(a -> group.stream().anyMatch(b -> !b.equals(a) && identifiersConflict(a, b)));
  }
}
