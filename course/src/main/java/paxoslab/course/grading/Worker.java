package paxoslab.course.grading;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import paxoslab.util.Daemons;

/** Supervises the process that grades one submission, reading its progress and error output. */
final class Worker {
  private static final int MAX_LINE_LENGTH = 200;
  private static final int MAX_ERROR_CHARS = 4_000;
  private static final int MAX_READ_MILLIS = 5_000;

  private final Process process;
  private final StringBuilder errorTail = new StringBuilder();
  private final Thread errorReader;

  /**
   * Takes over a started process.
   *
   * @param secret is sent to its input, because other users can see a command line
   * @param progress receives the number of finished test parts and their total
   */
  Worker(Process process, String secret, BiConsumer<Integer, Integer> progress) {
    this.process = process;
    Daemons.start("lab-grade-progress", () -> readProgress(progress));
    this.errorReader = Daemons.start("lab-grade-errors", this::readErrors);
    try {
      OutputStream in = process.getOutputStream();
      in.write((secret + "\n").getBytes(StandardCharsets.UTF_8));
      in.flush();
    } catch (IOException _) {
      // The process has already exited, and await will find out why.
      process.destroy();
    }
  }

  private void readProgress(BiConsumer<Integer, Integer> progress) {
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      String line = lines.readLine();
      while (line != null) {
        String[] fields = line.substring(0, Math.min(line.length(), MAX_LINE_LENGTH)).split(" ", 4);
        if (fields.length == 4 && fields[0].equals("lesson")) {
          progress.accept(Integer.parseInt(fields[1]), Integer.parseInt(fields[2]));
        }
        line = lines.readLine();
      }
    } catch (IOException | NumberFormatException _) {
      // The process exited in the middle of a line, so there is no more progress to read.
    }
  }

  private void readErrors() {
    try (Reader text = process.errorReader(StandardCharsets.UTF_8)) {
      char[] buffer = new char[1024];
      int count = text.read(buffer);
      while (count >= 0) {
        synchronized (errorTail) {
          errorTail.append(buffer, 0, count);
          errorTail.delete(0, Math.max(0, errorTail.length() - MAX_ERROR_CHARS));
        }
        count = text.read(buffer);
      }
    } catch (IOException _) {
      synchronized (errorTail) {
        errorTail.append("(its errors could not be read)");
      }
    }
  }

  /** Waits for the process to exit; returns false if it timed out and was killed. */
  boolean await(long seconds) throws InterruptedException {
    boolean ended = process.waitFor(seconds, TimeUnit.SECONDS);
    if (!ended) {
      kill();
      process.waitFor();
    }
    // Output may still be in the pipe, but an orphaned child could hold the pipe open forever.
    errorReader.join(MAX_READ_MILLIS);
    return ended;
  }

  /** Kills the worker before its children, or it would record a child's death as a failed test. */
  void kill() {
    List<ProcessHandle> children = process.descendants().toList();
    process.destroyForcibly();
    children.forEach(ProcessHandle::destroyForcibly);
  }

  int exitStatus() {
    return process.exitValue();
  }

  String errorTail() {
    synchronized (errorTail) {
      return errorTail.toString().strip();
    }
  }
}
