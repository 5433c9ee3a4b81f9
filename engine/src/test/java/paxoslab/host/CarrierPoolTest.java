package paxoslab.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CarrierPoolTest {
  @Test
  void poolKeepsOnlySomeIdleCarriersAndNoneOnceItIsClosed() {
    CarrierPool pool = new CarrierPool();
    try (pool) {
      Stream.generate(pool::take).limit(143).toList().forEach(pool::release);

      assertThat(pool.idle()).isEqualTo(100);
      assertThat(pool.live()).isEqualTo(100);
    }
    assertThat(pool.live()).isZero();
  }
}
