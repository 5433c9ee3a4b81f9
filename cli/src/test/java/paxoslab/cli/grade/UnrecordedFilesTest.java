package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A file in a results folder is the user's unless the grader has recorded it. */
@Tag("slow")
class UnrecordedFilesTest {
  @TempDir private Path root;
  private GradingFolder folder;

  @BeforeEach
  void open() throws IOException {

    folder = new GradingFolder(root);
    folder.removePenalty();
    folder.handIn("in", "Ada_17_assignsubmission_file");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "grades.csv",
        "html/index.html",
        "handed-in/Ada_17.zip",
        "labs/A/grades.csv",
        "labs/A/history.csv",
        "labs/A/moodle.csv",
        "labs/A/html/students/Ada_17.html"
      })
  void fileInTheWayIsSetAsideAndReported(String file) throws IOException {
    folder.write("r/" + file, "name,score\nAda,87\n");

    assertThat(folder.grade(0, "--in in --out r --format csv,html,moodle"))
        .contains("r/set-aside")
        .doesNotContain("87");

    assertThat(folder.read("r/set-aside/" + file)).isEqualTo("name,score\nAda,87\n");
    assertThat(folder.grade(0, "--out r")).doesNotContain("set-aside");
  }

  @Test
  void userFileNamedLikeAnExportDoesNotEnableThatFormat() throws IOException {
    folder.grade(0, "--in in --out r");
    folder.write("r/labs/A/canvas.csv", "mine");
    folder.write("r/labs/A/junit/mine.xml", "mine");

    folder.grade(0, "--in in --out r");

    assertThat(folder.read("r/labs/A/canvas.csv")).isEqualTo("mine");
    assertThat(root.resolve("r/labs/A/junit").toFile().list()).containsExactly("mine.xml");
  }

  @ParameterizedTest
  @CsvSource({".written/html.list, 246", ".written/html.list, 0", "labs/A/.scores.json, 246"})
  void damagedRecordIsReportedAndIgnored(String record, int damage) throws IOException {
    folder.grade(0, "--in in --out r");
    Files.write(root.resolve("r/" + record), new byte[] {'1', '-', '3', ' ', (byte) damage, 'x'});
    folder.write("r/html/index.html", "mine");

    assertThat(folder.grade(0, "--in in --out r")).contains(record);

    String kept = record.endsWith(".list") ? "set-aside/html/index.html" : "html/index.html.kept";
    assertThat(folder.read("r/" + kept)).isEqualTo("mine");
  }

  @ParameterizedTest
  @CsvSource({".rubric-named, 0", ".rubric-named, 246", "labs/A/.stage, 0"})
  void damagedChoiceStopsTheCommand(String record, int damage) throws IOException {
    folder.grade(0, "--in in --out r");
    Files.write(root.resolve("r/" + record), new byte[] {'1', (byte) damage, 'x'});

    assertThat(folder.grade(2, "--out r")).contains(Path.of(record).toString());

    Files.delete(root.resolve("r/" + record));
    folder.grade(0, "--out r");
  }
}
