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
  void hiddenFilesNeedNoForce() throws IOException {
    put(".DS_Store");
    assertThat(ReleaseFolder.writable(folder, false).path()).isEqualTo(folder);
  }

  @ParameterizedTest
  @ValueSource(strings = {"out", "out/notes.txt", "out/site/index.html"})
  void anOccupiedPathIsRejectedWithoutForce(String path) throws IOException {
    put(path);

    assertThatThrownBy(() -> ReleaseFolder.writable(folder.resolve("out"), false))
        .isInstanceOf(UserError.class);
  }
}
