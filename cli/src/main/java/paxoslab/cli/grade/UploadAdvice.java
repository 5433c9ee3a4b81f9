package paxoslab.cli.grade;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import paxoslab.course.Student;
import paxoslab.course.people.Worksheet;
import paxoslab.gradebook.FeedbackZip;

/**
 * Tells the staff how to upload an exported file to Moodle or Canvas, and what to check afterwards.
 */
final class UploadAdvice {
  private UploadAdvice() {}

  /**
   * The platform's menu item for uploading a file; empty if the file isn't meant for a platform.
   */
  static Optional<String> menuFor(Path file) {

    return Optional.ofNullable(
        switch (file.getFileName().toString()) {
          case "moodle.csv" ->
              "in Moodle: Upload grading worksheet; tick \"Allow updating records\"";
          case "moodle-feedback.zip" -> "in Moodle: Upload multiple feedback files in a zip";
          case "canvas.csv" -> "in Canvas: Grades, Import";
          case "canvas-feedback.zip" -> "in Canvas: the assignment, Re-Upload Submissions";
          default -> null;
        });
  }

  /**
   * Compares an exported table with the worksheet that it was made from, and names its column, the
   * grades that it leaves alone, zeros and missing feedback pages. Returns no lines for any other
   * file.
   */
  static List<String> thingsToCheck(Worksheet sheet, Path file) throws IOException {
    boolean isTable = menuFor(file).isPresent() && file.toString().endsWith(".csv");
    Worksheet filled = isTable ? Worksheet.read(file).orElse(null) : null;
    if (filled == null || filled.platform() != sheet.platform()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    if (!sheet.isFromMoodle()) {
      lines.add("for the column " + sheet.gradeColumnName());
    }
    if (!sheet.isChecked()) {
      lines.add(
          "it isn't checked against teachers' grades, groups or the maximum; for that, export the table again and give it as --roster");
    }
    Map<String, String> before = sheet.grades();
    Map<String, String> after =
        (sheet.isFromMoodle() ? filled : filled.withGradeColumn(sheet.gradeColumnName())).grades();
    List<String> kept = names(sheet, id -> before.containsKey(id) && !after.containsKey(id));
    if (!kept.isEmpty()) {
      lines.add("it leaves the platform's grade of " + PrintableNames.firstFew(kept));
    }
    if (sheet.isFromMoodle()) {
      // Current versions always skip a 0, and earlier ones if there was a comment and no grade.
      List<String> zeros =
          names(sheet, id -> "0".equals(after.get(id)) && !"0".equals(before.get(id)));
      if (!zeros.isEmpty()) {
        lines.add("Moodle can skip a grade of 0, so check there: " + String.join("; ", zeros));
      }
      Path zip =
          file.resolveSibling(file.getFileName().toString().replace(".csv", "-feedback.zip"));
      List<String> withoutPage =
          FeedbackZip.studentsWithoutPage(sheet, filled, zip).stream()
              .map(Student::distinguishingName)
              .toList();
      if (!withoutPage.isEmpty()) {
        lines.add("no feedback page to upload for " + String.join("; ", withoutPage));
        lines.add("Moodle could show it to others, so send them theirs from html/students");
      }
    }
    return lines.stream().map(PrintableNames::sanitize).toList();
  }

  private static List<String> names(Worksheet sheet, Predicate<String> hasId) {
    return sheet.people().stream()
        .filter(row -> hasId.test(row.id()))
        .map(Student::distinguishingName)
        .toList();
  }
}
