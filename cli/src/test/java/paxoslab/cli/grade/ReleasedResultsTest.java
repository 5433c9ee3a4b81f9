package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.common.VerdictWorkers;
import paxoslab.config.ProjectRoot;

/** The folders and parts of released versions open whole, and a term can continue in them. */
@Tag("slow")
class ReleasedResultsTest {
  @TempDir private Path root;
  private GradingFolder folder;

  @BeforeEach
  void open() throws IOException {
    folder = new GradingFolder(root);
  }

  @ParameterizedTest
  @ValueSource(strings = {"751631b69", "30db568f2", "cc2603f9b", "b73435f96", "b7e288bf1"})
  void openingAFolderChangesNoGrade(String release) throws IOException {
    folder.unpackReleased(release);
    VerdictWorkers.copy(
        ProjectRoot.ofProcess().resolve("labs/counter"), root.resolve("labs/counter"));
    List<String> before = scores();

    for (int time = 0; time < 2; time++) {
      folder.grade(0, "--out results --rubric rubric.json");
      assertThat(scores()).isEqualTo(before);
    }
  }

  /**
   * The rows up to the score or the total. Later columns have comments, whose wording may change.
   */
  private List<String> scores() throws IOException {
    return folder
        .read("results/grades.csv")
        .lines()
        .skip(1)
        .map(row -> List.of(row.split(",", -1)).subList(0, 5).toString())
        .toList();
  }

  /** Ada has a late day, an extension and an appeal. Dev's correct version was ignored as late. */
  @ParameterizedTest
  @ValueSource(strings = {"--merge part", "--in second --roster second.csv"})
  void lateVersionCountsWhenItComesAgainAndAnExtensionEndsItsPenalty(String lateVersion)
      throws IOException {
    folder.unpackReleased("b7e288bf1");
    String before = folder.read("results/grades.csv");

    folder.grade(0, "--out results --roster second.csv --lab A");
    assertThat(folder.read("results/grades.csv")).isEqualTo(before);
    folder.grade(0, "--out results --lab A " + lateVersion);
    assertThat(folder.read("results/grades.csv")).contains("dev@example.edu,48,");

    folder.write("extension.csv", "email,due\ndev@example.edu,2020-11-02T10:00Z\n");
    folder.grade(0, "--out results --roster extension.csv --lab A");
    assertThat(folder.read("results/grades.csv"))
        .contains("ada@example.edu,58,", "Dev Marsh,dev@example.edu,60,", "Ivy Stone");
  }

  @Test
  void oldShardKeepsItsRecordAndItsRoster() throws IOException {
    folder.unpackReleased("b7e288bf1");
    String before = folder.scores("part/labs/A");

    folder.grade(0, "--merge part --lab A --rubric rubric.json --out read");
    assertThat(folder.grade(0, "--out part")).contains("provisional");
    folder.grade(0, "--merge part --lab A --rubric rubric.json --out converted");

    assertThat(folder.scores("part/labs/A")).isEqualTo(before);
    // The shard supplies only its last download, in which Dev is two days late.
    for (String results : List.of("read", "converted")) {
      assertThat(folder.scores(results + "/labs/A")).isEqualTo("Ada Quill 14.5, Dev Marsh 12");
    }
  }

  /** A pair has late days, an extension and an appeal, and Cy's time was corrected. */
  @Test
  void folderOfFactsKeepsItsGradesAndTheTimeBeforeACorrection() throws IOException {
    unpackCourse("3db0874c1");
    String before = folder.read("results/grades.csv");

    folder.grade(0, "--out results");
    assertThat(folder.read("results/grades.csv")).isEqualTo(before);

    folder.table("time.csv", "submission,submitted|cy,");
    folder.grade(0, "--out results --roster time.csv --lab counter");
    folder.grade(0, "--out results --merge part --lab counter");
    assertThat(folder.scores("results/labs/counter"))
        .isEqualTo("Ada Ash 7.5, Bob Birch 8, Cy Cole 6, Di Dunn 9");
  }

  @Test
  void folderWithAuthorsAndTimesKeepsItsGradesAndKnowsItsMaximum() throws IOException {
    unpackCourse("213036229");
    VerdictWorkers.copy(root.resolve("results"), root.resolve("copy"));
    String before = folder.read("results/grades.csv");

    folder.grade(0, "--out results");
    assertThat(folder.read("results/grades.csv")).isEqualTo(before);
    folder.grade(0, "--out results --merge part --lab counter");
    assertThat(folder.scores("results/labs/counter"))
        .isEqualTo("Ada Ash 8, Bob Birch 8, Cy Cole 9, Di Dunn 9");

    folder.write("halved.json", folder.read("rubric.json").replace(": 6}", ": 1}"));
    assertThat(folder.grade(1, "--out copy --rubric halved.json"))
        .containsPattern("(?s)Cy Cole.*changes.csv");
    assertThat(folder.read("copy/labs/counter/history.csv")).contains("maximum 5, before: 10");
  }

  @Test
  void resultWithOtherTestsCountsOnlyWhileTheCourseKeepsItsPoints() throws IOException {
    folder.unpack("cli/src/test/released/213036229/counter.zip");
    VerdictWorkers.copy(
        ProjectRoot.ofProcess().resolve("labs/counter"), root.resolve("labs/counter"));
    for (String setting :
        List.of("", "leaveOut: Z07", "", "topics: [{topic: Z, points: 60}]", "")) {
      folder.write("course.json", "{labs: counter, " + setting + "}");
      folder.grade(setting.isEmpty() ? 0 : 1, "--out results");
      assertThat(folder.scores("results")).endsWith(setting.isEmpty() ? " 30" : " ");
    }
  }

  @Test
  void limitForUnsafeSolutionsAppliesToAFolderFromBeforeIt() throws IOException {
    folder.unpack("cli/src/test/released/94f55f277/results.zip");
    String rubric = folder.read("rubric.json");
    folder.grade(0, "--out results");
    assertThat(folder.scores("results")).isEqualTo("ada 205, bob 195");

    folder.write(
        "limited.json", "{unsafe: {share: 70}, " + rubric.substring(1).replace("190", "85"));
    folder.grade(0, "--out results --rubric limited.json");
    assertThat(folder.scores("results")).isEqualTo("ada 100, bob 70");

    folder.grade(0, "--out results --rubric rubric.json");
    assertThat(folder.scores("results")).isEqualTo("ada 205, bob 195");
  }

  private void unpackCourse(String release) throws IOException {
    folder.unpack("cli/src/test/released/" + release + "/results.zip");
    for (String lab : List.of("labs/counter", "labs/backup")) {
      VerdictWorkers.copy(ProjectRoot.ofProcess().resolve(lab), root.resolve(lab));
    }
  }
}
