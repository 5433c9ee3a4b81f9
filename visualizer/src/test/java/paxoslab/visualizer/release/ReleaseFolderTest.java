package paxoslab.visualizer.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.common.UserError;

class ReleaseFolderTest {
  @TempDir private Path folder;

  private void put(String... paths) throws IOException {
    for (String path : paths) {
      Files.createDirectories(folder.resolve(path).getParent());
      Files.writeString(folder.resolve(path), path);
    }
  }

  @Test
  void anEarlierReleaseIsReplacedWholeButOnlyOnRequest() throws IOException {
    put("out/site/" + Site.STYLE, "out/site/old.html", "out/paxos-lab-staff-0.0.1.zip");
    put("new/site/" + Site.STYLE, "new/site/labs/new.html");
    Path out = folder.resolve("out");
    assertThatThrownBy(() -> ReleaseFolder.writable(out, false)).hasMessageContaining("--force");

    ReleaseFolder.writable(out, true).replaceWith(folder.resolve("new"));

    assertThat(out.toFile().list()).containsExactly("site");
    assertThat(out.resolve("site").toFile().list()).containsExactlyInAnyOrder(Site.STYLE, "labs");
  }

  @ParameterizedTest
  @ValueSource(strings = {"out", "out/notes.txt", "out/site/index.html"})
  void otherFilesAreNeverReplaced(String path) throws IOException {
    put(path);

    assertThatThrownBy(() -> ReleaseFolder.writable(folder.resolve("out"), true))
        .isInstanceOf(UserError.class);
  }
}
