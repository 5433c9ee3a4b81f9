package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.course.grading.HandedIn;

/** After a change of points, the command lists the grades whose share of the maximum changed. */
@Tag("slow")
class ChangedPointsTest {
  @TempDir private Path root;
  private GradingFolder folder;

  /** One namesake has 15 of 15 points, and the other fails B05, which has 10. */
  @BeforeEach
  void gradeNamesakes() throws IOException {
    folder = new GradingFolder(root);
    folder.write(
        "course.json", folder.read("course.json").replace("60,", "60, unsafe: {share: 100},"));
    folder.handIn("in", "right");
    HandedIn.promiseBreaker(root.resolve("in"), "wrong");
    folder.table(
        "roster.csv",
        "submission,name,login,submitted|right,Kim Lee,kim1,@10-28|wrong,Kim Lee,kim2,@10-28");
    folder.grade(0, "--out r --in in --roster roster.csv");
  }

  private String setPointsOfFailedTest(int points, int status) throws IOException {
    String setting = "\"lessons\": [{\"id\": \"B05\", \"points\": %d}],".formatted(points);
    folder.write("course.json", folder.read("course.json").replace("60,", "60, " + setting));
    return folder.grade(status, "--out r");
  }

  @ParameterizedTest
  @CsvSource({"0, 5, false", "20, 25, true"})
  void onlyTheChangedShareIsListed(int points, int maximum, boolean isLoss) throws IOException {
    String output = setPointsOfFailedTest(points, 0);

    assertThat(output)
        .containsPattern("kim2.*5 of 15.*5 of " + maximum)
        .doesNotContainPattern("kim1.*15");
    assertThat(output.contains("lowered")).isEqualTo(isLoss);
    assertThat(folder.read("r/labs/A/history.csv")).contains("(kim1),15," + maximum, "(kim2),5,5,");
  }

  @Test
  void appealIsHeldAlthoughItsScoreStays() throws IOException {
    folder.table("r/labs/A/changes.csv", "student,points,reason|kim2,+10,B05 was unclear");
    folder.grade(0, "--out r");

    assertThat(setPointsOfFailedTest(0, 1))
        .contains("changes.csv")
        .containsPattern("(?s)wrong.*\\+10.*5 of 5");
  }
}
