package paxoslab.cli.grade;

import java.io.PrintWriter;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.Surroundings;
import paxoslab.course.Student;
import paxoslab.course.people.Worksheet;
import paxoslab.course.people.Worksheet.Platform;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.rubric.Visibility;
import paxoslab.course.scores.Grade;
import paxoslab.course.versions.LabOutcome;
import paxoslab.gradebook.ExportFormat;

/** Warns about grades that would be wrong or missing in a learning platform's gradebook. */
record GradeWarnings(
    Surroundings surroundings,
    CourseRubric rubric,
    Set<ExportFormat> formats,
    Instant now,
    boolean publish) {
  /**
   * Prints the warnings about the exported grades.
   *
   * @param grades one per student
   * @param worksheets the tables exported from the platforms
   * @param closes the time after which nobody can submit, or null if unknown
   */
  void print(List<Grade> grades, List<Worksheet> worksheets, @Nullable Instant closes) {
    warnAboutAnonymous(grades);
    // Skip students whose identity the staff must confirm first.
    List<Grade> known = grades.stream().filter(g -> g.student().doubt().isEmpty()).toList();
    warnAboutUnidentified(known);
    warnAboutMissingTimes(known);
    worksheets.forEach(sheet -> warnAboutMismatches(sheet, known));
    warnAboutHiddenResults(grades, closes);
  }

  private void warn(String line, Object... values) {
    surroundings.tell("lab grade: " + line.formatted(values));
  }

  /** Warns about students in the roster who have no submission. */
  void warnAboutMissing(LabOutcome outcome, List<Grade> grades) {
    Set<Integer> haveSubmitted = new HashSet<>();
    outcome.decisions().forEach(version -> haveSubmitted.add(version.student.person()));
    List<String> missing =
        outcome.roster().students().stream()
            .filter(
                student -> !haveSubmitted.contains(student.person()) && student.doubt().isEmpty())
            .map(Student::name)
            .distinct()
            .toList();
    // With anonymous grading there is no way to know who is missing.
    if (!missing.isEmpty() && grades.stream().noneMatch(g -> g.student().isAnonymous())) {
      warn("in the roster, but not submitted: %s", GradeProgress.some(missing));
    }
  }

  /** Warns if a platform's worksheet lacks students or has a different maximum. */
  private void warnAboutMismatches(Worksheet sheet, List<Grade> grades) {
    String platform = sheet.platform().title();
    Set<String> rows = new HashSet<>(sheet.table().rows().stream().map(sheet::id).toList());
    List<String> without =
        grades.stream()
            .filter(g -> !g.student().isAnonymous())
            .filter(g -> !rows.contains(g.student().number()))
            .map(g -> GradeProgress.shown(g.student().name()))
            .toList();
    if (!without.isEmpty()) {
      warn(
          "%s's table has no row for %s; export it again with all students",
          platform, String.join("; ", without));
    }
    if (sheet.platform() == Platform.CANVAS) {
      warnAboutGroups(grades);
    }
    int points = grades.stream().mapToInt(grade -> grade.result().points()).max().orElse(0);
    String most = sheet.maximum().stripTrailingZeros().toPlainString();
    List<String> above =
        grades.stream()
            .filter(g -> g.score().compareTo(BigDecimal.valueOf(points)) > 0)
            .map(g -> g.student().name())
            .toList();
    if (!above.isEmpty()) {
      warn(
          "%s caps grades at its maximum, but feedback pages and totals include the whole bonus of %s",
          platform, GradeProgress.some(above));
    }
    int compared = sheet.hasShares() ? 0 : sheet.maximum().compareTo(BigDecimal.valueOf(points));
    if (compared != 0 && sheet.maximum().signum() > 0 && !grades.isEmpty()) {
      warn(
          compared < 0
              ? "%s's maximum is %s, so %d points are written as %2$s"
              : "%s's maximum is %s, but only %d points can be earned here",
          platform,
          most,
          points);
    }
  }

  /**
   * Warns that only one member of a group gets a grade, because Canvas's download names only one.
   */
  private void warnAboutGroups(List<Grade> grades) {
    Map<String, List<Student>> members =
        grades.stream()
            .map(Grade::student)
            .collect(Collectors.groupingBy(Student::submission, TreeMap::new, Collectors.toList()));
    List<String> groups =
        members.values().stream()
            .filter(students -> students.size() == 1 && students.get(0).isOneOfAGroup())
            .map(students -> GradeProgress.shown(students.get(0).submission()))
            .toList();
    if (!groups.isEmpty()) {
      warn(
          "canvas.csv has the grade of a group in one member's row (%s). Canvas gives it to all"
              + " members, unless the assignment grades them individually: then run this again with"
              + " the groups' CSV from Canvas's People page as --roster. A course's total needs that in any case",
          String.join("; ", groups));
    }
  }

  /** Warns that anonymously graded students can't be matched to rows in Canvas's table. */
  private void warnAboutAnonymous(List<Grade> grades) {
    long hidden = grades.stream().filter(g -> g.student().isAnonymous()).count();
    if (hidden > 0 && formats.contains(ExportFormat.CANVAS)) {
      warn(
          "canvas.csv has no grade for %d of %d students, whose names Canvas hides until their"
              + " grades are posted. canvas-feedback.zip still reaches them: re-upload it, and"
              + " enter the scores in SpeedGrader",
          hidden, grades.size());
    }
  }

  /**
   * Lists the unreadable dates, whether or not they put a grade on hold.
   *
   * @return true if they put a grade on hold
   */
  boolean warnAboutUnreadableDates(List<Grade> grades) {
    PrintWriter out = surroundings.out();
    List<String> open =
        grades.stream()
            .filter(grade -> !grade.unreadDates().isEmpty())
            .map(grade -> grade.student().name())
            .toList();
    List<String> cells =
        grades.stream()
            .sorted(Comparator.comparing(grade -> grade.unreadDates().isEmpty()))
            .flatMap(grade -> grade.student().dateNotes().unread().stream())
            .distinct()
            .toList();
    if (!open.isEmpty()) {
      out.printf("%nNo grade yet, because a date is unclear: %s%n", GradeProgress.some(open));
    }
    rubric.late().unclear().forEach(field -> warn("%s", field));
    if (!cells.isEmpty()) {
      PeopleReport.print(
          out,
          open.isEmpty()
              ? "These dates can't be read, but change no score:"
              : "These dates can't be read:",
          cells);
      out.println(
          "Export the table in English, or add a column \"submitted\" or \"due\" with dates");
      out.println("such as 2026-10-12 23:59. Then run this command again with it as --roster.");
    }
    return !open.isEmpty();
  }

  /**
   * Warns if the late policy can't be applied because due dates or submission times are missing.
   */
  private void warnAboutMissingTimes(List<Grade> grades) {
    List<Student> without =
        grades.stream()
            .map(Grade::student)
            .filter(one -> one.submitted() == null && one.dateNotes().unreadTime().isEmpty())
            .toList();
    if (!rubric.late().costs() || grades.isEmpty()) {
      return;
    }
    if (grades.stream().allMatch(grade -> grade.due() == null && grade.unreadDates().isEmpty())) {
      warn("the rubric has a late policy but no due date, so nobody counts as late; add \"due\"");
    } else if (!without.isEmpty()) {
      warn(
          "%d of %d students have no submission time, so they count as on time (%s); give %s as --roster",
          without.size(),
          grades.size(),
          GradeProgress.some(without.stream().map(Student::name).toList()),
          without.get(0).replyTo().isEmpty()
              ? "Moodle's worksheet of this download, or a table with a column \"submitted\","
              : "a table with a column \"submitted\"");
    }
  }

  /** Warns that scores in a gradebook include parts that students can't see yet. */
  private void warnAboutHiddenResults(List<Grade> grades, @Nullable Instant closes) {
    boolean open = closes == null || !now.isAfter(closes);
    boolean early =
        grades.stream()
            .flatMap(grade -> grade.result().parts().stream())
            .map(part -> rubric.visibility(part.lesson(), part.part()))
            .anyMatch(
                when ->
                    when == Visibility.AFTER_PUBLISHED
                        || (when == Visibility.AFTER_DUE_DATE && open));
    if (early
        && !publish
        && (formats.contains(ExportFormat.CANVAS) || formats.contains(ExportFormat.MOODLE))) {
      warn("scores for Canvas and Moodle include results that students can't see yet");
    }
  }

  /** Warns about rows that a gradebook's import will skip because it can't identify the student. */
  private void warnAboutUnidentified(List<Grade> grades) {
    if (formats.contains(ExportFormat.CANVAS)) {
      warnAboutUnidentified(
          "canvas.csv", "id, sis_id or login", grades, s -> s.id() + s.sisId() + s.login());
    }
    if (formats.contains(ExportFormat.MOODLE)) {
      warnAboutUnidentified("moodle.csv", "id", grades, Student::id);
    }
  }

  private void warnAboutUnidentified(
      String file, String columns, List<Grade> grades, Function<Student, String> known) {
    long without =
        grades.stream()
            .map(Grade::student)
            .filter(student -> known.apply(student).isEmpty() && !student.isAnonymous())
            .count();
    if (without > 0) {
      warn(
          "%s: %d of %d rows lack the number that identifies the student; give a --roster with %s",
          file, without, grades.size(), columns);
    }
  }
}
