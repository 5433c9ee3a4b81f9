package paxoslab.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;

/** Every lab below {@code labs} can be handed out: a course that names it gets a bundle. */
class InstalledLabsTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  @Tag("ci")
  @Test
  void stubsOfAllLabsAreRecognizedAsStubs() throws IOException {
    for (String name : Labs.names(ROOT)) {
      Path stub = Labs.find(name, ROOT).folder().resolve(InstalledLab.STUB);
      for (String file : ProjectFiles.found(stub)) {
        assertThat(StubCheck.check(name + "/" + file, Files.readString(stub.resolve(file))))
            .isEmpty();
      }
    }
  }

  @Tag("ci")
  @Test
  void galleryTracesRevealNothingOfTheSolution() throws IOException {
    LeakCheck leaks = new LeakCheck(StaffTexts.of(ROOT));
    for (String name : Labs.names(ROOT)) {
      Path gallery = Labs.find(name, ROOT).folder().resolve("gallery");
      for (String file : ProjectFiles.found(gallery)) {
        if (file.endsWith(".jsonl")) {
          assertThat(leaks.check(name + "/" + file, Files.readAllBytes(gallery.resolve(file))))
              .isEmpty();
        }
      }
    }
  }
}
