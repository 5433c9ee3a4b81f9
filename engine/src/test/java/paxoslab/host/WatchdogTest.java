package paxoslab.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** The watchdog detects a blocked thread that Java reports as running. */
@Isolated("other tests would keep the processors busy")
class WatchdogTest {
  private static final CountDownLatch BEGUN = new CountDownLatch(1);
  private static final CountDownLatch END = new CountDownLatch(1);

  private static final class Slow {
    static final int VALUE = value();

    private static int value() {
      BEGUN.countDown();
      try {
        END.await();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
      return 1;
    }
  }

  private static int use() {
    return Slow.VALUE;
  }

  @Test
  @Timeout(60)
  void waitForAClassThatAnotherThreadInitializesIsNoticed() throws InterruptedException {
    Thread first = new Thread(WatchdogTest::use);
    Thread second = new Thread(WatchdogTest::use);
    first.start();
    BEGUN.await();
    second.start();
    Watchdog watchdog = new Watchdog(Long.MAX_VALUE, 20);
    Watchdog.Alarm alarm = null;
    while (alarm == null) {
      LockSupport.parkNanos(1_000_000);
      alarm = watchdog.look(second, 1, List::of);
    }
    END.countDown();
    first.join();
    second.join();
    assertThat(alarm.holdsLock()).isFalse();
    assertThat(alarm.stack()).anyMatch(frame -> frame.getMethodName().equals("use"));
  }
}
