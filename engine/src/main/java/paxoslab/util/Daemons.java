package paxoslab.util;

import java.util.concurrent.ThreadFactory;

/** Makes threads that don't keep the process alive. */
public final class Daemons {
  private Daemons() {}

  public static Thread start(String threadName, Runnable work) {
    Thread thread = factory(threadName).newThread(work);
    thread.start();
    return thread;
  }

  public static ThreadFactory factory(String threadName) {
    return work -> {
      Thread thread = new Thread(work, threadName);
      thread.setDaemon(true);
      return thread;
    };
  }
}
