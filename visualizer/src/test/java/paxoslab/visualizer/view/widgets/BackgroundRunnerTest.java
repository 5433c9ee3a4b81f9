package paxoslab.visualizer.view.widgets;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import paxoslab.visualizer.view.Toolkit;

/** Tests which results of background jobs reach the UI thread. */
class BackgroundRunnerTest {
  private final BlockingQueue<String> results = new LinkedBlockingQueue<>();
  private final BackgroundRunner playing = new BackgroundRunner("test", results::add, results::add);

  @Test
  void discardedJobDeliversNoResultEvenIfItHasFinished() throws Exception {
    Toolkit.onScreen(() -> {
      CompletableFuture<Thread> player = new CompletableFuture<>();
      playing.submit(() -> player.complete(Thread.currentThread()), _ -> results.add("old"));
      // Its result now waits for the window's thread.
      player.get().join();
      playing.discardAll();
      playing.submit(() -> "new", results::add);
    });
    assertThat(results.poll(60, TimeUnit.SECONDS)).isEqualTo("new");
  }
}
