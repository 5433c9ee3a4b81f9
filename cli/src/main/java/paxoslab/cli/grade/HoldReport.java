package paxoslab.cli.grade;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import paxoslab.cli.common.Surroundings;
import paxoslab.course.Hold;
import paxoslab.course.Hold.Reason;
import paxoslab.course.Student;
import paxoslab.course.download.HandedInFolder;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.scores.Grade;
import paxoslab.course.versions.SubmissionId;
import paxoslab.pipeline.Course;
import paxoslab.pipeline.CourseLab;
import paxoslab.pipeline.LabGrades;
import paxoslab.pipeline.UngradedList;
import paxoslab.util.LineWrap;

/** Lists the open grades of all labs, with the row or setting that resolves each. */
record HoldReport(Surroundings surroundings, Course course, CoursePeople people) {
  /** The holds whose remedy is a roster with the column {@code submission}. */
  private static final Set<Reason> RESOLVED_BY_SUBMISSION_ROW =
      Set.of(Reason.UNKNOWN_AUTHORS, Reason.UNKNOWN_GROUP, Reason.NO_TIME);

  /** Prints the report; returns true if any grade is open. */
  boolean print(List<LabGrades> labs) {
    List<String> sections = new ArrayList<>();
    for (LabGrades lab : labs) {
      List<Held> open = new ArrayList<>();
      for (Grade grade : lab.grades()) {
        grade.holds().forEach(hold -> open.add(new Held(asInRemedy(grade, hold, lab), hold)));
      }
      lab.outcome()
          .heldWithoutGrade()
          .forEach(student -> open.addAll(Held.each(student, student.holds())));
      new TreeMap<>(groupBy(open, held -> held.hold.reason()))
          .forEach((reason, held) ->
              sections.add(section(lab.lab().title(), held, remedy(reason, lab.lab()))));
    }

    if (!sections.isEmpty()) {
      surroundings.out().println();
      surroundings
          .out()
          .println("These grades are open, so they have no score, upload row or total yet.");
      sections.forEach(surroundings.out()::println);
    }
    return !sections.isEmpty();
  }

  /**
   * A grade's student, with the submission's name that the hold's remedy takes. A roster names the
   * files as they came, whereas their result keeps the name of the version that they replace.
   */
  private static Student asInRemedy(Grade grade, Hold hold, LabGrades lab) {
    Student student = grade.student();
    SubmissionId files = lab.outcome().counting().get(grade.name());
    return files != null && RESOLVED_BY_SUBMISSION_ROW.contains(hold.reason())
        ? student.withSubmissionAndName(files.name(), student.name())
        : student;
  }

  /** One hold of one student. */
  private record Held(Student student, Hold hold) {
    static List<Held> each(Student student, List<Hold> holds) {
      return holds.stream().map(hold -> new Held(student, hold)).toList();
    }
  }

  private static <K> Map<K, List<Held>> groupBy(List<Held> open, Function<Held, K> key) {
    return open.stream()
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
  }

  /** Lists holds that have the same reason, with a line for each detail. */
  private static String section(String title, List<Held> open, String remedy) {
    List<String> lines =
        new ArrayList<>(List.of("", title + ": " + problem(open.getFirst().hold.reason())));
    for (List<Held> alike : groupBy(open, held -> held.hold.detail()).values()) {
      String names =
          groupBy(alike, held -> held.student.submission()).values().stream()
              .map(HoldReport::name)
              .collect(Collectors.joining("; "));
      String detail = alike.getFirst().hold.detail();
      lines.add(PrintableNames.sanitize("    " + names + (detail.isEmpty() ? "" : ": " + detail)));
    }
    lines.add("  " + remedy);
    return String.join(
        System.lineSeparator(), LineWrap.wrap(String.join("\n", lines), LineWrap.WIDTH));
  }

  /** Names a submission with its authors, or the students who have none. */
  private static String name(List<Held> team) {
    List<Student> students = team.stream().map(Held::student).toList();
    String submission = students.getFirst().submission();
    if (submission.isEmpty()) {
      return students.stream().map(Student::nameWithIdentifier).collect(Collectors.joining("; "));
    }
    String names = students.stream().map(Student::name).collect(Collectors.joining(" and "));
    return names.equals(submission) ? names : "%s (%s)".formatted(submission, names);
  }

  private static String problem(Reason reason) {
    return switch (reason) {
      case UNKNOWN_AUTHORS -> "no roster names the authors.";
      case UNKNOWN_GROUP -> "these files from Canvas may be a group's.";
      case MAY_BE_AUTHOR ->
          "these students may be among the unknown authors, so they have no total.";
      case MAYBE_SAME_PERSON -> "two records may be the same person.";
      case SEVERAL_VERSIONS -> "it is unclear which submission counts.";
      case NO_TIME -> "there is a late penalty, but no readable submission time.";
      case NO_DEADLINE -> "there is a late penalty, but no deadline.";
      case UNREADABLE_DEADLINE -> "a personal deadline is unreadable.";
      case NO_ZONE -> "the platform's times have no zone.";
      case UNCLEAR_PENALTY -> "the late penalty or the deadline is incomplete.";
      case EXTENDED_ON_PLATFORM -> "the platform has extended a deadline that you had set.";
      case NO_RESULT -> "a version that counts has no result.";
      case UNUSABLE_RESULT -> "the result is unusable.";
      case OUT_OF_TIME -> "the tests ran out of time.";
      case OTHER_TESTS -> "the result is for other tests or points.";
      case CHANGED_RESULT -> "the result has changed since you changed its points.";
      case CHANGED_ON_PLATFORM -> "the platform has a grade that the grader didn't write.";
      case UNEQUAL_GROUP -> "Canvas would give one grade to all members of these groups.";
    };
  }

  private String remedy(Reason reason, CourseLab lab) {
    String asRoster = lab.isGradedAlone() ? "as --roster" : "as --roster, with --lab " + lab.name();
    String changes = surroundings.named(lab.results().root().resolve(ResultFolder.CHANGES));
    return switch (reason) {
      case UNKNOWN_AUTHORS ->
          "Give a table with the columns submission,name and a row for each author %s."
              .formatted(asRoster);
      case UNKNOWN_GROUP ->
          "Give the gradebook and the groups' CSV from Canvas's People page, or a table with the columns submission,name, %s."
              .formatted(asRoster);
      case MAY_BE_AUTHOR -> "Name those authors.";
      case MAYBE_SAME_PERSON ->
          "Write yes or no into %s, and run the command again."
              .formatted(surroundings.named(people.questionsFile(course.results())));
      case SEVERAL_VERSIONS -> "Grade the files that should count with --regrade and their name.";
      case NO_TIME ->
          "Give a table with the columns submission,submitted %s. A row for the submission * dates all the others."
              .formatted(asRoster);
      case NO_DEADLINE -> "Add \"due\" to course.json.";
      case UNREADABLE_DEADLINE ->
          "Give the table in English, or one with the columns name,due %s.".formatted(asRoster);
      case NO_ZONE -> "Add the platform's to course.json, as in \"zone\": \"Europe/Berlin\".";
      case UNCLEAR_PENALTY -> "Correct that field.";
      case EXTENDED_ON_PLATFORM ->
          "Give the deadline that counts in a new table with the columns name,due %s, and no files."
              .formatted(asRoster);
      case NO_RESULT ->
          "Grade its download%s. To drop the version instead, delete %s."
              .formatted(
                  lab.isGradedAlone() ? "" : " with --lab " + lab.name(),
                  surroundings.named(new UngradedList(lab.results()).file()));
      case UNUSABLE_RESULT ->
          "Repair the files and grade them again, or give points in %s.".formatted(changes)
              + (Files.isDirectory(handedIn())
                  ? " To repair an upload, unpack it beside its archive in %s."
                      .formatted(surroundings.named(handedIn()))
                  : "");
      case OUT_OF_TIME ->
          "Grade the files again with --regrade NAME --time-limit 3600, or give points in %s."
              .formatted(changes);
      case OTHER_TESTS ->
          "Grade their download again%s, or undo the change of the tests."
              .formatted(lab.isGradedAlone() ? "" : " with --lab " + lab.name());
      case CHANGED_RESULT ->
          "Delete the row in %s, or confirm it by editing any cell.".formatted(changes);
      case CHANGED_ON_PLATFORM ->
          "To keep it, add the difference to %s. To replace it, add or edit a row there now; its points may be 0."
              .formatted(changes);
      case UNEQUAL_GROUP ->
          "Tick \"Assign Grades to Each Student Individually\" there, and grade a new download.";
    };
  }

  private Path handedIn() {
    return course.results().root().resolve(HandedInFolder.NAME);
  }
}
