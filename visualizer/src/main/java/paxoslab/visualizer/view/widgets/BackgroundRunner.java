package paxoslab.visualizer.view.widgets;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import javafx.application.Platform;
import paxoslab.solution.SolutionException;
import paxoslab.visualizer.branch.NoWhatIfException;

/**
 * Runs jobs on another thread, one at a time, while the UI stays responsive. Call all methods on
 * the UI thread.
 */
public final class BackgroundRunner {
  private final Consumer<String> progress;
  private final Consumer<String> say;
  private final Executor background;
  private final Queue<Runnable> waiting = new ArrayDeque<>();

  /** Completes once the current job's result or failure has been shown. */
  public CompletableFuture<Void> work = CompletableFuture.completedFuture(null);

  public BackgroundRunner(String thread, Consumer<String> progress, Consumer<String> say) {
    this.progress = progress;
    this.say = say;
    this.background = new Background(thread);
  }

  /** Runs an action as soon as no job is running, so that no key press is lost. */
  public void whenIdle(Runnable action) {
    waiting.add(action);
    if (waiting.size() == 1) {
      runQueued();
    }
  }

  private void runQueued() {
    while (work.isDone() && !waiting.isEmpty()) {
      waiting.remove().run();
    }
    if (!waiting.isEmpty()) {
      work.thenRunAsync(this::runQueued, Platform::runLater);
    }
  }

  /** Discards the current job's result and all queued actions. */
  public void forget() {
    waiting.clear();
    work.cancel(false);
    work = CompletableFuture.completedFuture(null);
  }

  /**
   * Runs a job after the current one.
   *
   * @param saying the progress text; nothing is shown if it is empty
   * @param then receives the job's result
   */
  public <T> void submit(String saying, Callable<T> job, Consumer<T> then) {
    if (!work.isDone()) {
      whenIdle(() -> submit(saying, job, then));
      return;
    }
    if (!saying.isEmpty()) {
      progress.accept(saying);
    }
    FutureTask<T> task = new FutureTask<>(job);
    work =
        CompletableFuture.runAsync(task, background)
            .thenRunAsync(() -> handOver(task, then), Platform::runLater);
  }

  private <T> void handOver(Future<T> finished, Consumer<T> then) {
    try {
      then.accept(finished.get());
    } catch (ExecutionException | InterruptedException | RuntimeException | Error e) {
      say.accept(reason(e));
    }
  }

  private static String reason(Throwable failure) {
    Throwable cause = failure instanceof ExecutionException ? failure.getCause() : failure;
    return cause instanceof NoWhatIfException || cause instanceof SolutionException
        ? String.valueOf(cause.getMessage())
        : "The run can't be computed: " + cause;
  }
}
