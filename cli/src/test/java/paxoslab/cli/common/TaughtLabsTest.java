package paxoslab.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;

class TaughtLabsTest {
  private static final Path PROJECT = ProjectRoot.ofProcess();

  @TempDir private Path root;

  @Test
  void courseTeachesTheLabsThatItNamesInItsOrder() throws IOException {
    Files.createDirectories(root.resolve("labs/lock/api"));
    Files.writeString(root.resolve("labs/lock/handout.md"), "# Locks\n");
    Files.writeString(root.resolve("course.json"), "{\"labs\": \"lock a\"}");

    assertThat(TaughtLabs.listedOrAll(root))
        .extracting(LabContents::title)
        .containsExactly("Locks", "Paxos");
  }

  @Test
  void withoutACourseAllLabsAreTaught() throws IOException {
    assertThat(LabContents.all(PROJECT))
        .extracting(LabContents::name)
        .startsWith("counter", "backup", "A", "B", "D", "multipaxos", "raft")
        .containsAll(Labs.names(PROJECT));
    Files.writeString(root.resolve("course.json"), "{\"hints\": \"rule\"}");
    assertThat(TaughtLabs.listedOrAll(root)).hasSize(3);
  }

  @Test
  void eachRunOfTheGalleryBelongsToOneLab() {
    List<Path> all =
        LabContents.all(PROJECT).stream()
            .flatMap(lab -> lab.galleryTraces(PROJECT).stream())
            .toList();

    assertThat(all).doesNotHaveDuplicates();
    assertThat(PROJECT.resolve("docs/gallery"))
        .isDirectoryContaining(file -> file.toString().endsWith(".jsonl"))
        .satisfies(folder -> {
          try (var runs = Files.list(folder)) {
            assertThat(all)
                .containsAll(runs.filter(run -> run.toString().endsWith(".jsonl")).toList());
          }
        });
  }
}
