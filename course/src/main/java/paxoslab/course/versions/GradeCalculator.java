package paxoslab.course.versions;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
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
import java.util.function.Predicate;
import java.util.stream.Collectors;
import paxoslab.course.Hold;
import paxoslab.course.Student;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.Roster;
import paxoslab.course.people.SubmissionIndex;
import paxoslab.course.results.GradeResult;
import paxoslab.course.scores.Grade;
import paxoslab.course.scores.PointChange;
import paxoslab.course.versions.VersionChoice.Chosen;
import paxoslab.intake.Intake;

/**
 * Computes all grades from the recorded {@link CourseFacts}, the test results and the staff's
 * manual point changes. It reads no file and no clock, and changes nothing, so the same facts
 * always give the same grades.
 *
 * <p>A student may have submitted several versions of a lab, of which one <i>counts</i> for the
 * grade. For each lab, in course order, an instance
 *
 * <ol>
 *   <li>has a {@link VersionChoice} pick the version that counts for each student;
 *   <li>gives each counting result a unique folder name;
 *   <li>applies late penalties and manual changes.
 * </ol>
 *
 * <p>Two differently named submissions by one student in the same download are <i>rivals</i>. Both
 * count, and the grade stays on hold, until the staff prefer one. A <i>draft</i> is code for this
 * lab that came with a submission for an earlier lab.
 */
public final class GradeCalculator {
  private final CourseFacts facts;
  private final CoursePeople people;
  private final String lab;
  private final LabResults results;

  /** By person number: first the class list, then everybody else who has a version. */
  private final Map<Integer, VersionChoice> choices = new LinkedHashMap<>();

  /** By person: the version that counts, or several while the staff must still choose one. */
  private final Map<Integer, List<Chosen>> counting = new LinkedHashMap<>();

  /** The name under which each counting result is stored and shown. */
  private final Map<SubmissionId, String> resultNames = new LinkedHashMap<>();

  /** See {@link LabOutcome#groupResubmissions}. */
  private Map<Integer, String> groupResubmissions = Map.of();

  private GradeCalculator(CourseFacts facts, String lab, LabResults results) {
    this.facts = facts;
    this.people = facts.people;
    this.lab = lab;
    this.results = results;
  }

  /**
   * The outcome of each lab. All maps are by lab.
   *
   * @throws paxoslab.course.CourseException if a manual change names nobody, or several people
   */
  public static Map<String, LabOutcome> calculate(
      CourseFacts facts,
      Map<String, LabResults> results,
      Map<String, List<PointChange.Row>> changes) {
    Map<String, LabOutcome> outcomes = new LinkedHashMap<>();
    Map<Integer, Map<String, VersionChoice>> choicesByPerson = new HashMap<>();
    for (String lab : facts.schedule.labs()) {
      GradeCalculator calculator =
          new GradeCalculator(facts, lab, results.getOrDefault(lab, LabResults.NONE));
      calculator.chooseVersions(choicesByPerson);
      calculator.nameResults();
      outcomes.put(lab, calculator.outcome(changes.getOrDefault(lab, List.of())));
    }
    return outcomes;
  }

  /**
   * Fills {@link #choices} and {@link #counting}.
   *
   * @param choicesByPerson each person's choices by lab. Those for earlier labs affect this one's,
   *     which is added
   */
  private void chooseVersions(Map<Integer, Map<String, VersionChoice>> choicesByPerson) {
    Map<Integer, List<SubmittedVersion>> versionsByPerson = facts.lab(lab).versionsByPerson(people);
    Map<Integer, List<PersonalDeadline>> deadlines =
        facts.lab(lab).deadlines().stream()
            .collect(Collectors.groupingBy(deadline -> people.personOf(deadline.student())));
    Map<Integer, List<Hold>> doubts = people.doubts();
    Set<Integer> everybody = new LinkedHashSet<>(people.peopleOnClassList());
    everybody.addAll(versionsByPerson.keySet());
    for (int person : everybody) {
      Student student =
          people
              .student(person)
              .withPerson(person)
              .withHolds(doubts.getOrDefault(person, List.of()));
      Map<String, VersionChoice> byLab =
          choicesByPerson.computeIfAbsent(person, key -> new HashMap<>());
      VersionChoice choice =
          new VersionChoice(
              facts.schedule,
              lab,
              student,
              deadlines.getOrDefault(person, List.of()),
              Map.copyOf(byLab));
      List<SubmittedVersion> versions = versionsByPerson.getOrDefault(person, List.of());
      for (SubmittedVersion version : facts.schedule.oldestFirst(versions, lab)) {
        if (version.isActive() && !hasPreferredRival(version, versions)) {
          choice.consider(version, results.results().get(version.files));
        } else if (version.state != SubmittedVersion.State.REMOVED) {
          choice.verdicts.put(version, VersionVerdict.SET_ASIDE);
        }
      }
      byLab.put(lab, choice);
      choices.put(person, choice);
      choice.chosen().ifPresent(chosen -> counting.put(person, countWithRivals(chosen, choice)));
    }
    groupResubmissions =
        GroupResubmissions.find(counting.values(), people.canvasGroups(lab), facts.schedule, lab);
  }

  private boolean areRivals(SubmittedVersion version, SubmittedVersion other) {
    return !Collections.disjoint(version.downloads, other.downloads)
        && people.submissions().areInOneDownload(lab, version.files.name(), other.files.name());
  }

  /** True if the staff have preferred one of the version's rivals to it. */
  private boolean hasPreferredRival(SubmittedVersion version, List<SubmittedVersion> versions) {
    return !people.submissions().isChosen(lab, version.files.name())
        && versions.stream()
            .anyMatch(
                other ->
                    other.isActive()
                        && areRivals(version, other)
                        && people.submissions().isChosen(lab, other.files.name()));
  }

  /**
   * Returns the picked version plus the newest version of each rival that has a result, and changes
   * those rivals' verdicts so that they count too.
   */
  private List<Chosen> countWithRivals(Chosen chosen, VersionChoice choice) {
    Map<String, SubmittedVersion> rivals = new TreeMap<>();
    choice.verdicts.forEach(
        (version, verdict) -> {
          boolean isLosingDraft =
              verdict == VersionVerdict.NOT_BETTER && facts.schedule.isDraft(version, lab);
          if (verdict != VersionVerdict.SET_ASIDE
              && !isLosingDraft
              && areRivals(chosen.version(), version)) {
            rivals.put(version.files.name(), version);
          }
        });
    List<Chosen> candidates = new ArrayList<>(List.of(chosen));
    for (SubmittedVersion rival : rivals.values()) {
      GradeResult result = results.results().get(rival.files);
      choice.verdicts.put(rival, result == null ? VersionVerdict.UNGRADED : VersionVerdict.COUNTS);
      if (result != null) {
        candidates.add(new Chosen(rival, result, choice.withDatesOf(rival)));
      }
    }
    return candidates;
  }

  /** A result keeps its name, and a new version takes over the name of the one that it replaces. */
  private void nameResults() {
    boolean isComplete =
        choices.values().stream()
            .noneMatch(choice -> choice.verdicts.containsValue(VersionVerdict.UNGRADED));
    for (Chosen chosen : counting.values().stream().flatMap(List::stream).toList()) {
      String storedName = results.resultNames().get(chosen.version().files);
      if (storedName != null && !(isComplete && chosen.version().hasProvisionalName())) {
        resultNames.put(chosen.version().files, storedName);
      }
    }
    // Some file systems ignore letter case.
    Set<String> taken = new TreeSet<>(Comparator.comparing(Intake::foldCase));
    taken.addAll(resultNames.values());
    Map<SubmissionId, Set<Integer>> authors = new HashMap<>();
    Map<String, Set<Integer>> nameHolders = new HashMap<>();
    for (SubmittedVersion version : facts.lab(lab).versions()) {
      int person = people.personOf(version.author);
      authors.computeIfAbsent(version.files, files -> new HashSet<>()).add(person);
      if (version.resultName != null) {
        nameHolders.computeIfAbsent(version.resultName, name -> new HashSet<>()).add(person);
      }
    }
    choices.forEach(
        (person, choice) -> {
          for (Chosen chosen : counting.getOrDefault(person, List.of())) {
            SubmissionId files = chosen.version().files;
            // Whether a former partner still needs a name depends on which results have arrived.
            Predicate<String> isOwnName =
                name ->
                    authors
                        .getOrDefault(files, Set.of())
                        .containsAll(nameHolders.getOrDefault(name, Set.of()));
            taken.add(
                resultNames.computeIfAbsent(
                    files, key -> unusedName(files, choice, taken, isOwnName)));
          }
        });
  }

  /**
   * The result name of one of the student's versions if it is free and no former partner shared it,
   * or else the submission's name, numbered if necessary.
   */
  private static String unusedName(
      SubmissionId files, VersionChoice choice, Set<String> taken, Predicate<String> isOwnName) {
    for (SubmittedVersion version : choice.verdicts.keySet()) {
      if (version.resultName != null
          && !version.hasProvisionalName()
          && !hasOtherUploader(version, files)
          && !taken.contains(version.resultName)
          && (version.files.equals(files) || isOwnName.test(version.resultName))) {
        return version.resultName;
      }
    }
    String name = files.name();
    for (int number = 2; taken.contains(name); number++) {
      name = files.name() + PointChange.SPLIT_TEAM_SEPARATOR + number;
    }
    return name;
  }

  /** True for a Canvas group's version whose name has another member's id than these files. */
  private static boolean hasOtherUploader(SubmittedVersion version, SubmissionId files) {
    String name = version.files.name();
    return version.uploadNumber != null
        && !name.equals(files.name())
        && SubmissionIndex.normalizedGroup(name)
            .equals(SubmissionIndex.normalizedGroup(files.name()));
  }

  private String resultName(Chosen chosen) {
    return Objects.requireNonNull(resultNames.get(chosen.version().files));
  }

  private LabOutcome outcome(List<PointChange.Row> changeRows) {
    Roster roster = roster();
    List<VersionDecision> decisions = decisions();
    Map<Student, List<PointChange>> changes =
        PointChange.byStudent(changeRows, roster.concat(withoutResult()), people, lab);
    Map<String, SubmissionId> filesByResultName = new TreeMap<>();
    resultNames.forEach((files, name) -> filesByResultName.put(name, files));
    List<Grade> grades = new ArrayList<>();
    filesByResultName.forEach(
        (name, files) -> {
          GradeResult result = Objects.requireNonNull(results.results().get(files)).withName(name);
          for (Student student : roster.students(name)) {
            grades.add(
                Grade.of(
                    result,
                    student,
                    facts.schedule.rubric(lab),
                    changes.getOrDefault(student, List.of())));
          }
        });
    return new LabOutcome(roster, grades, filesByResultName, decisions, groupResubmissions);
  }

  /**
   * The class list, followed by everyone else who has a result. A row's submission is the name of
   * its result, or empty if there is none.
   */
  private Roster roster() {
    Set<Integer> classList = people.peopleOnClassList();
    Map<Integer, Integer> pendingFreeDays = people.pendingDates.freeDays();
    List<Student> listed = new ArrayList<>();
    List<Student> unlisted = new ArrayList<>();
    choices.forEach(
        (person, choice) -> {
          List<Student> rows = rows(counting.getOrDefault(person, List.of()));
          if (!classList.contains(person)) {
            unlisted.addAll(rows);
          } else if (rows.isEmpty()) {
            Student student =
                choice
                    .withoutVersion()
                    .withSubmissionDetails(pendingFreeDays.get(person), /* replyPrefix= */ "");
            listed.add(student.withSubmissionAndName(/* newSubmission= */ "", student.name()));
          } else {
            listed.addAll(rows);
          }
        });
    unlisted.sort(Comparator.comparing(Student::submission).thenComparing(Student::person));
    listed.addAll(unlisted);
    return Roster.complete(listed);
  }

  /** A student's row for each of their results. With several, the grade is on hold. */
  private List<Student> rows(List<Chosen> versions) {
    Map<String, Student> byResultName = new TreeMap<>();
    versions.forEach(chosen -> byResultName.putIfAbsent(resultName(chosen), chosen.student()));
    List<Student> rows = new ArrayList<>();
    byResultName.forEach(
        (name, student) -> {
          List<Hold> holds = new ArrayList<>();
          if (byResultName.size() > 1) {
            holds.add(
                new Hold(Hold.Reason.SEVERAL_VERSIONS, String.join(" or ", byResultName.keySet())));
          }
          String newer = groupResubmissions.get(student.person());
          if (newer != null) {
            holds.add(new Hold(Hold.Reason.UNKNOWN_GROUP, newer));
          }
          rows.add(student.withSubmissionAndName(name, student.name()).withHolds(holds));
        });
    return rows;
  }

  /** The verdict on every version of every student. */
  private List<VersionDecision> decisions() {
    List<VersionDecision> decisions = new ArrayList<>();
    choices.forEach(
        (person, choice) -> {
          String countingResultName = choice.chosen().map(this::resultName).orElse(null);
          choice.verdicts.forEach(
              (version, verdict) -> {
                String name =
                    choice.hasCounted(version)
                        ? resultNames.getOrDefault(version.files, countingResultName)
                        : null;
                decisions.add(
                    new VersionDecision(
                        version,
                        choice.withoutVersion(),
                        verdict,
                        name,
                        facts.schedule.isDraft(version, lab)));
              });
        });
    return decisions;
  }

  /**
   * The students who have no result yet, or whose result the staff have deleted. A manual change
   * that names one of them is not an error, and waits for a result.
   */
  private Roster withoutResult() {
    Map<Integer, Student> waiting = new LinkedHashMap<>();
    for (SubmittedVersion version : facts.lab(lab).versions()) {
      int person = people.personOf(version.author);
      VersionChoice choice = Objects.requireNonNull(choices.get(person));
      boolean lacksResult =
          version.state == SubmittedVersion.State.REMOVED
              || choice.verdicts.get(version) == VersionVerdict.UNGRADED;
      if (lacksResult && !counting.containsKey(person)) {
        Student student = choice.withoutVersion();
        waiting.putIfAbsent(
            person,
            student.withSubmissionAndName(
                Objects.requireNonNullElse(version.resultName, version.files.name()),
                student.name()));
      }
    }
    return Roster.complete(List.copyOf(waiting.values()));
  }
}
