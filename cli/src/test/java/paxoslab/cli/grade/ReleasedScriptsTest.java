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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.common.VerdictWorkers;
import paxoslab.cli.term.PreparedWorkers;
import paxoslab.config.ProjectRoot;

/** Scripts that were written for b7e288bf1 give the same grades and exit statuses. */
@Tag("slow")
class ReleasedScriptsTest {
  @TempDir private Path root;
  private GradingFolder folder;

  @BeforeEach
  void open() throws IOException {
    folder = new GradingFolder(root, new PreparedWorkers());
  }

  @ParameterizedTest
  @CsvSource({"2026-10-03T23:59:00Z, 800", "'', 600"})
  void correctedRosterShortensAnExtensionInAReleasedFolder(String due, int score)
      throws IOException {
    folder.unpack("cli/src/test/released/b7e288bf1/extension.zip");
    VerdictWorkers.copy(
        ProjectRoot.ofProcess().resolve("labs/counter"), root.resolve("labs/counter"));
    folder.write(
        "in/ada/CounterServer.java",
        "package paxoslab.student.counter; class CounterServer { int points_counter_1000 = 1; }");
    folder.upload("in/ada/", 0);
    folder.table(
        "roster.csv", "submission,name,submitted,due|ada,Ada Ash,2026-10-05T10:00:00Z," + due);

    folder.grade(
        0,
        "--in in --roster roster.csv --rubric old-results/.rubric-counter.json --out old-results");

    assertThat(folder.scores("old-results")).isEqualTo("Ada Ash " + score);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void filesReplacedInPlaceKeepTheirTime(boolean isSharded) throws IOException {
    folder.table("roster.csv", "submission,submitted|ada,@10-28");
    folder.upload("in/ada/", 200);
    folder.grade(0, "--out r --in in --roster roster.csv");

    for (int points : List.of(1000, 600, 200)) {
      folder.upload("in/ada/", points);
      if (isSharded) {
        folder.grade(0, "--in in --out part --shard 1/1");
      }
      assertThat(folder.grade(0, isSharded ? "--out r --merge part" : "--out r --in in"))
          .containsPattern("ada: .*2020");
      assertThat(folder.scores("r/labs/A")).isEqualTo("ada " + points);
    }
  }

  @Test
  void rosterOverridesTheTimeThatReplacedFilesKept() throws IOException {
    folder.table("roster.csv", "submission,submitted|ada,@10-28");
    folder.upload("in/ada/", 200);
    folder.grade(0, "--out r --in in --roster roster.csv");
    folder.upload("in/ada/", 1000);
    folder.grade(0, "--out r --in in");

    folder.table("roster.csv", "submission,submitted|ada,@10-31");
    folder.grade(0, "--out r --in in --roster roster.csv");

    assertThat(folder.scores("r/labs/A")).isEqualTo("ada 200");
  }

  @Test
  void nextLabInTheSameRepositoryDoesNotKeepTheTime() throws IOException {
    folder.table("roster.csv", "submission,submitted|ada,@10-28");
    folder.upload("in/ada/", 200);
    folder.grade(0, "--out r --in in --roster roster.csv");

    folder.upload("in/ada/", 1000, 1000);
    folder.grade(0, "--out r --in in");

    assertThat(folder.scores("r/labs/A")).isEqualTo("ada 200");
  }

  @ParameterizedTest
  @CsvSource({"in, 400", "separate, 500"})
  void olderCommitCountsOnlyIfItReplacesTheFilesInPlace(String download, int score)
      throws IOException {
    folder.table("roster.csv", "submission,submitted|ada,@11-03");
    folder.upload("in/ada/", 1000);
    folder.grade(0, "--out r --lab A --in in --roster roster.csv");

    folder.table("roster.csv", "submission,submitted|ada,@10-28");
    folder.upload(download + "/ada/", 400);
    folder.grade(0, "--out r --lab A --roster roster.csv --in " + download);

    assertThat(folder.scores("r")).isEqualTo("ada " + score);
  }

  @ParameterizedTest
  @CsvSource({"1000, 1000", "200, 600"})
  void olderCommitInACourseCountsIfItEarnsMore(int points, int score) throws IOException {
    folder.table("roster.csv", "submission,submitted|ada,@10-28");
    folder.upload("in/ada/", 600);
    folder.grade(0, "--out r --in in --roster roster.csv");

    folder.table("roster.csv", "submission,submitted|ada,@10-27");
    folder.upload("in/ada/", points);
    folder.grade(0, "--out r --in in --roster roster.csv");

    assertThat(folder.scores("r/labs/A")).isEqualTo("ada " + score);
  }

  @Test
  void staleSumDoesNotStopAScriptThatGradesTheStagesInOrder() throws IOException {
    folder.write(
        "course.json",
        """
        {"late": {"percentPerDay": 10}, "stages": [
          {"stage": "one", "lessons": "A01", "due": "2020-10-01T23:59:00Z"},
          {"stage": "two", "lessons": "A02", "due": "2020-10-08T23:59:00Z"}]}
        """);
    folder.upload("in/ada/", 1000);

    for (String time : List.of("@10-03", "@10-01")) {
      folder.table("roster.csv", "submission,submitted|ada," + time);
      folder.grade(0, "--out r --in in --roster roster.csv --stage one");
      folder.grade(0, "--out r2 --in in --roster roster.csv --stage two --after r");
    }

    assertThat(folder.read("r2/sum.csv")).contains(",2000");
  }
}
