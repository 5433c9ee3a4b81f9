package paxoslab.visualizer.view;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.FileErrors;
import paxoslab.cli.run.ReplayText;
import paxoslab.config.ProjectRoot;
import paxoslab.debug.VersionMismatch;
import paxoslab.explore.LiveScript;
import paxoslab.report.Shell;
import paxoslab.store.LiveCluster;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceWriter;
import paxoslab.visualizer.cluster.live.ClusterPlayer;
import paxoslab.visualizer.cluster.live.LiveSession;
import paxoslab.visualizer.cluster.live.PreparedRun;
import paxoslab.visualizer.gallery.GalleryRuns;
import paxoslab.visualizer.view.cluster.ClusterView;
import paxoslab.visualizer.view.cluster.ClusterWindow;
import paxoslab.visualizer.view.start.StartView;

/**
 * Starts, saves and resumes the window's live runs. In a live run, the user gives commands
 * (requests, crashes and partitions) to a simulated cluster. The simulation is deterministic, so a
 * saved run is resumed by executing its commands again.
 */
final class LiveRuns implements ClusterWindow.Runs {
  private final ClusterScreen screen;
  private final Settings settings;
  private final Path root = ProjectRoot.ofProcess();

  /** The last live run. It is kept while the user looks at other runs. */
  @Nullable ClusterView lastView;

  /** The commands of the live run when it was last saved or resumed. */
  private Map<String, Long> savedCommands = Map.of();

  /** A live session, with the part of its run that has been simulated so far. */
  record StartedRun(LiveSession session, PreparedRun run) {}

  LiveRuns(ClusterScreen screen, Settings settings) {
    this.screen = screen;
    this.settings = settings;
  }

  /** Starts new servers, and begins playing. */
  void start(LiveSession.Setup setup) {
    screen.originLecture = null;
    screen.runner.submit(
        "Starting the servers of lab " + setup.lab() + " …",
        () -> simulate(LiveSession.start(setup, root), /* untilMicros= */ 0),
        started -> showLive(started).play());
  }

  /** Lets the start screen return to the last live run. */
  void offerOn(StartView start) {
    ClusterView openView = lastView;
    if (openView != null) {
      String title = openView.player().run().timeline().trace().header().title();
      start.offerOpenCluster(title, () -> screen.show(openView));
    }
  }

  private StartedRun simulate(LiveSession session, long untilMicros) {
    return new StartedRun(session, PreparedRun.of(session.run(untilMicros), root));
  }

  /** Makes a run the window's live run, after saving any unsaved commands of the previous one. */
  ClusterPlayer showLive(StartedRun started) {
    saveIfModified();
    ClusterPlayer player = new ClusterPlayer(started.run(), started.session(), root, screen);
    savedCommands = started.session().choices();
    screen.forgetLiveDiagram();
    lastView = new ClusterView(player, screen);
    screen.show(lastView);
    return player;
  }

  /** True for a saved live run that the user is only watching. */
  boolean canResume(ClusterPlayer player) {
    String scenario = player.run().timeline().trace().header().scenario();
    return player.session().isEmpty() && LiveCluster.isId(scenario);
  }

  @Override
  public void resume() {
    if (canResume(screen.player())) {
      resume(screen.player().run().timeline().trace(), screen.player().now().micros());
    }
  }

  /**
   * Continues a saved run with the current code, at the given virtual time or at its end, whichever
   * is earlier.
   */
  void resume(Trace trace, double micros) {
    long endMicros = Math.max(LiveScript.endMicros(trace.choiceValues()), lastTime(trace));
    screen.runner.submit(
        "Running the saved commands again …",
        () -> simulate(restoreSession(trace, screen.solutionName), endMicros),
        started -> {
          showLive(started).goTo(Math.min(micros, endMicros));
          warnIfReplayDiffers(trace, started);
        });
  }

  private void warnIfReplayDiffers(Trace original, StartedRun resumed) {
    if (!resumed.session().solution().sha256().equals(original.header().solutionSha256())) {
      screen.say("The code has changed since this run was saved. It gets the same commands.");
      return;
    }
    Trace replayed = resumed.run().timeline().trace();
    // A difference counts only if it is at an event of the replay, which is its right side.
    boolean diverges =
        ReplayText.difference(original, replayed)
            .filter(difference -> difference.rightId() != TraceEvent.NONE)
            .isPresent();
    if (diverges && VersionMismatch.explains(original, replayed)) {
      screen.say("The same commands now give another run. " + VersionMismatch.CAUSE);
    }
  }

  /** Recompiles the code, and repeats the same commands up to the current time. */
  @Override
  public void rerun() {
    LiveSession oldSession = screen.player().session().orElseThrow();
    Trace trace = screen.player().run().timeline().trace();
    long micros = screen.player().micros();
    String caveat = screen.view().caveat();
    screen.runner.submit(
        "Compiling the code again …",
        () ->
            simulate(
                restoreSession(trace, trace.header().solution()).with(oldSession.choices()),
                micros),
        started -> {
          Map<String, Long> previouslySaved = savedCommands;
          // Keep showLive from auto-saving the old run, because the new one has the same commands.
          savedCommands = oldSession.choices();
          showLive(started).goTo(micros);
          savedCommands = previouslySaved;
          screen.view().setCaveat(caveat);
        });
  }

  private LiveSession restoreSession(Trace run, @Nullable String solution) {
    return GalleryRuns.findLectureCode(run.header(), root)
        .map(code -> LiveSession.resumeLecture(run, code, root))
        .orElseGet(() -> LiveSession.resume(run, solution, screen.sandbox));
  }

  private static long lastTime(Trace trace) {
    return trace.events().isEmpty() ? 0 : trace.events().getLast().t();
  }

  @Override
  public void save() {
    ClusterPlayer player = screen.player();
    LiveSession session = player.session().orElseThrow();
    long watchedMicros = (long) player.watchedUntil();
    screen.runner.submit("Saving …", () -> write(session, watchedMicros), screen::say);
    savedCommands = session.choices();
  }

  /** Writes a run to a new file, and returns the notice for the user. */
  private String write(LiveSession session, long untilMicros) {
    Path file = newFile(session);
    try {
      TraceWriter.write(file, session.run(untilMicros));
      addRecent(file);
      return "Saved. To continue later: " + command("view --live", file);
    } catch (IOException e) {
      return "can't save " + file + ": " + FileErrors.describe(e);
    }
  }

  /** An unused name for a live run's file. */
  Path newFile(LiveSession session) {
    String id = session.cluster().test().id();
    Path file = settings.file(id + "-1.jsonl");
    for (int number = 2; Files.exists(file); number++) {
      file = settings.file(id + "-" + number + ".jsonl");
    }
    return file;
  }

  void addRecent(Path file) throws IOException {
    settings.addRecent(file);
  }

  /** A command line that the user can type, with a file as its last argument. */
  String command(String arguments, Path file) {
    Path displayPath =
        file.toAbsolutePath().startsWith(root) ? root.relativize(file.toAbsolutePath()) : file;
    Shell shell = Shell.ofProcess();
    return String.join(" ", shell.launcher(), arguments, shell.path(displayPath));
  }

  /** Saves the last live run if it has unsaved commands; the start screen then offers it. */
  void saveIfModified() {
    LiveSession session = lastView == null ? null : lastView.player().session().orElse(null);
    if (lastView != null && session != null && !session.choices().equals(savedCommands)) {
      long watchedMicros = (long) lastView.player().watchedUntil();
      savedCommands = session.choices();
      // Not a daemon, so that it outlives a window that is closing.
      Thread.ofPlatform()
          .name("cluster writer")
          .daemon(false)
          .start(() -> write(session, watchedMicros));
    }
  }
}
