package paxoslab.visualizer.view;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import javafx.application.Platform;
import javafx.event.Event;
import javafx.event.EventType;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.input.ZoomEvent;
import javafx.scene.layout.Pane;
import javafx.stage.Stage;
import org.testfx.util.WaitForAsyncUtils;
import paxoslab.child.SandboxPolicy;
import paxoslab.cli.run.Debuggers;
import paxoslab.config.ProjectRoot;
import paxoslab.trace.Trace;
import paxoslab.visualizer.branch.WhatIf;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.view.debugger.DebuggerPane;
import paxoslab.visualizer.view.run.OpenRun;
import paxoslab.visualizer.view.whatif.WhatIfController;
import paxoslab.visualizer.view.whatif.WhatIfProbe;
import paxoslab.visualizer.view.widgets.Styles;

/** Starts JavaFX once for all tests, creates windows, and simulates input. */
public final class Toolkit {
  static final Path GALLERY = ProjectRoot.ofProcess().resolve("docs/gallery");

  private static boolean running;
  private static boolean hasFonts;

  /** JavaFX caches styles by a scene's root, so each new window replaces the last one in this. */
  private static Pane root;

  private Toolkit() {}

  /** Test code that runs on the UI thread. */
  public interface Steps {
    void run() throws Exception;
  }

  /** Test code that runs on the UI thread with a new window. */
  interface WindowSteps {
    void with(LabPane pane) throws Exception;
  }

  private static synchronized void start() {
    if (!running) {
      CompletableFuture<Void> started = new CompletableFuture<>();
      Platform.startup(() -> started.complete(null));
      started.join();
      Platform.setImplicitExit(false);
      running = true;
      hasFonts = loadFonts();
    }
    // CI installs the libraries, and must not skip these tests unnoticed.
    assumeTrue(hasFonts || Boolean.getBoolean("lab.ci"), "on Linux, JavaFX needs Pango");
  }

  private static boolean loadFonts() {
    try {
      // The class loads the visualizer's fonts when it is first used.
      return !Styles.SHEET.isEmpty();
    } catch (UnsatisfiedLinkError _) {
      return false;
    }
  }

  /** Does something on the window's thread, and waits for it. */
  public static void onScreen(Steps steps) throws Exception {
    start();
    CompletableFuture<Void> done = new CompletableFuture<>();
    Platform.runLater(() -> {
      try {
        steps.run();
        done.complete(null);
      } catch (Throwable e) {
        done.completeExceptionally(e);
      }
    });
    done.get(60, TimeUnit.SECONDS);
  }

  /** Creates a 1280 × 720 pane that keeps its files in a directory. Call it on the UI thread. */
  static LabPane window(Path directory, Path gallery, WhatIfController.WhatIfFactory opener) {
    return window(
        directory,
        gallery,
        opener,
        run -> Debuggers.open(run, null, SandboxPolicy.of(ProjectRoot.ofProcess())));
  }

  static LabPane window(
      Path directory,
      Path gallery,
      WhatIfController.WhatIfFactory opener,
      DebuggerPane.Opener debuggers) {
    LabPane pane = new LabPane("Paxos Lab", gallery, new Settings(directory), opener, debuggers);
    if (root == null) {
      root = new Pane();
      new Scene(root, 1280, 720).getStylesheets().add(Styles.SHEET);
    }
    pane.setManaged(false);
    pane.resize(1280, 720);
    root.getChildren().setAll(pane);
    root.requestFocus();
    return pane;
  }

  /**
   * Moves a window into a scene of its own, as the application has it. A stage needs that, and so
   * does a snapshot: after one, a scene keeps every node that changes.
   */
  static Scene ownScene(LabPane pane) {
    root.getChildren().remove(pane);
    pane.setManaged(true);
    Scene scene = pane.inScene(1280, 720);
    layout(pane);
    return scene;
  }

  /**
   * A stage in the screen's corner. A frame of full-screen mode may arrive after that has ended,
   * and anywhere else the headless platform would copy it beyond the screen, and throw.
   */
  static Stage newStage() {
    Stage stage = new Stage();
    stage.setX(0);
    stage.setY(0);
    return stage;
  }

  /** Does something in a new window that keeps its files in a directory. */
  static void inWindow(Path directory, WindowSteps steps) throws Exception {
    onScreen(() -> {
      WhatIfController.WhatIfFactory opener =
          run -> WhatIf.of(run, null, SandboxPolicy.of(directory));
      steps.with(window(directory, GALLERY, opener));
    });
  }

  static void show(LabPane pane, Trace run) {
    pane.show(OpenRun.of(new Timeline(run)));
    layout(pane);
  }

  static WhatIfProbe whatIf(LabPane pane) {
    return new WhatIfProbe(pane.branches);
  }

  /** Waits until background work has made a condition true on the window's thread. */
  static void await(LabPane pane, BooleanSupplier condition) throws TimeoutException {
    WaitForAsyncUtils.waitFor(
        60,
        TimeUnit.SECONDS,
        () ->
            WaitForAsyncUtils.asyncFx(
                    () -> {
                      layout(pane);
                      return condition.getAsBoolean();
                    })
                .get());
  }

  static void layout(LabPane pane) {
    pane.applyCss();
    pane.layout();
    pane.layout();
  }

  /** Selects a line of the start page's menu. */
  static void select(LabPane pane, String title) {
    layout(pane);
    pane.lookupAll(".labs .toggle-button").stream()
        .map(ToggleButton.class::cast)
        .filter(entry -> entry.getText().equals(title))
        .findFirst()
        .orElseThrow()
        .fire();
    layout(pane);
  }

  static void mouse(Node node, EventType<MouseEvent> type, double x, double y) {
    Point2D at = node.localToScene(x, y);
    Event.fireEvent(
        node,
        new MouseEvent(
            type,
            at.getX(),
            at.getY(),
            0,
            0,
            MouseButton.PRIMARY,
            1,
            false,
            false,
            false,
            false,
            true,
            false,
            false,
            false,
            false,
            true,
            null));
  }

  /** Scrolls up by a distance in pixels, with the mouse at a point of the node. */
  static void scroll(Node node, double x, double y, double pixels, boolean control) {
    Point2D at = node.localToScene(x, y);
    Event.fireEvent(
        node,
        new ScrollEvent(
            ScrollEvent.SCROLL,
            at.getX(),
            at.getY(),
            0,
            0,
            false,
            control,
            false,
            false,
            false,
            false,
            0,
            pixels,
            0,
            pixels,
            ScrollEvent.HorizontalTextScrollUnits.NONE,
            0,
            ScrollEvent.VerticalTextScrollUnits.NONE,
            0,
            0,
            null));
  }

  static void pinch(Node node, double factor) {
    Event.fireEvent(
        node,
        new ZoomEvent(
            ZoomEvent.ZOOM,
            0,
            0,
            0,
            0,
            false,
            false,
            false,
            false,
            false,
            false,
            factor,
            factor,
            null));
  }

  static void press(Node target, KeyCode code) {
    press(target, code, false);
  }

  static void pressWithControl(Node target, KeyCode code) {
    Event.fireEvent(
        target, new KeyEvent(KeyEvent.KEY_PRESSED, "", "", code, false, true, false, true));
  }

  static void press(Node target, KeyCode code, boolean shift) {
    Event.fireEvent(
        target, new KeyEvent(KeyEvent.KEY_PRESSED, "", "", code, shift, false, false, false));
  }
}
