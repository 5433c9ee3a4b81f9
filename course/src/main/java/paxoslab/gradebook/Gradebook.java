package paxoslab.gradebook;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CsvTable;
import paxoslab.course.Student;
import paxoslab.course.people.SavedWorksheets;
import paxoslab.course.people.Worksheet;
import paxoslab.course.people.Worksheet.Platform;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.rubric.Visibility;
import paxoslab.course.scores.Grade;

/**
 * Exports one lab's grades into its results folder, in the requested formats.
 *
 * @param results the results folder, with the traces and diagrams
 * @param now the current time, which decides what students may see
 * @param published true if the staff have released the results that the rubric hides at first
 * @param closes the time after which nobody can submit, or null if unknown
 * @param worksheets the learning platforms' worksheets to fill in
 * @param moodleGroups the groups of the lab's assignment in Moodle
 * @param isSharedOnCanvas true if Canvas may give a student's feedback page to others too
 */
public record Gradebook(
    ResultFolder results,
    CourseRubric rubric,
    Instant now,
    boolean published,
    @Nullable Instant closes,
    List<Worksheet> worksheets,
    MoodleGroups moodleGroups,
    Predicate<Student> isSharedOnCanvas) {
  /** The file name suffix for the kept copy of a manually edited table. */
  public static final String EDITED_COPY_SUFFIX = "-changed.csv";

  private Audience studentAudience() {
    return Audience.forStudents(now, published, closes);
  }

  /** True if students may now see all test results in a grade. */
  boolean isFullyVisible(Grade grade) {
    return visibilities(grade).allMatch(studentAudience()::sees);
  }

  private Stream<Visibility> visibilities(Grade grade) {
    return grade.result().parts().stream()
        .map(part -> rubric.visibility(part.lesson(), part.part()));
  }

  /** See {@link Worksheet#isChecked}. */
  public boolean areUploadsChecked() {
    return worksheets.isEmpty()
        ? new SavedWorksheets(results).areOtherUploadsChecked()
        : worksheets.stream().anyMatch(Worksheet::isChecked);
  }

  /**
   * True if a grade includes results that students will see later, so that an upload would give
   * them away.
   */
  public boolean awaitsPublication(Grade grade) {
    return visibilities(grade)
        .anyMatch(
            visibility -> visibility != Visibility.HIDDEN && !studentAudience().sees(visibility));
  }

  /**
   * The formats already exported to a folder. They would go stale unless they are exported again.
   */
  public static Set<ExportFormat> exportedFormats(ResultFolder results) {
    Set<ExportFormat> written = EnumSet.noneOf(ExportFormat.class);
    for (ExportFormat format : ExportFormat.values()) {
      if (new ExportFiles(results).wasExported(format.target())) {
        written.add(format);
      }
    }
    return written;
  }

  /** True for an upload that a folder lacks although the staff didn't delete it. */
  public static boolean isWithheld(ResultFolder results, ExportFormat format) {
    return (format == ExportFormat.CANVAS || format == ExportFormat.MOODLE)
        && !new ExportFiles(results).isRecorded(format.target());
  }

  /** Deletes a platform's table and feedback, so that nobody uploads them. */
  public static void removeUpload(ResultFolder results, ExportFormat platform) throws IOException {
    new ExportFiles(results).removeTable(platform.target());
    new ExportFiles(results).removeFile(platform + "-feedback.zip");
  }

  /**
   * Exports the grades.
   *
   * @param grades one per student, with those who share a submission adjacent
   * @param deducted the people who get no row for Canvas, which has their grade less its own late
   *     penalty
   * @return the paths written in the results folder: a file or folder for each format, except for
   *     an upload without rows
   * @throws IOException if a file can't be written; the old one is then unchanged
   */
  public List<Path> write(Set<ExportFormat> formats, List<Grade> grades, Set<Integer> deducted)
      throws IOException {
    List<Path> written = new ArrayList<>();
    for (ExportFormat format : formats) {
      switch (format) {
        case CSV, EXCEL -> {
          CsvTable table = new GradesCsv(rubric).fullTable(grades);
          byte[] bytes = format == ExportFormat.EXCEL ? table.bytesForExcel() : table.bytes();
          written.addAll(files().writeTable(format.target(), bytes));
        }
        case CANVAS -> written.addAll(writeUpload(format, Platform.CANVAS, grades, deducted));
        case MOODLE -> written.addAll(writeUpload(format, Platform.MOODLE, grades, Set.of()));
        default -> written.add(files().writeFolder(format.target(), renderFolder(format, grades)));
      }
    }
    return written;
  }

  /**
   * Writes the files to upload to Moodle or Canvas: a table of grades, and a zip of feedback pages.
   */
  private List<Path> writeUpload(
      ExportFormat format, Platform platform, List<Grade> grades, Set<Integer> deducted)
      throws IOException {
    boolean isChecked = areUploadsChecked();
    Predicate<Grade> hasRow =
        grade ->
            grade.isFinal()
                && !grade.isExcused()
                && !(isChecked && awaitsPublication(grade))
                && !deducted.contains(grade.student().person());
    // A row without a score would remove a grade in Canvas, and replace a comment in Moodle.
    Optional<byte[]> table = uploadTable(platform, grades.stream().filter(hasRow).toList());
    List<Path> written =
        new ArrayList<>(
            table.isPresent()
                ? files().writeTable(format.target(), table.get())
                : files().removeTable(format.target()));
    FeedbackZip feedback = new FeedbackZip();
    if (platform == Platform.CANVAS) {
      feedback.addForCanvas(grades, isSharedOnCanvas, studentPage());
    } else if (moodleGroups.addressesGroups()) {
      feedback.addForMoodleGroups(moodleGroups, grades, studentPage());
    } else {
      addParticipantPages(feedback, grades);
    }
    feedback.write(files(), format + "-feedback.zip").ifPresent(written::add);
    return written;
  }

  private void addParticipantPages(FeedbackZip feedback, List<Grade> grades) throws IOException {
    Optional<Worksheet> sheet = worksheets.stream().filter(Worksheet::isFromMoodle).findFirst();
    // A student without a row may have another kind of id, which is a stranger's number in Moodle.
    Map<String, String> namesById = new HashMap<>();
    if (sheet.isPresent()) {
      sheet.get().people().forEach(row -> namesById.put(row.id(), row.name()));
    } else {
      grades.forEach(grade -> namesById.put(grade.student().idNumber(), grade.student().name()));
    }
    for (Grade grade : grades) {
      String id = grade.student().idNumber();
      String name = namesById.get(id);
      if (name != null && !id.isEmpty() && grade.isFinal()) {
        byte[] page = studentPage().render(List.of(grade)).getBytes(StandardCharsets.UTF_8);
        feedback.addForMoodle(name, id, page);
      }
    }
  }

  /**
   * The platform's own worksheet filled in, or a new table in its format if there is no worksheet.
   * Empty if it would have no student's row.
   */
  private Optional<byte[]> uploadTable(Platform platform, List<Grade> rows) {
    for (Worksheet sheet : worksheets) {
      if (sheet.platform() == platform) {
        Function<Grade, String> comment =
            grade -> studentAudience().visibleGrade(grade, rubric).comment();
        return Optional.of(FilledWorksheet.of(sheet, rows, comment))
            .filter(FilledWorksheet::hasGrades)
            .map(FilledWorksheet::bytes);
      }
    }
    if (rows.isEmpty()) {
      return Optional.empty();
    }
    GradesCsv csv = new GradesCsv(rubric);
    return Optional.of(
        platform == Platform.MOODLE
            ? csv.moodle(rows, studentAudience())
            : csv.canvas(rows, rows.getFirst().result().points()));
  }

  private StudentPage studentPage() {
    return new StudentPage(rubric, studentAudience(), results);
  }

  private ExportFiles files() {
    return new ExportFiles(results);
  }

  /** Renders a format that has files for each submission; returns their contents by path. */
  private Map<String, byte[]> renderFolder(ExportFormat format, List<Grade> grades)
      throws IOException {
    PlatformResults platforms = new PlatformResults(rubric, studentAudience());
    Map<String, String> texts = new LinkedHashMap<>();
    for (Grade grade : Grade.bySubmission(grades)) {
      String name = grade.name();
      switch (format) {
        case GRADESCOPE -> texts.put(name + ".json", platforms.gradescope(grade));
        case AUTOLAB -> texts.put(name + ".txt", platforms.autolab(grade));
        case JUNIT ->
            texts.put(
                name + ".xml",
                new JUnitXml(studentAudience().visibleGrade(grade, rubric), rubric.hints())
                    .document());
        case CLASSROOM -> {
          texts.put(name + ".json", platforms.classroom(grade));
          texts.put(name + ".txt", platforms.classroomOutput(grade));
        }
        default -> { // HTML
          List<Grade> members = grade.teamIn(grades);
          texts.putAll(studentPages(name, members));
          StudentPage staffPage = new StudentPage(rubric, Audience.forStaff(now), results);
          texts.put("staff/" + name + ".html", staffPage.render(members));
        }
      }
    }
    if (format == ExportFormat.HTML) {
      texts.put("index.html", new StaffIndex(rubric, grades).page());
    }
    Map<String, byte[]> contents = new LinkedHashMap<>();
    texts.forEach((name, text) -> contents.put(name, text.getBytes(StandardCharsets.UTF_8)));
    return contents;
  }

  private Map<String, String> studentPages(String name, List<Grade> members) throws IOException {
    TeamPages team = new TeamPages(members);
    String sharedPath = "students/" + name + ".html";
    if (team.areAlike()) {
      return Map.of(sharedPath, studentPage().render(members));
    }
    Map<String, String> pages = new LinkedHashMap<>();
    pages.put(sharedPath, studentPage().renderTestsOnly(members));
    for (Grade member : members) {
      pages.put(team.pathOf(member), studentPage().render(List.of(member)));
    }
    return pages;
  }
}
