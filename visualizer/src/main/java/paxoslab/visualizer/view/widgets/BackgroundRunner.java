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
  private final Consumer<String> showProgress;
  private final Consumer<String> showError;
  private final Executor background;
  private final Queue<Runnable> queuedActions = new ArrayDeque<>();

  /** Completes once the current job's result or failure has been shown. */
  public CompletableFuture<Void> currentJob = CompletableFuture.completedFuture(null);

  public BackgroundRunner(
      String threadName, Consumer<String> showProgress, Consumer<String> showError) {
    this.showProgress = showProgress;
    this.showError = showError;
    this.background = new BackgroundExecutor(threadName);
  }

  /** Runs an action as soon as no job is running, so that no key press is lost. */
  public void whenIdle(Runnable action) {
    queuedActions.add(action);
    if (queuedActions.size() == 1) {
      runQueued();
    }
  }

  private void runQueued() {
    while (currentJob.isDone() && !queuedActions.isEmpty()) {
      queuedActions.remove().run();
    }
    if (!queuedActions.isEmpty()) {
      currentJob.thenRunAsync(this::runQueued, Platform::runLater);
    }
  }

  /** Discards the current job's result and all queued actions. */
  public void discardAll() {
    queuedActions.clear();
    currentJob.cancel(false);
    currentJob = CompletableFuture.completedFuture(null);
  }

  /** Like {@link #submit(Callable, Consumer)}, but shows a progress text when the job starts. */
  public <T> void submit(String progressText, Callable<T> job, Consumer<T> onResult) {
    if (!currentJob.isDone()) {
      whenIdle(() -> submit(progressText, job, onResult));
      return;
    }
    showProgress.accept(progressText);
    submit(job, onResult);
  }

  /**
   * Runs a job after the current one, and passes its result to {@code onResult} on the UI thread.
   */
  public <T> void submit(Callable<T> job, Consumer<T> onResult) {
    if (!currentJob.isDone()) {
      whenIdle(() -> submit(job, onResult));
      return;
    }
    FutureTask<T> task = new FutureTask<>(job);
    currentJob =
        CompletableFuture.runAsync(task, background)
            .thenRunAsync(() -> deliverResult(task, onResult), Platform::runLater);
  }

  private <T> void deliverResult(Future<T> finished, Consumer<T> onResult) {
    try {
      onResult.accept(finished.get());
    } catch (ExecutionException | InterruptedException | RuntimeException | Error e) {
      showError.accept(describeFailure(e));
    }
  }

  private static String describeFailure(Throwable failure) {
    Throwable cause = failure instanceof ExecutionException ? failure.getCause() : failure;
    return cause instanceof NoWhatIfException || cause instanceof SolutionException
        ? String.valueOf(cause.getMessage())
        : "The run can't be computed: " + cause;
  }
}
