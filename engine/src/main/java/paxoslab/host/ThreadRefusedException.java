package paxoslab.host;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Signals that the operating system refused to start a thread. The run might pass on another
 * computer, so it has no result, and must not cost points.
 */
public final class ThreadRefusedException extends RuntimeException {
  /** The circumstances that are known so far, as the end of a clause; or "". */
  private final String circumstances;

  /** A refusal of which nothing more is known. */
  public ThreadRefusedException() {
    this("");
  }

  private ThreadRefusedException(String circumstances) {
    super(
        "the operating system refused to start another thread"
            + circumstances
            + ". Each waiting task needs a thread. This computer's limit costs no points, so there"
            + " is no grade: let fewer tasks wait, close other programs, or use a computer that"
            + " allows more threads");
    this.circumstances = circumstances;
  }

  /** True if the error is Java's report of a refused thread, and not of a full heap. */
  public static boolean isRefusal(Throwable thrown) {
    if (!(thrown instanceof OutOfMemoryError)) {
      return false;
    }
    StackTraceElement[] stack = thrown.getStackTrace();
    return stack.length > 0
        && stack[0].isNativeMethod()
        && stack[0].getClassName().equals(Thread.class.getName());
  }

  /** Returns a copy whose message names the test. */
  public ThreadRefusedException inTest(String test) {
    return new ThreadRefusedException(" in test " + test + circumstances);
  }

  /** Adds the number of waiting tasks and their most common line, which reveal a task leak. */
  public ThreadRefusedException withWaitingTasks(List<WaitingTask> tasks) {
    return tasks.stream()
        .map(WaitingTask::at)
        .filter(Objects::nonNull)
        .collect(Collectors.groupingBy(line -> line, TreeMap::new, Collectors.counting()))
        .entrySet()
        .stream()
        .max(Map.Entry.comparingByValue())
        .map(commonest ->
            String.format(
                Locale.ROOT,
                "%s, while %,d tasks were waiting, %,d of them at %s",
                circumstances,
                tasks.size(),
                commonest.getValue(),
                commonest.getKey()))
        .map(ThreadRefusedException::new)
        .orElse(this);
  }
}
