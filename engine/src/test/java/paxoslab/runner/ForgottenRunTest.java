package paxoslab.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import org.junit.jupiter.api.Test;
import paxoslab.host.CarrierPool;
import paxoslab.host.PeerSource;
import paxoslab.solution.Solution;

/** The memory that one run's peers used must be available to the next run. */
class ForgottenRunTest {
  @Test
  void idleThreadsDoNotRetainThePreviousRun() {
    try (CarrierPool pool = new CarrierPool()) {
      WeakReference<Solution> played = played(pool);
      for (int look = 0; look < 20 && played.get() != null; look++) {
        System.gc();
      }
      assertThat(played.get()).isNull();
    }
  }

  private static WeakReference<Solution> played(CarrierPool pool) {
    Solution peers = PeerSource.peer("public void start(int seq, Object value) {}");
    new LessonRunner(peers, pool).run(OneStart.LESSON, 1);
    return new WeakReference<>(peers);
  }
}
