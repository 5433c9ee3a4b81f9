package paxoslab.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Under the serial collector, with which the lab and its tests run. */
@Isolated("counts collections")
class FullCollectionTest {
  @Test
  void releasedValueIsCollectedAlthoughJavaDropsRequests() {
    List<Object> held = new ArrayList<>(List.of(new Object()));
    WeakReference<Object> value = new WeakReference<>(held.get(0));
    // The value is old from here on, so no collection of young objects takes it.
    FullCollection.run();
    held.clear();
    AtomicInteger requests = new AtomicInteger();

    FullCollection.run(() -> {
      if (requests.incrementAndGet() > 2) {
        System.gc();
      }
    });

    assertThat(value.get()).isNull();
  }
}
