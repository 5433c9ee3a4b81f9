package paxoslab.visualizer.view;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Executor;
import javafx.application.Platform;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.LabContents;
import paxoslab.cli.run.Debuggers;
import paxoslab.config.ProjectRoot;
import paxoslab.debug.DebugException;
import paxoslab.debug.Debugger;
import paxoslab.store.LiveCluster;
import paxoslab.trace.Trace;
import paxoslab.visualizer.cluster.live.ClusterPlayer;
import paxoslab.visualizer.cluster.live.LectureCode;
import paxoslab.visualizer.cluster.live.LiveSession;
import paxoslab.visualizer.cluster.live.PreparedRun;
import paxoslab.visualizer.gallery.GalleryRuns;
import paxoslab.visualizer.playback.Playhead;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.steps.StepCursor;
import paxoslab.visualizer.steps.Steps;
import paxoslab.visualizer.view.cluster.ClusterView;
import paxoslab.visualizer.view.cluster.ClusterWindow;
import paxoslab.visualizer.view.run.RunScreen;
import paxoslab.visualizer.view.widgets.Background;
import paxoslab.visualizer.view.widgets.BackgroundRunner;

/** Connects the cluster view to the window, and switches between it and the diagram. */
final class ClusterScreen implements ClusterWindow, ClusterPlayer.Host {

  private final LabPane window;
  final LiveRuns runs;
  final SlideClusters slides;
  private final Path root = ProjectRoot.ofProcess();
  final BackgroundRunner work;

  /** The solution that the user named for saved runs. */
  @Nullable String solution;

  /** The view that was shown last. */
  private @Nullable ClusterView view;

  /** The live run as the diagram shows it. */
  private @Nullable RunScreen liveDiagram;

  /** The event at which that diagram opened. If it is still there, the live run stays put. */
  private int diagramOpenedAt;

  ClusterScreen(LabPane window, Settings settings) {
    this.window = window;
    this.runs = new LiveRuns(this, settings);
    this.slides = new SlideClusters(window, this);
    this.work = new BackgroundRunner("cluster", window::progress, window::say);
  }

  boolean isShown() {
    return view != null && window.screen() == view;
  }

  ClusterPlayer player() {
    return view().player();
  }

  /** The view that was shown last. */
  ClusterView view() {
    if (view == null) {
      throw new IllegalStateException("no cluster has been shown");
    }
    return view;
  }

  boolean press(KeyEvent key) {
    if (key.getCode() == KeyCode.S
        && window.watches()
        && showsLiveDiagram()
        && !window.branches.isOn()) {
      runs.save();
      return true;
    }
    return view != null && isShown() && view.press(key);
  }

  /** Shows the last view again. */
  void show() {
    if (view != null) {
      show(view);
    }
  }

  void show(ClusterView next) {
    view = next;
    window.player.pause();
    window.say("");
    window.put(next);
    next.update();
  }

  @Override
  public Runs runs() {
    return runs;
  }

  void forgetLiveDiagram() {
    liveDiagram = null;
  }

  /**
   * Continues the live cluster whose diagram is open; false if the diagram shows another kind of
   * run.
   */
  boolean continueOpenRun() {
    Trace open = window.run().timeline().trace();
    if (!window.watches() || !LiveCluster.isId(open.header().scenario())) {
      return false;
    } else if (showsLiveDiagram()) {
      showOpenRun();
    } else {
      runs.resume(open, Double.POSITIVE_INFINITY);
    }
    return true;
  }

  private boolean showsLiveDiagram() {
    return liveDiagram != null && window.run().playhead() == liveDiagram.playhead();
  }

  private Optional<Path> lecture(ClusterPlayer player) {
    String lab = player.session().orElseThrow().cluster().assignment().name();
    return LabContents.all(root).stream()
        .filter(contents -> contents.name().equals(lab))
        .flatMap(contents -> contents.runs(root).stream())
        .findFirst();
  }

  @Override
  public boolean hasLecture(ClusterPlayer player) {
    return lecture(player).isPresent();
  }

  @Override
  public void showLecture() {
    lecture(player()).ifPresent(window::open);
  }

  // ---- between the two views ----

  void showRecorded(PreparedRun run, int index) {
    ClusterPlayer player = new ClusterPlayer(run, null, root, this);
    StepCursor cursor = window.player.cursor();
    if (cursor.steps().isLecture()) {
      // The lecture keeps its place, and its questions need the slides.
      cursor =
          new StepCursor(Steps.all(run.timeline(), RunSources.NONE), new Playhead(run.timeline()));
      cursor.goToEvent(index);
    }
    player.follow(cursor);
    show(new ClusterView(player, this));
  }

  @Override
  public boolean returnsToSlide() {
    return slides.isOriginOpen();
  }

  /** Shows the run of the diagram as a cluster, at the same event. */
  void showOpenRun() {
    slides.forget();
    ClusterView live = runs.live;
    RunScreen open = window.run();
    int index = open.index();
    if (live != null && showsLiveDiagram()) {
      if (index != diagramOpenedAt) {
        live.player().goToEvent(index);
      }
      show(live);
      return;
    }
    work.submit(
        "Preparing the cluster view …",
        () -> PreparedRun.of(open.timeline().trace(), root),
        run -> {
          if (window.run() == open) {
            showRecorded(run, index);
          }
        });
  }

  @Override
  public Debugger debugger(Trace run, ClusterPlayer player) throws DebugException {
    LiveSession live = player.session().orElse(null);
    if (live == null) {
      return GalleryRuns.debugger(run, solution, root);
    }
    LectureCode lecture = live.lecture();
    // The code of a live run is trusted, because it is already running in this process.
    return lecture == null
        ? Debuggers.open(run, run.header().solution(), root)
        : lecture.debugger(live.cluster(), run);
  }

  @Override
  public void showDiagram(int event, boolean debugger) {
    ClusterPlayer player = player();
    int index = Math.max(0, event);
    LiveSession session = player.session().orElse(null);
    if (returnsToSlide() && !debugger) {
      say("");
      window.back();
      return;
    } else if (session == null) {
      window.showDiagram(index, debugger);
      return;
    }
    // The player's trace includes the future, which the diagram would reveal.
    long seen = (long) player.seen();
    work.submit(
        "Preparing the diagram …",
        () -> RunScreen.of(new Timeline(session.run(seen))),
        run -> {
          window.show(run);
          liveDiagram = window.run();
          diagramOpenedAt = index;
          window.showDiagram(index, debugger);
          say("K returns to the live cluster, and S saves it.");
        });
  }

  // ---- the window's services ----

  @Override
  public Executor background() {
    return new Background("cluster");
  }

  @Override
  public Executor foreground() {
    return Platform::runLater;
  }

  @Override
  public void changed() {
    if (view != null) {
      view.update();
    }
    if (isShown()) {
      window.bar.show(view().playback());
    }
  }

  @Override
  public void say(String text) {
    window.say(text);
  }

  @Override
  public double speed() {
    return window.bar.speed();
  }

  @Override
  public void changeSpeed(int by) {
    window.bar.changeSpeed(by);
  }

  @Override
  public boolean showsKeys() {
    return window.screens.help.isVisible();
  }

  @Override
  public void toggleFullScreen() {
    window.toggleFullScreen();
  }
}
