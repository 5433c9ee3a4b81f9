package paxoslab.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import paxoslab.host.local.LocalHosts;
import paxoslab.sim.Choices;
import paxoslab.sim.World;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Value;

/** Memory that the simulator takes for itself isn't charged to the nodes. */
@Isolated("measures the heap")
@Tag("slow")
class OwnMemoryTest {
  private static final long MAX_BYTES = 100L << 20;
  private static final int PEERS = 5;

  /** Lets each peer start once, and returns whether the run has exceeded the limit on memory. */
  private static boolean exceedsLimit(String code) {
    LocalHosts factory = new LocalHosts(PeerSource.peer(code));
    System.gc();
    try (CarrierPool pool = new CarrierPool()) {
      Stage stage = new Stage(pool, new Watchdog(), 1_000_000L, 100, MAX_BYTES);
      List<Long> seeds = IntStream.range(0, PEERS).mapToObj(Long::valueOf).toList();
      List<Host> hosts = factory.hosts(stage, NodeList.peers(PEERS), seeds, ClassCopy.ANY);
      List<TraceEvent> events = new ArrayList<>();
      try (World world = new World(stage, hosts, PEERS, Choices.seeded(1), events::add, null)) {
        world.begin();
        for (int peer = 0; peer < PEERS; peer++) {
          world.start(peer, 0, new Value.Text("x"));
        }
        world.run(/* micros= */ 1_000_000_000);
        return stage.memoryExcess() != null;
      }
    }
  }

  private static String withTable(int megabytes) {
    return """
    static final byte[] TABLE = new byte[%d << 20];
    static int lookUp(byte[] table) { return table[0]; }
    public void start(int seq, Object value) { max = lookUp(TABLE); }
    """
        .formatted(megabytes);
  }

  @Test
  void copiesOfConstantTablesDoNotCount() {
    assertThat(exceedsLimit(withTable(15))).isFalse();
  }

  @Test
  void tablesThemselvesCount() {
    assertThat(exceedsLimit(withTable(30))).isTrue();
  }

  @Test
  void recordOfTheRunDoesNotCount() {
    String code =
        """
        byte[] kept = new byte[12 << 20];
        public void start(int seq, Object value) {
          env.spawn(() -> {
            for (int i = 0; i < 150; i++) {
              env.disk().write("state", "x".repeat(100_000) + i);
              env.sleep(Duration.ofMillis(1));
            }
          });
        }
        """;
    assertThat(exceedsLimit(code)).isFalse();
  }
}
