package paxoslab.visualizer.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.ListView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.api.FxToolkit;
import org.testfx.util.WaitForAsyncUtils;
import paxoslab.child.SandboxPolicy;
import paxoslab.trace.TraceWriter;
import paxoslab.visualizer.branch.WhatIf;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.view.whatif.WhatIfController;
import paxoslab.visualizer.view.widgets.CanvasView;

/** The window under real key presses and mouse drags, on a screen in memory. */
@Tag("slow")
class WindowSmokeTest {
  private static final int FINDING = 20;

  @TempDir private Path directory;

  private final FxRobot robot = new FxRobot();
  private LabPane pane;
  private Stage stage;

  @BeforeEach
  void open() throws Exception {
    Path trace = directory.resolve("run.jsonl");
    TraceWriter.write(trace, Samples.brokenPromise());
    Toolkit.onScreen(() -> {});
    stage = FxToolkit.registerStage(Toolkit::newStage);
    FxToolkit.setupFixture(() -> {
      WhatIfController.WhatIfFactory opener =
          run -> WhatIf.of(run, null, SandboxPolicy.of(directory));
      pane = Toolkit.window(directory, Toolkit.GALLERY, opener);
      stage.setScene(Toolkit.ownScene(pane));
      stage.show();
      pane.opener.open(trace, 0);
      stage.toFront();
    });
    WaitForAsyncUtils.waitForFxEvents();
  }

  @AfterEach
  void close() throws TimeoutException {
    robot.release(new KeyCode[0]);
    robot.release(new MouseButton[0]);
    FxToolkit.setupFixture(stage::close);
  }

  private static <T> T onScreen(Callable<T> question) {
    return WaitForAsyncUtils.waitForAsyncFx(TimeUnit.SECONDS.toMillis(30), question);
  }

  private int index() {
    return onScreen(() -> pane.index());
  }

  @Test
  void navigationKeysMoveThePlayhead() {
    robot.type(KeyCode.RIGHT, KeyCode.RIGHT, KeyCode.LEFT);
    assertThat(onScreen(() -> pane.player.cursor().number())).isEqualTo(1);
    robot.type(KeyCode.V);
    assertThat(index()).isEqualTo(FINDING);
    robot.type(KeyCode.HOME);
    assertThat(onScreen(() -> pane.player.cursor().number())).isZero();
  }

  @Test
  void draggingTheSliderMovesThePlayhead() {
    Node strip =
        robot
            .lookup(n ->
                n instanceof CanvasView && "The steps of the run".equals(n.getAccessibleText()))
            .query();
    Bounds place = onScreen(() -> strip.localToScreen(strip.getBoundsInLocal()));
    double y = place.getCenterY();
    robot.moveTo(place.getMinX() + 14, y).press(MouseButton.PRIMARY);
    robot.moveTo(place.getMaxX() - 14, y).release(MouseButton.PRIMARY);
    assertThat(onScreen(() -> pane.player.isAtEnd())).isTrue();
  }

  @Test
  void typingAQueryFindsItsEvent() {
    robot.type(KeyCode.SLASH);
    robot.write("dropped").type(KeyCode.ENTER);
    ListView<?> events = robot.lookup(".list-view").query();
    assertThat(onScreen(() -> events.getItems().size())).isBetween(1, 5);
    assertThat(index()).isPositive();
    robot.type(KeyCode.ESCAPE);
    robot.type(KeyCode.HOME);
    assertThat(onScreen(() -> pane.player.cursor().number()))
        .as("the keys move the run again")
        .isZero();
  }

  @Test
  void inPresentationModePageDownSteps() {
    robot.type(KeyCode.F5);
    assertThat(onScreen(() -> pane.screens.isPresenting())).isTrue();
    robot.type(KeyCode.PAGE_DOWN, KeyCode.PAGE_DOWN);
    assertThat(onScreen(() -> pane.player.cursor().number())).isEqualTo(2);
    robot.type(KeyCode.ESCAPE);
    assertThat(onScreen(() -> pane.screens.isPresenting())).isFalse();
  }

  @Test
  void malformedFileIsReportedAndTheRunStaysOpen() throws IOException {
    Path broken = Files.writeString(directory.resolve("broken.jsonl"), "{]\n");
    robot.interact(() -> pane.open(broken));
    assertThat(onScreen(() -> pane.notice.label.getText())).contains("broken.jsonl", "line 1");
    robot.type(KeyCode.END);
    assertThat(index()).isEqualTo(FINDING);
  }
}
