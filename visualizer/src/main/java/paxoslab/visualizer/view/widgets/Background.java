package paxoslab.visualizer.view.widgets;

import java.util.concurrent.Executor;

/**
 * Runs each task on its own daemon thread, so that the UI doesn't block.
 *
 * @param thread the threads' name
 */
public record Background(String thread) implements Executor {
  @Override
  public void execute(Runnable work) {
    Thread started = new Thread(work, thread);
    started.setDaemon(true);
    started.start();
  }
}
