package paxoslab.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.config.ProjectRoot;

class PomsTest {
  /** The command line replaces a property, but never what a plugin's configuration says. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "lab-skeleton",
        "engine",
        "tests",
        "course",
        "cli",
        "lessons",
        "visualizer",
        "reference-solution"
      })
  void leaveItToTheCommandLineWhetherTestsRun(String module) throws IOException {
    Path pom = ProjectRoot.ofProcess().resolve(module).resolve("pom.xml");
    String harmless = "(?s)<properties>.*?</properties>|<goal>test-jar</goal>.*?</execution>";
    assertThat(Files.readString(pom).replaceAll(harmless, ""))
        .doesNotContain("<skip>", "<skipTests>", "<skipITs>", "<skipExec>");
  }
}
