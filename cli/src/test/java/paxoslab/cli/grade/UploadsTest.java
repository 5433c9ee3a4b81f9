package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.term.PreparedWorkers;

/** An upload changes only what was graded, and a page reaches only its authors. */
class UploadsTest {
  private static final String GRADE_A = "--out r --lab A --in in --roster sheet.csv";
  private static final String PART_A = "Part A (1)";
  private static final String CANVAS_HEAD =
      "Student,ID,Section,Part A (1),Part B (2),Total (3)|Points Possible,,,1000,1000,100|";
  private static final List<String> NAMES =
      List.of("Ada Ash", "Bob Birch", "Cy Cedar", "Di Dogwood");

  @TempDir private Path root;
  private GradingFolder folder;
  private final CanvasModel canvas = new CanvasModel();
  private final MoodleModel moodle = new MoodleModel();

  @BeforeEach
  void open() throws IOException {
    folder = new GradingFolder(root, new PreparedWorkers());
    folder.table("class.csv", "name|Zed Zelkova");
    folder.grade(0, "--out r --roster class.csv");
  }

  private Path inLabA(String file) {
    return root.resolve("r/labs/A").resolve(file);
  }

  private String appeal(String student) throws IOException {
    folder.table(
        "r/labs/A/changes.csv", "student,points,reason,by|" + student + ",50,In hospital,Ray");
    return folder.grade(0, "--out r");
  }

  /** A late student's grade stays open while the penalty is unclear. */
  private void holdLateGrades() throws IOException {
    folder.write("course.json", folder.read("course.json").replace("Day\": 10", "Day\": null"));
  }

  /** Exports participants 13 to 16 with these groups. */
  private void exportWorksheet(String... groups) throws IOException {
    StringBuilder rows =
        new StringBuilder(
            "Identifier,Full name,Status,Group,Grade,Maximum grade,Grade can be changed,"
                + "Last modified (submission),Last modified (grade),Feedback comments");
    for (int i = 0; i < groups.length; i++) {
      rows.append(
          "|Participant %d,%s,Submitted,%s,,1000,Yes,2020-10-28T10:00Z,-,"
              .formatted(13 + i, NAMES.get(i), groups[i]));
    }
    folder.table("sheet.csv", rows.toString());
  }

  /** Blue's id is also Ada's participant number. */
  private void submitMoodleGroups() throws IOException {
    moodle.groups.putAll(Map.of("12", Set.of("13", "14"), "13", Set.of("15", "16")));
    folder.upload("in/Red_12_assignsubmission_file/", 800);
    folder.upload("in/Blue_13_assignsubmission_file/", 600);
    exportWorksheet("Red", "Red", "Blue", "Blue");
  }

  private Map<String, String> moodlePages() throws IOException {
    return moodle.deliver(inLabA("moodle-feedback.zip"));
  }

  @Test
  void secondCanvasUploadKeepsTheGroupsGradeAndTheTeachersEntries() throws IOException {
    canvas.groups.add(Set.of("101", "102"));
    folder.upload("in/red_101_9001_", 800);
    folder.table(
        "sheet.csv", CANVAS_HEAD + "Ada Ash,101,,,,|Bob Birch,102,,,,|Cy Cedar,103,,5,,|Di,,,,,");
    folder.table("groups.csv", "name,id,group|Ada Ash,101,Red|Bob Birch,102,Red");
    folder.grade(0, GRADE_A + " --roster groups.csv");
    canvas.importGrades(inLabA("canvas.csv"));
    canvas.grades(PART_A).putAll(Map.of("103", "700", "Di", "EX"));
    appeal("Red");
    canvas.importGrades(inLabA("canvas.csv"));
    canvas.importFeedback(inLabA("canvas-feedback.zip"));

    assertThat(canvas.grades(PART_A))
        .isEqualTo(Map.of("101", "850", "102", "850", "103", "700", "Di", "EX"));
    assertThat(canvas.pages.get("102")).contains("800 of 1000").doesNotContain("hospital");
  }

  @Test
  void onlyAStudentWhoWorksAloneSeesAnAppealInCanvas() throws IOException {
    canvas.groups.add(Set.of("101", "102"));
    canvas.gradesIndividually = true;
    folder.upload("in/ashada_101_9001_", 800);
    folder.upload("in/birchbob_102_9001_", 800);
    folder.upload("in/cedarcy_103_9002_", 600);
    folder.table("sheet.csv", CANVAS_HEAD + "Ada Ash,101,,,,|Bob Birch,102,,,,|Cy Cedar,103,,,,");
    folder.grade(0, GRADE_A);
    appeal("Bob Birch");
    canvas.importGrades(inLabA("canvas.csv"));
    canvas.importFeedback(inLabA("canvas-feedback.zip"));
    assertThat(canvas.grades(PART_A)).isEqualTo(Map.of("101", "800", "102", "850", "103", "600"));
    assertThat(canvas.pages.get("101")).contains("800 of 1000").doesNotContain("hospital");

    appeal("Cy Cedar");
    canvas.importFeedback(inLabA("canvas-feedback.zip"));
    assertThat(canvas.pages.get("103")).contains("650 of 1000", "hospital");
  }

  @Test
  void groupKeepsItsTimeWhenCanvasRenamesItsFilesAfterTheMembers() throws IOException {
    folder.upload("in/red_LATE_101_9001_", 800);
    folder.table("sheet.csv", "name,id,group,submitted|Ada Ash,101,Red,@10-30|Bob Birch,102,Red,");
    folder.grade(0, GRADE_A);
    folder.upload("two/ashada_LATE_101_9001_", 800);
    folder.upload("two/birchbob_LATE_102_9001_", 800);

    folder.grade(0, "--out r --lab A --in two");
    assertThat(folder.scores("r/labs/A")).isEqualTo("Ada Ash 720, Bob Birch 720");
  }

  @Test
  void canvasKeepsTheGradesOfAMissingLabAndOfAnOpenOne() throws IOException {
    folder.upload("in/ashada_101_9001_", 800);
    folder.upload("in/birchbob_102_9002_", 500);
    folder.upload("in/cedarcy_103_9003_", 400);
    folder.upload("two/ashada_101_9004_", 800, 500);
    folder.table("sheet.csv", CANVAS_HEAD + "Ada Ash,101,,,,|Bob Birch,102,,,,|Cy Cedar,103,,,,");
    holdLateGrades();
    folder.grade(0, GRADE_A);
    folder.grade(0, "--out r --in two --lab B --roster sheet.csv");
    folder.table("dates.csv", "name,submitted|Cy Cedar,@10-30");
    folder.grade(1, "--out r --lab A --roster dates.csv");
    canvas.grades(PART_A).put("103", "1");
    canvas.grades("Part B (2)").put("102", "2");

    for (String lab : List.of("r/labs/A", "r/labs/B")) {
      canvas.importGrades(root.resolve(lab).resolve("canvas.csv"));
    }

    assertThat(canvas.grades(PART_A)).isEqualTo(Map.of("101", "800", "102", "500", "103", "1"));
    assertThat(canvas.grades("Part B (2)")).isEqualTo(Map.of("101", "500", "102", "2"));
  }

  @Test
  void tablesFromOwnRosterLeaveAnOpenGradeAlone() throws IOException {
    folder.upload("in/ada/", 800);
    folder.upload("in/bob/", 400);
    holdLateGrades();
    folder.table(
        "sheet.csv", "submission,name,id,submitted|ada,~Ada,13,@10-28|bob,Bob,14,@10-30|cy,Cy,15,");
    folder.grade(1, GRADE_A + " --format canvas,moodle");
    String column = UploadedFiles.rows(inLabA("canvas.csv")).getFirst().get(5);
    canvas.grades(column).put("14", "700");
    moodle.comments.put("14", "See me");

    canvas.importGrades(inLabA("canvas.csv"));
    moodle.importGrades(inLabA("moodle.csv"));

    assertThat(canvas.grades(column)).isEqualTo(Map.of("13", "800", "14", "700"));
    assertThat(moodle.grades).isEqualTo(Map.of("13", "800"));
    assertThat(moodle.comments).containsEntry("14", "See me");
    assertThat(moodlePages()).containsOnlyKeys("13");
  }

  @Test
  void warningAboutMissingIdsCountsOnlyTheRowsThatAreUploaded() throws IOException {
    folder.upload("in/ada/", 800);
    folder.upload("in/bob/", 400);
    holdLateGrades();
    folder.table("sheet.csv", "submission,name,submitted|ada,Ada,@10-28|bob,Bob,@10-30");

    assertThat(folder.grade(1, GRADE_A + " --format moodle")).contains("moodle.csv: 1 of 1 ");
  }

  @Test
  void studentWhomTheWorksheetLacksIsNotCountedAsOneOfItsRows() throws IOException {
    submitMoodleGroups();
    folder.upload("in/Gold_19_assignsubmission_file/", 500);
    folder.table("gold.csv", "submission,name,submitted|Gold_19,Gil Gold,@10-28");

    assertThat(folder.grade(0, GRADE_A + " --roster gold.csv"))
        .containsPattern("no row .*Gold")
        .doesNotContain("moodle.csv: ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Group", "Gruppe"})
  void moodleGroupSharesAPageWithoutAppealsOrLateDays(String groupHeader) throws IOException {
    submitMoodleGroups();
    folder.write(
        "sheet.csv",
        folder.read("sheet.csv").replace("Group", groupHeader)
            + "Participant 17,Eve,,Green,,1000,Yes,-,-,\n");
    folder.grade(0, GRADE_A);
    moodle.importGrades(inLabA("moodle.csv"));
    moodle.grades.put("17", "700");
    moodle.comments.put("17", "By mail");

    folder.table("dates.csv", "name,due|Cy Cedar,@10-27");
    folder.grade(0, "--out r --lab A --roster dates.csv");
    appeal("Ada Ash");
    moodle.importGrades(inLabA("moodle.csv"));

    assertThat(moodle.grades)
        .isEqualTo(Map.of("13", "850", "14", "800", "15", "540", "16", "600", "17", "700"));
    assertThat(moodle.comments).containsEntry("17", "By mail");
    Map<String, String> pages = moodlePages();
    assertThat(pages).containsOnlyKeys("13", "14", "15", "16");
    assertThat(pages.get("14")).contains("800 of 1000").doesNotContain("hospital", "Cedar");
    assertThat(pages.get("16")).contains("600 of 1000").doesNotContain("1 day", "Ada Ash");
  }

  @Test
  void olderMoodleGivesEachMemberTheirOwnPage() throws IOException {
    folder.upload("in/Red-Ada Ash_13_assignsubmission_file_/", 800);
    folder.upload("in/Red-Bob Birch_14_assignsubmission_file_/", 800);
    exportWorksheet("Red", "Red");
    folder.grade(0, GRADE_A);

    appeal("Ada Ash");

    assertThat(moodlePages().get("13")).contains("850 of 1000", "hospital");
    assertThat(moodlePages().get("14")).contains("800 of 1000").doesNotContain("hospital");
  }

  @Test
  void moodleGroupWithANewMemberGetsNoPage() throws IOException {
    submitMoodleGroups();
    folder.grade(0, GRADE_A);

    moodle.groups.putAll(Map.of("12", Set.of("13"), "13", Set.of("14", "15", "16")));
    exportWorksheet("Red", "Blue", "Blue", "Blue");
    String output = folder.grade(0, "--out r --lab A --roster sheet.csv");
    assertThat(moodlePages()).containsOnlyKeys("13");
    assertThat(output).containsPattern("no feedback page.*Bob Birch.*Cy Cedar.*Di Dogwood");

    exportWorksheet("Red", "Blue", "Red", "Blue");
    folder.grade(0, "--out r --lab A --roster sheet.csv");
    assertThat(inLabA("moodle-feedback.zip")).doesNotExist();
  }

  @Test
  void participantNumbersInOwnRosterAreNotUsedAsGroupIds() throws IOException {
    submitMoodleGroups();
    folder.table(
        "sheet.csv",
        "name,id,group,submitted|Ada,13,Red,@10-28|Bob,14,Red,|Cy,15,Blue,@10-28|Di,16,Blue,");

    folder.grade(0, GRADE_A + " --format moodle");

    assertThat(moodlePages()).isEmpty();
  }

  @Test
  void worksheetWithTheFilesOfSeveralLabsNeedsItsLab() throws IOException {
    submitMoodleGroups();
    folder.upload("in/Red_12_assignsubmission_file/", 800, 500);

    assertThat(folder.grade(2, "--out r --in in --roster sheet.csv")).contains("--lab");
  }
}
