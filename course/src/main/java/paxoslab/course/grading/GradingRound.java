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
import paxoslab.course.results.Replacement;
import paxoslab.course.results.ResultFolder;

/**
 * Grades many submissions in parallel, each in its own worker process.
 *
 * <p>Finished results are saved immediately, so the next round resumes after an interruption. A
 * submission is skipped if it has a complete result for the same {@link
 * paxoslab.course.results.ResultInputs}.
 */
public final class GradingRound {
  /** How long a failed round waits for its other slots. */
  private static final int GRACE_SECONDS = 60;

  /** The JVM's exit codes after SIGINT (Ctrl-C) and SIGTERM. */
  private static final Set<Integer> INTERRUPTED = Set.of(130, 143);

  private final GradingSettings job;
  private final ResultFolder results;
  private final WorkerLauncher launcher;
  private final RoundListener listener;
  private final Set<Worker> workers = new LinkedHashSet<>();
  private boolean stopped;

  public GradingRound(
      GradingSettings job, ResultFolder results, WorkerLauncher launcher, RoundListener listener) {
    this.job = job;
    this.results = results;
    this.launcher = launcher;
    this.listener = listener;
  }

  /**
   * The submissions that have no valid result yet. Crashed ones are retried, because the machine
   * may have caused the crash.
   *
   * @param submissions each with the digest of its files
   * @param again names of submissions to regrade in any case
   */
  public List<Submission> open(Map<Submission, String> submissions, Set<String> again)
      throws IOException {
    List<Submission> open = new ArrayList<>();
    for (Map.Entry<Submission, String> each : submissions.entrySet()) {
      Submission submission = each.getKey();
      if (again.contains(submission.name()) || !isDone(submission, each.getValue())) {
        open.add(submission);
      }
    }
    return open;
  }

  private boolean isDone(Submission submission, String digest) throws IOException {
    return results
        .read(submission.name())
        .filter(result -> result.status() != Status.CRASHED)
        .filter(result -> result.basis().equals(job.basis(digest)))
        .isPresent();
  }

  /**
   * Grades the submissions.
   *
   * @param jobs how many to grade in parallel, at least 1
   * @return true if all were graded, false if the round was stopped
   * @throws CourseException if workers can't run peers on this machine
   */
  public boolean grade(List<Submission> submissions, int jobs)
      throws IOException, InterruptedException {
    Queue<Submission> queue = new ConcurrentLinkedQueue<>(submissions);
    Replacement place =
        new Replacement(results, submissions.stream().map(Submission::name).toList());
    ExecutorService slots = Executors.newFixedThreadPool(jobs);
    listener.roundBegins(submissions.size(), this::stop);
    try {
      List<Future<?>> running = new ArrayList<>();
      for (int slot = 0; slot < jobs; slot++) {
        int number = slot;
        running.add(slots.submit(() -> workThrough(queue, number, place)));
      }
      for (Future<?> each : running) {
        each.get();
      }
      place.close();
      if (isStopped()) {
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
    return !isStopped();
  }

  /** Kills all workers. The next round grades their submissions. */
  public void stop() {
    synchronized (workers) {
      stopped = true;
      workers.forEach(Worker::kill);
    }
  }

  private boolean isStopped() {
    synchronized (workers) {
      return stopped;
    }
  }

  private Object workThrough(Queue<Submission> queue, int slot, Replacement place)
      throws IOException, InterruptedException {
    Submission next = queue.poll();
    while (next != null && !isStopped()) {
      grade(next, slot, place);
      next = queue.poll();
    }
    return slot;
  }

  private void grade(Submission submission, int slot, Replacement place)
      throws IOException, InterruptedException {
    long began = System.nanoTime();
    Path file = ResultFolder.fileIn(place.begin(submission.name()));
    notifyListener(() -> listener.begins(submission));
    Worker worker = start(submission, file, slot);
    if (worker == null) {
      return;
    }
    boolean inTime = worker.await(job.limitSeconds());
    synchronized (workers) {
      workers.remove(worker);
    }
    GradeResult result = ResultFolder.read(file, submission.name()).orElse(null);
    Attempts attempts = new Attempts(job, file);
    if (result == null) {
      if (isStopped()) {
        return;
      } else if (!inTime) {
        result = attempts.finishKilled(submission);
      } else if (INTERRUPTED.contains(worker.exitStatus())) {
        stop();
        return;
      } else {
        result = crashed(submission, worker);
        ResultFolder.write(file, result);
      }
    }
    attempts.delete();
    place.put(submission.name());
    GradeResult finished = result;
    Duration took = Duration.ofNanos(System.nanoTime() - began);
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
              job.secret() == null ? "" : job.secret(),
              (done, of) -> notifyListener(() -> listener.progresses(submission, done, of)));
      workers.add(worker);
      return worker;
    }
  }

  private GradeResult crashed(Submission submission, Worker worker) {
    String errors = worker.errorTail();
    if (worker.exitStatus() == WorkerLauncher.CANNOT_RUN_PEERS) {
      throw new CourseException(errors.lines().reduce("the grader can't run peers", (a, b) -> b));
    }
    String reason = "the worker ended with status " + worker.exitStatus();
    return job.notRun(
        submission, Status.CRASHED, errors.isEmpty() ? reason : reason + ": " + errors);
  }

  private void notifyListener(Runnable notification) {
    synchronized (listener) {
      notification.run();
    }
  }
}
