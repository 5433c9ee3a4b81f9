package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.cli.common.VerdictWorkers;
import paxoslab.cli.term.PreparedWorkers;
import paxoslab.config.ProjectRoot;
import paxoslab.course.UnicodeFileNames;
import paxoslab.util.files.Folders;

/** The folders of version 2 keep their grades, also where today's rules would give others. */
@Tag("slow")
class StoredTermsTest {
  @TempDir private Path root;

  private GradingFolder open(String term) throws IOException {
    Path zip = ProjectRoot.ofProcess().resolve("cli/src/test/released/a8d566a02/terms.zip");
    GradingFolder folder = new GradingFolder(root, new PreparedWorkers());
    Files.delete(root.resolve("course.json"));
    try (FileSystem terms = FileSystems.newFileSystem(zip)) {
      VerdictWorkers.copy(terms.getPath("/" + term), root);
    }
    return folder;
  }

  @ParameterizedTest
  @EnabledIf(value = UnicodeFileNames.CONDITION, disabledReason = "needs a UTF-8 locale")
  @CsvSource({"western, Jan Höß, Abzug gemäß Ordnung", "cyrillic, Иван Петров, Снижение оценки"})
  void tablesInACodePageAreConverted(String term, String name, String reason) throws IOException {
    GradingFolder folder = open(term);
    byte[] ofPart = Files.readAllBytes(root.resolve("part/changes.csv"));

    folder.grade(0, "--out r");
    folder.grade(0, "--merge part --out merged");

    for (String results : List.of("r", "merged")) {
      assertThat(folder.moodleUpload(results)).isEqualTo(name + " 798");
      assertThat(folder.read(results + "/moodle.csv")).contains(reason);
      assertThat(folder.read(results + "/changes.csv")).startsWith("\uFEFF").contains(reason);
    }
    assertThat(root.resolve("part/changes.csv")).hasBinaryContent(ofPart);
  }

  @Test
  void labsKeepTheirWorksheetsAndTheTotalLosesItsUpload() throws IOException {
    GradingFolder folder = open("moodle");
    List<String> tables = List.of("r/grades.csv", "r/labs/A/moodle.csv", "r/labs/B/moodle.csv");
    List<String> before = new ArrayList<>();
    for (String table : tables) {
      before.add(folder.read(table));
    }

    folder.grade(0, "--out r");

    for (int i = 0; i < tables.size(); i++) {
      assertThat(folder.read(tables.get(i))).isEqualTo(before.get(i));
    }
    assertThat(Folders.entries(root.resolve("r"), "{moodle*,set-aside}")).isEmpty();
  }

  @Test
  void deadlineThatContradictsItsZoneKeepsItsMomentUntilItIsCorrected() throws IOException {
    GradingFolder folder = open("offset");

    for (int time = 0; time < 2; time++) {
      assertThat(folder.grade(0, "--out r")).contains("2020-10-29T22:59+01:00");
      assertThat(folder.scores("r/labs/A")).isEqualTo("ada 900");
    }

    folder.write("course.json", folder.read("course.json").replace(":00+02:00", ""));
    folder.grade(0, "--out r");
    assertThat(folder.scores("r/labs/A")).isEqualTo("ada 1000");
  }

  @Test
  void versionFromAfterTheLastDayStillCounts() throws IOException {
    GradingFolder folder = open("late");

    folder.grade(0, "--out r");

    assertThat(folder.scores("r")).isEqualTo("ada 0");
  }

  @Test
  void submissionThatIsNamedAfterAPairKeepsItsAuthor() throws IOException {
    GradingFolder folder = open("pair");

    folder.grade(0, "--out r");
    assertThat(folder.scores("r")).isEqualTo("Bob Birch 1000");

    folder.give(0, "submission,login|aash-bbirch,aash|aash-bbirch,bbirch", "");
    assertThat(folder.scores("r")).isEqualTo("Ada Ash 1000, Bob Birch 1000");
  }

  @Test
  void inferredColumnStaysUntilANewGradebookComes() throws IOException {
    GradingFolder folder = open("canvas");
    String upload = folder.read("r/labs/A/canvas.csv");

    folder.grade(0, "--out r");
    assertThat(folder.read("r/labs/A/canvas.csv")).isEqualTo(upload);
    assertThat(root.resolve("r/canvas.csv")).doesNotExist();

    String gradebook = "Student,ID,Section,Lab 1: part A (1)|Points Possible,,,100|Ada Ash,101,,80";
    assertThat(folder.give(1, gradebook, "")).contains("Lab 1: part A (1)", "\"assignment\"");
    assertThat(root.resolve("r/labs/A/canvas.csv")).doesNotExist();
  }
}
