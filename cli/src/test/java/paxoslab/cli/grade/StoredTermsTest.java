package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.cli.common.VerdictWorkers;
import paxoslab.cli.term.PreparedWorkers;
import paxoslab.config.ProjectRoot;
import paxoslab.course.UnicodeFileNames;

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
}
