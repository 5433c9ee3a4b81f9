package paxoslab.course.people;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseException;
import paxoslab.course.Hold;
import paxoslab.course.Student;
import paxoslab.course.StudentDetails;
import paxoslab.course.people.PersonGrouping.Question;
import paxoslab.course.people.SubmissionIndex.LabSubmission;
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
 * {@code people.csv}, which the staff answer with yes or no. The work is delegated to {@link
 * KnownPeople} (who is who), {@link SubmissionIndex} (who submitted what) and {@link
 * MixedUpResults}.
 */
public final class CoursePeople {

  public static final String FILE = ".people.json";

  private static final String FORMAT = "paxoslab-people";
  private static final int VERSION = 4;

  /**
   * The content of the JSON file.
   *
   * @param lines all mentions
   * @param tables the mentions in each table or download
   * @param listed the class list
   * @param works the submissions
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
      @Nullable JsonElement facts) {}

  private final KnownPeople known = new KnownPeople();
  private final SubmissionIndex submissions = new SubmissionIndex(known);

  /** Submissions that need regrading because two students were once treated as one person. */
  private final MixedUpResults mixedUp = new MixedUpResults(known, submissions);

  /**
   * The students' submitted versions and deadlines, as JSON that {@code CourseFacts} interprets.
   * They refer to mentions, so they are saved in the same file.
   */
  private @Nullable JsonElement savedFacts;

  /** The students on the current roster, as mentions in the roster's order. */
  private List<Integer> classList = List.of();

  /** True once a roster has listed the whole class. */
  private boolean hasClassList;

  /**
   * Loads a folder's list, which is empty if it has none, and the staff's answers.
   *
   * @throws CourseException if one of the staff's answers is invalid
   */
  public static CoursePeople load(ResultFolder results) throws IOException {
    Path file = results.fileToRead(FILE);
    CoursePeople people = Files.isRegularFile(file) ? read(file) : new CoursePeople();
    PeopleFile.read(results.root(), people.known.questions);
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
    return of(saved);
  }

  /** Reads the content of a saved list. */
  public static CoursePeople of(JsonObject saved) {
    return of(new Gson().fromJson(saved, Saved.class));
  }

  private static CoursePeople of(Saved saved) {
    CoursePeople people = new CoursePeople();
    saved.lines.forEach(people.known::add);
    people.known.tables.putAll(saved.tables);
    people.known.questions.addAll(saved.answers);
    people.classList = saved.listed;
    people.savedFacts = saved.facts;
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
    unanswered.stream()
        .filter(question -> !known.questions.contains(question))
        .forEach(known.questions::add);
    PeopleFile.write(results.root(), this, known.questions, unanswered);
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
            known.mentions,
            known.tables,
            classList,
            sortedSubmissions,
            known.questions,
            List.copyOf(mixedUp.entries),
            hasClassList,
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
    Set<Integer> alreadyListed = known.people(updated);
    rows.stream().filter(row -> !alreadyListed.contains(personOf(row))).forEach(updated::add);
    classList = updated;
    hasClassList |= replaces && rows.stream().anyMatch(this::identifiesPerson);
  }

  public boolean hasClassList() {
    return hasClassList;
  }

  /** Reads a name in a table of dates as the id, login or email that it is. */
  public RosterFile withNamesAsIdentifiers(RosterFile table) {
    return table.withRows(known::withNameAsIdentifier);
  }

  public Set<String> groupNames() {
    return PersonMention.groupNames(known.mentions);
  }

  /** The groups in all rosters. */
  public GroupIndex<String> groups() {
    return known.groups();
  }

  /** What the earlier rosters and some new ones know of the uploaders in a Canvas download. */
  public CanvasUploaders canvasUploaders(List<RosterFile> rosters) {
    List<PersonMention> rows = new ArrayList<>(known.mentions);
    rows.removeIf(mention -> !mention.isRow());
    for (RosterFile roster : rosters) {
      roster.rows().forEach(row -> rows.add(PersonMention.fromRow(row, roster.source())));
    }
    return new CanvasUploaders(rows);
  }

  /** The groups among a lab's submissions from Canvas. */
  public CanvasGroups canvasGroups(String lab) {
    return new CanvasGroups(known, submissions, lab);
  }

  /** Adds a table unless it is known; returns the mention in each row that is about a student. */
  public List<Integer> addTable(RosterFile file) {
    return known.rows(known.addTable(file));
  }

  public int mentionCount() {
    return known.mentions.size();
  }

  /** The person to whom a mention refers. */
  public int personOf(int mention) {
    return known.grouping().personOf(mention);
  }

  /** False for a mention that has only the name of a submission. */
  public boolean identifiesPerson(int mention) {
    return known.mentions.get(mention).identifiesPerson();
  }

  /** True if a submission's author is known only from a row that was given for another lab. */
  public boolean isTakenFromLab(int author, String otherLab) {
    String submission = known.mentions.get(author).submission();
    return submissions.authorMentions(otherLab, submission).stream()
            .anyMatch(known::isNamedInRoster)
        && known.isLinkedOnlyByTable(author);
  }

  public Set<Integer> unidentifiedMentions() {
    return known.unidentifiedMentions();
  }

  /** Replaces the class list with rows of which several may be the same person. */
  public void replaceClassList(List<Student> rows) {
    classList =
        rows.stream()
            .map(
                row ->
                    known.add(
                        PersonMention.fromRow(
                            new RosterEntry(row, List.of()), RosterFile.Source.STAFF)))
            .toList();
  }

  /** Adds rows from a table other than the roster; returns their person numbers. */
  public List<Integer> addPeople(List<Student> rows) {
    return addPeople(RosterFile.of(rows));
  }

  /** Adds a table; returns the person number of each row. */
  List<Integer> addPeople(RosterFile file) {
    return addTable(file).stream().map(known.grouping()::personOf).toList();
  }

  /** The people on the class list. */
  public Set<Integer> peopleOnClassList() {
    return known.people(classList);
  }

  /**
   * Merges another results folder's list into this one.
   *
   * @return for each of the other list's mentions, its index in this list
   */
  public List<Integer> merge(CoursePeople other, SubmissionIndex.MergeMode mode) {
    KnownPeople.Renumbering added = known.merge(other.known);
    if (classList.isEmpty()) {
      classList = other.classList.stream().map(added.mentions()::get).toList();
    }
    submissions.merge(other.submissions, added, mode);
    hasClassList |= other.hasClassList;
    return added.mentions();
  }

  /**
   * Finds the results that are assigned to several unrelated people, who were once treated as one
   * person. Unassigns them, marks the submissions for regrading, and returns the results' names.
   */
  public Set<String> separateMixedUp(String lab) {
    return mixedUp.separate(lab);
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

  /** The people who share an id, login or email with one of these mentions. */
  public Set<Integer> peopleSharingIdentifier(Collection<Integer> mentions) {
    return known.peopleSharingIdentifier(mentions);
  }

  /** The people who have ever had this name, email, login or id. */
  public Set<Integer> findByNameOrId(String text) {
    return known.findByNameOrId(text);
  }

  public SubmissionIndex submissions() {
    return submissions;
  }

  /**
   * The person number for a row of any table, or {@link Student#NOBODY}. The number is the same in
   * all tables and labs.
   */
  public int findPerson(StudentDetails row) {
    return known.findPerson(row);
  }

  /** A person's details according to the newest tables. */
  public Student student(int person) {
    return known.student(person);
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
          areMerged ? known.mentions.get(mention).toStudent() : student(personOf(mention));
      names.add(student.name().isEmpty() ? student.submission() : student.distinguishingName());
    }
    return names;
  }

  /** The pairs who may be the same person, where at least one of the two has a submission. */
  List<Question> openQuestions() {
    Set<Integer> authors = new HashSet<>();
    submissions.all().forEach(submission -> authors.addAll(known.people(submission.authors())));
    return known.grouping().questions().stream()
        .filter(
            question -> authors.contains(question.first()) || authors.contains(question.second()))
        .toList();
  }

  /**
   * By person, the holds of those whose submissions must be graded again, because they were once
   * taken for one person.
   */
  public Map<Integer, Hold> mixedUp(String lab) {
    return mixedUp.holds(lab);
  }

  /** True if the name refers to a mixed-up submission or one of its students. */
  public boolean isMixedUp(String lab, String name) {
    return mixedUp.includes(lab, name);
  }

  /** The file with the questions for the staff. */
  public Path questionsFile(ResultFolder results) {
    return results.root().resolve(PeopleFile.NAME);
  }

  /** The hold of each person in an unanswered question. */
  public Map<Integer, List<Hold>> doubts() {
    Map<Integer, Set<String>> possibleMatches = new TreeMap<>();
    for (Question question : openQuestions()) {
      addMatch(possibleMatches, question.first(), question.second());
      addMatch(possibleMatches, question.second(), question.first());
    }
    Map<Integer, List<Hold>> doubts = new TreeMap<>();
    possibleMatches.forEach(
        (person, names) ->
            doubts.put(
                person,
                List.of(
                    new Hold(
                        Hold.Reason.MAYBE_SAME_PERSON, "may be " + String.join(" or ", names)))));
    return doubts;
  }

  private void addMatch(Map<Integer, Set<String>> possibleMatches, int person, int match) {
    possibleMatches
        .computeIfAbsent(person, key -> new LinkedHashSet<>())
        .add(student(match).distinguishingName());
  }

  /** The people on the class list, in its order, followed by these others. */
  public List<Student> students(Collection<Integer> others) {
    Set<Integer> people = new LinkedHashSet<>(peopleOnClassList());
    people.addAll(others);
    Map<Integer, List<Hold>> doubts = doubts();
    return people.stream()
        .map(
            person ->
                student(person)
                    .withPerson(person)
                    .withHolds(doubts.getOrDefault(person, List.of())))
        .toList();
  }
}
