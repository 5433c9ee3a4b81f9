package paxoslab.course.download;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import paxoslab.course.results.ResultFolder;
import paxoslab.util.files.WholeFile;

class HandedInFolderTest {
  /** A path can be relative only on the working directory's drive. */
  static final class InBuildFolder implements TempDirFactory {
    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
        throws IOException {
      return Files.createTempDirectory(Path.of("target"), "results");
    }
  }

  @Test
  void repairMakesWayForAResubmissionInARelativeFolder(
      @TempDir(factory = InBuildFolder.class) Path results) throws IOException {
    WholeFile.write(results.resolve("handed-in/ada.zip"), "first upload");
    WholeFile.write(results.resolve("handed-in/ada/Peer.java"), "repair");
    List<String> notes = new ArrayList<>();

    try (HandedInFolder folder = new HandedInFolder(new ResultFolder(results))) {
      folder.stage(
          "ada", Files.writeString(folder.newScratchFolder().resolve("ada.zip"), "second upload"));
      folder.commit(notes::add);
    }

    assertThat(notes).hasSize(1);
    assertThat(results.resolve("handed-in/ada.zip")).hasContent("second upload");
    assertThat(results.resolve("handed-in/.versions"))
        .isDirectoryRecursivelyContaining(file -> file.endsWith("Peer.java"));
  }
}
