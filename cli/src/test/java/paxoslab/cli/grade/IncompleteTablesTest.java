package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.term.PreparedWorkers;

/** Tables that are missing, outdated or mistyped, which the generated terms don't give. */
@Tag("slow")
class IncompleteTablesTest {
  private static final String GRADE_A = "--out r --lab A ";
  private static final String GROUPS = "name,id,group|Ada Ash,101,Red|Bob Birch,102,Red";

  @TempDir private Path root;
  private GradingFolder folder;

  @BeforeEach
  void open() throws IOException {
    folder = new GradingFolder(root, new PreparedWorkers());
    folder.table(
        "gradebook.csv",
        "Student,ID,Section,Homework (1),Total (3)|Points Possible,,,1000,100|"
            + "Ada Ash,101,,,|Bob Birch,102,,,|Cy Cedar,103,,,");
    folder.table("groups.csv", GROUPS);
    folder.grade(0, "--out r --roster gradebook.csv --format csv,html,junit");
  }

  @Test
  void newLabGetsTheFoldersFormats() throws IOException {
    folder.upload("in/ashada_101_9001_", 200);
    folder.grade(0, GRADE_A + "--in in");

    assertThat(root.resolve("r/labs/A/junit")).isNotEmptyDirectory();
  }

  @Test
  void groupWithoutMembersIsReportedAlthoughItsLabHasNoColumn() throws IOException {
    folder.upload("in/red_101_9001_", 200);

    assertThat(folder.grade(0, GRADE_A + "--in in --roster gradebook.csv")).contains("groups' CSV");
  }

  @Test
  void groupsThatCameBeforeTheDownloadApply() throws IOException {
    folder.upload("in/red_102_9001_", 200);
    folder.grade(0, GRADE_A + "--roster groups.csv");
    folder.grade(0, GRADE_A + "--in in --roster gradebook.csv");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ada Ash 200, Bob Birch 200");
  }

  @Test
  void outdatedGroupsDoNotApplyToAMemberWhoSubmitsElsewhere() throws IOException {
    folder.upload("in/red_101_9001_", 200);
    folder.upload("in/blue_102_9002_", 400);
    folder.grade(0, GRADE_A + "--roster groups.csv");
    folder.grade(0, GRADE_A + "--in in --roster gradebook.csv");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ada Ash 200, Bob Birch 400");
  }

  @ParameterizedTest
  @CsvSource({"Red, 900", "Blue, 200"})
  void gradeWaitsForTheGroupsIfAnotherMemberResubmits(String adasGroup, int adasScore)
      throws IOException {
    folder.upload("one/red_101_9001_", 200);
    folder.upload("two/red_102_9002_", 900);
    folder.grade(0, GRADE_A + "--in one --roster gradebook.csv");

    assertThat(folder.grade(1, GRADE_A + "--in two --roster gradebook.csv"))
        .containsPattern("Ada Ash.*red_102")
        .doesNotContain("same person");
    assertThat(folder.scores("r/labs/A")).isEqualTo("Ada Ash , Bob Birch 900");

    folder.table("groups.csv", GROUPS.replaceFirst("Red", adasGroup));
    folder.grade(0, GRADE_A + "--roster groups.csv");
    assertThat(folder.scores("r/labs/A")).isEqualTo("Ada Ash " + adasScore + ", Bob Birch 900");
  }

  @Test
  void twoCanvasIdsAreNeverOnePerson() throws IOException {
    folder.upload("one/red_201_9001_", 200);
    folder.upload("two/red_202_9002_", 900);
    folder.grade(0, GRADE_A + "--in one");

    assertThat(folder.grade(1, GRADE_A + "--in two")).doesNotContain("same person");
  }

  @Test
  void changeForASubmissionFindsItWhenAnotherMemberResubmits() throws IOException {
    folder.upload("one/red_101_9001_", 200);
    folder.upload("two/red_102_9002_", 900);
    folder.grade(0, GRADE_A + "--in one --roster groups.csv");
    folder.table("r/labs/A/changes.csv", "student,points,reason,by|red_101,50,A talk,Ray");

    assertThat(folder.grade(1, GRADE_A + "--in two --roster gradebook.csv"))
        .doesNotContain("earlier result");
    folder.table("r/labs/A/changes.csv", "student,points,reason,by|red_101,50,A talk,Kim");
    folder.grade(0, "--out r");
    assertThat(folder.scores("r/labs/A")).isEqualTo("Ada Ash 950, Bob Birch 950");
    assertThat(root.resolve("r/labs/A/submissions/red_102")).isDirectory();
  }

  @Test
  void changeForAGroupReachesAllMembers() throws IOException {
    folder.upload("in/red_101_9001_", 200);
    folder.grade(0, GRADE_A + "--in in --roster gradebook.csv");
    folder.grade(0, GRADE_A + "--roster groups.csv");
    folder.table("r/labs/A/changes.csv", "student,points,reason,by|Red,50,A talk,Ray");
    folder.grade(0, "--out r");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ada Ash 250, Bob Birch 250");
  }

  @Test
  void groupNumberThatWasTakenForAnIdIsReportedOnceTheIdsAreKnown() throws IOException {
    folder.write(
        "in/team_2020_101_9001_PaxosPeer.java",
        "package paxoslab.student; public class PaxosPeer { int points_A_200 = 1; }");
    folder.grade(0, "--out new --lab A --in in");
    folder.table("ids.csv", "name,id|Ada Ash,101");

    assertThat(folder.grade(1, "--out new --roster ids.csv")).contains("team_2020");
    folder.grade(0, "--out new --in in");
    assertThat(folder.scores("new")).contains("Ada Ash 200");
  }

  @Test
  void groupNumberMayBeAClassmatesId() throws IOException {
    folder.upload("in/team_102_101_9001_", 200);

    folder.grade(0, GRADE_A + "--in in --roster gradebook.csv");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ada Ash 200");
  }

  @Test
  void groupNumberThatWasTakenForAClassmatesIdIsReported() throws IOException {
    folder.write(
        "in/team_102_101_9001_PaxosPeer.java",
        "package paxoslab.student; public class PaxosPeer { int points_A_200 = 1; }");
    folder.grade(0, "--out new --lab A --in in");

    folder.table("ids.csv", "name,id|Ada Ash,101|Bob Birch,102");

    assertThat(folder.grade(1, "--out new --roster ids.csv")).contains("team_102");
  }

  @Test
  void smallAttachmentNumberMayBeAClassmatesId() throws IOException {
    folder.upload("in/red_2_3_", 200);
    folder.table("ids.csv", "name,id|Ada Ash,2|Bob Birch,3");

    folder.grade(0, "--out new --lab A --in in --roster ids.csv");

    assertThat(folder.scores("new")).isEqualTo("Ada Ash 200");
  }

  @Test
  void warningAboutMissingTimesNamesThoseWhomCanvasMarksAsLate() throws IOException {
    folder.upload("in/ashada_101_9001_", 200);
    folder.upload("in/birchbob_102_9002_", 400);
    folder.grade(0, GRADE_A + "--in in");
    folder.upload("two/birchbob_LATE_102_9003_", 900);

    assertThat(folder.grade(0, GRADE_A + "--in two").lines())
        .filteredOn(line -> line.contains("\"submitted\""))
        .singleElement(InstanceOfAssertFactories.STRING)
        .contains("Bob Birch")
        .doesNotContain("Ada Ash");
  }

  @Test
  void partnersRowMayStillHaveTheTimeOfTheFirstUpload() throws IOException {
    folder.upload("one/red_101_9001_", 200);
    folder.upload("two/red_LATE_102_9002_", 900);
    folder.grade(0, GRADE_A + "--in one --roster groups.csv");
    folder.table("times.csv", "id,submitted|101,@10-28");
    folder.grade(0, GRADE_A + "--roster times.csv");
    folder.grade(1, GRADE_A + "--in two");

    folder.table("times.csv", "id,submitted|101,@10-28|102,@10-30");
    folder.grade(0, GRADE_A + "--roster times.csv");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ada Ash 810, Bob Birch 810");
  }

  @Test
  void partnersTimeMayComeBeforeTheGroups() throws IOException {
    folder.upload("in/red_LATE_101_9001_", 900);
    folder.grade(0, GRADE_A + "--in in");
    folder.table("times.csv", "id,submitted|102,@10-30");
    folder.grade(0, GRADE_A + "--roster times.csv");

    assertThat(folder.grade(0, GRADE_A + "--roster groups.csv"))
        .doesNotContain("no submission yet");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ada Ash 810, Bob Birch 810");
  }

  @Test
  void timeOfTheFirstUploadDoesNotDateALateResubmission() throws IOException {
    folder.upload("one/ashada_101_9001_", 200);
    folder.upload("two/ashada_LATE_101_9002_", 900);
    folder.table("times.csv", "id,submitted|101,@10-28");
    folder.grade(0, GRADE_A + "--in one --roster times.csv");
    folder.grade(1, GRADE_A + "--in two --roster times.csv");
    assertThat(folder.scores("r/labs/A")).isEqualTo("Ada Ash ");

    folder.table("times.csv", "id,submitted|101,@10-30");
    folder.grade(0, GRADE_A + "--in two --roster times.csv");
    assertThat(folder.scores("r/labs/A")).isEqualTo("Ada Ash 810");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "id,deadline|101,@11-05; ''",
        "id,deadline|101,@11-05|102,@11-05; ''",
        "name,extra days,reason|Ada Ash,2,ill; ''",
        "id,deadline|101,@11-05; --in in"
      })
  void tableWithAMistypedColumnDoesNotReplaceTheClassList(String table, String files)
      throws IOException {
    folder.upload("in/ashada_101_9001_", 200);
    folder.grade(0, GRADE_A + "--in in");
    folder.table("extension.csv", table);

    assertThat(folder.grade(2, GRADE_A + "--roster extension.csv " + files))
        .contains("extension.csv", "due");
    folder.grade(0, "--out r");
    assertThat(folder.read("r/grades.csv")).contains("Cy Cedar");
  }

  @Test
  void classListMayHaveOtherColumnsAndLoseAStudent() throws IOException {
    folder.table("class.csv", "name,id,enrolled|Ada Ash,101,@09-01|Bob Birch,102,@09-02");
    folder.grade(0, "--out r --roster class.csv");

    assertThat(folder.read("r/grades.csv")).contains("Bob Birch").doesNotContain("Cy Cedar");
  }

  @ParameterizedTest
  @ValueSource(strings = {"=SUM(A1) Ash", "-Ada Ash", "@da Ash"})
  void nameThatLooksLikeAFormulaHasItsMoodlePage(String name) throws IOException {
    folder.upload("in/" + name + "_13_assignsubmission_file/", 200);
    folder.write(
        "sheet.csv",
        "Identifier,Full name,Status,Grade,Maximum grade,Grade can be changed,"
            + "Last modified (submission),Last modified (grade),Feedback comments\n"
            + "Participant 13,"
            + name
            + ",Submitted,,1000,Yes,2020-10-28 10:00,-,\n");

    assertThat(folder.grade(0, GRADE_A + "--in in --roster sheet.csv"))
        .doesNotContain("no feedback page");
    assertThat(new MoodleModel().deliver(root.resolve("r/labs/A/moodle-feedback.zip")))
        .containsOnlyKeys("13");
  }

  @Test
  void excusedStudentIsNamedAndGetsNoRow() throws IOException {
    folder.upload("in/ashada_101_9001_", 200);
    folder.table(
        "sheet.csv", "Student,ID,Section,Part A (1)|Points Possible,,,1000|Ada Ash,101,,EX");

    assertThat(folder.grade(0, GRADE_A + "--in in --roster sheet.csv"))
        .containsPattern("leaves.*Ada Ash");
    assertThat(folder.read("r/labs/A/canvas.csv")).doesNotContain("Ada");
  }
}
