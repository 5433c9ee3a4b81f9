package paxoslab.visualizer.view;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import javafx.animation.PauseTransition;
import javafx.application.Application;
import javafx.application.Platform;
import javafx.beans.value.ChangeListener;
import javafx.geometry.Rectangle2D;
import javafx.scene.input.KeyCombination;
import javafx.stage.Screen;
import javafx.stage.Stage;
import javafx.util.Duration;
import paxoslab.child.SandboxPolicy;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.UserError;
import paxoslab.config.ProjectRoot;
import paxoslab.course.CourseException;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.diagnose.Hints;
import paxoslab.trace.Trace;
import paxoslab.util.files.OutputFolder;
import paxoslab.visualizer.branch.WhatIf;
import paxoslab.visualizer.cluster.live.LiveSession;
import paxoslab.visualizer.gallery.GalleryRuns;
import paxoslab.visualizer.playback.source.CourseHints;
import paxoslab.visualizer.view.debugger.DebuggerPane;
import paxoslab.visualizer.view.start.StartView;
import paxoslab.visualizer.view.whatif.WhatIfController;

/**
 * The visualizer's window. Named parameters: {@code trace}, {@code at}, {@code present}, {@code
 * solution}, {@code live}, {@code peers}, {@code without}, {@code cluster}, {@code lab}, {@code
 * base}.
 */
public final class LabWindow extends Application {
  private static final String LAB = "Paxos Lab";
  private static final double WIDTH = 1280;
  private static final double HEIGHT = 720;
  private static final int PEERS_BY_HAND = 3;

  /** A window manager may give less; then nothing could be read. */
  private static final double LEAST_WIDTH = 640;

  private static final double LEAST_HEIGHT = 480;

  /** Room for the title bar and borders, whose size is unknown until the window is shown. */
  private static final double DECORATION = 60;

  /** Where the screen is tight, sizes the stage, which includes the title bar and borders. */
  static void fitToScreen(Stage stage, Rectangle2D screen) {
    double width = Math.min(stage.getScene().getWidth() + DECORATION, screen.getWidth());
    double height = Math.min(stage.getScene().getHeight() + DECORATION, screen.getHeight());
    if (width == screen.getWidth() || height == screen.getHeight()) {
      stage.setWidth(width);
      stage.setHeight(height);
      // On Linux, JavaFX's own centring can push the title bar off the screen.
      stage.setX(screen.getMinX() + (screen.getWidth() - width) / 2);
      stage.setY(screen.getMinY() + (screen.getHeight() - height) / 2);
    }
  }

  /**
   * Under Openbox a window can fall to 200 by 200 just after it is shown, so it asks for its size
   * again. No event tells when opening is over; after a second, the user may be resizing it.
   */
  static void keepSizeWhileOpening(Stage stage) {
    double width = stage.getWidth();
    double height = stage.getHeight();
    Runnable restore =
        () -> {
          if (stage.getWidth() < LEAST_WIDTH && !stage.isMaximized()) {
            stage.setWidth(width);
            stage.setHeight(height);
          }
        };
    ChangeListener<Number> resized = (o, was, is) -> Platform.runLater(restore);
    stage.widthProperty().addListener(resized);
    PauseTransition opening = new PauseTransition(Duration.seconds(1));
    opening.setOnFinished(e -> {
      stage.widthProperty().removeListener(resized);
      stage.setMinWidth(LEAST_WIDTH);
      stage.setMinHeight(LEAST_HEIGHT);
    });
    opening.play();
  }

  /** The name of the assignment, as {@code course.json} beside the project's pom gives it. */
  static String course(Path root) throws IOException {
    return CourseFile.ofProject(root).rubric().map(CourseRubric::assignment).orElse(LAB);
  }

  /** A course file that can't be read is reported when the window opens. */
  private static Hints hints(Trace run, Path root) {
    try {
      return CourseHints.settingFor(run, root);
    } catch (IOException | CourseException | UserError reported) {
      return Hints.FULL;
    }
  }

  private static SandboxPolicy sandbox(Map<String, String> parameters) {
    return new SandboxPolicy(
        ProjectRoot.ofProcess(), Boolean.parseBoolean(parameters.get("no-sandbox")));
  }

  /** Opens what the parameters name, or else the start screen. */
  static void open(LabPane pane, Map<String, String> parameters) {
    boolean live = Boolean.parseBoolean(parameters.get("live"));
    boolean cluster = Boolean.parseBoolean(parameters.get("cluster"));
    String solution = parameters.get("solution");
    Integer peers =
        parameters.containsKey("peers") ? Integer.valueOf(parameters.get("peers")) : null;
    pane.cluster.solutionName = solution;
    pane.cluster.sandbox = sandbox(parameters);
    if (parameters.containsKey("trace")) {
      int at = Integer.parseInt(parameters.getOrDefault("at", "-1"));
      if (live) {
        pane.whenOpened = pane.controls::resumeInteractiveRun;
      } else if (cluster) {
        pane.whenOpened = pane.cluster::showOpenRun;
      }
      pane.opener.open(Path.of(parameters.get("trace")), at);
    } else if (parameters.containsKey("without")) {
      pane.branches.startWithoutRule(parameters.get("without"));
    } else if (cluster && parameters.containsKey("lab")) {
      String lab = parameters.get("lab");
      pane.cluster.liveRuns.start(
          new LiveSession.Setup(lab, peers, solution, parameters.get("base")));
    } else if (live) {
      pane.branches.startManualRun(
          Objects.requireNonNullElse(solution, WhatIfController.DEFAULT_SOLUTION),
          Objects.requireNonNullElse(peers, PEERS_BY_HAND));
    } else {
      pane.toggleStart();
      if (cluster && pane.screen() instanceof StartView start) {
        start.showClusters();
      }
    }
  }

  @Override
  public void start(Stage stage) {
    Map<String, String> parameters = getParameters().getNamed();
    Path root = ProjectRoot.ofProcess();
    String course = LAB;
    String problem = "";
    try {
      course = course(root);
    } catch (IOException | CourseException | UserError e) {
      problem = String.valueOf(e.getMessage());
    }
    Settings settings = new Settings(OutputFolder.locate(root));
    WhatIfController.WhatIfFactory whatIf =
        trace -> GalleryRuns.whatIf(trace, parameters.get("solution"), sandbox(parameters));
    DebuggerPane.Opener debuggers =
        trace -> GalleryRuns.debugger(trace, parameters.get("solution"), sandbox(parameters));
    LabPane pane = new LabPane(course, root.resolve("docs/gallery"), settings, whatIf, debuggers);
    pane.canBranch =
        run -> WhatIf.isPossible(run.timeline(), run.code(), parameters.get("solution"), root);
    pane.hints = run -> hints(run, root);
    stage.setTitle(course);
    stage.setScene(pane.inScene(WIDTH, HEIGHT));
    fitToScreen(stage, Screen.getPrimary().getVisualBounds());
    if (Boolean.parseBoolean(parameters.get("present"))) {
      pane.screens.setPresentation(ScreenSwitcher.Presentation.FULL_SCREEN);
    }
    open(pane, parameters);
    stage.setOnHidden(e -> pane.leave());
    // Esc first closes what is open; then it ends the presentation.
    stage.setFullScreenExitKeyCombination(KeyCombination.NO_MATCH);
    stage.show();
    keepSizeWhileOpening(stage);
    pane.news.startPolling();
    pane.focus();
    if (!problem.isEmpty()) {
      pane.showNotice(problem);
    }
  }
}
