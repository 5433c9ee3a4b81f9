package paxoslab.visualizer.view;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import javafx.application.Platform;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.FileErrors;
import paxoslab.diagnose.Hints;
import paxoslab.trace.StoredIds;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.steps.StepCursor;
import paxoslab.visualizer.steps.Steps;
import paxoslab.visualizer.view.ScreenSwitcher.Presentation;
import paxoslab.visualizer.view.debugger.DebuggerPane;
import paxoslab.visualizer.view.run.OpenRun;
import paxoslab.visualizer.view.run.Playback;
import paxoslab.visualizer.view.start.CourseLectures;
import paxoslab.visualizer.view.start.StartView;
import paxoslab.visualizer.view.whatif.WhatIfController;
import paxoslab.visualizer.view.whatif.WhatIfHost;
import paxoslab.visualizer.view.widgets.Appearance;
import paxoslab.visualizer.view.widgets.BackgroundExecutor;
import paxoslab.visualizer.view.widgets.CanvasPainter;
import paxoslab.visualizer.view.widgets.CanvasView;
import paxoslab.visualizer.view.widgets.CopySupport;
import paxoslab.visualizer.view.widgets.FocusRing;
import paxoslab.visualizer.view.widgets.Styles;
import paxoslab.visualizer.view.widgets.Toast;

/**
 * The window's content: one of its screens (desk, class, what-if), the controls below, and a line
 * for what went wrong.
 */
final class LabPane extends BorderPane implements Appearance, WhatIfHost {
  private static final double SMALL_WIDTH = 1000;
  private static final double SMALL_HEIGHT = 660;

  private final Settings settings;
  private final Path gallery;
  final PlaybackController player = new PlaybackController(this::moved, this::showsWhatIf);
  final Toast notice = new Toast();
  final LectureController lecture;
  final NoteBar notes;
  final WindowCommands controls;
  private final TopBar top;
  final TraceOpener opener;
  final WhatIfController branches;
  final ScreenSwitcher screens;
  final ClusterScreen cluster;
  final PlayerBar bar;
  final FocusRing focusRing;
  final ReloadBar news = new ReloadBar(this::reload, this::toggleStart);

  /** The course's setting for a run. */
  Function<Trace, Hints> hints = run -> Hints.FULL;

  /** Runs once, after the next file has been read. */
  Runnable whenOpened = () -> {};

  /** True if the run before this one was being presented. */
  private boolean presented;

  /** True if the start screen was opened from the cluster view. */
  private boolean leftCluster;

  /** The run that was opened, of which others may be branches. */
  private OpenRun recorded = OpenRun.NONE;

  /** The step from which the user began a what-if; -1 for a single event. */
  private int stepBeforeWhatIf = -1;

  /** The player of the last what-if. */
  private Playback whatIfPlayback = player;

  /** True for a run whose code is at hand, so that a what-if can run it again. */
  Predicate<OpenRun> canBranch = run -> true;

  boolean offersWhatIf;

  /** The file of the run; null if it was never saved. */
  @Nullable Path file;

  /** The ids that the events have in {@link #file}. */
  private StoredIds storedIds = new StoredIds();

  LabPane(
      String course,
      Path gallery,
      Settings settings,
      WhatIfController.WhatIfFactory solutions,
      DebuggerPane.Opener debuggers) {
    this.gallery = gallery;
    this.settings = settings;
    lecture = new LectureController(player, notice, gallery, this::open);
    player.notedEvents = () -> lecture.stops.notedEvents();
    notes = new NoteBar(this::switched);
    controls = new WindowCommands(this, new RunFiles(this, settings, gallery));
    opener = new TraceOpener(this, new BackgroundExecutor("trace reader"), Platform::runLater);
    branches = new WhatIfController(solutions, this);
    SlideControls remote =
        new SlideControls(
            player,
            controls::handleArrowKey,
            controls::toggleWhatIf,
            this::toggleStart,
            this::stopPresenting);
    screens =
        new ScreenSwitcher(
            player, lecture, notice, settings, debuggers, branches, remote, this::switched);
    cluster = new ClusterScreen(this, settings);
    screens.slide.pointer.onNode = cluster.slideClusters::showCard;
    screens.slide.header.whatIfHint.setOnMouseClicked(e -> controls.toggleWhatIf());
    top = new TopBar(this, course);
    bar = new PlayerBar(player, controls::goToStart, this::focus);

    getStyleClass().add("lab");
    setTop(new VBox(top, news));
    CopySupport.installContextMenu(this);
    setCenter(new StackPane(screens, notice));
    StackPane.setMargin(notice, new Insets(16, 24, 60, 24));
    setBottom(new VBox(notes, bar));
    focusRing = FocusRing.addTo(this);
    addEventFilter(KeyEvent.KEY_PRESSED, controls::onKey);
    screens.desk.diagram.setOnMouseClicked(e -> {
      if (e.isStillSincePress() && e.getButton() != MouseButton.SECONDARY) {
        controls.clickDiagram(e.getX(), e.getY());
      }
    });

    controls.files().enableFileDrop();
    layoutBoundsProperty().addListener((o, was, is) -> small());
    // Letters for a class follow the screen's size.
    screens.layoutBoundsProperty().addListener((o, was, is) -> Platform.runLater(this::moved));
    setStyle(Styles.themeColours(theme()));
  }

  /** A scene for it. JavaFX would look up a style sheet of the pane again for each of its nodes. */
  Scene inScene(double width, double height) {
    Scene scene = new Scene(this, width, height, CanvasPainter.color(theme().ground()));
    scene.getStylesheets().add(Styles.SHEET);
    return scene;
  }

  /** In a small window texts are smaller, in a large one larger. */
  private void small() {
    Styles.setStyleClass(this, "small", isSmall(this));
    Styles.setStyleClass(this, "large", isLarge(this));
  }

  static boolean isSmall(Region window) {
    return window.getWidth() < SMALL_WIDTH || window.getHeight() < SMALL_HEIGHT;
  }

  static boolean isLarge(Region window) {
    return window.getWidth() > 1.6 * SMALL_WIDTH && window.getHeight() > 1.4 * SMALL_HEIGHT;
  }

  // ---- what is open ----

  /** Opens a file; if it can't be read, says why, and what was open stays open. */
  void open(Path path) {
    opener.open(path, TraceEvent.NONE);
  }

  /** The same, but a saved live cluster continues. */
  private void openOrContinue(Path path) {
    whenOpened = cluster::continueOpenRun;
    open(path);
  }

  /** Reads the run and its code again. A new test run opens at its violation, like any run. */
  void reload() {
    if (file != null) {
      int here = recorded.playhead().event().map(TraceEvent::id).orElse(TraceEvent.NONE);
      opener.open(file, news.isRewritten() ? TraceEvent.NONE : here);
    }
  }

  /**
   * Receives the file of the run just shown. {@code anywhere} is true if no event was requested.
   */
  void onFileOpened(Path path, StoredIds ids, boolean anywhere) {
    cluster.liveRuns.saveIfModified();
    file = path;
    storedIds = ids;

    lecture.open(path, ids);
    if (anywhere) {
      player.showTopLevel();
    }
    // A lecture begins at its beginning, a search for a mistake where it shows.
    boolean turned = anywhere && lecture.goToInitialStep(screens.isPresentationMode());
    news.watch(path, run(), cluster.solutionName);
    switched();
    boolean isLecture = !lecture.hasNoStops() && CourseLectures.contains(path, gallery);
    if (((turned && presented) || isLecture) && !screens.isPresentationMode()) {
      screens.setPresentation(Presentation.LECTURE);
    }
    try {
      settings.addRecent(path);
    } catch (IOException e) {
      showNotice("the list of runs opened last can't be kept: " + FileErrors.describe(e));
    }
    whenOpened.run();
    whenOpened = () -> {};
  }

  /** Shows a run, at the event where its playhead is. */
  void show(OpenRun opened) {
    file = null;
    presented = screens.isPresenting();
    news.stop();
    branches.onRunOpened();
    screens.onRunOpened();
    recorded = revealed(opened);
    stepBeforeWhatIf = -1;
    offersWhatIf = canBranch.test(recorded);
    screens.offerWhatIf(offersWhatIf);
    display(recorded);
    screens.showMainScreen();
  }

  @Override
  public void show(Branch branch, int index, boolean byHand) {
    if (!screens.showsWhatIf()) {
      stepBeforeWhatIf = player.cursor().isOnStep() ? player.cursor().number() : -1;
      whatIfPlayback = branches.playback(player.cursor().steps(), player);
    }
    if (byHand) {
      opener.cancel();
      news.stop();
      file = null;
      screens.onRunOpened();
    }
    if (branch.number() == 0 && file != null) {
      // As it was recorded, a run has its notes.
      display(recorded);
      lecture.open(file, storedIds);
    } else {
      display(revealed(run().branch(branch.timeline())));
    }
    player.goTo(index);
  }

  private OpenRun revealed(OpenRun run) {
    return run.withHints(hints.apply(run.timeline().trace()));
  }

  /** Shows a run, or a branch of the one that is open. */
  private void display(OpenRun opened) {
    player.open(opened);
    // A note that is being written is about an event of the run before.
    Styles.setShown(notes, false);

    lecture.close();
    screens.show(opened);
    showNotice("");
  }

  int index() {
    return player.index();
  }

  @Override
  public OpenRun run() {
    return player.run();
  }

  @Override
  public OpenRun recorded() {
    return recorded;
  }

  @Override
  public void goTo(int index) {
    player.goTo(index);
  }

  @Override
  public List<Integer> eventsOfStep() {
    StepCursor cursor = player.cursor();
    return cursor.isOnStep() && !player.isLecture() ? cursor.current().events() : List.of();
  }

  @Override
  public boolean isAtLectureStop() {
    return lecture.stops.notes().containsKey(index());
  }

  @Override
  public boolean showsLectureOnRing() {
    return screen() == screens.slide && screens.slide.showsRing();
  }

  private boolean showsWhatIf() {
    return screens.showsWhatIf();
  }

  // ---- the screens ----

  @Override
  public Node screen() {
    return screens.current();
  }

  @Override
  public void switchTo(Node screen) {
    screens.switchTo(screen);
  }

  @Override
  public void showMainScreen() {
    // A question and its answer share an event, so the playhead doesn't say which was shown.
    Steps steps = player.cursor().steps();
    if (screens.showsWhatIf()
        && stepBeforeWhatIf >= 0
        && stepBeforeWhatIf < steps.size()
        && steps.index(stepBeforeWhatIf) == index()) {
      player.cursor().goTo(stepBeforeWhatIf);
    }
    screens.showMainScreen();
  }

  @Override
  public boolean isPresenting() {
    return screens.isPresenting();
  }

  /** Leaves the cluster view for the diagram of the open run, at an event. */
  void showDiagram(int index, boolean debugger) {
    if (debugger && screens.isPresentationMode()) {
      stopPresenting();
    }
    screens.showMainScreen();
    player.goTo(index);
    if (debugger) {
      screens.desk.showDebugger();
    }
  }

  private void stopPresenting() {
    screens.setPresentation(Presentation.OFF);
  }

  /** To be done after another screen is shown. */
  void switched() {
    boolean toClass = screens.isPresenting();
    if (toClass) {
      // At a desk, a lecturer keeps the steps among which they are writing notes.
      player.useLectureStops(lecture.stops);
    }
    Styles.setShown(top, !toClass);
    news.setAllowed(!toClass && showsRun());
    top.update();
    boolean byHand = branches.isShown() && branches.isManual();
    boolean hasPlayer = !byHand && (showsRun() || cluster.isShown());
    // Only the player bar shows a live cluster's clock, and whether it is paused.
    boolean isLive = cluster.isShown() && cluster.player().session().isPresent();
    Styles.setShown(bar, isLive || (hasPlayer && !toClass));
    Styles.setStyleClass(this, "present", toClass);
    if (cluster.isShown()) {
      cluster.view().update();
    }
    moved();
    focus();
  }

  @Override
  public void focus() {
    focusRing.turnOff();
    screens.requestFocus();
  }

  void moved() {
    top.updateTitle();
    screens.update();
    branches.update();
    // A what-if has no position while it switches branches.
    if (bar.isVisible() && screens.showsWhatIf() == branches.isShown()) {
      bar.show(playback());
    }
  }

  /** The player of the screen that is shown. */
  Playback playback() {
    if (cluster.isShown()) {
      return cluster.view().playback();
    }
    return screens.showsWhatIf() && !branches.isManual() ? whatIfPlayback : player;
  }

  /** Leaves what is over the run, or before it: the last of it first. */
  void escape() {
    if (screens.help.isVisible()) {
      screens.toggleHelp();
    } else if (opener.cancel()) {
      return; // It says so itself.
    } else if (screen() == screens.slide && screens.slide.pointer.closeCard()) {
      return;
    } else if (notice.isShowingExplanation()) {
      showNotice("");
    } else if (starts() && canLeaveStart()) {
      toggleStart();
    } else if (screens.isPresentationMode() && (!branches.isShown() || branches.isManual())) {
      stopPresenting();
    } else if (branches.isShown()) {
      branches.toggle();
    } else if (screens.spotlight.highlightedEvents() != null && !cluster.isShown()) {
      screens.spotlight.clear();
    }
  }

  /** Shows what there is to open, or, if that is shown, the run again, if there is one. */
  void toggleStart() {
    if (!starts()) {
      player.pause();
      leftCluster = cluster.isShown();
      BackgroundExecutor background = new BackgroundExecutor("gallery");
      StartView start =
          new StartView(
              gallery,
              screens.isPresentationMode() ? null : settings.file(""),
              settings.recent(),
              this::openOrContinue,
              branches,
              cluster.liveRuns::start,
              background);
      cluster.liveRuns.offerOn(start);
      screens.switchTo(start);
    } else if (leftCluster) {
      cluster.show(cluster.view());
    } else if (branches.hasChosen()) {
      screens.switchTo(branches.screen()); // Elsewhere a branch would pass for the recorded run.
    } else if (run() != OpenRun.NONE) {
      screens.showMainScreen();
    }
  }

  /** True if the start screen covers a run to which the user can return. */
  boolean canLeaveStart() {
    return leftCluster || run() != OpenRun.NONE;
  }

  boolean starts() {
    return screens.current() instanceof StartView;
  }

  @Override
  public boolean showsRun() {
    return run() != OpenRun.NONE && !starts() && !cluster.isShown();
  }

  @Override
  public Theme theme() {
    return settings.flag("light") ? Theme.LIGHT : Theme.DARK;
  }

  void otherTheme() {
    settings.set("light", theme().equals(Theme.DARK));
    setStyle(Styles.themeColours(theme()));
    lookupAll(".picture").forEach(picture -> ((CanvasView) picture).repaint());
  }

  @Override
  public void showNotice(String text) {
    notice.show(text);
  }

  @Override
  public void showProgress(String text) {
    notice.showProgress(text);
  }

  /** Writes down how the window is left, and a run by hand that is in no file. */
  void leave() {
    cluster.liveRuns.saveIfModified();
    try {
      Path unsaved = settings.file("LIVE-unsaved.jsonl");
      if (branches.saveUnsavedManualRun(unsaved)) {
        settings.addRecent(unsaved);
      }
      settings.save();
    } catch (IOException e) {
      showNotice("how the window was left can't be kept: " + FileErrors.describe(e));
    }
  }
}
