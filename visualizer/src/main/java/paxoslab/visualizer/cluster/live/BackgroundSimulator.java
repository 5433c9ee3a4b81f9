package paxoslab.visualizer.cluster.live;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.solution.SolutionException;

/**
 * Simulates a live cluster's session in the background, one simulation at a time. If the session
 * changes meanwhile, the result is discarded and the new session is simulated. Call all methods on
 * the UI thread.
 */
final class BackgroundSimulator {

  private final Path root;
  private final ClusterPlayer player;

  /** The actions that wait until the run reflects the latest command. */
  private final Deque<Runnable> deferredActions = new ArrayDeque<>();

  /** The session with the latest command. Null for a recorded run, which is never simulated. */
  private @Nullable LiveSession session;

  /** The session of the player's current run. */
  private @Nullable LiveSession computedSession;

  private boolean isComputing;

  BackgroundSimulator(@Nullable LiveSession session, Path root, ClusterPlayer player) {
    this.session = session;
    this.computedSession = session;
    this.root = root;
    this.player = player;
  }

  Optional<LiveSession> session() {
    return Optional.ofNullable(session);
  }

  /** True until the player has a run of the latest session. */
  boolean isBehind() {
    return session != computedSession;
  }

  boolean isComputing() {
    return isComputing;
  }

  void switchTo(LiveSession next) {
    session = next;
    compute();
  }

  /** Runs an action as soon as the player has a run of the latest session. */
  void whenComputed(Runnable action) {
    deferredActions.add(action);
    runDeferredActions();
  }

  private void runDeferredActions() {
    while (!isBehind() && !deferredActions.isEmpty()) {
      deferredActions.remove().run();
    }
  }

  /** Starts a simulation, unless one is running. */
  void compute() {
    LiveSession requested = session;
    if (isComputing || requested == null) {
      return;
    }
    isComputing = true;
    long until = player.horizonMicros();
    ClusterPlayer.Host host = player.host();
    host.background().execute(() -> host.foreground().execute(simulate(requested, until)));
  }

  /** Runs in the background, and returns the follow-up for the UI thread. */
  private Runnable simulate(LiveSession requested, long until) {
    try {
      PreparedRun run = PreparedRun.of(requested.run(until), root);
      return () -> finish(requested, run);
    } catch (RuntimeException | OutOfMemoryError e) {
      String reason = e instanceof SolutionException ? e.getMessage() : e.toString();
      return () -> fail("The run can't continue: " + reason);
    }
  }

  private void finish(LiveSession requested, PreparedRun run) {
    isComputing = false;
    if (requested != session) {
      compute();
      return;
    }
    boolean isExtension = !isBehind();
    computedSession = requested;
    player.onComputed(run, isExtension);
    runDeferredActions();
  }

  /** Returns to the last session that worked. */
  private void fail(String problem) {
    isComputing = false;
    deferredActions.clear();
    session = computedSession;
    player.onFailed(problem);
  }
}
