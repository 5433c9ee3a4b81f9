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
 * Runs the debugger's slow work for one run off the UI thread, and caches the results. Call all
 * methods on the UI thread.
 *
 * <p>A getter returns empty if its result isn't ready, and starts computing it unless another such
 * job is running. Requests are not queued. Instead, the pane asks again whenever a job ends, so no
 * time is spent on nodes that the user has already stepped past.
 */
final class DebugSession {
  private final Callable<Debugger> opener;
  private final Executor background;
  private final Runnable onChanged;

  /**
   * The recordings by node. They are kept while memory allows, because stepping goes back and forth
   * between nodes.
   */
  private final Map<Integer, SoftReference<NodeRecording>> recordings = new HashMap<>();

  private @Nullable Debugger debugger;
  private @Nullable FailingStep failingStep;
  private boolean hasSearched;
  private @Nullable String problem;
  private boolean busy;

  /** {@code onChanged} runs whenever there is more to show. */
  DebugSession(Callable<Debugger> opener, Executor background, Runnable onChanged) {
    this.opener = opener;
    this.background = background;
    this.onChanged = onChanged;
  }

  /** The error that has stopped the debugger, as a message for the user. */
  Optional<String> problem() {
    return Optional.ofNullable(problem);
  }

  /** The debugger; starts opening it if necessary. Empty until it has read the sources. */
  Optional<Debugger> debugger() {
    if (debugger == null) {
      startUnlessBusy(opener, opened -> debugger = opened);
    }
    return Optional.ofNullable(debugger);
  }

  /**
   * The step to inspect first; starts the search if necessary. Empty until the search ends, and if
   * the run passed or the course's {@code hints} setting hides it.
   */
  Optional<FailingStep> failingStep() {
    if (!hasSearched) {
      debugger()
          .ifPresent(openDebugger ->
              startUnlessBusy(
                  openDebugger::failingStep,
                  found -> {
                    failingStep = found.orElse(null);
                    hasSearched = true;
                  }));
    }
    return Optional.ofNullable(failingStep);
  }

  /** A node's recording; starts making it if necessary. Empty until it is ready. */
  Optional<NodeRecording> recording(int node) {
    Optional<NodeRecording> cached = Optional.ofNullable(recordings.get(node)).map(Reference::get);
    if (cached.isEmpty()) {
      debugger()
          .ifPresent(openDebugger ->
              startUnlessBusy(
                  () -> NodeRecording.of(openDebugger.record(node)),
                  recording -> recordings.put(node, new SoftReference<>(recording))));
    }
    return cached;
  }

  private <T> void startUnlessBusy(Callable<T> job, Consumer<T> onResult) {
    if (!busy && problem == null) {
      busy = true;
      run(
          job,
          result -> {
            busy = false;
            onResult.accept(result);
          });
    }
  }

  /** Runs a job in the background, and hands its result to the UI thread. */
  <T> void run(Callable<T> job, Consumer<T> onResult) {
    FutureTask<T> task = new FutureTask<>(job);
    background.execute(() -> {
      task.run();
      Platform.runLater(() -> finish(task, onResult));
    });
  }

  private <T> void finish(Future<T> done, Consumer<T> onResult) {
    try {
      T result = done.get();
      onResult.accept(result);
      onChanged.run();
      // Keep a softly referenced recording alive until the pane has fetched it.
      Reference.reachabilityFence(result);
    } catch (ExecutionException | InterruptedException e) {
      problem = describeFailure(e.getCause());
      onChanged.run();
    }
  }

  private static String describeFailure(@Nullable Throwable failure) {
    if (failure instanceof DebugException known) {
      return known.notice().text();
    }
    return failure instanceof OutOfMemoryError
        ? "The recording doesn't fit into memory. Start the visualizer with LAB_JAVA_ARGS=-Xmx4g."
        : "The debugger failed: " + failure;
  }
}
