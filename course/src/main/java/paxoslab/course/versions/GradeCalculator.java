package paxoslab.course.versions;

import java.util.ArrayList;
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
import paxoslab.intake.Intake;

/**
 * Computes all grades from the recorded {@link CourseFacts}, the test results and the staff's
 * manual point changes. It reads no file and no clock, and changes nothing, so the same facts
 * always give the same grades.
 *
 * <p>A student may have submitted several versions of a lab, of which one <i>counts</i> for the
 * grade. For each lab, an instance
 *
 * <ol>
 *   <li>has a {@link VersionChoice} pick the version that counts for each student;
 *   <li>gives each counting result a unique folder name;
 *   <li>holds the grades for which something was not stated;
 *   <li>applies late penalties and manual changes.
 * </ol>
 */
public final class GradeCalculator {
  private final CourseFacts facts;
  private final CoursePeople people;
  private final String lab;
  private final LabResults results;

  /** By person number: first the class list, then everybody else who has a version. */
  private final Map<Integer, VersionChoice> choices = new LinkedHashMap<>();

  /** The name under which each counting result is stored and shown. */
  private final Map<SubmissionId, String> resultNames = new LinkedHashMap<>();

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

    for (String lab : facts.labs()) {
      GradeCalculator calculator =
          new GradeCalculator(facts, lab, results.getOrDefault(lab, LabResults.NONE));
      calculator.chooseVersions();
      calculator.nameResults();
      outcomes.put(lab, calculator.outcome(changes.getOrDefault(lab, List.of())));
    }
    return outcomes;
  }

  private void chooseVersions() {
    Map<Integer, List<SubmittedVersion>> versionsByPerson = facts.lab(lab).versionsByPerson(people);
    Set<Integer> everybody = new LinkedHashSet<>(people.peopleOnClassList());
    everybody.addAll(versionsByPerson.keySet());
    everybody.addAll(people.mixedUp().holds(lab).keySet());
    for (int person : everybody) {
      choices.put(
          person,
          new VersionChoice(
              facts,
              lab,
              versionsByPerson.getOrDefault(person, List.of()),
              version -> results.results().containsKey(version.files)));
    }
  }

  /** A result keeps its name, and a new version takes over the name of the one that it replaces. */
  private void nameResults() {
    boolean isComplete =
        choices.values().stream()
            .noneMatch(choice -> choice.verdicts.containsValue(VersionVerdict.UNGRADED));
    for (SubmittedVersion chosen :
        choices.values().stream().flatMap(choice -> choice.counting.stream()).toList()) {
      String storedName = results.resultNames().get(chosen.files);
      if (storedName != null && !(isComplete && chosen.hasProvisionalName())) {
        resultNames.put(chosen.files, storedName);
      }
    }
    // Some file systems ignore letter case.
    Set<String> taken = new TreeSet<>(Comparator.comparing(Intake::foldCase));
    taken.addAll(resultNames.values());
    Map<SubmissionId, Set<Integer>> authors = new HashMap<>();
    Map<String, Set<Integer>> nameHolders = new HashMap<>();
    for (SubmittedVersion version : facts.lab(lab).versions()) {
      int person = people.personOf(version.author);
      authors.computeIfAbsent(version.files, _ -> new HashSet<>()).add(person);
      if (version.resultName != null) {
        nameHolders.computeIfAbsent(version.resultName, _ -> new HashSet<>()).add(person);
      }
    }
    choices
        .values()
        .forEach(choice -> {
          for (SubmittedVersion chosen : choice.counting) {
            SubmissionId files = chosen.files;
            // Whether a former partner still needs a name depends on which results have
            // arrived.
            Predicate<String> isOwnName =
                name ->
                    authors
                        .getOrDefault(files, Set.of())
                        .containsAll(nameHolders.getOrDefault(name, Set.of()));
            taken.add(
                resultNames.computeIfAbsent(
                    files, _ -> unusedName(files, choice, taken, isOwnName)));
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

  private String resultName(SubmittedVersion chosen) {
    return Objects.requireNonNull(resultNames.get(chosen.files));
  }

  private LabOutcome outcome(List<PointChange.Row> changeRows) {
    HeldGrades held = new HeldGrades(facts, lab, choices);
    Roster roster = roster(held);
    List<VersionDecision> decisions = decisions();
    List<Student> students = new ArrayList<>(roster.students());
    for (Student waiting : withoutResult()) {
      students.removeIf(listed -> listed.person() == waiting.person());
      students.add(waiting);
    }
    Set<Integer> absent = new LinkedHashSet<>();
    people.submissions().all().forEach(other -> absent.addAll(people.peopleOf(other.authors())));
    students.forEach(student -> absent.remove(student.person()));
    absent.forEach(person -> students.add(withResultName(people.student(person), "")));
    Map<Student, List<PointChange>> changes =
        PointChange.byStudent(changeRows, students, people, lab);
    Map<String, SubmissionId> filesByResultName = new TreeMap<>();
    resultNames.forEach((files, name) -> filesByResultName.put(name, files));
    List<Grade> grades = new ArrayList<>();
    filesByResultName.forEach((name, files) -> {
      GradeResult result = Objects.requireNonNull(results.results().get(files)).withName(name);
      for (Student student : roster.students(name)) {
        grades.add(
            Grade.of(result, student, facts.rubric(lab), changes.getOrDefault(student, List.of())));
      }
    });
    Map<Student, List<PointChange>> withoutFiles = withoutFiles(changes, held);
    List<Student> all = new ArrayList<>(roster.students());
    withoutFiles.keySet().stream()
        .filter(student ->
            roster.students().stream().noneMatch(row -> row.person() == student.person()))
        .forEach(all::add);
    return new LabOutcome(new Roster(all), grades, filesByResultName, decisions, withoutFiles);
  }

  /** The changes of the students without a result. Points wait for one that is still to come. */
  private Map<Student, List<PointChange>> withoutFiles(
      Map<Student, List<PointChange>> changes, HeldGrades held) {
    Set<Integer> waiting =
        withoutResult().stream().map(Student::person).collect(Collectors.toSet());
    Map<Student, List<PointChange>> withoutFiles = new LinkedHashMap<>();
    changes.forEach((student, own) -> {
      VersionChoice choice = choices.get(student.person());
      if ((choice == null || choice.counting.isEmpty())
          && (!waiting.contains(student.person())
              || own.stream().anyMatch(PointChange::isExcuse))) {
        withoutFiles.put(withResultName(held.withoutFiles(student.person()), ""), own);
      }
    });
    return withoutFiles;
  }

  /**
   * The class list, followed by everyone else who has a result or a hold. A row's submission is the
   * name of its result, or empty if there is none.
   */
  private Roster roster(HeldGrades held) {
    Set<Integer> classList = people.peopleOnClassList();
    List<Student> listed = new ArrayList<>();
    List<Student> unlisted = new ArrayList<>();
    choices.forEach((person, choice) -> {
      List<Student> rows = classList.contains(person) ? listed : unlisted;
      Map<String, SubmittedVersion> byResultName = new TreeMap<>();
      choice.counting.forEach(version -> byResultName.putIfAbsent(resultName(version), version));
      byResultName.forEach(
          (name, version) -> rows.add(withResultName(held.student(person, version), name)));
      if (byResultName.isEmpty()) {
        Student student = withResultName(held.student(person, /* version= */ null), "");
        if (classList.contains(person) || student.isHeldFor(Hold.Reason.NO_RESULT)) {
          rows.add(student);
        }
      }
    });
    unlisted.sort(Comparator.comparing(Student::submission).thenComparing(Student::person));
    listed.addAll(unlisted);
    return new Roster(listed);
  }

  private static Student withResultName(Student student, String name) {
    return student.withSubmissionAndName(name, student.name());
  }

  /** The verdict on every version of every student. */
  private List<VersionDecision> decisions() {
    List<VersionDecision> decisions = new ArrayList<>();
    choices.forEach((person, choice) -> {
      Student student = people.student(person);
      String countingName =
          choice.counting.isEmpty() ? null : resultName(choice.counting.getFirst());
      choice.verdicts.forEach((version, verdict) -> {
        boolean hasResult =
            verdict == VersionVerdict.COUNTS
                || verdict == VersionVerdict.REPLACED
                || verdict == VersionVerdict.TOO_LATE;
        String name = hasResult ? resultNames.getOrDefault(version.files, countingName) : null;
        decisions.add(new VersionDecision(version, student, verdict, version.lastVerdict, name));
      });
    });
    return decisions;
  }

  /**
   * The students who have no result yet, or whose result the staff have deleted. A manual change
   * that names one of them is not an error, and waits for a result.
   */
  private List<Student> withoutResult() {
    Map<Integer, Student> waiting = new LinkedHashMap<>();
    for (SubmittedVersion version : facts.lab(lab).versions()) {
      int person = people.personOf(version.author);
      VersionChoice choice = Objects.requireNonNull(choices.get(person));
      boolean lacksResult =
          version.state == SubmittedVersion.State.REMOVED
              || choice.verdicts.get(version) == VersionVerdict.UNGRADED;
      if (lacksResult && choice.counting.isEmpty()) {
        waiting.putIfAbsent(
            person,
            withResultName(
                people.student(person),
                Objects.requireNonNullElse(version.resultName, version.files.name())));
      }
    }
    return List.copyOf(waiting.values());
  }
}
