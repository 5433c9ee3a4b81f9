package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.cli.term.PreparedWorkers;

/** An upload replaces only the grader's own grades, and a change corrects only its own result. */
@Tag("slow")
class UploadHoldsTest {
  private static final String GRADE_A = "--out r --lab A --in in --roster sheet.csv";
  private static final String REFRESH = "--out r --lab A --roster sheet.csv";

  @TempDir private Path root;
  private GradingFolder folder;

  @BeforeEach
  void openCourseWithoutPenalty() throws IOException {
    folder = new GradingFolder(root, new PreparedWorkers());
    folder.write("course.json", folder.read("course.json").replace("Day\": 10", "Day\": 0"));
    export(",", ",");
  }

  /** Exports Canvas's gradebook, with each student's cells for part A and the total. */
  private void export(String ada, String bob) throws IOException {
    folder.table(
        "sheet.csv",
        "Student,ID,SIS Login ID,Section,Part A (1),Total (3)|Points Possible,,,,100,200|"
            + "\"Ash, Ada\",101,ada,,%s|\"Birch, Bob\",102,bob,,%s".formatted(ada, bob));
  }

  private void startCourse() {
    folder.grade(0, "--out r --roster sheet.csv");
  }

  private void gradeAdaAndBob() throws IOException {
    startCourse();
    folder.upload("in/ashada_LATE_101_9001_", 800);
    folder.upload("in/birchbob_102_9002_", 500);
    folder.grade(0, GRADE_A);
  }

  private void change(String rows) throws IOException {
    folder.table("r/labs/A/changes.csv", "student,points,reason,by|" + rows);
  }

  /** The grades in a folder's upload for Canvas, by id. */
  private Map<String, String> upload(String results) throws IOException {
    Map<String, String> grades = new TreeMap<>();
    UploadedFiles.rows(root.resolve(results).resolve("canvas.csv")).stream()
        .filter(row -> row.get(1).matches("\\d+"))
        .forEach(row -> grades.put(row.get(1), row.get(row.size() - 1)));
    return grades;
  }

  @Test
  void singleLabIsScaledAndLeavesAnExcuseAndATeachersGradeAlone() throws IOException {
    folder.upload("in/ashada_101_9001_", 800);
    folder.upload("in/birchbob_102_9002_", 500);
    folder.grade(0, GRADE_A);
    assertThat(upload("r")).isEqualTo(Map.of("101", "80", "102", "50"));

    export("EX,", "55.00,");
    assertThat(folder.grade(1, REFRESH)).containsPattern("(?s)Bob Birch.*\\s50\\s+test");
    assertThat(root.resolve("r/canvas.csv")).doesNotExist();
    assertThat(folder.scores("r")).isEqualTo("Ada Ash 800, Bob Birch ");

    folder.table("r/changes.csv", "student,points,reason|bob,50,From the teacher");
    folder.grade(0, "--out r");
    assertThat(upload("r")).isEqualTo(Map.of("102", "55"));
  }

  @Test
  void earlierUploadsAreReplacedAndTheTotalIsLeftToThePlatform() throws IOException {
    gradeAdaAndBob();
    change("bob,+100,Appeal,Ray");
    folder.grade(0, "--out r");

    export("80.00,96.00", "50.00,60.00");
    folder.grade(0, REFRESH);
    assertThat(upload("r/labs/A")).containsEntry("102", "60");
    assertThat(root.resolve("r/canvas.csv")).doesNotExist();
  }

  @Test
  void teachersGradeIsReplacedOnlyByARowThatComesAfterTheHold() throws IOException {
    gradeAdaAndBob();
    export("80,", "70,");
    change("bob,+100,Appeal,Ray");
    folder.grade(1, REFRESH);
    folder.grade(1, "--out r");
    assertThat(upload("r/labs/A")).containsOnlyKeys("101");

    assertThat(UploadedFiles.pages(root.resolve("r/labs/A/canvas-feedback.zip"))).hasSize(1);

    change("bob,+100,Appeal,Ray and Kim");
    for (int time = 0; time < 2; time++) {
      folder.grade(0, "--out r");
      assertThat(upload("r/labs/A")).containsEntry("102", "60");
    }
    export("80,", "75,");
    folder.grade(1, REFRESH);
  }

  @Test
  void labWithoutItsColumnHasNoUploadUntilTheCourseNamesIt() throws IOException {
    folder.write(
        "sheet.csv",
        folder.read("sheet.csv").replace("Part A", "Paxos").replace("Total", "Homework 1A"));
    startCourse();
    folder.upload("in/ashada_101_9001_", 800);

    assertThat(folder.grade(1, GRADE_A)).contains("Paxos (1), Homework 1A (3)", "\"assignment\"");
    assertThat(root.resolve("r/labs/A/canvas.csv")).doesNotExist();

    folder.write(
        "course.json", folder.read("course.json").replace("\"A\",", "\"A\", assignment: Paxos,"));
    folder.grade(0, "--out r");
    assertThat(upload("r/labs/A")).isEqualTo(Map.of("101", "80"));
  }

  @Test
  void canvasLateDeductionStaysUntilThereIsAnotherGradeToUpload() throws IOException {
    gradeAdaAndBob();
    export("72,", "50,");
    folder.grade(0, REFRESH);
    assertThat(upload("r/labs/A")).containsOnlyKeys("102");

    change("ada,+100,Appeal,Ray");
    folder.grade(1, "--out r");
    assertThat(upload("r/labs/A")).containsOnlyKeys("102");
  }

  @Test
  void moodleKeepsATeachersGrade() throws IOException {
    String sheet =
        "Identifier,Full name,Status,Grade,Maximum grade,Grade can be changed,Last modified (submission),Last modified (grade)"
            + "|Participant 13,Ada Ash,Submitted,%s,\"10,00\",Yes,2020-10-28 10:00,-";
    folder.upload("in/Ada Ash_13_assignsubmission_file/", 800);
    folder.table("sheet.csv", sheet.formatted(""));
    folder.grade(0, GRADE_A);
    folder.table("r/changes.csv", "student,points,reason|Ada Ash,+100,Appeal");
    folder.table("sheet.csv", sheet.formatted("\"8,00\""));
    folder.grade(0, REFRESH);
    assertThat(folder.read("r/moodle.csv")).contains("Submitted,9,");

    folder.table("sheet.csv", sheet.formatted("\"8,50\""));
    folder.grade(1, REFRESH);
    assertThat(root.resolve("r/moodle.csv")).doesNotExist();
  }

  @Test
  void changeHoldsAnotherResultUntilItsRowIsEdited() throws IOException {
    gradeAdaAndBob();
    change("ada,+100,Appeal,Ray|bob,+100,Appeal,Ray");
    folder.upload("new/birchbob_102_9003_", 700);
    folder.grade(1, "--out r --lab A --in new");
    folder.grade(1, "--out r");
    assertThat(upload("r/labs/A")).isEqualTo(Map.of("101", "90"));

    change("ada,+100,Appeal,Ray|bob,+100,Appeal,Ray again");
    folder.grade(0, "--out r");
    assertThat(upload("r/labs/A")).isEqualTo(Map.of("101", "90", "102", "80"));
  }

  @Test
  void nameOfBothAStudentAndAPairsSubmissionIsRejected() throws IOException {
    folder.upload("in/ada/", 800);
    folder.table("sheet.csv", "submission,login,name|ada,ada,Ada Ash|ada,bob,Bob Birch");
    folder.grade(0, GRADE_A);
    folder.table("r/changes.csv", "student,points,reason|ada,+5,In hospital");
    assertThat(folder.grade(2, "--out r")).contains("changes.csv:2", "Bob Birch");

    // A folder of version 1 keeps the reading that it had, and its rows get their results.
    folder.write("r/.folder.json", "{\"version\": 1, \"assumed\": []}");
    folder.upload("new/ada/", 900);
    folder.grade(0, "--out r");
    assertThat(folder.scores("r")).isEqualTo("Ada Ash 805, Bob Birch 805");
    folder.grade(1, "--out r --lab A --in new");
  }

  @Test
  void groupWithDifferentGradesIsHeldUntilCanvasGradesItIndividually() throws IOException {
    startCourse();
    folder.upload("in/red_101_9001_", 800);
    folder.table("groups.csv", "name,id,group|Ada Ash,101,Red|Bob Birch,102,Red");
    folder.grade(0, "--out r --lab A --in in --roster groups.csv");
    change("Red,+50,Well written,Ray");
    folder.grade(0, "--out r");
    assertThat(upload("r/labs/A")).isEqualTo(Map.of("101", "85", "102", "85"));

    change("ada,+100,In hospital,Ray");
    folder.grade(1, "--out r");
    assertThat(root.resolve("r/labs/A/canvas.csv")).doesNotExist();
    export("90,", "80,");
    folder.grade(0, REFRESH);
    export("85,", "85,");
    folder.grade(1, REFRESH);

    folder.upload("new/ashada_101_9001_", 800);
    folder.upload("new/birchbob_102_9001_", 800);
    folder.grade(0, "--out r --lab A --in new --roster sheet.csv");
    assertThat(upload("r/labs/A")).isEqualTo(Map.of("101", "90", "102", "80"));
    CanvasModel canvas = new CanvasModel();
    canvas.groups.add(Set.of("101", "102"));
    canvas.importFeedback(root.resolve("r/labs/A/canvas-feedback.zip"));
    assertThat(canvas.pages.get("102"))
        .containsOnlyOnce("<h1>")
        .contains("800 of 1000", "Ada Ash and Bob Birch")
        .doesNotContain("hospital");
  }

  @Test
  void pageIsSharedWithAMemberWhoseOtherFilesCount() throws IOException {
    folder.upload("in/ashada_101_9001_", 800);
    folder.upload("in/birchbob_102_9001_", 800);
    folder.grade(0, GRADE_A);
    folder.upload("new/birchbob_102_9002_", 700);
    folder.table("r/changes.csv", "student,points,reason|ada,+5,In hospital");
    folder.grade(0, "--out r --in new");

    assertThat(UploadedFiles.pages(root.resolve("r/canvas-feedback.zip")).values())
        .hasSize(2)
        .noneMatch(page -> page.contains("hospital"));
  }

  @Test
  void uploadsWaitUntilStudentsMaySeeTheResults() throws IOException {
    folder.write(
        "course.json", "{visibility: after_published," + folder.read("course.json").substring(1));
    startCourse();
    folder.upload("in/ashada_101_9001_", 800);

    assertThat(folder.grade(1, GRADE_A)).contains("--publish");
    assertThat(root.resolve("r/labs/A/canvas.csv")).doesNotExist();
    assertThat(folder.scores("r/labs/A")).isEqualTo("Ada Ash 800");

    folder.grade(0, "--out r --publish");
    assertThat(upload("r/labs/A")).containsOnlyKeys("101");
  }
}
