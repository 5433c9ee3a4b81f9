package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.config.ProjectRoot;

class LabOutlineTest {
  @TempDir Path directory;

  @Test
  void theRestOfALabIsCompiledOnlyWhenItsDeclarationUsesIt() throws IOException {
    Path counter = ProjectRoot.ofProcess().resolve("labs/counter");
    Path folder = directory.resolve("labs/counter");
    Files.createDirectories(folder.resolve("api"));
    for (Path source : HarnessCompiler.sources(counter.resolve("api"))) {
      Files.copy(source, folder.resolve("api").resolve(source.getFileName()));
    }
    String declaration = Files.readString(counter.resolve("CounterLab.java"));
    Files.writeString(
        folder.resolve("CounterLab.java"),
        declaration.replaceFirst(
            "class CounterLab .*", "$0 public String toString() { return Other.name(); }"));
    Files.writeString(
        folder.resolve("Other.java"),
        "package counter; class Other { static String name() { return \"other\"; } }");
    Path whole = directory.resolve("compiled-lab-counter");

    LabOutline outline = LabOutline.load(folder, directory);
    assertThat(outline.declaration().columns()).isNotEmpty();
    assertThat(outline.model().initial()).isNotNull();
    assertThat(whole).doesNotExist();

    assertThat(outline.declaration()).hasToString("other");
    assertThat(whole).exists();
  }
}
