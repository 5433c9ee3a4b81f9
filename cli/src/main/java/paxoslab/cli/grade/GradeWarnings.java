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
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.Surroundings;
import paxoslab.course.Student;
import paxoslab.course.people.CanvasGroups;
import paxoslab.course.people.Worksheet;
import paxoslab.course.people.Worksheet.Platform;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.rubric.Visibility;
import paxoslab.course.scores.Grade;
import paxoslab.course.versions.LabOutcome;
import paxoslab.gradebook.ExportFormat;

/**
 * Warns the staff about one lab's grades that would be wrong or missing after an upload to Moodle
 * or Canvas, for example because a student has no row there or a submission time is unknown. Each
 * {@code warnAbout} method checks for one kind of problem, and prints nothing if it is absent.
 *
 * @param formats the formats in which the grades were exported
 * @param isPublished true if the staff have released the results that the rubric hides at first
 * @param peopleMarkedLate those whose files Canvas marks as late
 */
record GradeWarnings(
    Surroundings surroundings,
    CourseRubric rubric,
    Set<ExportFormat> formats,
    Instant now,
    boolean isPublished,
    CanvasGroups canvasGroups,
    Set<Integer> peopleMarkedLate) {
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
    List<Grade> confirmed =
        grades.stream().filter(grade -> isIdentityClear(grade.student())).toList();
    warnAboutMissingIds(confirmed.stream().filter(Grade::isFinal).toList(), worksheets);
    warnAboutMissingTimes(confirmed);
    warnAboutGroups(confirmed);
    for (Worksheet sheet : worksheets) {
      warnAboutMissingRows(sheet, confirmed);
      warnAboutMaximum(sheet, confirmed);
    }
    warnAboutHiddenResults(grades, closes);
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

  /**
   * Warns if a bonus exceeds the lab's maximum, or the platform's maximum differs from the lab's.
   */
  private void warnAboutMaximum(Worksheet sheet, List<Grade> grades) {
    String platform = sheet.platform().title();
    // A result's points() are those that could be earned.
    int labMax = grades.stream().mapToInt(grade -> grade.result().points()).max().orElse(0);
    String platformMax = sheet.maximum().stripTrailingZeros().toPlainString();
    List<String> aboveMax =
        grades.stream()
            .filter(grade -> grade.score().compareTo(BigDecimal.valueOf(labMax)) > 0)
            .map(grade -> grade.student().name())
            .toList();
    if (!aboveMax.isEmpty()) {
      warn(
          "%s caps grades at its maximum, but feedback pages and totals include the whole bonus of %s",
          platform, PrintableNames.firstFew(aboveMax));
    }

    boolean isScaledOnPurpose = sheet.isScaled();
    boolean statesMaximum = sheet.maximum().signum() > 0;
    if (isScaledOnPurpose || !statesMaximum || grades.isEmpty()) {
      return;
    }
    int comparison = sheet.maximum().compareTo(BigDecimal.valueOf(labMax));
    if (comparison < 0) {
      warn("%s's maximum is %s, so %d points are written as %2$s", platform, platformMax, labMax);
    } else if (comparison > 0) {
      warn(
          "%s's maximum is %s, but only %d points can be earned here",
          platform, platformMax, labMax);
    }
  }

  /** Canvas copies one member's grade to the whole group by default. */
  void warnAboutUnequalMembers(List<Grade> grades) {
    Map<String, Set<String>> scoresByGroup = new TreeMap<>();
    for (Grade grade : grades) {
      if (!grade.student().replyTo().isEmpty()) {
        scoresByGroup
            .computeIfAbsent(grade.name(), group -> new HashSet<>())
            .add(grade.isFinal() ? grade.scoreText() : "");
      }
    }
    scoresByGroup.values().removeIf(scores -> scores.size() == 1);
    if (!scoresByGroup.isEmpty()) {
      warn(
          "the members of %s have different grades; in Canvas, tick \"Assign Grades to Each Student Individually\" before you import",
          PrintableNames.firstFew(List.copyOf(scoresByGroup.keySet())));
    }
  }

  /**
   * Warns that only one member of a group gets a grade, because Canvas's download names only one.
   */
  private void warnAboutGroups(List<Grade> grades) {
    List<String> groups =
        grades.stream()
            .map(Grade::student)
            .filter(canvasGroups::lacksMembers)
            .map(student -> PrintableNames.shorten(student.canvasSubmission()))
            .toList();
    if (!groups.isEmpty()) {
      warn(
          "only one member of these groups has its grade here: %s. Give the groups' CSV from"
              + " Canvas's People page as --roster. Without it, the others' totals lack this lab, and"
              + " Canvas copies the grade to them only if the assignment doesn't grade them individually",
          String.join("; ", groups));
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

  /**
   * Lists the unreadable dates, whether or not they put a grade on hold.
   *
   * @return true if they put a grade on hold
   */
  boolean warnAboutUnreadableDates(List<Grade> grades) {
    PrintWriter out = surroundings.out();
    List<String> onHold =
        grades.stream()
            .filter(grade -> !grade.unreadableDates().isEmpty())
            .map(grade -> grade.student().name())
            .toList();
    // The list may be cut short, so begin with the cells that put a grade on hold.
    List<String> unreadableCells =
        grades.stream()
            .sorted(Comparator.comparing(grade -> grade.unreadableDates().isEmpty()))
            .flatMap(grade -> grade.student().dateNotes().unreadableCells().stream())
            .distinct()
            .toList();
    if (!onHold.isEmpty()) {
      out.printf(
          "%nNo grade yet, because a date is unclear: %s%n", PrintableNames.firstFew(onHold));
    }
    rubric.late().ambiguities().forEach(field -> warn("%s", field));
    if (!unreadableCells.isEmpty()) {
      PeopleReport.printList(
          out,
          onHold.isEmpty()
              ? "These dates are missing or unreadable, but change no score:"
              : "These dates are missing or unreadable:",
          unreadableCells);
      out.println(
          "Give a table with a column \"submitted\" or \"due\" as --roster, with dates such as");
      out.println(
          "2026-10-12 23:59. If a platform wrote the dates, export them in English instead.");
    }
    return !onHold.isEmpty();
  }

  /**
   * Warns if the late policy can't be applied because due dates or submission times are missing.
   */
  private void warnAboutMissingTimes(List<Grade> grades) {
    // An unreadable time gets its own warning.
    List<Student> withoutTime =
        grades.stream()
            .map(Grade::student)
            .filter(
                student ->
                    student.submitted() == null && student.dateNotes().unreadableTime().isEmpty())
            .toList();
    if (!rubric.late().hasPenalty() || grades.isEmpty()) {
      return;
    }
    List<String> markedLate =
        withoutTime.stream()
            .filter(student -> peopleMarkedLate.contains(student.person()))
            .map(Student::name)
            .toList();
    if (grades.stream()
        .allMatch(grade -> grade.due() == null && grade.unreadableDates().isEmpty())) {
      warn("the rubric has a late policy but no due date, so nobody counts as late; add \"due\"");
    } else if (!markedLate.isEmpty()) {
      warn(
          "these students have no submission time, so they count as on time, although Canvas marks"
              + " them as late: %s. Give a table with a column \"submitted\" as --roster",
          String.join("; ", markedLate));
    } else if (!withoutTime.isEmpty()) {
      // replyTo() is the prefix for feedback files, which only Canvas's downloads have.
      boolean isFromCanvas = !withoutTime.get(0).replyTo().isEmpty();
      warn(
          "%d of %d students have no submission time, so they count as on time (%s); give %s as --roster",
          withoutTime.size(),
          grades.size(),
          PrintableNames.firstFew(withoutTime.stream().map(Student::name).toList()),
          isFromCanvas
              ? "a table with a column \"submitted\""
              : "Moodle's worksheet of this download, or a table with a column \"submitted\",");
    }
  }

  /** Warns that the uploaded scores include test results that students can't see yet. */
  private void warnAboutHiddenResults(List<Grade> grades, @Nullable Instant closes) {
    boolean acceptsSubmissions = closes == null || !now.isAfter(closes);
    // A result has a part for each test and kind of seeds (visible or secret).
    boolean hasHiddenResults =
        grades.stream()
            .flatMap(grade -> grade.result().parts().stream())
            .map(part -> rubric.visibility(part.lesson(), part.part()))
            .anyMatch(
                visibility ->
                    visibility == Visibility.AFTER_PUBLISHED
                        || (visibility == Visibility.AFTER_DUE_DATE && acceptsSubmissions));
    if (hasHiddenResults
        && !isPublished
        && (formats.contains(ExportFormat.CANVAS) || formats.contains(ExportFormat.MOODLE))) {
      warn("scores for Canvas and Moodle include results that students can't see yet");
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
