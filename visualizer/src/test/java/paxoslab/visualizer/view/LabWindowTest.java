package paxoslab.visualizer.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import javafx.geometry.Rectangle2D;
import javafx.scene.Scene;
import javafx.scene.layout.Pane;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.config.ProjectRoot;
import paxoslab.course.CourseException;
import paxoslab.util.files.Folders;

class LabWindowTest {
  @TempDir private Path directory;

  @Test
  void theWindowIsNamedAfterTheCourse() throws IOException {
    assertThat(LabWindow.course(directory)).isEqualTo("Paxos Lab");
    Path file = directory.resolve("course.json");
    Files.writeString(file, "{\"assignment\": \"CS 244b, lab 3\"}");
    assertThat(LabWindow.course(directory)).isEqualTo("CS 244b, lab 3");
    Files.writeString(file, "{\"assignments\": 1}");
    assertThatThrownBy(() -> LabWindow.course(directory))
        .isInstanceOf(CourseException.class)
        .hasMessageContaining("assignments");
  }

  @Test
  void courseFileMayNameTheTestsOfAnyLab() throws IOException {
    Path project = ProjectRoot.ofProcess();
    for (Path file : Folders.files(project.resolve("labs/counter"))) {
      Path copy = directory.resolve(project.relativize(file));
      Files.createDirectories(copy.getParent());
      Files.copy(file, copy);
    }
    Files.writeString(
        directory.resolve("course.json"),
        "{\"assignment\": \"Systems\", \"labs\": \"counter\", \"leaveOut\": \"Z09\"}");

    assertThat(LabWindow.course(directory)).isEqualTo("Systems");
  }

  @ParameterizedTest
  @CsvSource({"1280, 672", "1366, 728", "1080, 1872"})
  void theWindowFitsATightScreenWithItsTitleBar(double width, double height) throws Exception {
    Rectangle2D screen = new Rectangle2D(0, 25, width, height);
    Toolkit.onScreen(() -> {
      Stage stage = new Stage();
      stage.setScene(new Scene(new Pane(), 1280, 720));
      LabWindow.fitToScreen(stage, screen);
      assertThat(new Rectangle2D(stage.getX(), stage.getY(), stage.getWidth(), stage.getHeight()))
          .matches(screen::contains);
    });
  }

  @Test
  void aWindowThatShrinksAsItOpensGetsItsSizeBack() throws Exception {
    AtomicReference<Stage> window = new AtomicReference<>();
    Toolkit.onScreen(() -> {
      Stage stage = new Stage();
      window.set(stage);
      stage.setWidth(1280);
      stage.setHeight(720);
      LabWindow.keepSizeWhileOpening(stage);
      stage.setWidth(200);
      stage.setHeight(200);
    });
    Toolkit.onScreen(() ->
        assertThat(window.get())
            .extracting(Stage::getWidth, Stage::getHeight)
            .containsExactly(1280.0, 720.0));
  }
}
