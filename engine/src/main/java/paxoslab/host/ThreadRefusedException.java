package paxoslab.host;

/**
 * Signals that the operating system refused to start a thread, such as the one that watches a child
 * process. The solution isn't to blame, so the run has no result, and must not cost points.
 */
public final class ThreadRefusedException extends RuntimeException {
  public ThreadRefusedException() {
    super(
        "the operating system refused to start another thread, so there is no grade; close other"
            + " programs, or raise the limit on processes");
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
}
