package paxoslab.visualizer.view.debugger;

import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import javafx.application.Platform;
import org.jspecify.annotations.Nullable;
import paxoslab.debug.DebugException;
import paxoslab.debug.Debugger;
import paxoslab.debug.FailingStep;

/**
 * Runs one run's debugger off the UI thread. The pane requests what it wants to show, and repeats
 * the request when a job ends, so the debugger doesn't replay and record nodes that the user has
 * already stepped past. Call all methods on the UI thread.
 */
final class DebugSession {
  private final Callable<Debugger> opener;
  private final Executor background;
  private final Runnable changed;

  /**
   * The recordings by node. They are kept while memory allows, because stepping goes back and forth
   * between nodes.
   */
  private final Map<Integer, SoftReference<NodeRecording>> recordings = new HashMap<>();

  private @Nullable Debugger debugger;
  private @Nullable FailingStep failing;
  private boolean hasSearched;
  private @Nullable String problem;
  private boolean busy;

  /** {@code changed} runs whenever there is more to show. */
  DebugSession(Callable<Debugger> opener, Executor background, Runnable changed) {
    this.opener = opener;
    this.background = background;
    this.changed = changed;
  }

  /** Why nothing more can be recorded, with the remedy. */
  Optional<String> problem() {
    return Optional.ofNullable(problem);
  }

  /** The debugger; starts opening it if necessary. Empty until it has read the sources. */
  Optional<Debugger> debugger() {
    if (debugger == null) {
      unlessBusy(opener, opened -> debugger = opened);
    }
    return Optional.ofNullable(debugger);
  }

  /**
   * The step to inspect first; starts the search if necessary. Empty until the search ends, and if
   * the run passed or the course's {@code hints} setting hides it.
   */
  Optional<FailingStep> failing() {
    if (!hasSearched) {
      debugger()
          .ifPresent(
              open ->
                  unlessBusy(
                      open::failingStep,
                      found -> {
                        failing = found.orElse(null);
                        hasSearched = true;
                      }));
    }
    return Optional.ofNullable(failing);
  }

  /** A node's recording; starts making it if necessary. Empty until it is ready. */
  Optional<NodeRecording> recording(int node) {
    Optional<NodeRecording> kept = Optional.ofNullable(recordings.get(node)).map(Reference::get);
    if (kept.isEmpty()) {
      debugger()
          .ifPresent(
              open ->
                  unlessBusy(
                      () -> NodeRecording.of(open.record(node)),
                      made -> recordings.put(node, new SoftReference<>(made))));
    }
    return kept;
  }

  private <T> void unlessBusy(Callable<T> job, Consumer<T> then) {
    if (!busy && problem == null) {
      busy = true;
      run(
          job,
          result -> {
            busy = false;
            then.accept(result);
          });
    }
  }

  /** Runs a job in the background, and hands its result to the UI thread. */
  <T> void run(Callable<T> job, Consumer<T> then) {
    FutureTask<T> task = new FutureTask<>(job);
    background.execute(
        () -> {
          task.run();
          Platform.runLater(() -> finish(task, then));
        });
  }

  private <T> void finish(Future<T> done, Consumer<T> then) {
    try {
      T result = done.get();
      then.accept(result);
      changed.run();
      Reference.reachabilityFence(result);
    } catch (ExecutionException | InterruptedException e) {
      problem = reason(e.getCause());
      changed.run();
    }
  }

  private static String reason(@Nullable Throwable failure) {
    if (failure instanceof DebugException known) {
      return known.notice().text();
    }
    return failure instanceof OutOfMemoryError
        ? "The recording doesn't fit into memory. Start the visualizer with LAB_JAVA_ARGS=-Xmx4g."
        : "The debugger failed: " + failure;
  }
}
