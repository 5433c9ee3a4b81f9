package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.cli.grade.GradingFolder.CANVAS;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.term.PreparedWorkers;
import paxoslab.util.files.Folders;

/** Canvas names one member of a group and no time, so tables must state the rest. */
@Tag("slow")
class CanvasDownloadsTest {
  private static final String GRADE_A = "--out r --lab A ";
  private static final String GROUPS = "name,id,group|Ada Ash,101,Red|Bob Birch,102,Red";

  @TempDir private Path root;
  private GradingFolder folder;

  @BeforeEach
  void open() throws IOException {
    folder = new GradingFolder(root, new PreparedWorkers());
    folder.table(
        "gradebook.csv",
        CANVAS.replace("(1)", "(1),Part B (2)")
            + ",1000|Ada Ash,101,,,|Bob Birch,102,,,|Cy Cedar,103,,,");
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
  void eachTableResolvesItsHold() throws IOException {
    folder.upload("in/red_LATE_101_9001_", 900);
    folder.upload("in/cedarcy_103_9002_", 500);

    assertThat(folder.grade(1, GRADE_A + "--in in --roster gradebook.csv")).contains("groups' CSV");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("Cy Cedar 500");
    assertThat(folder.totals()).isEqualTo("Ada Ash open, Bob Birch open, Cy Cedar 30");

    assertThat(folder.grade(1, GRADE_A + "--roster groups.csv")).contains("submission,submitted");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("Cy Cedar 500");

    folder.give(0, "id,submitted|102,@10-30", "--lab A");
    assertThat(folder.canvasUpload("r/labs/A"))
        .isEqualTo("Ada Ash 810, Bob Birch 810, Cy Cedar 500");
  }

  @ParameterizedTest
  @CsvSource({"gradebook, groups, times", "times, groups, gradebook", "groups, times, gradebook"})
  void tablesMayComeTogetherInAnyOrder(String first, String second, String third)
      throws IOException {
    folder.upload("in/red_LATE_101_9001_", 900);
    folder.table("times.csv", "id,submitted|102,@10-30");
    String tables =
        " --roster %s.csv --roster %s.csv --roster %s.csv".formatted(first, second, third);

    folder.grade(0, "--out with --lab A --in in" + tables);
    folder.grade(1, GRADE_A + "--in in");
    folder.grade(0, GRADE_A + tables);

    for (String results : List.of("with", "r/labs/A")) {
      assertThat(folder.canvasUpload(results)).isEqualTo("Ada Ash 810, Bob Birch 810");
    }
  }

  @Test
  void groupsThatCameBeforeTheDownloadApplyToTheirLabOnly() throws IOException {
    folder.upload("one/red_102_9001_", 200);
    folder.upload("two/red_102_9002_", 200, 400);
    folder.grade(0, GRADE_A + "--roster groups.csv");

    folder.grade(0, GRADE_A + "--in one --roster gradebook.csv");
    folder.grade(1, "--out r --lab B --in two --roster gradebook.csv");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ada Ash 200, Bob Birch 200");
    assertThat(folder.scores("r/labs/B")).isEqualTo("Bob Birch ");
  }

  @Test
  void outdatedGroupsAreHeldIfAMemberSubmitsElsewhere() throws IOException {
    folder.upload("in/red_101_9001_", 200);
    folder.upload("in/blue_102_9002_", 400);
    folder.grade(0, GRADE_A + "--roster groups.csv");

    folder.grade(1, GRADE_A + "--in in --roster gradebook.csv");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("");

    folder.give(0, "name,id,group|Ada Ash,101,Red|Bob Birch,102,Blue", "--lab A");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("Ada Ash 200, Bob Birch 400");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {GROUPS + "; 900", "submission,id|red_101,101|red_102,102; 200"})
  void gradeWaitsForTheAuthorsIfAnotherMemberResubmits(String table, int adasScore)
      throws IOException {
    folder.upload("one/red_101_9001_", 200);
    folder.upload("two/red_102_9002_", 900);
    folder.grade(1, GRADE_A + "--in one --roster gradebook.csv");

    assertThat(folder.grade(1, GRADE_A + "--in two")).doesNotContain("same person");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("");

    folder.give(0, table, "--lab A");
    assertThat(folder.canvasUpload("r/labs/A"))
        .isEqualTo("Ada Ash " + adasScore + ", Bob Birch 900");
  }

  @Test
  void twoCanvasIdsAreNeverOnePerson() throws IOException {
    folder.upload("one/red_201_9001_", 200);
    folder.upload("two/red_202_9002_", 900);
    folder.grade(1, GRADE_A + "--in one");

    assertThat(folder.grade(1, GRADE_A + "--in two")).doesNotContain("same person");
  }

  @ParameterizedTest
  @ValueSource(strings = {"red_101", "Red"})
  void changeForAGroupFindsItWhenAnotherMemberResubmits(String name) throws IOException {
    folder.upload("one/red_101_9001_", 200);
    folder.upload("two/red_102_9002_", 900);
    folder.grade(0, GRADE_A + "--in one --roster groups.csv");
    folder.table("r/labs/A/changes.csv", "student,points,reason,by|" + name + ",50,A talk,Ray");

    folder.grade(1, GRADE_A + "--in two --roster gradebook.csv");
    folder.table("r/labs/A/changes.csv", "student,points,reason,by|" + name + ",50,A talk,Kim");
    folder.grade(0, "--out r");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ada Ash 950, Bob Birch 950");
    assertThat(root.resolve("r/labs/A/submissions/red_102")).isDirectory();
  }

  @Test
  void groupNumberMayBeAClassmatesId() throws IOException {
    folder.upload("in/team_102_101_9001_", 200);

    folder.give(0, "name,id,group|Ada Ash,101,Team_102", "--lab A --in in --roster gradebook.csv");

    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("Ada Ash 200");
  }

  @Test
  void groupNumberThatWasReadAsAnIdGradesNoClassmate() throws IOException {
    folder.write(
        "in/team_102_101_9001_PaxosPeer.java",
        "package paxoslab.student; public class PaxosPeer { int points_A_200 = 1; }");
    folder.table("authors.csv", "submission,id|team_102,101");
    folder.grade(1, "--out new --lab A --in in");

    folder.grade(1, "--out new --roster gradebook.csv");
    assertThat(folder.canvasUpload("new")).isEmpty();

    folder.grade(0, "--out new --roster authors.csv");
    assertThat(folder.canvasUpload("new")).isEqualTo("Ada Ash 200");
  }

  @Test
  void smallAttachmentNumberMayBeAClassmatesId() throws IOException {
    folder.upload("in/ashada_2_3_", 200);
    folder.table("ids.csv", "name,id|Ada Ash,2|Bob Birch,3");

    folder.grade(0, "--out new --lab A --in in --roster ids.csv");

    assertThat(folder.scores("new")).isEqualTo("Ada Ash 200");
  }

  @Test
  void fileNumberOrdersVersionsWithoutTimes() throws IOException {
    folder.upload("trial/ashada_101_9001_", 1000);
    folder.upload("final/ashada_101_9002_", 200);

    for (String download : List.of("trial", "final", "trial")) {
      folder.grade(0, GRADE_A + "--in " + download);
    }

    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("Ada Ash 200");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "--in two"})
  void timeOfTheFirstUploadDoesNotDateALateResubmission(String files) throws IOException {
    folder.upload("one/red_101_9001_", 200);
    folder.upload("two/red_LATE_102_9002_", 900);
    folder.give(0, "id,submitted|101,@10-28", "--lab A --in one --roster groups.csv");

    folder.give(1, "id,submitted|101,@10-28", "--lab A --in two");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("");

    folder.give(0, "id,submitted|101,@10-28|102,@10-30", "--lab A " + files);
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("Ada Ash 810, Bob Birch 810");
  }

  @Test
  void mailedVersionCountsInItsLabUntilItsFolderIsDeleted() throws IOException {
    folder.upload("one/ashada_101_9001_", 200);
    folder.upload("two/ashada_101_9002_", 400, 600);
    folder.grade(0, GRADE_A + "--in one");
    folder.upload("r/handed-in/ashada_101/", 1000);

    for (String download : List.of("A --in one", "B --in two", "A --in one")) {
      folder.grade(0, "--out r --lab " + download);
      assertThat(folder.scores("r/labs/A")).isEqualTo("Ada Ash 1000");
    }

    Folders.delete(root.resolve("r/handed-in/ashada_101"));
    folder.grade(0, GRADE_A + "--in one");
    assertThat(folder.scores("r/labs/A")).isEqualTo("Ada Ash 200");
    assertThat(folder.scores("r/labs/B")).isEqualTo("Ada Ash 600");
  }

  @Test
  void mailedVersionGoesToItsOwnLabWhenAllDownloadsAreRepeated() throws IOException {
    folder.upload("one/ashada_101_9001_", 200);
    folder.upload("two/ashada_101_9002_", 400, 600);
    folder.grade(0, GRADE_A + "--in one");
    folder.grade(0, "--out r --lab B --in two");

    for (int[] points : new int[][] {{1000}, {0, 800}}) {
      folder.upload("r/handed-in/ashada_101/", points);
      folder.grade(0, GRADE_A + "--in one");
      folder.grade(0, "--out r --lab B --in two");
    }

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ada Ash 1000");
    assertThat(folder.scores("r/labs/B")).isEqualTo("Ada Ash 800");
  }

  @Test
  void foldersWhoseNamesResembleCanvasAreSeparateSubmissions() throws IOException {
    folder.upload("in/lab_1_1001_ada/", 200);
    folder.upload("in/lab_1_1002_bob/", 400);
    folder.table("times.csv", "submission,submitted|*,@10-28");

    folder.grade(0, "--out new --lab A --in in --roster times.csv");

    assertThat(folder.scores("new")).isEqualTo("lab_1_1001_ada 200, lab_1_1002_bob 400");
  }
}
