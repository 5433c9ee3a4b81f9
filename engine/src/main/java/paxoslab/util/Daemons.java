package paxoslab.util;

/** Starts threads that don't keep the process alive. */
public final class Daemons {
  private Daemons() {}

  public static Thread start(String threadName, Runnable work) {
    return Thread.ofPlatform().daemon().name(threadName).start(work);
  }
}
