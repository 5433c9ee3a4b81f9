package paxoslab.visualizer.view;

import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import javafx.application.Platform;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.jspecify.annotations.Nullable;
import paxoslab.child.SandboxPolicy;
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
import paxoslab.visualizer.view.run.HeadlinePane;
import paxoslab.visualizer.view.run.OpenRun;
import paxoslab.visualizer.view.widgets.BackgroundExecutor;
import paxoslab.visualizer.view.widgets.BackgroundRunner;

/**
 * Connects the cluster view to the main window, and switches between it and the space-time diagram.
 *
 * <p>The {@link ClusterView} draws the servers in a ring, with messages moving between them. It
 * shows either a <i>recorded</i> run, which the user only watches, or a <i>live</i> run, in which
 * the user sends requests and injects faults. The player of a live run has a {@link LiveSession};
 * that of a recorded run has none.
 *
 * <p>A switch between the two views keeps the current event. To show a live run as a diagram, this
 * class opens a snapshot of it in the window, and remembers that snapshot so that switching back
 * continues the same live run.
 */
final class ClusterScreen implements ClusterWindow, ClusterPlayer.Host {
  private final LabPane window;
  final LiveRuns liveRuns;
  final LiveNotes liveNotes = new LiveNotes(this);
  final SlideClusters slideClusters;
  private final Path root = ProjectRoot.ofProcess();

  /** Simulates and prepares runs off the UI thread. */
  final BackgroundRunner runner;

  /**
   * The solution named on the command line, which saved runs are replayed with; null if none was
   * named.
   */
  @Nullable String solutionName;

  SandboxPolicy sandbox = SandboxPolicy.of(ProjectRoot.ofProcess());

  /** The cluster view that was shown last; null before the first one. */
  private @Nullable ClusterView view;

  /** The snapshot of the live run that was last opened as a diagram; null if there is none. */
  private @Nullable OpenRun liveDiagram;

  /**
   * The event index at which {@link #liveDiagram} was opened, used to detect that the user has
   * moved since.
   */
  private int diagramOpenedAt;

  /** The lecture that the last cluster was started from, which the K key returns to; or null. */
  @Nullable OpenRun originLecture;

  ClusterScreen(LabPane window, Settings settings) {
    this.window = window;
    this.liveRuns = new LiveRuns(this, settings);
    this.slideClusters = new SlideClusters(window, this);
    this.runner = new BackgroundRunner("cluster", window::showProgress, window::showNotice);
  }

  boolean isShown() {
    return view != null && window.screen() == view;
  }

  ClusterPlayer player() {
    return view().player();
  }

  /** Returns the cluster view that was shown last, which must exist. */
  ClusterView view() {
    return Objects.requireNonNull(view, "no cluster has been shown");
  }

  /**
   * Handles a key of the cluster view, or S (save) in a live run's diagram. Returns false for other
   * keys.
   */
  boolean handleKey(KeyEvent key) {
    boolean showsWhatIf = window.branches.isShown();
    if (key.getCode() == KeyCode.S && window.showsRun() && showsLiveDiagram() && !showsWhatIf) {
      liveRuns.save();
      return true;
    }
    return view != null && isShown() && view.handleKey(key);
  }

  void show(ClusterView newView) {
    view = newView;
    window.player.pause();
    window.notice.clear();
    window.switchTo(newView);
  }

  @Override
  public Runs runs() {
    return liveRuns;
  }

  void forgetLiveDiagram() {
    liveDiagram = null;
  }

  /**
   * If the run in the window's diagram came from a live cluster, makes it live again in the cluster
   * view. Returns false, and does nothing, for any other run.
   */
  boolean continueOpenRun() {
    Trace openTrace = window.run().timeline().trace();
    if (!window.showsRun() || !LiveCluster.isId(openTrace.header().scenario())) {
      return false;
    } else if (showsLiveDiagram()) {
      showOpenRun();
    } else {
      liveRuns.resume(openTrace, Double.POSITIVE_INFINITY);
    }
    return true;
  }

  private boolean showsLiveDiagram() {
    return liveDiagram != null && window.run().playhead() == liveDiagram.playhead();
  }

  @Override
  public Optional<Runnable> lectureOpener(ClusterPlayer player) {
    String lab = player.session().orElseThrow().cluster().assignment().name();
    return LabContents.all(root).stream()
        .filter(contents -> contents.name().equals(lab))
        .flatMap(contents -> contents.galleryTraces(root).stream())
        .findFirst()
        .map(lecture -> () -> window.open(lecture));
  }

  // ---- switching between the cluster view and the diagram ----

  /**
   * Shows the window's open run as a recording in the cluster view, at the event with the given
   * index.
   */
  void showRecorded(PreparedRun run, int index) {
    ClusterPlayer player = new ClusterPlayer(run, /* session= */ null, root, this);
    StepCursor cursor = window.player.cursor();
    if (cursor.steps().isLecture()) {
      // Use a separate cursor over all steps, because the cluster view can't show a lecture's
      // questions and the lecture should keep its position.
      cursor =
          new StepCursor(Steps.all(run.timeline(), RunSources.NONE), new Playhead(run.timeline()));
      cursor.goToEvent(index);
    }
    player.follow(cursor);
    show(new ClusterView(player, this));
  }

  @Override
  public boolean returnsToSlide() {
    return originLecture == window.run();
  }

  /** Switches from the diagram to the cluster view of the same run, at the same event. */
  void showOpenRun() {
    originLecture = null;
    ClusterView liveView = liveRuns.lastView;
    OpenRun openRun = window.run();
    int index = openRun.index();
    if (liveView != null && showsLiveDiagram()) {
      if (index != diagramOpenedAt) {
        liveView.player().goToEvent(index);
      }
      show(liveView);
      return;
    }
    runner.submit(
        "Preparing the cluster view …",
        () -> PreparedRun.of(openRun.timeline().trace(), root),
        run -> {
          if (window.run() == openRun) {
            showRecorded(run, index);
          }
        });
  }

  @Override
  public Debugger debugger(Trace run, ClusterPlayer player) throws DebugException {
    LiveSession session = player.session().orElse(null);
    if (session == null) {
      return GalleryRuns.debugger(run, solutionName, sandbox);
    }
    LectureCode lectureCode = session.lecture();

    return lectureCode == null
        ? Debuggers.open(run, run.header().solution(), sandbox)
        : lectureCode.debugger(session.cluster(), run);
  }

  @Override
  public void showDiagram(int eventIndex, boolean debugger) {
    if (!debugger && returnsToSlide()) {
      window.notice.clear();
      window.showMainScreen();
      return;
    }
    ClusterPlayer player = player();
    int index = Math.max(0, eventIndex);
    LiveSession session = player.session().orElse(null);
    if (session == null) {
      window.showDiagram(index, debugger); // A recorded run is already open.
      return;
    }
    // A live run is simulated a few seconds ahead of the playhead. Simulate it again only as far
    // as the user has watched, so that the diagram doesn't reveal the future.
    long watchedMicros = (long) player.watchedUntil();
    runner.submit(
        "Preparing the diagram …",
        () -> OpenRun.of(new Timeline(session.run(watchedMicros))),
        run -> {
          window.show(run);
          liveDiagram = window.run();
          diagramOpenedAt = index;
          window.showDiagram(index, debugger);
          say("K returns to the live cluster, and S saves it.");
        });
  }

  // ---- services for the cluster view and its player ----

  @Override
  public Executor background() {
    return new BackgroundExecutor("cluster");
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
    window.showNotice(text);
  }

  @Override
  public double speed() {
    return window.bar.speed();
  }

  @Override
  public void changeSpeed(int notches) {
    window.bar.changeSpeed(notches);
  }

  @Override
  public void styleHeadline(HeadlinePane headline) {
    if (window.isPresenting()) {
      SlideView.styleHeadline(headline, window.screens, /* isLecture= */ false);
    } else {
      headline.setSlideScale(0);
      headline.setSentenceSizes(null);
    }
  }

  @Override
  public boolean isHelpShown() {
    return window.screens.help.isVisible();
  }
}
