package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.course.grading.HandedIn;

/** The staff drop a test from a lab that is already graded, and may put it back. */
class LeftOutTestsTest {
  private static final String COURSE =
      """
      {"labs": [
        {"lab": "A", "leaveOut": "A02 A03 A04 A05 A06 A07 A08 A09 A1 B01 B02 B03 B04 B06 B07 B08 B09 B1 B2 B3 C D E F G %s",
         "lessons": [{"id": "A01", "points": 6, "seeds": 1}, {"id": "B05", "points": 4}]},
        {"lab": "B", "leaveOut": "L M N O"}]}
      """;

  @TempDir private Path root;
  private GradingFolder folder;

  @BeforeEach
  void handIn() throws IOException {
    folder = new GradingFolder(root);
    folder.handIn("in", "ada");
    HandedIn.promiseBreaker(root.resolve("in"), "bob");
    leaveOut("");
  }

  private void leaveOut(String ids) throws IOException {
    folder.write("course.json", COURSE.formatted(ids));
  }

  @ParameterizedTest
  @CsvSource({"--lab A, , r", "'', s, r/labs/A"})
  void droppingAndPuttingBackNeedNoSubmissions(String options, @Nullable String secret, String lab)
      throws IOException {
    folder.gradeWithSecret(secret, 0, "--in in --out r " + options);
    String result = folder.read(lab + "/submissions/bob/result.json");

    leaveOut("B05");
    folder.grade(0, "--out r");
    assertThat(folder.scores(lab)).isEqualTo("ada 6, bob 6");
    assertThat(folder.read(lab + "/grades.csv")).doesNotContain("B05");
    assertThat(folder.gradeWithSecret(secret, 0, "--in in --out r " + options))
        .contains("2 of 2 are already");

    leaveOut("A01");
    folder.grade(0, "--out r");
    assertThat(folder.scores(lab)).isEqualTo("ada 4, bob 0");

    leaveOut("");
    folder.grade(0, "--out r");
    assertThat(folder.read(lab + "/submissions/bob/result.json")).isEqualTo(result);
  }

  @Test
  void gradingTheNextLabDropsTheTestEvenWithANewSecret() throws IOException {
    folder.grade(0, "--in in --out r");
    HandedIn.store(root.resolve("next"), "ada");
    leaveOut("B05");

    folder.gradeWithSecret("s", 0, "--lab B --in next --out r");

    assertThat(folder.scores("r/labs/A")).isEqualTo("ada 6, bob 6");
    assertThat(folder.scores("r/labs/B")).isEqualTo("ada 25");
  }

  @Test
  void resultThatNeverHadTheTestIsHeldUntilItIsGradedAgain() throws IOException {
    leaveOut("B05");
    folder.grade(0, "--in in --out r");
    leaveOut("");

    folder.grade(1, "--out r");
    folder.grade(1, "in/ada --out r --lab A");
    assertThat(folder.scores("r/labs/A")).isEqualTo("ada 10, bob ");
    folder.grade(0, "--in in --out r --lab A");
    assertThat(folder.scores("r/labs/A")).isEqualTo("ada 10, bob 6");
  }

  @Test
  void verdictIsNotReusedIfTheSeedsChangedWhileTheTestWasLeftOut() throws IOException {
    folder.grade(0, "--in in --out r");
    for (String ids : List.of("A01", "")) {
      folder.write("course.json", COURSE.formatted(ids).replace("\"seeds\": 1", "\"seeds\": 2"));
      folder.grade(ids.isEmpty() ? 1 : 0, "--out r");
    }

    assertThat(folder.grade(0, "--in in --out r")).contains("2 to be graded again");
  }

  @Test
  void droppingATestDoesNotHideThatOthersHaveNewSeeds() throws IOException {
    folder.grade(0, "--in in --out r");
    for (String ids : List.of("", "B05")) {
      folder.write("course.json", COURSE.formatted(ids).replace("\"seeds\": 1", "\"seeds\": 2"));
      folder.grade(1, "--out r");
      assertThat(folder.scores("r/labs/A")).isEqualTo("ada , bob ");
    }
  }

  @Test
  void shardsFromBeforeAndAfterTheDropMerge() throws IOException {
    folder.grade(0, "--in in --out p1 --shard 1/2");
    leaveOut("B05");
    folder.grade(0, "--in in --out p2 --shard 2/2");

    folder.grade(0, "--merge p1 p2 --out r");

    assertThat(folder.scores("r/labs/A")).isEqualTo("ada 6, bob 6");
  }

  @Test
  void resultWithFewerTestsOrSeedsThanAClassmatesIsHeld() throws IOException {
    folder.grade(0, "--in in --out r --lab A --only A01");
    folder.grade(0, "--out r");
    folder.grade(1, "in/ada --out r --lab A");
    assertThat(folder.scores("r")).isEqualTo("ada 10, bob ");

    folder.grade(0, "--in in --out r --lab A");
    folder.gradeWithSecret("s", 1, "in/bob.zip --out r --lab A");
    assertThat(folder.scores("r")).startsWith("ada , bob ");
  }

  @Test
  void onlyAndStageDropNoTest() throws IOException {
    folder.write(
        "course.json",
        """
        {"stages": [{"stage": "one", "lessons": "A01"}, {"stage": "two", "lessons": "B05"}]}
        """);
    folder.grade(0, "--in in --out r");
    String grades = folder.read("r/grades.csv");

    folder.grade(2, "--in in --out r --only A01");
    folder.grade(2, "--in in --out r --stage one");
    folder.grade(0, "--out r --only A01");

    assertThat(folder.read("r/grades.csv")).isEqualTo(grades);
  }
}
