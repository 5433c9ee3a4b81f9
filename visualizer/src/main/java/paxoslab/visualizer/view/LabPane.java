package paxoslab.visualizer.view;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import javafx.application.Platform;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.FileErrors;
import paxoslab.diagnose.Hints;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.steps.Steps;
import paxoslab.visualizer.view.debugger.DebuggerPane;
import paxoslab.visualizer.view.run.Playback;
import paxoslab.visualizer.view.run.RunScreen;
import paxoslab.visualizer.view.start.Chapters;
import paxoslab.visualizer.view.start.StartView;
import paxoslab.visualizer.view.whatif.Branches;
import paxoslab.visualizer.view.whatif.WhatIfHost;
import paxoslab.visualizer.view.widgets.Appearance;
import paxoslab.visualizer.view.widgets.Background;
import paxoslab.visualizer.view.widgets.CanvasPainter;
import paxoslab.visualizer.view.widgets.CanvasView;
import paxoslab.visualizer.view.widgets.CopySupport;
import paxoslab.visualizer.view.widgets.FocusRing;
import paxoslab.visualizer.view.widgets.Notice;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * The window's content: one of its screens (desk, class, what-if), the controls below, and a line
 * for what went wrong.
 */
final class LabPane extends BorderPane implements Appearance, Opener.Target, WhatIfHost {
  private static final double SMALL_WIDTH = 1000;
  private static final double SMALL_HEIGHT = 660;

  private final Settings settings;
  private final Path gallery;
  final PlaybackController player = new PlaybackController(this::moved, this::movesByEvents);
  final Notice notice = new Notice();
  final Lecture lecture;
  final NoteBar notes;
  final Controls controls;
  private final TopBar top;
  final Opener opener;
  final Branches branches;
  final Screens screens;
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
  private RunScreen recorded = RunScreen.NONE;

  /** The step from which the user began a what-if; -1 for a single event. */
  private int stepBeforeWhatIf = -1;

  /** The player of the last what-if. */
  private Playback whatIfPlayback = player;

  /** True for a run whose code is at hand, so that a what-if can run it again. */
  Predicate<RunScreen> canBranch = run -> true;

  boolean offersWhatIf;

  /** The file of the run; null if it was never saved. */
  @Nullable Path file;

  LabPane(
      String course,
      Path gallery,
      Settings settings,
      Branches.Opener solutions,
      DebuggerPane.Opener debuggers) {
    this.gallery = gallery;
    this.settings = settings;
    lecture = new Lecture(player, notice, gallery, this::open);
    player.noted = () -> lecture.stops.noted().keySet();
    notes = new NoteBar(player, lecture, this::switched);
    controls = new Controls(this, new RunFiles(this, settings, gallery));
    opener = new Opener(this, new Background("trace reader"), Platform::runLater);
    branches = new Branches(solutions, this);
    SlideControls remote =
        new SlideControls(
            player, controls::step, controls::toggleWhatIf, this::toggleStart, this::togglePresent);
    screens =
        new Screens(player, lecture, notice, settings, debuggers, branches, remote, this::switched);
    cluster = new ClusterScreen(this, settings);
    screens.slide.pointer.onNode = cluster.slides::showCard;
    screens.slide.whatIf.setOnMouseClicked(e -> controls.toggleWhatIf());
    top = new TopBar(this, course);
    bar = new PlayerBar(player, this::focus);

    getStyleClass().add("lab");
    setTop(new VBox(top, news));
    CopySupport.offerIn(this);
    setCenter(new StackPane(screens, notice));
    StackPane.setMargin(notice, new Insets(16, 24, 60, 24));
    setBottom(new VBox(notes, bar));
    focusRing = FocusRing.over(this);
    addEventFilter(KeyEvent.KEY_PRESSED, controls::onKey);
    screens.desk.lanes.setOnMouseClicked(
        e -> {
          if (e.isStillSincePress() && e.getButton() != MouseButton.SECONDARY) {
            controls.click(e.getX(), e.getY());
          }
        });

    controls.files().openWhatIsDropped();
    layoutBoundsProperty().addListener((o, was, is) -> small());
    // Letters for a class follow the screen's size.
    screens.layoutBoundsProperty().addListener((o, was, is) -> Platform.runLater(this::moved));
    setStyle(Styles.of(theme()));
  }

  /** A scene for it. JavaFX would look up a style sheet of the pane again for each of its nodes. */
  Scene inScene(double width, double height) {
    Scene scene = new Scene(this, width, height, CanvasPainter.color(theme().ground()));
    scene.getStylesheets().add(Styles.SHEET);
    return scene;
  }

  /** In a small window texts are smaller, in a large one larger. */
  private void small() {
    Styles.toggle(this, "small", getWidth() < SMALL_WIDTH || getHeight() < SMALL_HEIGHT);
    Styles.toggle(
        this, "large", getWidth() > 1.6 * SMALL_WIDTH && getHeight() > 1.4 * SMALL_HEIGHT);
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

  @Override
  public void opened(Path path, boolean anywhere) {
    cluster.runs.keepUnsaved();
    file = path;

    lecture.open(path);
    // A lecture begins at its beginning, a search for a mistake where it shows.
    boolean turned = anywhere && lecture.begin(screens.presents());
    news.watch(path, run());
    switched();
    if ((turned && presented) || (!lecture.isEmpty() && Chapters.holds(path, gallery))) {
      screens.lecture();
    }
    try {
      settings.addRecent(path);
    } catch (IOException e) {
      say("the list of runs opened last can't be kept: " + FileErrors.inWords(e));
    }
    whenOpened.run();
    whenOpened = () -> {};
  }

  @Override
  public void show(RunScreen opened) {
    file = null;
    presented = screens.wantsAll();
    news.stop();
    branches.opened();
    screens.opened();
    recorded = revealed(opened);
    stepBeforeWhatIf = -1;
    offersWhatIf = canBranch.test(recorded);
    screens.offerWhatIf(offersWhatIf);
    display(recorded);
    screens.back();
  }

  @Override
  public void show(Branch branch, int index, boolean byHand) {
    if (!screens.showsWhatIf()) {
      stepBeforeWhatIf = player.cursor().isOnStep() ? player.cursor().number() : -1;
      whatIfPlayback = branches.playback(player.cursor().steps(), player);
    }
    if (byHand) {
      opener.stop();
      news.stop();
      file = null;
      screens.opened();
    }
    if (branch.number() == 0 && file != null) {
      // As it was recorded, a run has its notes.
      display(recorded);
      lecture.open(file);
    } else {
      display(revealed(run().branch(branch.timeline())));
    }
    player.goTo(index);
  }

  private RunScreen revealed(RunScreen run) {
    return run.under(hints.apply(run.timeline().trace()));
  }

  /** Shows a run, or a branch of the one that is open. */
  private void display(RunScreen opened) {
    player.open(opened);
    // A note that is being written is about an event of the run before.
    Styles.shown(notes, false);

    lecture.close();
    screens.show(opened);
    say("");
  }

  int index() {
    return player.index();
  }

  @Override
  public RunScreen run() {
    return player.run();
  }

  @Override
  public RunScreen recorded() {
    return recorded;
  }

  @Override
  public void goTo(int index) {
    player.goTo(index);
  }

  @Override
  public boolean isAtStop() {
    return lecture.stops.notes().containsKey(index());
  }

  private boolean movesByEvents() {
    return screens.showsWhatIf() || screens.slide.question() != null;
  }

  // ---- the screens ----

  @Override
  public Node screen() {
    return screens.shown();
  }

  @Override
  public void put(Node screen) {
    screens.put(screen);
  }

  @Override
  public void back() {
    // A question and its answer share an event, so the playhead doesn't say which was shown.
    Steps steps = player.cursor().steps();
    if (screens.showsWhatIf()
        && stepBeforeWhatIf >= 0
        && stepBeforeWhatIf < steps.size()
        && steps.index(stepBeforeWhatIf) == index()) {
      player.cursor().goTo(stepBeforeWhatIf);
    }
    screens.back();
  }

  @Override
  public boolean presents() {
    return screens.wantsAll();
  }

  /** Leaves the cluster view for the diagram of the open run, at an event. */
  void showDiagram(int index, boolean debugger) {
    if (debugger && screens.presents()) {
      screens.togglePresent();
    }
    screens.back();
    player.goTo(index);
    if (debugger) {
      screens.desk.showCode();
    }
  }

  private void togglePresent() {
    screens.togglePresent();
  }

  /** To be done after another screen is shown. */
  void switched() {
    boolean toClass = screens.wantsAll();
    if (toClass) {
      // At a desk, a lecturer keeps the steps among which they are writing notes.
      player.follow(lecture.stops);
    }
    Styles.shown(top, !toClass);
    news.allow(!toClass && watches());
    top.update();
    boolean byHand = branches.isOn() && branches.isByHand();
    Styles.shown(bar, !toClass && !byHand && (watches() || cluster.isShown()));
    Styles.toggle(this, "present", toClass);
    moved();
    focus();
  }

  @Override
  public void focus() {
    focusRing.off();
    screens.requestFocus();
  }

  void moved() {

    screens.moved();
    branches.moved();
    // A what-if has no position while it switches branches.
    if (bar.isVisible() && screens.showsWhatIf() == branches.isOn()) {
      bar.show(playback());
    }
  }

  /** The player of the screen that is shown. */
  Playback playback() {
    if (cluster.isShown()) {
      return cluster.view().playback();
    }
    return screens.showsWhatIf() && !branches.isByHand() ? whatIfPlayback : player;
  }

  /** Leaves what is over the run, or before it: the last of it first. */
  void escape() {
    if (screens.help.isVisible()) {
      screens.toggleHelp();
    } else if (opener.stop()) {
      return; // It says so itself.
    } else if (screen() == screens.slide && screens.slide.pointer.closeCard()) {
      return;
    } else if (notice.explains()) {
      say("");
    } else if (starts()) {
      toggleStart();
    } else if (screens.wantsAll() && (!branches.isOn() || branches.isByHand())) {
      screens.togglePresent();
    } else if (branches.isOn()) {
      branches.toggle();
    } else if (screens.spotlight.lit() != null && !cluster.isShown()) {
      screens.spotlight.off();
    } else if (stage().filter(Stage::isFullScreen).isPresent()) {
      toggleFullScreen();
    }
  }

  void toggleFullScreen() {
    stage().ifPresent(stage -> stage.setFullScreen(!stage.isFullScreen()));
  }

  private Optional<Stage> stage() {
    return getScene().getWindow() instanceof Stage stage ? Optional.of(stage) : Optional.empty();
  }

  /** Shows what there is to open, or, if that is shown, the run again, if there is one. */
  void toggleStart() {
    if (!starts()) {
      player.pause();
      leftCluster = cluster.isShown();
      Background background = new Background("gallery");
      StartView start =
          new StartView(
              gallery,
              settings.file(""),
              settings.recent(),
              this::openOrContinue,
              branches,
              cluster.runs::start,
              background);
      cluster.runs.offerOn(start);
      screens.put(start);
    } else if (leftCluster) {
      cluster.show();
    } else if (branches.hasChosen()) {
      screens.put(branches.screen()); // Elsewhere a branch would pass for the recorded run.
    } else if (run() != RunScreen.NONE) {
      screens.back();
    }
  }

  /** True if the start screen covers a run to which the user can return. */
  boolean canLeaveStart() {
    return leftCluster || run() != RunScreen.NONE;
  }

  boolean starts() {
    return screens.shown() instanceof StartView;
  }

  @Override
  public boolean watches() {
    return run() != RunScreen.NONE && !starts() && !cluster.isShown();
  }

  @Override
  public Theme theme() {
    return settings.flag("light", false) ? Theme.LIGHT : Theme.DARK;
  }

  void otherTheme() {
    settings.set("light", theme().equals(Theme.DARK));
    setStyle(Styles.of(theme()));
    lookupAll(".picture").forEach(picture -> ((CanvasView) picture).repaint());
  }

  @Override
  public void say(String text) {
    notice.say(text);
  }

  @Override
  public void progress(String text) {
    notice.progress(text);
  }

  /** Writes down how the window is left, and a run by hand that is in no file. */
  void leave() {
    cluster.runs.keepUnsaved();
    try {
      Path unsaved = settings.file("LIVE-unsaved.jsonl");
      if (branches.keep(unsaved)) {
        settings.addRecent(unsaved);
      }
      settings.save();
    } catch (IOException e) {
      say("how the window was left can't be kept: " + FileErrors.inWords(e));
    }
  }
}
