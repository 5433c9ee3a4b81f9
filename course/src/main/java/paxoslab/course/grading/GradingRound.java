package paxoslab.course.grading;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseException;
import paxoslab.course.Submission;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.Status;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.results.ResultReplacer;

/**
 * Grades many submissions in parallel, each in its own worker process. Each of several threads, the
 * <i>slots</i>, takes a submission from a shared queue, starts a worker, waits for it up to the
 * time limit, and moves its result into the results folder.
 *
 * <p>Finished results are saved immediately, so the next round resumes after an interruption. A
 * submission is skipped if it has a complete result for the same {@link
 * paxoslab.course.results.ResultInputs}.
 */
public final class GradingRound {
  /** After one slot has failed, how long to wait for the others to finish. */
  private static final int GRACE_SECONDS = 60;

  /** The JVM's exit codes after SIGINT (Ctrl-C) and SIGTERM. */
  private static final Set<Integer> INTERRUPT_STATUSES = Set.of(130, 143);

  private final GradingSettings settings;
  private final ResultFolder results;
  private final WorkerLauncher launcher;
  private final RoundListener listener;

  /** The running workers. {@link #stopped} changes only under its monitor. */
  private final Set<Worker> workers = new LinkedHashSet<>();

  private volatile boolean stopped;

  public GradingRound(
      GradingSettings settings,
      ResultFolder results,
      WorkerLauncher launcher,
      RoundListener listener) {
    this.settings = settings;
    this.results = results;
    this.launcher = launcher;
    this.listener = listener;
  }

  /**
   * The submissions that have no valid result yet. Crashed ones are retried, because the machine
   * may have caused the crash.
   *
   * @param submissions each with the digest of its files
   * @param forcedNames names of submissions to regrade in any case
   */
  public List<Submission> findUngraded(Map<Submission, String> submissions, Set<String> forcedNames)
      throws IOException {
    List<Submission> ungraded = new ArrayList<>();
    for (Map.Entry<Submission, String> entry : submissions.entrySet()) {
      Submission submission = entry.getKey();
      if (forcedNames.contains(submission.name())
          || !hasValidResult(submission, entry.getValue())) {
        ungraded.add(submission);
      }
    }
    return ungraded;
  }

  private boolean hasValidResult(Submission submission, String digest) throws IOException {
    return results
        .read(submission.name())
        .filter(result -> result.status() != Status.CRASHED)
        .filter(result -> result.inputs().equals(settings.inputs(digest)))
        .isPresent();
  }

  /**
   * Grades the submissions.
   *
   * @param jobs how many to grade in parallel, at least 1
   * @return true if all were graded, false if the round was stopped
   * @throws CourseException if workers can't run students' code on this machine
   */
  public boolean grade(List<Submission> submissions, int jobs)
      throws IOException, InterruptedException {
    Queue<Submission> queue = new ConcurrentLinkedQueue<>(submissions);
    ResultReplacer replacer =
        new ResultReplacer(results, submissions.stream().map(Submission::name).toList());
    ExecutorService slots = Executors.newFixedThreadPool(jobs);
    listener.roundBegins(submissions.size(), this::stop);
    try {
      List<Future<?>> running = new ArrayList<>();
      for (int slot = 0; slot < jobs; slot++) {
        int number = slot;
        running.add(
            slots.submit(() -> {
              gradeUntilEmpty(queue, number, replacer);
              return null;
            }));
      }
      for (Future<?> task : running) {
        task.get();
      }
      replacer.close();
      if (stopped) {
        listener.stopped();
      }
    } catch (ExecutionException e) {
      stop();
      if (e.getCause() instanceof IOException cause) {
        throw cause;
      } else if (e.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw new IllegalStateException("grading broke", e.getCause());
    } finally {
      slots.shutdownNow();
      // After a failure, another slot may still be writing into the results.
      var unused = slots.awaitTermination(GRACE_SECONDS, TimeUnit.SECONDS);
      listener.roundEnds();
    }
    return !stopped;
  }

  /** Kills all workers. The next round grades their submissions. */
  public void stop() {
    synchronized (workers) {
      stopped = true;
      workers.forEach(Worker::kill);
    }
  }

  private void gradeUntilEmpty(Queue<Submission> queue, int slot, ResultReplacer replacer)
      throws IOException, InterruptedException {
    Submission next = queue.poll();
    while (next != null && !stopped) {
      gradeInWorker(next, slot, replacer);
      next = queue.poll();
    }
  }

  private void gradeInWorker(Submission submission, int slot, ResultReplacer replacer)
      throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    Path file = ResultFolder.resultFileIn(replacer.begin(submission.name()));
    notifyListener(() -> listener.begins(submission));
    Worker worker = start(submission, file, slot);
    if (worker == null) {
      return;
    }
    boolean exitedInTime = worker.await(settings.limitSeconds());
    synchronized (workers) {
      workers.remove(worker);
    }
    GradeResult result = ResultFolder.read(file, submission.name()).orElse(null);
    GradingAttempts attempts = new GradingAttempts(settings, file);
    if (result == null) {
      if (stopped) {
        return;
      } else if (!exitedInTime) {
        // The tests that finished before the time limit still count.
        result = attempts.finishKilled(submission);
      } else if (INTERRUPT_STATUSES.contains(worker.exitStatus())) {
        // Ctrl-C can reach a worker before this process, and is not the submission's fault.
        stop();
        return;
      } else {
        result = crashResult(submission, worker);
        ResultFolder.write(file, result);
      }
    }
    attempts.delete();
    replacer.commit(submission.name());
    GradeResult finished = result;
    Duration took = Duration.ofNanos(System.nanoTime() - startNanos);
    notifyListener(() -> listener.ended(finished, took));
  }

  /** Starts a worker; returns null if the round was stopped. */
  private @Nullable Worker start(Submission submission, Path file, int slot) throws IOException {
    synchronized (workers) {
      if (stopped) {
        return null;
      }
      Worker worker =
          new Worker(
              launcher.start(submission, file, slot),
              settings.secret() == null ? "" : settings.secret(),
              (done, total) -> notifyListener(() -> listener.progresses(submission, done, total)));
      workers.add(worker);
      return worker;
    }
  }

  private GradeResult crashResult(Submission submission, Worker worker) {
    String errors = worker.errorTail();
    if (worker.exitStatus() == WorkerLauncher.CANNOT_RUN_PEERS) {
      String lastLine =
          errors.lines().reduce((_, later) -> later).orElse("the grader can't run peers");
      throw new CourseException(lastLine);
    }
    String reason = "the worker ended with status " + worker.exitStatus();
    return settings.notRun(
        submission, Status.CRASHED, errors.isEmpty() ? reason : reason + ": " + errors);
  }

  private void notifyListener(Runnable notification) {
    synchronized (listener) {
      notification.run();
    }
  }
}
