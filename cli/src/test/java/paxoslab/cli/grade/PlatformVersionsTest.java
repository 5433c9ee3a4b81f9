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
import paxoslab.cli.term.PreparedWorkers;
import paxoslab.util.files.Folders;

/** Resubmissions on Canvas, which has no times, and versions that the staff put into handed-in. */
@Tag("slow")
class PlatformVersionsTest {
  @TempDir private Path root;
  private GradingFolder folder;

  @BeforeEach
  void open() throws IOException {
    folder = new GradingFolder(root, new PreparedWorkers());
  }

  @ParameterizedTest
  @CsvSource({"'', trial, final, 1000", "'', final, trial, 1000", "LATE_, trial, final, 200"})
  void resubmissionCountsUnlessCanvasMarksItLate(
      String mark, String first, String second, int score) throws IOException {
    folder.upload("trial/ada_101_9001_", 200);
    folder.upload("final/ada_" + mark + "101_9002_", 1000);

    folder.grade(0, "--out r --in " + first);
    folder.grade(0, "--out r --in " + second);

    assertThat(folder.scores("r/labs/A")).isEqualTo("ada " + score);
  }

  @Test
  void mailedVersionCountsUntilItsFolderIsDeleted() throws IOException {
    folder.upload("one/ada_LATE_101_9001_", 200);
    folder.upload("two/ada_101_9002_", 400, 600);
    folder.grade(0, "--out r --in one");
    folder.upload("r/handed-in/ada_101/", 1000);

    for (String download : List.of("one", "two", "one")) {
      folder.grade(0, "--out r --in " + download);
      assertThat(folder.scores("r/labs/A")).isEqualTo("ada 1000");
    }

    Folders.delete(root.resolve("r/handed-in/ada_101"));
    folder.grade(0, "--out r --in one");
    assertThat(folder.scores("r/labs/A")).isEqualTo("ada 200");
    assertThat(folder.scores("r/labs/B")).isEqualTo("ada 600");
  }

  @Test
  void mailedVersionGoesToItsOwnLabWhenAllDownloadsAreRepeated() throws IOException {
    folder.upload("one/ada_101_9001_", 200);
    folder.upload("two/ada_101_9002_", 400, 600);
    folder.grade(0, "--out r --in one");
    folder.grade(0, "--out r --in two");

    for (int[] points : new int[][] {{1000}, {0, 800}}) {
      folder.upload("r/handed-in/ada_101/", points);
      folder.grade(0, "--out r --in one");
      folder.grade(0, "--out r --in two");
    }

    assertThat(folder.scores("r/labs/A")).isEqualTo("ada 1000");
    assertThat(folder.scores("r/labs/B")).isEqualTo("ada 800");
  }

  @Test
  void foldersWhoseNamesResembleCanvasAreSeparateSubmissions() throws IOException {
    folder.upload("in/lab_1_1001_ada/", 200);
    folder.upload("in/lab_1_1002_bob/", 400);

    folder.grade(0, "--out r --in in");

    assertThat(folder.scores("r/labs/A")).isEqualTo("lab_1_1001_ada 200, lab_1_1002_bob 400");
  }
}
