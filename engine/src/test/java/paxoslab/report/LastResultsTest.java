package paxoslab.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LastResultsTest {
  @TempDir private Path folder;
  private Path file;
  private LastResults last;

  @BeforeEach
  void gradeOnce() throws IOException {
    file = folder.resolve("results.json");
    Files.writeString(file, "40 points");
    last = new LastResults(file);
    last.putAside();
  }

  @Test
  void newResultsReplaceThoseOfTheGradingBefore() throws IOException {
    last.replace(out -> out.write('7'));

    assertThat(file).hasContent("7");
    assertThat(folder).isDirectoryNotContaining(other -> !other.equals(file));
  }

  @Test
  void failedWriteRestoresThePreviousResults() {
    assertThatThrownBy(() ->
            last.replace(out -> {
              out.write('7');
              throw new IOException("No space left on device");
            }))
        .hasMessage("No space left on device");

    assertThat(file).hasContent("40 points");
  }

  @Test
  void abortedGradingsKeepThePreviousResultsInABackupFile() throws IOException {
    last.putAside();

    assertThat(file).doesNotExist();
    assertThat(folder.resolve("results-before.json")).hasContent("40 points");
  }
}
