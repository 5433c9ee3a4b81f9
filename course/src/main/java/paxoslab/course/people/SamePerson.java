package paxoslab.course.people;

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
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import paxoslab.course.RosterColumn;
import paxoslab.course.people.PersonFacts.Fit;
import paxoslab.course.people.PersonLine.Key;
import paxoslab.course.people.PersonLine.Kind;

/**
 * Groups {@link PersonLine}s into people with a union-find. Lines are joined if the staff say so,
 * or if they share an id, login or email that other fields don't contradict ({@link PersonFacts}).
 * A shared name joins them if nobody else has it and no id, login or email differs. Every other
 * possible match becomes a question for the staff.
 */
final class SamePerson {
  /**
   * A question for the staff on whether two lines are the same person, with its answer.
   *
   * @param one a line of one person
   * @param other a line of the other
   * @param isSame null until the staff answer
   */
  record Question(int one, int other, @Nullable Boolean isSame) {}

  /** The combined data from all of one person's lines. */
  private static final class Person {
    final Set<Integer> tables = new HashSet<>();

    /** The tables in which the person has a row and, as ~index, the downloads that name them. */
    final Set<Integer> lists = new HashSet<>();

    final PersonFacts facts;
    final Set<String> names = new LinkedHashSet<>();
    final Set<String> folders = new LinkedHashSet<>();

    Person(PersonFacts facts) {
      this.facts = facts;
    }

    void add(Person other) {
      tables.addAll(other.tables);
      lists.addAll(other.lists);
      facts.add(other.facts);
      names.addAll(other.names);
      folders.addAll(other.folders);
    }
  }

  private final List<PersonLine> lines;
  private final int[] parent;

  /** Keyed by the index of the person's first line. */
  private final Map<Integer, Person> people = new TreeMap<>();

  private final List<Question> answers;
  private final Set<List<Integer>> questions = new LinkedHashSet<>();

  /**
   * Computes the grouping.
   *
   * @param tables the lines of each table or download. Two lines in one are different people unless
   *     they share a key
   */
  SamePerson(List<PersonLine> lines, Collection<List<Integer>> tables, List<Question> answers) {
    this.lines = lines;
    this.answers = answers;
    parent = new int[lines.size()];
    Set<Key> shared = shared(tables);
    for (int i = 0; i < parent.length; i++) {
      parent[i] = i;
      people.put(i, person(lines.get(i), shared));
    }
    int table = 0;
    for (List<Integer> rows : tables) {
      addTable(table++, rows, shared);
    }
    Map<Object, List<Integer>> alike = new LinkedHashMap<>();
    for (int i = 0; i < parent.length; i++) {
      PersonLine line = lines.get(i);
      List<Object> keys = new ArrayList<>(line.keys());
      keys.removeIf(shared::contains);
      if (line.name().isEmpty() && !line.folder().isEmpty()) {
        keys.add(RosterColumn.caseless(line.folder()));
      }
      for (Object key : keys) {
        alike.computeIfAbsent(key, k -> new ArrayList<>()).add(i);
      }
    }
    joinByKeys(alike, Fit.SAME);
    for (Question answer : answers) {
      if (Boolean.TRUE.equals(answer.isSame)) {
        join(answer.one, answer.other);
      }
    }
    // Match without ids first: two tables are likelier to swap people's ids than their emails.
    Map<Object, List<Integer>> withoutIds = new LinkedHashMap<>(alike);
    withoutIds.keySet().removeIf(SamePerson::isId);
    joinByKeys(withoutIds, Fit.CHANGED);
    joinByKeys(alike, Fit.CHANGED);
    forPairs(alike, this::ask);
    joinByFolders();
    joinByNames();
  }

  /** Records who is in a table, and joins its duplicate rows. */
  private void addTable(int table, List<Integer> rows, Set<Key> shared) {
    Map<List<Object>, Integer> first = new HashMap<>();
    for (int row : rows) {
      PersonLine line = lines.get(row);
      get(row).tables.add(table);
      get(row).lists.add(line.isRow() ? table : ~table);
      line.keys().stream()
          .filter(key -> !shared.contains(key))
          .forEach(key -> join(row, first.computeIfAbsent(List.of(line.isRow(), key), k -> row)));
    }
  }

  /**
   * Joins people who share a key and whose other fields match at least as well as {@code least}.
   */
  private void joinByKeys(Map<Object, List<Integer>> alike, Fit least) {
    int before;
    do {
      // Repeat, because a join may explain another difference: a new email, and later a new name.
      before = people.size();
      forPairs(
          alike,
          (one, other) -> {
            if (get(one).facts.fit(get(other).facts).compareTo(least) <= 0
                && !areTwoRows(one, other)
                && !isDenied(one, other)) {
              join(one, other);
            }
          });
    } while (people.size() < before);
  }

  /** Visits the pairs of different people who share a key. */
  private void forPairs(Map<Object, List<Integer>> alike, BiConsumer<Integer, Integer> visitor) {
    alike.forEach(
        (key, its) -> {
          List<Integer> all = its.stream().map(this::of).distinct().toList();
          for (int i = 1; i < all.size(); i++) {
            for (int earlier : all.subList(0, i)) {
              int one = of(earlier);
              int other = of(all.get(i));
              if (one != other && (!isId(key) || get(one).facts.sharesId(get(other).facts))) {
                visitor.accept(one, other);
              }
            }
          }
        });
  }

  private static boolean isId(Object key) {
    return key instanceof Key id && id.kind() == Kind.ID;
  }

  /** The person that a line belongs to, as the index of that person's first line. */
  int of(int line) {
    int at = line;
    while (parent[at] != at) {
      parent[at] = parent[parent[at]];
      at = parent[at];
    }
    return at;
  }

  /** The pairs that may be the same person. */
  List<Question> questions() {
    return questions.stream()
        .map(two -> new Question(of(two.get(0)), of(two.get(1)), null))
        .filter(two -> two.one != two.other && !areApart(two.one, two.other))
        .distinct()
        .toList();
  }

  /** The keys that two different people in one table share, such as a group's email. */
  private Set<Key> shared(Collection<List<Integer>> tables) {
    Set<Key> shared = new HashSet<>();
    for (List<Integer> rows : tables) {
      Map<List<Object>, PersonLine> seen = new HashMap<>();
      for (int row : rows) {
        PersonLine line = lines.get(row);
        for (Key key : line.keys()) {
          // Compare rows and download names separately, because a download may have an outdated
          // name.
          PersonLine other = seen.putIfAbsent(List.of(line.isRow(), key), line);
          if (other != null && !other.mayRepeat(line)) {
            shared.add(key);
          }
        }
      }
    }
    return shared;
  }

  private static Person person(PersonLine line, Set<Key> shared) {
    Person person = new Person(new PersonFacts(line, shared));
    person.names.addAll(PersonName.keys(line.name()));
    if (!line.login().isEmpty() && !line.name().isEmpty()) {
      // Some universities have Brightspace write the login before the name.
      person.names.addAll(PersonName.keys(line.login() + " " + line.name()));
    }
    if (!line.folder().isEmpty()) {
      person.folders.add(line.folder());
    }
    return person;
  }

  private void join(int one, int other) {
    int a = Math.min(of(one), of(other));
    int b = Math.max(of(one), of(other));
    if (a != b) {
      parent[b] = a;
      Person joined = people.remove(b);
      Person stays = people.get(a);
      if (joined != null && stays != null) {
        stays.add(joined);
      }
    }
  }

  private Person get(int person) {
    return Objects.requireNonNull(people.get(of(person)));
  }

  /**
   * True if these are certainly two people. Being in the same download is not enough if one has no
   * name, because that may be the other's second submission.
   */
  private boolean areApart(int one, int other) {
    return (shareATable(one, other) && !get(one).names.isEmpty() && !get(other).names.isEmpty())
        || get(one).lists.stream().anyMatch(list -> list >= 0 && get(other).lists.contains(list))
        || isDenied(one, other);
  }

  private boolean areTwoRows(int one, int other) {
    return !Collections.disjoint(get(one).lists, get(other).lists);
  }

  /** True if the staff have said that these are two people. */
  private boolean isDenied(int one, int other) {
    return answers.stream()
        .filter(answer -> Boolean.FALSE.equals(answer.isSame))
        .anyMatch(no -> List.of(of(no.one), of(no.other)).containsAll(List.of(one, other)));
  }

  private boolean shareATable(int one, int other) {
    return !Collections.disjoint(get(of(one)).tables, get(of(other)).tables);
  }

  /** True if both have the same kind of key, such as an email. A match would have joined them. */
  private boolean differ(int one, int other) {
    return get(one).facts.haveKeysOfOneKind(get(other).facts);
  }

  /** Finds the owners of submissions whose only clue is the submission's own name. */
  private void joinByFolders() {
    List<Integer> nameless =
        people.entrySet().stream()
            .filter(one -> one.getValue().names.isEmpty() && !one.getValue().folders.isEmpty())
            .map(Map.Entry::getKey)
            .toList();
    if (nameless.isEmpty()) {
      return;
    }
    SubmissionNameMatcher texts = new SubmissionNameMatcher();
    for (int i = 0; i < parent.length; i++) {
      if (!get(of(i)).names.isEmpty()) {
        texts.add(of(i), lines.get(i));
      }
    }
    Map<Integer, Map<Integer, Integer>> claims = new LinkedHashMap<>();
    for (int one : nameless) {
      SubmissionNameMatcher.Found found = texts.find(get(one).folders);
      List<Integer> who =
          found.people().stream().filter(p -> !areApart(one, p) && !differ(one, p)).toList();
      if (who.size() == 1 && !found.isGuess()) {
        claims.computeIfAbsent(who.get(0), w -> new LinkedHashMap<>()).put(one, found.rank());
      } else if (!found.isTeam()) {
        who.forEach(other -> ask(one, other));
      }
    }
    claims.forEach(this::settle);
  }

  /**
   * Assigns a person the submissions that seem to be theirs, surest first. The staff must confirm a
   * second one from the same download.
   *
   * @param claims each submission's {@link SubmissionNameMatcher.Found#rank}
   */
  private void settle(int person, Map<Integer, Integer> claims) {
    for (int rank : new TreeSet<>(claims.values())) {
      List<Integer> all =
          claims.keySet().stream().filter(one -> rank == claims.getOrDefault(one, -1)).toList();
      for (int one : all) {
        if (shareATable(one, person)
            || all.stream().anyMatch(other -> other != one && shareATable(one, other))) {
          ask(one, person);
        } else {
          join(one, person);
        }
      }
    }
  }

  private void ask(int one, int other) {
    questions.add(List.of(Math.min(one, other), Math.max(one, other)));
  }

  /** Joins people who share a name that nobody else has, and asks about the other namesakes. */
  private void joinByNames() {
    Map<Integer, Set<Integer>> namesakes;
    int before;
    do {
      // Repeat, because a join may rule out other matches.
      before = people.size();
      namesakes = namesakes();
      for (Set<Integer> group : namesakes.values()) {
        if (people.keySet().containsAll(group)
            && group.stream().map(namesakes::get).allMatch(group::equals)
            && areOne(group)) {
          group.forEach(one -> join(Collections.min(group), one));
        }
      }
    } while (people.size() < before);
    namesakes.forEach((one, all) -> all.stream().filter(o -> o > one).forEach(o -> ask(one, o)));
  }

  private boolean areOne(Collection<Integer> group) {
    return group.stream()
        .allMatch(one -> group.stream().noneMatch(o -> !o.equals(one) && differ(one, o)));
  }

  /** Maps each person to everyone who may be the same person by name, including themselves. */
  private Map<Integer, Set<Integer>> namesakes() {
    Map<String, Set<Integer>> names = new HashMap<>();
    for (int one : people.keySet()) {
      get(one).names.forEach(name -> names.computeIfAbsent(name, n -> new TreeSet<>()).add(one));
    }
    Map<Integer, Set<Integer>> namesakes = new TreeMap<>();
    for (Set<Integer> all : names.values()) {
      for (int one : all) {
        for (int other : all) {
          if (one != other && !areApart(one, other)) {
            namesakes.computeIfAbsent(one, o -> new TreeSet<>(Set.of(o))).add(other);
          }
        }
      }
    }
    return namesakes;
  }
}
