package paxoslab.visualizer.view.widgets;

import java.util.concurrent.Executor;
import paxoslab.util.Daemons;

/**
 * Runs each task on its own daemon thread, so that the UI doesn't block.
 *
 * @param threadName the threads' name
 */
public record BackgroundExecutor(String threadName) implements Executor {
  @Override
  public void execute(Runnable work) {
    Daemons.start(threadName, work);
  }
}
