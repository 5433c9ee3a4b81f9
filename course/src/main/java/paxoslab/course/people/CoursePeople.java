package paxoslab.course.people;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseException;
import paxoslab.course.RosterColumn;
import paxoslab.course.Student;
import paxoslab.course.people.SamePerson.Question;
import paxoslab.course.people.SubmissionIndex.Work;
import paxoslab.course.results.ResultFolder;
import paxoslab.trace.files.WholeFile;

/**
 * The course's list of people, stored in the results folder. Every download and roster is looked up
 * here, so this is the only place that decides who a student is.
 */
public final class CoursePeople {

  private static final String FILE = ".people.json";

  private static final String FORMAT = "paxoslab-people";
  private static final int VERSION = 1;

  /**
   * The content of the JSON file.
   *
   * @param listed the lines of the class list
   * @param mixedUp null in a file from an earlier version
   * @param pending null in a file from an earlier version
   * @param facts the versions and deadlines, which refer to the lines and so must be saved with
   *     them; null in a file from an earlier version
   */
  private record Saved(
      String format,
      int version,
      List<PersonLine> lines,
      Map<String, List<Integer>> tables,
      @Nullable List<Integer> listed,
      List<Work> works,
      List<Question> answers,
      @Nullable List<MixedUpResults.Entry> mixedUp,
      @Nullable List<PendingDates.Entry> pending,
      @Nullable JsonElement facts) {}

  private final KnownPeople known = new KnownPeople();
  private final SubmissionIndex works = new SubmissionIndex(known);
  private final MixedUpResults mixedUp = new MixedUpResults(known, works);
  public final PendingDates pending = new PendingDates(known);
  private @Nullable JsonElement savedFacts;

  /** The lines of the class list. */
  private List<Integer> last = List.of();

  /**
   * Loads a folder's list, or builds it from the files that an earlier version wrote there.
   *
   * @param labs each lab's results folder by its name in the list, in course order
   * @param sheets the most recent worksheets from the learning platforms
   * @throws CourseException if one of the staff's answers is invalid
   */
  public static CoursePeople in(
      ResultFolder results, Map<String, ResultFolder> labs, List<Worksheet> sheets)
      throws IOException {
    Path file = results.root().resolve(FILE);
    CoursePeople people =
        Files.isRegularFile(file) ? read(file) : PeopleMigration.in(results, labs, sheets);
    PeopleFile.read(results.root(), people.known.answers);
    return people;
  }

  private static CoursePeople read(Path file) throws IOException {
    Saved saved;
    try {
      saved = new Gson().fromJson(Files.readString(file), Saved.class);
    } catch (JsonParseException | CharacterCodingException e) {
      saved = null;
    }
    if (saved == null || !FORMAT.equals(saved.format)) {
      throw new CourseException(file + " is damaged; take it from a backup, or delete it");
    } else if (saved.version > VERSION) {
      throw new CourseException(file + " was written by a newer version; update Paxos Lab");
    }
    CoursePeople people = new CoursePeople();
    saved.lines.forEach(people.known::add);
    people.known.tables.putAll(saved.tables);
    people.known.answers.addAll(saved.answers);
    people.last = Objects.requireNonNullElse(saved.listed, List.of());
    people.savedFacts = saved.facts;
    saved.works.forEach(people.works::put);
    people.pending.entries.addAll(Objects.requireNonNullElse(saved.pending, List.of()));
    if (saved.mixedUp == null) {
      people.mixedUp.findIgnored();
    } else {
      people.mixedUp.entries.addAll(saved.mixedUp);
    }
    return people;
  }

  public Optional<JsonElement> savedFacts() {
    return Optional.ofNullable(savedFacts);
  }

  /**
   * Saves the list with the facts that refer to it, and writes the questions that the staff must
   * answer.
   */
  public void save(ResultFolder results, JsonElement facts) throws IOException {
    List<Question> open = questions();
    open.stream().filter(one -> !known.answers.contains(one)).forEach(known.answers::add);
    PeopleFile.write(results.root(), this, known.answers, open);
    Path file = results.root().resolve(FILE);
    List<Work> all = new ArrayList<>(works.all());
    all.sort(Comparator.comparing(Work::lab).thenComparing(Work::folder));
    Saved saved =
        new Saved(
            FORMAT,
            VERSION,
            known.lines,
            known.tables,
            last,
            all,
            known.answers,
            List.copyOf(mixedUp.entries),
            List.copyOf(pending.entries),
            facts);
    WholeFile.writeSafely(file, (new Gson().toJson(saved) + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Makes a roster the class list. A table of dates only adds its new students to the list. */
  public void list(RosterFile file) {
    List<Integer> rows = lines(file);
    List<Integer> classList = new ArrayList<>(file.mayBePartial() ? last : List.of());
    Set<Integer> listed = known.people(classList);
    Set<String> teams = works.namesWithListedAuthors();
    for (int row : rows) {
      PersonLine line = known.lines.get(row);
      boolean standsForTeam =
          file.mayBePartial() && !line.identifiesPerson() && teams.contains(line.folder());
      if (!standsForTeam && !listed.contains(personAt(row))) {
        classList.add(row);
      }
    }
    last = classList;
  }

  /** Adds a table; returns the line of each row. */
  public List<Integer> lines(RosterFile file) {
    return known.rows(known.table(file));
  }

  public int lineCount() {
    return known.lines.size();
  }

  /** The number of the person whom a line mentions. */
  public int personAt(int line) {
    return known.same().of(line);
  }

  public boolean isNamedInRoster(int line) {
    return known.isNamedInRoster(line);
  }

  /** Each person's rows in a table. A row that names only a submission is about all its authors. */
  public Map<Integer, List<Student>> rowsByPerson(String lab, RosterFile file) {
    Map<Integer, List<Student>> rows = new LinkedHashMap<>();
    List<Integer> lines = lines(file);
    for (int i = 0; i < lines.size(); i++) {
      Student row = file.rows().get(i).student();
      Set<Integer> authors =
          isNamedInRoster(lines.get(i)) ? Set.of() : works.by(lab, row.submission());
      for (int person : authors.isEmpty() ? Set.of(personAt(lines.get(i))) : authors) {
        rows.computeIfAbsent(person, key -> new ArrayList<>()).add(row);
      }
    }
    return rows;
  }

  /** Adds a roster in which several rows may be the same person. */
  void list(List<Student> rows) {
    last =
        rows.stream()
            .map(row -> known.add(PersonLine.row(new RosterEntry(row, List.of()), false)))
            .toList();
  }

  /** Adds rows from a table other than the roster; returns their person numbers. */
  public List<Integer> people(List<Student> rows) {
    return people(RosterFile.of(rows));
  }

  /** Adds a table; returns the person number of each row. */
  List<Integer> people(RosterFile file) {
    return lines(file).stream().map(known.same()::of).toList();
  }

  /** The people on the class list. */
  public Set<Integer> listed() {
    return known.people(last);
  }

  /**
   * Adds another folder's list.
   *
   * @param withResults true if its results were copied under their names
   * @return the index here of each of its lines
   */
  public List<Integer> add(CoursePeople other, boolean withResults) {
    KnownPeople.Added added = known.add(other.known);
    last = last.isEmpty() ? other.last.stream().map(added.lines()::get).toList() : last;
    works.add(other.works, added, withResults);
    other.pending.entries.forEach(
        entry -> pending.entries.add(entry.at(added.lines().get(entry.line()))));
    return added.lines();
  }

  /**
   * Takes each result that unrelated people share away from them; returns the names of those
   * results.
   */
  public Set<String> separateMixedUp(String lab) {
    return mixedUp.separate(lab);
  }

  /**
   * Updates the index from a lab's results. Those that are not {@code explained} by a version may
   * be new to it.
   */
  public void findResults(String lab, List<String> results, Set<String> explained) {
    works.found(lab, results, explained);
    mixedUp.forgetGraded(lab);
  }

  /**
   * Records who made a lab's submissions.
   *
   * @param handedIn the students as the download names them, at least one per submission
   * @param given the roster given with them, or null
   * @param chosen the submissions to prefer if their students submitted several
   */
  public void handedIn(
      String lab, List<Student> handedIn, @Nullable RosterFile given, Collection<String> chosen) {
    works.handedIn(lab, handedIn, given);
    chosen.forEach(folder -> works.choose(lab, folder));
  }

  /**
   * Records which of this run's submissions contain a lab. Call it for the labs in course order.
   */
  public void hold(String lab, Collection<String> submissions) {
    submissions.forEach(one -> works.lastLabs.put(one, lab));
  }

  /** The people who have ever had this name, email, login or id. */
  public Set<Integer> named(String text) {
    return known.named(text);
  }

  public SubmissionIndex works() {
    return works;
  }

  /**
   * The person number for a row of any table, or {@link Student#NOBODY}. The number is the same in
   * all tables and labs.
   */
  public int person(Student row) {
    return known.person(row);
  }

  /** A person's details according to the newest tables. */
  public Student student(int person) {
    return known.student(person);
  }

  /** Describes the two people in a question. If they were merged, it uses their earlier names. */
  List<String> describe(Question two) {
    boolean areOne = known.same().of(two.one()) == known.same().of(two.other());
    return Stream.of(two.one(), two.other())
        .map(
            line ->
                areOne
                    ? known.lines.get(line).completing(Student.of(""), true)
                    : student(known.same().of(line)))
        .map(one -> one.name().isEmpty() ? one.submission() : one.inFull())
        .toList();
  }

  /** The pairs who may be the same person, where at least one of the two has a submission. */
  List<Question> questions() {
    Set<Integer> busy = new HashSet<>();
    works.all().forEach(work -> busy.addAll(known.people(work.by())));
    return known.same().questions().stream()
        .filter(two -> busy.contains(two.one()) || busy.contains(two.other()))
        .toList();
  }

  /** The unanswered questions, formatted for the staff. */
  public List<String> open() {
    return questions().stream()
        .map(two -> String.join(": the same person as ", describe(two)) + "?")
        .toList();
  }

  /** Lists the submissions to regrade because their students were wrongly treated as one person. */
  public List<String> mixedUp() {
    List<String> lines = new ArrayList<>();
    for (MixedUpResults.Entry entry : mixedUp.entries) {
      String where = entry.folder() + (entry.lab().isEmpty() ? "" : ", lab " + entry.lab());
      mixedUp.waiting(entry).forEach(who -> lines.add(student(who).inFull() + ": " + where));
    }
    return lines;
  }

  /** True if the name refers to a mixed-up submission or one of its students. */
  public boolean isMixedUp(String lab, String name) {
    return mixedUp.entries.stream()
        .filter(entry -> entry.lab().equals(lab))
        .anyMatch(
            entry ->
                RosterColumn.caseless(entry.folder()).equals(RosterColumn.caseless(name))
                    || !Collections.disjoint(mixedUp.waiting(entry), named(name)));
  }

  /** The file with the questions for the staff. */
  public Path file(ResultFolder results) {
    return results.root().resolve(PeopleFile.NAME);
  }

  /** For each person whose identity is unclear, the reason. */
  public Map<Integer, String> doubts() {
    Map<Integer, Set<String>> others = new TreeMap<>();
    for (Question two : questions()) {
      add(others, two.one(), two.other());
      add(others, two.other(), two.one());
    }
    Map<Integer, String> doubts = new TreeMap<>();
    others.forEach((who, all) -> doubts.put(who, "may be " + String.join(" or ", all)));
    return doubts;
  }

  private void add(Map<Integer, Set<String>> others, int one, int other) {
    others.computeIfAbsent(one, o -> new LinkedHashSet<>()).add(student(other).inFull());
  }

  /**
   * The people on the class list, in its order, followed by these others and by anyone whose result
   * was mixed up.
   */
  public List<Student> students(Collection<Integer> others) {
    Set<Integer> all = new LinkedHashSet<>(listed());
    all.addAll(others);
    Map<Integer, String> doubts = doubts();
    for (MixedUpResults.Entry entry : mixedUp.entries) {
      for (int who : mixedUp.waiting(entry)) {
        all.add(who);
        doubts.putIfAbsent(who, entry.folder() + " must be graded again");
      }
    }
    return all.stream().map(who -> student(who).in(who, doubts.getOrDefault(who, ""))).toList();
  }
}
