package paxoslab.course.grading;

import java.io.IOException;
import java.nio.file.Path;
import paxoslab.course.Submission;

/** Starts the process that grades one submission. */
public interface WorkerLauncher {
  /** A worker's exit status if this machine can't run peers, whatever the submission. */
  int CANNOT_RUN_PEERS = 3;

  /**
   * Starts a worker. The worker reads the secret seed, which may be empty, from the first line of
   * its input, and exits when its input closes. It prints {@code lesson INDEX OF LABEL} before each
   * test, and writes the result through {@link BetterBaseGrader}, so it may be killed at any time.
   * If it exits with {@link #CANNOT_RUN_PEERS}, the last line of its error output is the reason.
   *
   * @param out the result file
   * @param slot the worker's index among those running in parallel, from 0
   */
  Process start(Submission submission, Path out, int slot) throws IOException;
}
