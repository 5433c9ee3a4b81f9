package paxoslab.course.people;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import paxoslab.course.RosterColumn;
import paxoslab.course.Student;
import paxoslab.course.people.PersonLine.Key;
import paxoslab.course.people.PersonLine.Kind;
import paxoslab.course.people.SamePerson.Question;

/**
 * Stores every {@link PersonLine} ever seen, and looks people up in them. Lines are only added, so
 * giving an old roster again loses nothing. Their grouping into people is recomputed after each
 * change, so that later information applies to all labs.
 */
final class KnownPeople {
  final List<PersonLine> lines = new ArrayList<>();

  /**
   * The lines of each table and download. Two lines in one are different people unless they share a
   * key.
   */
  final Map<String, List<Integer>> tables = new LinkedHashMap<>();

  /** All questions that the staff were ever asked, with their answers. */
  final List<Question> answers = new ArrayList<>();

  private final Map<PersonLine, Integer> places = new HashMap<>();
  private @Nullable SamePerson same;
  private final Map<Integer, List<Integer>> linesOf = new HashMap<>();
  private final Map<Object, Set<Integer>> known = new HashMap<>();

  /** Adds a line unless it is known; returns its index. */
  int add(PersonLine line) {
    Integer place = places.putIfAbsent(line, lines.size());
    if (place == null) {
      lines.add(line);
      same = null;
    }
    return place == null ? lines.size() - 1 : place;
  }

  /** Adds a table; returns its name. */
  String table(RosterFile file) {
    boolean isLasting = file.source() == RosterFile.Source.LASTING;
    boolean hasStaffsIds = file.givenColumns().contains(RosterColumn.ID);
    return table(
        file.rows().stream()
            .map(row -> PersonLine.row(row, isLasting))
            .map(line -> add(hasStaffsIds ? line.fromStaffTable() : line))
            .toList());
  }

  /** Adds lines that belong to one table or download; returns its name. */
  String table(List<Integer> its) {
    if (its.isEmpty()) {
      return "";
    }
    for (Map.Entry<String, List<Integer>> table : tables.entrySet()) {
      if (table.getValue().equals(its)) {
        return table.getKey();
      }
    }
    String name = "t" + (tables.size() + 1);
    tables.put(name, its);
    same = null;
    return name;
  }

  /**
   * Merges another list into this one.
   *
   * @return the new indexes of its lines and the new names of its tables
   */
  Added add(KnownPeople other) {
    List<Integer> at = other.lines.stream().map(this::add).toList();
    Map<String, String> names = new HashMap<>(Map.of("", ""));
    other.tables.forEach(
        (name, rows) -> names.put(name, table(rows.stream().map(at::get).toList())));
    for (Question one : other.answers) {
      Question here = new Question(at.get(one.one()), at.get(one.other()), one.isSame());
      if (here.isSame() != null && !answers.contains(here)) {
        answers.add(here);
      }
    }
    same = null;
    return new Added(at, names);
  }

  /** Maps another list's line indexes and table names to this list's. */
  record Added(List<Integer> lines, Map<String, String> tables) {}

  boolean isNamedInRoster(int line) {
    return lines.get(line).isRow() && lines.get(line).identifiesPerson();
  }

  List<Integer> rows(String table) {
    return tables.getOrDefault(table, List.of());
  }

  /** The current grouping of lines into people. Also rebuilds the lookup maps if they are stale. */
  SamePerson same() {
    SamePerson now = same;
    if (now == null) {
      now = new SamePerson(lines, tables.values(), answers);
      same = now;
      linesOf.clear();
      known.clear();
      for (int i = 0; i < lines.size(); i++) {
        int who = now.of(i);
        PersonLine line = lines.get(i);
        linesOf.computeIfAbsent(who, w -> new ArrayList<>()).add(i);
        line.keys().forEach(key -> know(key, who));
        PersonName.keys(line.name()).forEach(name -> know(name, who));
      }
    }
    return now;
  }

  private void know(Object text, int who) {
    known.computeIfAbsent(text, t -> new TreeSet<>()).add(who);
  }

  Set<Integer> people(Collection<Integer> some) {
    Set<Integer> people = new LinkedHashSet<>();
    some.forEach(line -> people.add(same().of(line)));
    return people;
  }

  /** The people who share an id, login or email with one of these lines. */
  Set<Integer> sharingAKey(Collection<Integer> some) {
    same();
    Set<Integer> found = new TreeSet<>();
    for (int line : some) {
      lines.get(line).keys().forEach(key -> found.addAll(known.getOrDefault(key, Set.of())));
    }
    return found;
  }

  /** The person number for a row of any table, or {@link Student#NOBODY}. */
  int person(Student row) {
    PersonLine line = PersonLine.row(new RosterEntry(row, List.of()), false);
    SamePerson now = same();
    Set<Integer> found = new TreeSet<>();
    for (Key key : line.keys()) {
      Set<Integer> its = known.getOrDefault(key, Set.of());
      if (its.size() == 1) {
        return its.iterator().next();
      }
      found.addAll(its);
    }
    Set<Integer> named = new TreeSet<>();
    PersonName.keys(line.name()).forEach(n -> named.addAll(known.getOrDefault(n, Set.of())));
    if (!found.isEmpty()) {
      named.retainAll(found);
    }
    return named.size() == 1 ? now.of(named.iterator().next()) : Student.NOBODY;
  }

  /** The people who have ever had this name, email, login or id. */
  Set<Integer> named(String text) {
    same();
    List<Object> texts = new ArrayList<>(PersonName.keys(text));
    for (Kind kind : Kind.values()) {
      texts.add(new Key(kind, RosterColumn.caseless(text)));
      texts.add(new Key(kind, PersonLine.number(text)));
    }
    Set<Integer> found = new TreeSet<>();
    texts.forEach(one -> found.addAll(known.getOrDefault(one, Set.of())));
    return found;
  }

  /** A person's details according to the newest tables. */
  Student student(int person) {
    same();
    Student is = Student.of("");
    Set<List<String>> seen = new HashSet<>();
    boolean isListed = false;
    boolean hasName = false;
    for (int at : linesOf.getOrDefault(person, List.of())) {
      PersonLine line = lines.get(at);
      // An old roster that is given again must not bring back an old name.
      boolean isNew = seen.add(List.of(line.name(), line.email())) && !line.name().isEmpty();
      boolean mayRename = (line.isRow() || !isListed) && (line.hasName() || !hasName);
      boolean takesName = is.name().isEmpty() || (isNew && mayRename);
      isListed |= line.isRow();
      hasName |= line.hasName();
      is = line.completing(is, takesName);
    }
    return is.name().isEmpty() ? is.as(is.submission(), is.submission()) : is;
  }
}
