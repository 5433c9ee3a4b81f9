package paxoslab.visualizer.view;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import javafx.application.Platform;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.FileErrors;
import paxoslab.cli.common.LabContents;
import paxoslab.cli.run.Debuggers;
import paxoslab.cli.run.ReplayText;
import paxoslab.config.ProjectRoot;
import paxoslab.debug.DebugException;
import paxoslab.debug.Debugger;
import paxoslab.debug.OtherVersion;
import paxoslab.explore.LiveScript;
import paxoslab.report.Shell;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionException;
import paxoslab.store.LiveCluster;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceWriter;
import paxoslab.visualizer.cluster.live.ClusterPlayer;
import paxoslab.visualizer.cluster.live.LiveSession;
import paxoslab.visualizer.cluster.live.PreparedRun;
import paxoslab.visualizer.cluster.live.Reenactment;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.view.cluster.ClusterView;
import paxoslab.visualizer.view.cluster.ClusterWindow;
import paxoslab.visualizer.view.run.RunScreen;
import paxoslab.visualizer.view.start.StartView;
import paxoslab.visualizer.view.widgets.Background;
import paxoslab.visualizer.view.widgets.BackgroundRunner;

/**
 * Connects the cluster view to the window: it starts, saves and resumes runs, and switches views.
 */
final class ClusterScreen implements ClusterWindow, ClusterPlayer.Host {
  private static final String OTHER_CODE =
      "These servers got the slide's requests and faults, but their state differs. The recording"
          + " may be of other code.";

  private final LabPane window;
  private final Settings settings;
  private final Path root = ProjectRoot.ofProcess();
  final BackgroundRunner work;

  /** The solution that the user named for saved runs. */
  @Nullable String solution;

  /** The view that was shown last. */
  private @Nullable ClusterView view;

  /** The last live run. It is kept while the user looks at other runs. */
  private @Nullable ClusterView live;

  /** The live run as the diagram shows it. */
  private @Nullable RunScreen liveDiagram;

  /** The event at which that diagram opened. If it is still there, the live run stays put. */
  private int diagramOpenedAt;

  /** The lecture from whose slide the last cluster was started, if it was; K returns there. */
  private @Nullable RunScreen slides;

  /** The commands of the live run when it was last saved or resumed. */
  private Map<String, Long> saved = Map.of();

  private record Started(LiveSession session, PreparedRun run) {}

  ClusterScreen(LabPane window, Settings settings) {
    this.window = window;
    this.settings = settings;
    this.work = new BackgroundRunner("cluster", window::progress, window::say);
  }

  boolean isShown() {
    return view != null && window.screen() == view;
  }

  /** The player of the view that was shown last. */
  ClusterPlayer player() {
    if (view == null) {
      throw new IllegalStateException("no cluster has been shown");
    }
    return view.player();
  }

  boolean press(KeyEvent key) {
    if (key.getCode() == KeyCode.S
        && window.watches()
        && showsLiveDiagram()
        && !window.branches.isOn()) {
      save();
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

  private void show(ClusterView next) {
    view = next;
    window.player.pause();
    window.say("");
    window.put(next);
    next.update();
  }

  // ---- live runs ----

  /** Starts new servers, and begins playing. */
  void start(LiveSession.Setup setup) {
    slides = null;
    work.submit(
        "Starting the servers of lab " + setup.lab() + " …",
        () -> started(LiveSession.start(setup, root), 0),
        started -> showLive(started).play());
  }

  /** Lets the start screen return to the last live run. */
  void offerOn(StartView start) {
    ClusterView open = live;
    if (open != null) {
      String title = open.player().run().timeline().trace().header().title();
      start.offerOpenCluster(title, () -> show(open));
    }
  }

  private Started started(LiveSession session, long until) {
    return new Started(session, PreparedRun.of(session.run(until), root));
  }

  private ClusterPlayer showLive(Started started) {
    keepUnsaved();
    ClusterPlayer player = new ClusterPlayer(started.run(), started.session(), root, this);
    saved = started.session().choices();
    liveDiagram = null;
    live = new ClusterView(player, this);
    show(live);
    return player;
  }

  @Override
  public boolean canResume(ClusterPlayer player) {
    String scenario = player.run().timeline().trace().header().scenario();
    return player.session().isEmpty() && LiveCluster.isId(scenario);
  }

  @Override
  public void resume() {
    if (canResume(player())) {
      resume(player().run().timeline().trace(), player().now().micros());
    }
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
      resume(open, Double.POSITIVE_INFINITY);
    }
    return true;
  }

  private boolean showsLiveDiagram() {
    return liveDiagram != null && window.run().playhead() == liveDiagram.playhead();
  }

  /** Continues a saved run with the current code, at a virtual time or else at its end. */
  private void resume(Trace trace, double micros) {
    long end = Math.max(LiveScript.end(trace.choiceValues()), lastTime(trace));
    work.submit(
        "Running the saved commands again …",
        () -> started(LiveSession.resume(trace, solution, root), end),
        started -> {
          showLive(started).goTo(Math.min(micros, end));
          Trace again = started.run().timeline().trace();
          if (!started.session().solution().sha256().equals(trace.header().solutionSha256())) {
            say("The code has changed since this run was saved. It gets the same commands.");
          } else if (ReplayText.difference(trace, again)
                  .filter(d -> d.rightId() != TraceEvent.NONE)
                  .isPresent()
              && OtherVersion.explains(trace, again)) {
            say("The same commands now give another run. " + OtherVersion.CAUSE);
          }
        });
  }

  @Override
  public void rerun() {
    LiveSession old = player().session().orElseThrow();
    Trace trace = player().run().timeline().trace();
    long micros = player().micros();
    work.submit(
        "Compiling the code again …",
        () -> {
          Solution code = LiveSession.resume(trace, trace.header().solution(), root).solution();
          return started(new LiveSession(old.cluster(), code, old.choices(), old.seed()), micros);
        },
        started -> {
          Map<String, Long> before = saved;
          saved = old.choices(); // The new run keeps these commands, so nothing needs saving yet.
          showLive(started).goTo(micros);
          saved = before;
        });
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

  private static long lastTime(Trace trace) {
    return trace.events().isEmpty() ? 0 : trace.events().get(trace.events().size() - 1).t();
  }

  @Override
  public void save() {
    ClusterPlayer player = player();
    LiveSession session = player.session().orElseThrow();
    long seen = (long) player.seen();
    work.submit("Saving …", () -> write(session, seen), this::say);
    saved = session.choices();
  }

  /** Writes a run to a new file, and returns the notice for the user. */
  private String write(LiveSession session, long until) {
    String id = session.cluster().test().id();
    Path file = settings.file(id + "-1.jsonl");
    for (int number = 2; Files.exists(file); number++) {
      file = settings.file(id + "-" + number + ".jsonl");
    }
    try {
      TraceWriter.write(file, session.run(until));
      settings.addRecent(file);
      Path shown =
          file.toAbsolutePath().startsWith(root) ? root.relativize(file.toAbsolutePath()) : file;
      Shell shell = Shell.ofProcess();
      return "Saved. To continue later: %s view --live %s"
          .formatted(shell.launcher(), shell.path(shown));
    } catch (IOException e) {
      return "can't save " + file + ": " + FileErrors.inWords(e);
    }
  }

  /** Saves the last live run if it has unsaved commands; the start screen then offers it. */
  void keepUnsaved() {
    LiveSession session = live == null ? null : live.player().session().orElse(null);
    if (live != null && session != null && !session.choices().equals(saved)) {
      long seen = (long) live.player().seen();
      saved = session.choices();
      // Not a daemon, so that it outlives a window that is closing.
      Thread writer = new Thread(() -> write(session, seen), "cluster writer");
      writer.setDaemon(false);
      writer.start();
    }
  }

  // ---- between the two views ----

  /** Turns a lecture's slide into a live cluster, and shows any other run as a cluster. */
  void showCluster() {
    if (window.screen() != window.screens.slide || window.lecture.isEmpty()) {
      showOpenRun();
      return;
    }
    RunScreen lecture = window.run();
    window.screens.slide.finish();
    int index = window.screens.slide.shown();
    work.submit(
        "Starting the servers …",
        () -> reenact(lecture, index),
        show -> {
          if (window.run() == lecture && window.screen() == window.screens.slide) {
            slides = lecture;
            show.run();
            if (view != null && window.lecture.waits()) {
              view.keepQuestionOpen();
            }
          }
        });
  }

  /** Runs in the background, and returns what shows the live cluster, or else the recording. */
  private Runnable reenact(RunScreen lecture, int index) {
    String obstacle;
    try {
      Reenactment again = Reenactment.of(lecture.timeline(), index, solution, root);
      if (again.run().violation() == null) {
        return () -> {
          showLive(new Started(again.session(), again.run())).goToEvent(again.index());
          say(again.matches() ? "" : OTHER_CODE);
        };
      }
      obstacle = "your code fails before this slide";
    } catch (SolutionException e) {
      obstacle = e.getMessage();
    }
    String notice = "This is only the recording: " + obstacle;
    PreparedRun recorded = PreparedRun.of(lecture.timeline().trace(), root);
    return () -> {
      showRecorded(recorded, index);
      say(notice);
    };
  }

  private void showRecorded(PreparedRun run, int index) {
    ClusterPlayer player = new ClusterPlayer(run, null, root, this);
    player.goToEvent(index);
    show(new ClusterView(player, this));
  }

  @Override
  public boolean returnsToSlide() {
    return slides == window.run();
  }

  /** Shows the run of the diagram as a cluster, at the same event. */
  void showOpenRun() {
    slides = null;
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
    // The code of a live run is trusted, because it is already running in this process.
    boolean isLive = player.session().isPresent();
    return Debuggers.open(run, isLive ? run.header().solution() : solution, root);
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
  }

  @Override
  public void say(String text) {
    window.say(text);
  }

  @Override
  public void showStart() {
    window.toggleStart();
  }

  @Override
  public void showKeys() {
    window.screens.toggleHelp();
  }

  @Override
  public boolean showsKeys() {
    return window.screens.help.isVisible();
  }

  @Override
  public void toggleFullScreen() {
    window.toggleFullScreen();
  }

  @Override
  public void otherTheme() {
    window.otherTheme();
  }
}
