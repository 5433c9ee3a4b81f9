package paxoslab.cli.grade;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import paxoslab.cli.common.Surroundings;
import paxoslab.course.Student;
import paxoslab.course.people.Worksheet;
import paxoslab.course.people.Worksheet.Platform;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.scores.Grade;
import paxoslab.course.versions.LabOutcome;
import paxoslab.gradebook.ExportFormat;
import paxoslab.gradebook.Gradebook;

/**
 * Warns the staff about one lab's grades that would be wrong or missing after an upload to Moodle
 * or Canvas, for example because a student has no row there or a submission time is unknown. Each
 * {@code warnAbout} method checks for one kind of problem, and prints nothing if it is absent.
 *
 * @param formats the formats in which the grades were exported
 */
record GradeWarnings(Surroundings surroundings, CourseRubric rubric, Set<ExportFormat> formats) {
  /**
   * Prints the warnings about the exported grades.
   *
   * @param grades one per student
   * @param worksheets the tables exported from the platforms
   */
  void print(List<Grade> grades, List<Worksheet> worksheets) {
    warnAboutAnonymous(grades);
    // Skip students whose identity the staff must confirm first.
    List<Grade> confirmed =
        grades.stream().filter(grade -> isIdentityClear(grade.student())).toList();
    warnAboutMissingIds(confirmed.stream().filter(Grade::isFinal).toList(), worksheets);

    for (Worksheet sheet : worksheets) {
      warnAboutMissingRows(sheet, confirmed);
      warnAboutCappedBonus(sheet, confirmed);
    }
  }

  private static boolean isIdentityClear(Student student) {
    return student.holds().isEmpty();
  }

  private void warn(String line, Object... values) {
    surroundings.tell("lab grade: " + line.formatted(values));
  }

  /** Warns about students in the roster who have no submission. */
  void warnAboutMissingSubmissions(LabOutcome outcome, List<Grade> grades) {
    // There is one decision for each submitted version. person() is a student's unique number.
    Set<Integer> haveSubmitted = new HashSet<>();
    outcome.decisions().forEach(decision -> haveSubmitted.add(decision.student.person()));
    List<String> missing =
        outcome.roster().students().stream()
            .filter(
                student -> !haveSubmitted.contains(student.person()) && isIdentityClear(student))
            .map(Student::name)
            .distinct()
            .toList();
    // With anonymous grading there is no way to know who is missing.
    if (!missing.isEmpty() && grades.stream().noneMatch(grade -> grade.student().isAnonymous())) {
      warn("in the roster, but not submitted: %s", PrintableNames.firstFew(missing));
    }
  }

  /** Warns about graded students whom a platform's worksheet lacks. */
  private void warnAboutMissingRows(Worksheet sheet, List<Grade> grades) {
    String platform = sheet.platform().title();
    Set<String> worksheetIds = new HashSet<>(sheet.table().rows().stream().map(sheet::id).toList());
    List<String> withoutRow =
        grades.stream()
            .filter(grade -> !grade.student().isAnonymous())
            .filter(grade -> !worksheetIds.contains(grade.student().idNumber()))
            .map(grade -> PrintableNames.shorten(grade.student().name()))
            .toList();
    if (!withoutRow.isEmpty()) {
      warn(
          "%s's table has no row for %s; export it again with all students",
          platform, String.join("; ", withoutRow));
    }
  }

  private void warnAboutCappedBonus(Worksheet sheet, List<Grade> grades) {
    List<String> aboveMax =
        grades.stream()
            .filter(
                grade -> grade.score().compareTo(BigDecimal.valueOf(grade.result().points())) > 0)
            .map(grade -> grade.student().name())
            .toList();
    if (!aboveMax.isEmpty()) {
      warn(
          "%s caps grades at its maximum, but feedback pages and totals include the whole bonus of %s",
          sheet.platform().title(), PrintableNames.firstFew(aboveMax));
    }
  }

  /** Warns that anonymously graded students can't be matched to rows in Canvas's table. */
  private void warnAboutAnonymous(List<Grade> grades) {
    long anonymous = grades.stream().filter(grade -> grade.student().isAnonymous()).count();
    if (anonymous > 0 && formats.contains(ExportFormat.CANVAS)) {
      warn(
          "canvas.csv has no grade for %d of %d students, whose names Canvas hides until their"
              + " grades are posted. canvas-feedback.zip still reaches them: re-upload it, and"
              + " enter the scores in SpeedGrader",
          anonymous, grades.size());
    }
  }

  /** Says when the uploads get the grades that include results which students can't see yet. */
  void warnAboutWithheldRows(Gradebook book, List<Grade> grades) {
    long withheld = grades.stream().filter(Grade::isFinal).filter(book::awaitsPublication).count();
    if (withheld > 0
        && book.areUploadsChecked()
        && (formats.contains(ExportFormat.CANVAS) || formats.contains(ExportFormat.MOODLE))) {
      Instant closes = book.closes();
      warn(
          "the uploads lack %d of %d grades and their totals, which include results that students can't see yet; to release them, add --publish%s",
          withheld,
          grades.size(),
          closes == null || book.now().isAfter(closes)
              ? ""
              : ". Submissions close at " + rubric.zone().format(closes));
    }
  }

  /**
   * Warns about rows that a gradebook's import will skip because it can't identify the student. A
   * platform's own table has no such rows.
   */
  private void warnAboutMissingIds(List<Grade> grades, List<Worksheet> worksheets) {
    List<Platform> withOwnTable = worksheets.stream().map(Worksheet::platform).toList();
    if (formats.contains(ExportFormat.CANVAS) && !withOwnTable.contains(Platform.CANVAS)) {
      warnAboutMissingIds(
          "canvas.csv",
          "id, sis_id or login",
          grades,
          student -> student.id() + student.sisId() + student.login());
    }
    if (formats.contains(ExportFormat.MOODLE) && !withOwnTable.contains(Platform.MOODLE)) {
      warnAboutMissingIds("moodle.csv", "id", grades, Student::id);
    }
  }

  private void warnAboutMissingIds(
      String file, String columns, List<Grade> grades, Function<Student, String> identifier) {
    long withoutId =
        grades.stream()
            .map(Grade::student)
            .filter(student -> identifier.apply(student).isEmpty() && !student.isAnonymous())
            .count();
    if (withoutId > 0) {
      warn(
          "%s: %d of %d rows lack the number that identifies the student; give a --roster with %s",
          file, withoutId, grades.size(), columns);
    }
  }
}
