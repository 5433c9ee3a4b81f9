package paxoslab.visualizer.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.course.CourseException;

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
  void aWindowThatShrinksAsItOpensGetsItsSizeBack() throws Exception {
    AtomicReference<Stage> window = new AtomicReference<>();
    Toolkit.onScreen(
        () -> {
          Stage stage = new Stage();
          window.set(stage);
          stage.setWidth(1280);
          stage.setHeight(720);
          LabWindow.keepSizeWhileOpening(stage);
          stage.setWidth(200);
          stage.setHeight(200);
        });
    Toolkit.onScreen(
        () ->
            assertThat(window.get())
                .extracting(Stage::getWidth, Stage::getHeight)
                .containsExactly(1280.0, 720.0));
  }
}
