package paxoslab.cli.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.cli.common.Lab;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.runner.LessonMethod;

/** Checks the example test that students get in a course without Paxos. */
class ExampleLessonTest {
  private static final Path PROJECT = ProjectRoot.ofProcess();

  @TempDir private Path root;

  @Tag("ci")
  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a link needs a privilege")
  void referenceOfEachLabPassesTheGeneratedExampleTest() throws IOException {
    for (String folder : List.of("labs", "reference-solution", "lab-skeleton")) {
      Files.createSymbolicLink(root.resolve(folder), PROJECT.resolve(folder));
    }
    Path file = root.resolve(ExampleLesson.FILE);
    Files.createDirectories(file.getParent());
    Lab lab = new Lab(root);
    for (String name : Labs.names(PROJECT)) {
      InstalledLab installed = Labs.find(name, PROJECT);
      Files.writeString(
          file, ExampleLesson.generate(installed, LessonMethod.of(installed)).orElseThrow());

      assertThat(lab.run("test", "--only", "MyFirstTest", "--solution", "reference"))
          .as(name + ": " + lab.err() + lab.out())
          .isZero();
      assertThat(lab.out()).contains("ok    MyFirstTest.clientIsCutOffWhileItWaits");
    }
  }
}
