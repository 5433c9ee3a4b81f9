package paxoslab.course.people;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseException;
import paxoslab.course.RosterColumn;
import paxoslab.course.Student;
import paxoslab.course.Submission;
import paxoslab.course.people.SamePerson.Question;
import paxoslab.course.people.SubmissionIndex.Work;
import paxoslab.course.results.ResultFolder;
import paxoslab.trace.WholeFile;

/**
 * The list of a course's people, the one place that decides who somebody is: each delivery and each
 * table is looked up in it. It lies in the folder of results.
 */
public final class CoursePeople {

  private static final String FILE = ".people.json";

  private static final String FORMAT = "paxoslab-people";
  private static final int VERSION = 1;

  /**
   * The content of the file.
   *
   * @param listed the lines of the table that was given last
   * @param mixedUp null in a list that an earlier lab wrote
   * @param pending likewise
   */
  private record Kept(
      String format,
      int version,
      List<PersonLine> lines,
      Map<String, List<Integer>> tables,
      @Nullable List<Integer> listed,
      List<Work> works,
      List<Question> answers,
      @Nullable List<MixedUpResults.Entry> mixedUp,
      @Nullable List<PendingDates.Entry> pending) {}

  private final KnownPeople known = new KnownPeople();
  private final SubmissionIndex works = new SubmissionIndex(known);
  private final MixedUpResults mixedUp = new MixedUpResults(known, works);
  final PendingDates pending = new PendingDates(known);

  /** The lines of the table that was given last. */
  private List<Integer> last = List.of();

  /**
   * Opens the list of a folder, or makes it from what an earlier lab has written there.
   *
   * @param labs the folder of each lab by its name in the list, in the course's order
   * @param sheets the platforms' tables that were given last
   * @throws CourseException if an answer of the staff can't be read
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
    Kept kept;
    try {
      kept = new Gson().fromJson(Files.readString(file), Kept.class);
    } catch (JsonParseException e) {
      kept = null;
    }
    if (kept == null || !FORMAT.equals(kept.format)) {
      throw new CourseException(file + " is damaged; take it from a backup, or delete it");
    } else if (kept.version > VERSION) {
      throw new CourseException(file + " was written by a newer version; update Paxos Lab");
    }
    CoursePeople people = new CoursePeople();
    kept.lines.forEach(people.known::add);
    people.known.tables.putAll(kept.tables);
    people.known.answers.addAll(kept.answers);
    people.last = Objects.requireNonNullElse(kept.listed, List.of());
    kept.works.forEach(people.works::put);
    people.pending.entries.addAll(Objects.requireNonNullElse(kept.pending, List.of()));
    if (kept.mixedUp == null) {
      people.mixedUp.findIgnored();
    } else {
      people.mixedUp.entries.addAll(kept.mixedUp);
    }
    return people;
  }

  /** Keeps the list, and writes down what the staff must answer. */
  public void keep(ResultFolder results) throws IOException {
    List<Question> open = questions();
    open.stream().filter(one -> !known.answers.contains(one)).forEach(known.answers::add);
    PeopleFile.write(results.root(), this, known.answers, open);
    Path file = results.root().resolve(FILE);
    List<Work> all = new ArrayList<>(works.all());
    all.sort(Comparator.comparing(Work::lab).thenComparing(Work::folder));
    Kept kept =
        new Kept(
            FORMAT,
            VERSION,
            known.lines,
            known.tables,
            last,
            all,
            known.answers,
            List.copyOf(mixedUp.entries),
            List.copyOf(pending.entries));
    WholeFile.writeSafely(file, (new Gson().toJson(kept) + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Adds the table that was given for a run: its people are the course's, in its order. */
  public void list(RosterFile file) {
    last = known.rows(known.table(file));
  }

  /** The same for rows of which several may be one person's. */
  void list(List<Student> rows) {
    last =
        rows.stream()
            .map(row -> known.add(PersonLine.row(new RosterEntry(row, List.of()), false)))
            .toList();
  }

  /** Adds rows from some other table; returns their people. */
  public List<Integer> people(List<Student> rows) {
    return people(RosterFile.of(rows));
  }

  /** Adds a table; returns its people, in its order. */
  List<Integer> people(RosterFile file) {
    return known.rows(known.table(file)).stream().map(known.same()::of).toList();
  }

  /** The people of the table that was given last. */
  Set<Integer> listed() {
    return known.people(last);
  }

  /** Adds another folder's list, as when results of several machines are merged. */
  public void add(CoursePeople other) {
    KnownPeople.Added added = known.add(other.known);
    last = last.isEmpty() ? other.last.stream().map(added.lines()::get).toList() : last;
    works.add(other.works, added);
    other.pending.entries.forEach(
        entry -> pending.entries.add(entry.at(added.lines().get(entry.line()))));
  }

  /**
   * Remembers the dates in this run's table for students whose submission may come later. Call it
   * once the results have their dates, so that an interrupted run uses up none.
   *
   * @param labs the students of each lab in this run, and the roster that was written for them
   */
  public void keepDates(ResultFolder results, Map<LabStudents, Roster> labs) throws IOException {
    labs.keySet().stream()
        .flatMap(lab -> Stream.ofNullable(lab.table))
        .findFirst()
        .ifPresent(pending::add);
    Map<Integer, List<Student>> delivered = new TreeMap<>();
    for (LabStudents lab : labs.keySet()) {
      lab.download.forEach(
          (who, its) -> delivered.computeIfAbsent(who, w -> new ArrayList<>()).addAll(its));
    }
    delivered.forEach(pending::arrived);
    labs.values().forEach(roster -> roster.students().forEach(pending::graded));
    keep(results);
  }

  /**
   * Looks up who handed in the submissions of a lab.
   *
   * @param results the lab's folder, in which the staff may have added or deleted results
   * @param handedIn the students as the download names them, one at least for each submission
   * @param given the table that was given with them; null if there is none
   * @param chosen submissions that count, should their students have handed in several
   */
  public void handedIn(
      String lab,
      ResultFolder results,
      List<Student> handedIn,
      @Nullable RosterFile given,
      Collection<String> chosen)
      throws IOException {
    mixedUp.separate(lab, results);
    works.found(lab, results.names());
    mixedUp.forgetGraded(lab);
    works.handedIn(lab, handedIn, given);
    chosen.forEach(folder -> works.choose(lab, folder));
  }

  /** Notes the submissions of this run that hold a lab; call it in the order of the labs. */
  public void hold(String lab, List<Submission> submissions) {
    submissions.forEach(one -> works.lastLabs.put(one.name(), lab));
  }

  /** The people who have ever had this name, address, login or number. */
  public Set<Integer> named(String text) {
    return known.named(text);
  }

  public SubmissionIndex works() {
    return works;
  }

  /**
   * Submissions by the names of their results: a new one takes the place of an earlier one by the
   * same people.
   */
  public List<Submission> placed(String lab, List<Submission> submissions) {
    Map<Integer, Set<String>> earlier = works.results(lab);
    Set<String> taken = new HashSet<>();
    submissions.forEach(one -> taken.add(works.place(lab, one.name())));
    List<Submission> placed = new ArrayList<>();
    for (Submission one : submissions) {
      Set<String> its = new TreeSet<>();
      works.by(lab, one.name()).forEach(who -> its.addAll(earlier.getOrDefault(who, Set.of())));
      String own = works.place(lab, one.name());
      boolean isFree = its.size() == 1 && taken.add(its.iterator().next());
      String result = !own.isEmpty() ? own : isFree ? its.iterator().next() : one.name();
      works.place(lab, one.name(), result);
      placed.add(new Submission(result, one.path()));
    }
    return placed;
  }

  /** The name that a submission's result has, or else an empty text. */
  public String place(String lab, String folder) {
    return works.place(lab, folder);
  }

  /**
   * The person of a row in any table, or {@link #Student.NOBODY}. The number is the same in all
   * tables and labs.
   */
  public int person(Student row) {
    return known.person(row);
  }

  /** What the newest tables say of a person. */
  Student student(int person) {
    return known.student(person);
  }

  /** The two people of a question; once they are one, as they were called before. */
  List<String> inWords(Question two) {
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

  /** The pairs of people who may be one, and of whom one at least has handed in something. */
  List<Question> questions() {
    Set<Integer> busy = new HashSet<>();
    works.all().forEach(work -> busy.addAll(known.people(work.by())));
    return known.same().questions().stream()
        .filter(two -> busy.contains(two.one()) || busy.contains(two.other()))
        .toList();
  }

  /** The open questions in words. */
  public List<String> open() {
    return questions().stream()
        .map(two -> String.join(": the same person as ", inWords(two)) + "?")
        .toList();
  }

  /** The students who have several submissions for a lab in one download, with their names. */
  public List<String> twice() {
    Set<String> lines = new TreeSet<>();
    for (String lab : works.all().stream().map(Work::lab).distinct().toList()) {
      works
          .rivals(lab)
          .forEach(
              (who, its) -> lines.add(student(who).inFull() + ": " + String.join(" or ", its)));
    }
    return List.copyOf(lines);
  }

  /** The submissions to grade again because their students were taken for one person. */
  public List<String> mixedUp() {
    List<String> lines = new ArrayList<>();
    for (MixedUpResults.Entry entry : mixedUp.entries) {
      String where = entry.folder() + (entry.lab().isEmpty() ? "" : ", lab " + entry.lab());
      mixedUp.waiting(entry).forEach(who -> lines.add(student(who).inFull() + ": " + where));
    }
    return lines;
  }

  /** True if a name means one of these submissions, or its student. */
  public boolean isMixedUp(String lab, String name) {
    return mixedUp.entries.stream()
        .filter(entry -> entry.lab().equals(lab))
        .anyMatch(
            entry ->
                RosterColumn.caseless(entry.folder()).equals(RosterColumn.caseless(name))
                    || !Collections.disjoint(mixedUp.waiting(entry), named(name)));
  }

  /** The file with the questions. */
  public Path file(ResultFolder results) {
    return results.root().resolve(PeopleFile.NAME);
  }

  /** Why it isn't clear who somebody is, by person. */
  Map<Integer, String> doubts() {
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

  /** The people of the last table, in its order, and then some others. */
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
