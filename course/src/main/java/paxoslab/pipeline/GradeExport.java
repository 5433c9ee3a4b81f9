package paxoslab.pipeline;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import paxoslab.course.Hold;
import paxoslab.course.Student;
import paxoslab.course.people.CanvasGroups;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.Roster;
import paxoslab.course.people.SavedWorksheets;
import paxoslab.course.people.Worksheet;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.scores.CorrectedResults;
import paxoslab.course.scores.Grade;
import paxoslab.course.scores.PointChange;
import paxoslab.course.scores.ScoreChange;
import paxoslab.course.scores.ScoreHistory;
import paxoslab.course.versions.LabOutcome;
import paxoslab.course.versions.VersionVerdict;
import paxoslab.gradebook.CourseBook;
import paxoslab.gradebook.CourseTotal;
import paxoslab.gradebook.ExportFormat;
import paxoslab.gradebook.Gradebook;
import paxoslab.gradebook.MoodleGroups;

/**
 * Writes computed grades into the results folder as tables and pages, according to the command's
 * export options. The folder remembers these options for later commands.
 *
 * @param formats the formats that the user asked for
 * @param publish true to show students the results that the rubric still hides
 * @param stages the results folders of earlier stages (milestones), whose scores {@code sum.csv}
 *     adds to this folder's; empty to use the remembered ones
 */
public record GradeExport(Set<ExportFormat> formats, boolean publish, List<Path> stages) {
  private static final PointChange EXCUSED_ON_PLATFORM =
      PointChange.excuse("Excused on the learning platform.", /* by= */ "");

  /** Exports one lab's grades, and logs how the scores have changed since the last export. */
  LabGrades writeLab(
      Course course,
      CourseLab lab,
      LabOutcome outcome,
      FolderContents contents,
      LabWorksheets worksheets)
      throws IOException {
    ResultFolder folder = lab.results();
    lab.savedInputs().saveRoster(outcome.roster());
    new UngradedList(folder).write(outcome.decisions(VersionVerdict.UNGRADED));
    List<Worksheet> sheets = worksheets.sheets();
    Set<ExportFormat> allFormats = formatsToWrite(course, folder, sheets);
    for (Worksheet other : worksheets.ofOtherLabs()) {
      ExportFormat format = ExportFormat.forPlatform(other.platform());
      allFormats.remove(format);
      Gradebook.removeUpload(folder, format);
    }
    CoursePeople people = contents.facts.people;
    // A lab has at most one worksheet for each platform. With both, the students get Moodle's ids.
    Optional<Worksheet> moodleSheet = sheets.stream().filter(Worksheet::isFromMoodle).findFirst();
    Roster roster =
        moodleSheet
            .or(() -> sheets.stream().findFirst())
            .map(sheet -> outcome.roster().withIdsFrom(sheet, people))
            .orElse(outcome.roster());
    CanvasGroups canvasGroups = new CanvasGroups(people, lab.key());
    CorrectedResults.Checked changed =
        contents.changes(lab).check(withIdsFromRoster(outcome.grades(), roster), people, lab.key());
    Set<Integer> excused = worksheets.excusedPeople(people);
    List<Grade> grades =
        changed.grades().stream()
            .map(grade ->
                excused.contains(grade.student().person()) && !grade.isExcused()
                    ? grade.withChange(EXCUSED_ON_PLATFORM)
                    : grade)
            .toList();
    Set<Integer> deducted = new HashSet<>();
    UploadGuard guard = new UploadGuard(contents.writtenGrades, people, changed.confirmed());
    for (Worksheet sheet : sheets) {
      UploadGuard.Checked checked =
          guard.check(
              sheet,
              grades,
              lab.rubric().late().hasPenalty() ? Set.of() : outcome.peopleMarkedLate());
      grades = checked.grades();
      deducted.addAll(checked.deducted());
    }
    contents.changes(lab).saveCorrectedResults();
    if (publish && lab.isChosen()) {
      lab.savedInputs().savePublished();
    }
    boolean isPublished = lab.savedInputs().isPublished();

    Instant now = Instant.now();
    List<ResultFolder> backups = folder.earlier().recent();
    ScoreHistory history = ScoreHistory.open(folder);

    Set<String> sharedNumbers = outcome.sharedUploadNumbers();
    Gradebook book =
        new Gradebook(
            folder,
            lab.rubric(),
            now,
            isPublished,
            lab.rubric().closingTime(roster.students()),
            sheets,
            moodleSheet
                .map(sheet -> MoodleGroups.of(lab.key(), sheet, people))
                .orElseGet(
                    () -> MoodleGroups.withoutWorksheet(lab.key(), roster.students(), people)),
            student ->
                canvasGroups.isShared(student)
                    || sharedNumbers.contains(student.canvasAttachment()));
    if (allFormats.contains(ExportFormat.CANVAS) && book.areUploadsChecked()) {
      grades = UploadGuard.holdUnequalGroups(grades, canvasGroups, sheets);
    }
    List<Path> files = book.write(allFormats, grades, deducted);
    contents.writtenGrades.addUploads(files).save();
    List<ScoreChange> scoreChanges =
        history.append(
            grades,
            roster.students(),
            lab.rubric().zone().toLocalTime(now),
            System.getProperty("user.name"));
    folder.earlier().closeRecent();
    return new LabGrades(
        lab, outcome, grades, book, worksheets, allFormats, files, scoreChanges, backups);
  }

  /** The requested formats, plus those exported earlier and those of the worksheets' platforms. */
  private Set<ExportFormat> formatsToWrite(
      Course course, ResultFolder folder, List<Worksheet> sheets) throws IOException {
    Set<ExportFormat> allFormats = Gradebook.exportedFormats(folder);
    if (allFormats.isEmpty()) {
      // The lab is new. After that, deleting a format's files removes the format.
      allFormats.addAll(course.savedInputs().formats());
    }
    course.savedInputs().formats().stream()
        .filter(format -> Gradebook.isWithheld(folder, format))
        .forEach(allFormats::add);
    allFormats.addAll(formats);
    sheets.forEach(sheet -> allFormats.add(ExportFormat.forPlatform(sheet.platform())));
    return allFormats;
  }

  private static List<Grade> withIdsFromRoster(List<Grade> grades, Roster roster) {
    Map<Integer, String> idsByPerson = new HashMap<>();
    roster.students().forEach(student -> idsByPerson.put(student.person(), student.id()));
    return grades.stream()
        .map(grade ->
            grade.withStudent(
                grade.student().withId(idsByPerson.getOrDefault(grade.student().person(), ""))))
        .toList();
  }

  /**
   * True if the folder is an autograder's: it has such a format, and nothing for Moodle or Canvas.
   */
  boolean isForAutograder(Course course) throws IOException {
    Set<ExportFormat> all = course.savedInputs().formats();
    all.addAll(formats);
    return !Collections.disjoint(
            all, Set.of(ExportFormat.GRADESCOPE, ExportFormat.AUTOLAB, ExportFormat.CLASSROOM))
        && Collections.disjoint(all, Set.of(ExportFormat.MOODLE, ExportFormat.CANVAS))
        && new SavedWorksheets(course.results()).all().isEmpty();
  }

  /** Adds up each student's labs. */
  CourseBook buildCourseBook(
      Course course,
      List<LabGrades> labs,
      FolderContents contents,
      Map<String, LabWorksheets> sheets) {
    CoursePeople people = contents.facts.people;
    Map<Integer, Set<String>> excuses = new HashMap<>();
    sheets.forEach((lab, ofLab) ->
        ofLab
            .excusedPeople(people)
            .forEach(person -> excuses.computeIfAbsent(person, _ -> new HashSet<>()).add(lab)));
    Map<Integer, Map<String, Grade>> byPerson = new LinkedHashMap<>();
    Map<Integer, List<Hold>> holds = new HashMap<>();
    for (LabGrades lab : labs) {
      for (Student student : lab.outcome().heldWithoutGrade()) {
        byPerson.computeIfAbsent(student.person(), _ -> new HashMap<>());
        if (!excuses.getOrDefault(student.person(), Set.of()).contains(lab.lab().key())) {
          holds.put(student.person(), student.holds());
        }
      }
      for (Grade grade : lab.grades()) {
        byPerson
            .computeIfAbsent(grade.student().person(), _ -> new HashMap<>())
            .put(lab.lab().key(), grade);
      }
    }
    List<CourseTotal.Row> rows = new ArrayList<>();
    for (Student student : people.students(byPerson.keySet())) {
      Map<String, Grade> byLab = byPerson.getOrDefault(student.person(), Map.of());
      rows.add(
          new CourseTotal.Row(
              student.withHolds(holds.getOrDefault(student.person(), List.of())),
              byLab,
              excuses.getOrDefault(student.person(), Set.of())));
    }
    List<CourseTotal.Lab> columns = new ArrayList<>();
    for (CourseLab lab : course.labs()) {
      Instant due = lab.rubric().due();
      String futureDueDay =
          due == null || due.isBefore(Instant.now()) ? null : course.rubric().zone().formatDay(due);
      columns.add(
          new CourseTotal.Lab(
              lab.name(), lab.title(), BigDecimal.valueOf(lab.weight()), futureDueDay));
    }
    return new CourseBook(
        course.results(),
        course.rubric().assignment(),
        new CourseTotal(columns, rows),
        labs.stream().collect(Collectors.toMap(lab -> lab.lab().name(), LabGrades::book)));
  }
}
