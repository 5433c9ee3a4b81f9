package paxoslab.cli.grade;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import paxoslab.cli.common.Surroundings;
import paxoslab.course.Student;
import paxoslab.course.people.Worksheet;
import paxoslab.course.people.Worksheet.Platform;
import paxoslab.course.scores.Grade;
import paxoslab.gradebook.ExportFormat;
import paxoslab.gradebook.Gradebook;
import paxoslab.pipeline.LabGrades;

/**
 * Warns the staff about one lab's grades that an upload to Moodle or Canvas would lack, for example
 * because a student has no row there. Each {@code warnAbout} method prints nothing if its problem
 * is absent.
 */
record GradeWarnings(Surroundings surroundings, LabGrades lab) {
  void print() {
    warnAboutAnonymous();
    // The list of open grades has the others.
    List<Grade> grades =
        lab.grades().stream().filter(grade -> grade.isFinal() && !grade.isExcused()).toList();
    warnAboutMissingIds(
        Platform.CANVAS,
        "id, sis_id or login",
        grades,
        student -> student.id() + student.sisId() + student.login());
    warnAboutMissingIds(Platform.MOODLE, "id", grades, Student::id);
    for (Worksheet sheet : lab.book().worksheets()) {
      warnAboutMissingRows(sheet, grades);
      warnAboutCappedBonus(sheet, grades);
    }
  }

  /** No upload can excuse a student, and the platform's total would count the lab. */
  void warnAboutExcuses() {
    for (Worksheet sheet : lab.book().worksheets()) {
      Set<String> excusedThere = idsOf(sheet.excusedStudents());
      Set<String> enrolled = idsOf(sheet.people());
      // Canvas's gradebook has the whole class, so a student whom it lacks has left.
      List<String> names =
          lab.grades().stream()
              .filter(grade -> grade.isExcused() && !excusedThere.contains(grade.student().id()))
              .filter(grade -> sheet.isFromMoodle() || enrolled.contains(grade.student().id()))
              .map(grade -> grade.student().name())
              .toList();
      if (!names.isEmpty()) {
        warn(
            "%s: make sure that %s excuses these students too: %s",
            lab.lab().title(),
            sheet.platform().title(),
            PrintableNames.sanitize(String.join("; ", names)));
      }
    }
  }

  private boolean exportsTo(Platform platform) {
    return lab.formats().contains(ExportFormat.forPlatform(platform));
  }

  private void warn(String line, Object... values) {
    surroundings.tell("lab grade: " + line.formatted(values));
  }

  /** Warns about students in the roster who have no submission. */
  void warnAboutMissingSubmissions() {
    Set<Integer> haveSubmitted = new HashSet<>();
    lab.outcome().decisions().forEach(decision -> haveSubmitted.add(decision.student().person()));
    lab.grades().forEach(grade -> haveSubmitted.add(grade.student().person()));
    List<String> missing =
        lab.outcome().roster().students().stream()
            .filter(
                student -> !haveSubmitted.contains(student.person()) && student.holds().isEmpty())
            .map(Student::name)
            .distinct()
            .toList();
    // With anonymous grading there is no way to know who is missing.
    if (!missing.isEmpty() && countAnonymous() == 0) {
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
  private void warnAboutAnonymous() {
    if (countAnonymous() > 0 && exportsTo(Platform.CANVAS)) {
      warn(
          "the upload has no grade for %d of %d students, whose names Canvas hides until their"
              + " grades are posted. canvas-feedback.zip still reaches them: re-upload it, and"
              + " enter the scores in SpeedGrader",
          countAnonymous(), lab.grades().size());
    }
  }

  private long countAnonymous() {
    return lab.grades().stream().filter(grade -> grade.student().isAnonymous()).count();
  }

  /** Says when the uploads get the grades that include results which students can't see yet. */
  void warnAboutWithheldRows() {
    Gradebook book = lab.book();
    List<Grade> grades = lab.grades();
    long withheld = grades.stream().filter(Grade::isFinal).filter(book::awaitsPublication).count();
    if (withheld > 0
        && book.areUploadsChecked()
        && (exportsTo(Platform.CANVAS) || exportsTo(Platform.MOODLE))) {
      Instant closes = book.closes();
      warn(
          "the uploads lack %d of %d grades, which include results that students can't see yet; to release them, add --publish%s",
          withheld,
          grades.size(),
          closes == null || book.now().isAfter(closes)
              ? ""
              : ". Submissions close at " + book.rubric().zone().format(closes));
    }
  }

  /**
   * Warns about rows that a gradebook's import will skip because it can't identify the student. A
   * platform's own table has no such rows.
   */
  private void warnAboutMissingIds(
      Platform platform, String columns, List<Grade> grades, Function<Student, String> identifier) {
    long withoutId =
        grades.stream()
            .map(Grade::student)
            .filter(student -> identifier.apply(student).isEmpty() && !student.isAnonymous())
            .count();
    boolean hasOwnTable =
        lab.book().worksheets().stream().anyMatch(sheet -> sheet.platform() == platform);
    if (withoutId > 0 && exportsTo(platform) && !hasOwnTable) {
      warn(
          "%s.csv: %d of %d rows lack the number that identifies the student; give a --roster with %s",
          ExportFormat.forPlatform(platform), withoutId, grades.size(), columns);
    }
  }

  private static Set<String> idsOf(List<Student> students) {
    return students.stream().map(Student::id).collect(Collectors.toSet());
  }
}
