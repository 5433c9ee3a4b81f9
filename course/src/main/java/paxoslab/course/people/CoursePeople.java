package paxoslab.course.people;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseException;
import paxoslab.course.Hold;
import paxoslab.course.RosterColumn;
import paxoslab.course.Student;
import paxoslab.course.people.PersonGrouping.Question;
import paxoslab.course.people.SubmissionIndex.LabSubmission;
import paxoslab.course.results.JsonRecord;
import paxoslab.course.results.ResultFolder;
import paxoslab.util.files.WholeFile;

/**
 * The course's list of people, saved as {@code .people.json} in the results folder. It recognizes
 * the same student across rosters, learning platforms' downloads and labs, although names, emails
 * and ids may differ between them.
 *
 * <p>Each mention of a student, in a table row or in a submission's name, is stored as a {@link
 * PersonMention}. The methods here use two kinds of numbers:
 *
 * <ul>
 *   <li>A <i>mention</i> is an index into the list of all mentions. It never changes.
 *   <li>A <i>person</i> is the index of the first mention of that person. It can change when new
 *       information shows that two people are the same.
 * </ul>
 *
 * <p>If it is unclear whether two people are the same, this class writes a <i>question</i> into
 * {@code people.csv}, which the staff answer with yes or no. To the {@link KnownPeople} (who is
 * who), it adds the class list, the {@link SubmissionIndex} (who submitted what) and the {@link
 * MixedUpResults}.
 */
public final class CoursePeople extends KnownPeople {

  public static final String FILE = ".people.json";

  private static final String FORMAT = "paxoslab-people";
  private static final int VERSION = 5;

  /**
   * The content of the JSON file.
   *
   * @param lines all mentions
   * @param tables the mentions in each table or download
   * @param listed the class list
   * @param works the submissions
   * @param assignments null, like {@code given}, in a list that the migration has yet to convert
   */
  private record Saved(
      String format,
      int version,
      List<PersonMention> lines,
      Map<String, List<Integer>> tables,
      List<Integer> listed,
      List<LabSubmission> works,
      List<Question> answers,
      List<MixedUpResults.Entry> mixedUp,
      boolean hasClassList,
      @Nullable LabAssignments assignments,
      @Nullable List<GivenTables.Cell> given,
      @Nullable JsonElement facts) {}

  private final SubmissionIndex submissions = new SubmissionIndex(this);

  /** Submissions that need regrading because two students were once treated as one person. */
  private final MixedUpResults mixedUp = new MixedUpResults(this, submissions);

  /**
   * The students' submitted versions and deadlines, as JSON that {@code CourseFacts} interprets.
   * They refer to mentions, so they are saved in the same file.
   */
  private @Nullable JsonElement savedFacts;

  /** The students on the current roster, as mentions in the roster's order. */
  private List<Integer> classList = List.of();

  private LabAssignments assignments = new LabAssignments();
  private final GivenTables givenTables = new GivenTables();

  /** True once a roster has listed the whole class. */
  private boolean hasClassList;

  /**
   * Loads a folder's list, which is empty if it has none, and the staff's answers.
   *
   * @throws CourseException if one of the staff's answers is invalid
   */
  public static CoursePeople load(ResultFolder results) throws IOException {
    Path file = results.fileToRead(FILE);
    Optional<Saved> saved =
        new JsonRecord<>(results, FILE, Saved.class).read(list -> FORMAT.equals(list.format));
    if (saved.isEmpty() && Files.isRegularFile(file)) {
      throw new CourseException(file + " is damaged; take it from a backup, or delete it");
    } else if (saved.isPresent() && saved.get().version > VERSION) {
      throw new CourseException(file + " was written by a newer version; update Paxos Lab");
    }
    CoursePeople people = saved.map(CoursePeople::of).orElseGet(CoursePeople::new);
    people.givenTables.locateIn(results.root());
    PeopleFile.read(results.fileToRead(PeopleFile.NAME), people.questions);
    return people;
  }

  /** Reads the content of a saved list. */
  public static CoursePeople of(JsonObject saved) {
    return of(new Gson().fromJson(saved, Saved.class));
  }

  private static CoursePeople of(Saved saved) {
    CoursePeople people = new CoursePeople();
    saved.lines.forEach(people::add);
    people.tables.putAll(saved.tables);
    people.questions.addAll(saved.answers);
    people.classList = saved.listed;
    people.savedFacts = saved.facts;
    Stream.ofNullable(saved.given).flatMap(List::stream).forEach(people.givenTables::addIfAbsent);
    people.assignments = Objects.requireNonNullElse(saved.assignments, people.assignments);
    saved.works.forEach(people.submissions::put);
    people.hasClassList = saved.hasClassList;
    people.mixedUp.entries.addAll(saved.mixedUp);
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
    List<Question> unanswered = openQuestions();
    unanswered.stream().filter(question -> !questions.contains(question)).forEach(questions::add);
    PeopleFile.write(results.root(), this, unanswered);
    WholeFile.writeDurably(results.root().resolve(FILE), toJson(facts));
  }

  /** The content of the list's file. */
  public byte[] toJson(@Nullable JsonElement facts) {
    List<LabSubmission> sortedSubmissions = new ArrayList<>(submissions.all());
    sortedSubmissions.sort(
        Comparator.comparing(LabSubmission::lab).thenComparing(LabSubmission::name));
    Saved saved =
        new Saved(
            FORMAT,
            VERSION,
            mentions,
            tables,
            classList,
            sortedSubmissions,
            questions,
            List.copyOf(mixedUp.entries),
            hasClassList,
            assignments,
            givenTables.all(),
            facts);
    return (new Gson().toJson(saved) + "\n").getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Adds a roster's students to the class list.
   *
   * @param mayReplace true if they replace the list, unless it is a table of dates, which may list
   *     only some students
   */
  public void updateClassList(RosterFile file, boolean mayReplace) {
    List<Integer> rows = addTable(file);
    boolean replaces = mayReplace && !file.mayBePartial();
    List<Integer> updated = new ArrayList<>(replaces ? List.of() : classList);
    Set<Integer> alreadyListed = peopleOf(updated);
    rows.stream().filter(row -> !alreadyListed.contains(personOf(row))).forEach(updated::add);
    classList = updated;
    hasClassList |= replaces && rows.stream().anyMatch(this::identifiesPerson);
  }

  public GivenTables givenTables() {
    return givenTables;
  }

  public LabAssignments assignments() {
    return assignments;
  }

  public boolean hasClassList() {
    return hasClassList;
  }

  /** All possible group names in the rosters, as a set that ignores letter case. */
  public Set<String> groupNames() {
    Set<String> names = new TreeSet<>(Comparator.comparing(RosterColumn::foldCase));
    mentions.forEach(mention -> names.addAll(mention.groups()));
    return names;
  }

  /** What the earlier rosters and some new ones know of the uploaders in a Canvas download. */
  public CanvasUploaders canvasUploaders(List<RosterFile> rosters) {
    List<PersonMention> rows = new ArrayList<>(mentions);
    rows.removeIf(mention -> !mention.isRow());
    for (RosterFile roster : rosters) {
      roster.rows().forEach(row -> rows.add(PersonMention.fromRow(row, roster)));
    }
    return new CanvasUploaders(rows);
  }

  /** True if a submission's author is known only from a row that was given for another lab. */
  public boolean isTakenFromLab(int author, String otherLab) {
    String submission = mentions.get(author).submission();
    return submissions.authorMentions(otherLab, submission).stream().anyMatch(this::isNamedInRoster)
        && isLinkedOnlyByTable(author);
  }

  /** Replaces the class list with rows of which several may be the same person. */
  public void replaceClassList(List<Student> rows) {
    RosterFile table = RosterFile.of(rows);
    classList = table.rows().stream().map(row -> add(PersonMention.fromRow(row, table))).toList();
  }

  /** Adds rows from a table other than the roster; returns their person numbers. */
  public List<Integer> addPeople(List<Student> rows) {
    return addTable(RosterFile.of(rows)).stream().map(this::personOf).toList();
  }

  /** The people on the class list. */
  public Set<Integer> peopleOnClassList() {
    return peopleOf(classList);
  }

  /**
   * Merges another results folder's list into this one.
   *
   * @return for each of the other list's mentions, its index in this list
   */
  public List<Integer> merge(CoursePeople other, SubmissionIndex.MergeMode mode) {
    Renumbering added = merge(other);
    if (classList.isEmpty()) {
      classList = other.classList.stream().map(added.mentions()::get).toList();
    }
    submissions.merge(other.submissions, added, mode);
    hasClassList |= other.hasClassList;
    return added.mentions();
  }

  /**
   * Updates the submissions from a lab's results folder, where the staff may have added or deleted
   * results.
   *
   * @param results the names of all results in the folder
   * @param accountedFor those for which the caller already knows the submission
   */
  public void syncWithResults(String lab, List<String> results, Set<String> accountedFor) {
    submissions.syncWithResults(lab, results, accountedFor);
    mixedUp.forgetGraded(lab);
  }

  public SubmissionIndex submissions() {
    return submissions;
  }

  /**
   * Names the two people in a question. If they have since been merged, each is named as originally
   * mentioned.
   */
  List<String> describe(Question question) {
    boolean areMerged = personOf(question.first()) == personOf(question.second());
    List<String> names = new ArrayList<>();
    for (int mention : List.of(question.first(), question.second())) {
      Student student =
          areMerged
              ? mentions.get(mention).mergeInto(Student.of(""), /* replacesName= */ true)
              : student(personOf(mention));
      names.add(student.name().isEmpty() ? student.submission() : student.distinguishingName());
    }
    return names;
  }

  /** The pairs who may be the same person, where at least one of the two has a submission. */
  List<Question> openQuestions() {
    Set<Integer> authors = new HashSet<>();
    submissions.all().forEach(submission -> authors.addAll(peopleOf(submission.authors())));
    return grouping().questions().stream()
        .filter(
            question -> authors.contains(question.first()) || authors.contains(question.second()))
        .toList();
  }

  public MixedUpResults mixedUp() {
    return mixedUp;
  }

  /** The file with the questions for the staff. */
  public Path questionsFile(ResultFolder results) {
    return results.root().resolve(PeopleFile.NAME);
  }

  /** The hold of each person in an unanswered question. */
  public Map<Integer, List<Hold>> doubts() {
    Map<Integer, Set<Integer>> matches = new HashMap<>();
    for (Question question : openQuestions()) {
      matches.computeIfAbsent(question.first(), _ -> new LinkedHashSet<>()).add(question.second());
      matches.computeIfAbsent(question.second(), _ -> new LinkedHashSet<>()).add(question.first());
    }
    Map<Integer, List<Hold>> doubts = new TreeMap<>();
    matches.forEach((person, others) -> doubts.put(person, List.of(mayBeOneOf(others))));
    return doubts;
  }

  private Hold mayBeOneOf(Set<Integer> people) {
    List<String> names =
        people.stream().map(person -> student(person).distinguishingName()).distinct().toList();
    return new Hold(Hold.Reason.MAYBE_SAME_PERSON, "may be " + String.join(" or ", names));
  }

  /** The people on the class list, in its order, followed by these others. */
  public List<Student> students(Collection<Integer> others) {
    Set<Integer> people = new LinkedHashSet<>(peopleOnClassList());
    people.addAll(others);
    Map<Integer, List<Hold>> doubts = doubts();
    return people.stream()
        .map(person -> student(person).withHolds(doubts.getOrDefault(person, List.of())))
        .toList();
  }
}
