package paxoslab.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CarrierPoolTest {
  @Test
  void dismissedCarriersStopCountingBeforeTheirThreadsEnd() {
    CarrierPool pool = new CarrierPool();
    try (pool) {
      Stream.generate(pool::take).limit(143).toList().forEach(pool::release);
      pool.endUnused();

      // No thread can report its end while this one holds the pool.
      synchronized (pool) {
        pool.endUnused();

        assertThat(pool.idle()).isEqualTo(100);
        assertThat(pool.live()).isEqualTo(100);
      }
    }
    assertThat(pool.live()).isZero();
  }
}
