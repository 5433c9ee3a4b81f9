package paxoslab.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.management.ManagementFactory;
import java.util.List;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.host.local.LocalHost;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.wire.Value;

/**
 * Code that exceeds a limit inside the JDK really ends there. Small limits stand in for the usual.
 */
@Isolated("fills the heap, and counts running threads")
@Tag("slow")
@Timeout(120)
class JdkLoopsTest {
  private static final long LOOK_EVERY_NANOS = 10_000_000L;
  private static final long MAX_BYTES = 100L << 20;
  private static final Stimulus START = new Stimulus.Start(0, new Value.Text("x"));

  private static String peer(String statement) {
    return """
    public void start(int seq, Object value) {
      env.spawn(() -> {
        %s; // here
      });
    }
    """
        .formatted(statement);
  }

  private static LocalHost createdHost(Stage stage, String code) {
    LocalHost host = new LocalHost(stage, PeerSource.peer(code), NodeList.peers(1), 0, 1);
    StageTest.run(stage, host, new Stimulus.Created());
    return host;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "new Random(1).ints(0, 10).distinct().limit(11).sum()",
        "java.util.stream.LongStream.range(0, Long.MAX_VALUE).sum()",
        "\"a\".repeat(60).matches(\"(.*){1,32000}[bc]\\\\1\")",
        "java.math.BigInteger.ONE.shiftLeft(200_000).nextProbablePrime()",
        "List<Object> all = List.of(); while (max++ < 80) all = List.of(all, all); all.hashCode()"
      })
  void endlessLoopIsEndedAtItsLine(String statement) {
    String code = peer(statement);
    try (CarrierPool pool = new CarrierPool()) {
      Watchdog impatient = new Watchdog(/* cpuLimitNanos= */ 300_000_000L, 1_000);
      Stage stage = new Stage(pool, impatient, LOOK_EVERY_NANOS, 100, NodeLimits.MAX_BYTES);
      LocalHost host = createdHost(stage, code);

      assertThatThrownBy(() -> StageTest.run(stage, host, START))
          .isInstanceOfSatisfying(
              StuckTaskException.class,
              stuck -> {
                assertThat(stuck.why().rule()).isEqualTo(HostRules.BUSY_LOOP);
                assertThat(stuck.why().where()).asString().endsWith(PeerSource.here(code));
              });
      assertThat(
              ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class)
                  .getMountedVirtualThreadCount())
          .as("threads that still run")
          .isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "java.util.stream.Stream.generate(StringBuilder::new).toList()",
        "java.time.LocalDate.MIN.datesUntil(java.time.LocalDate.MAX).map(String::valueOf).forEach(new LinkedList<>()::add)",
        "java.util.stream.Stream.iterate(0, Math::incrementExact).collect(java.util.stream.Collectors.toMap(java.util.function.Function.identity(), String::valueOf))"
      })
  void endlessAllocationIsEndedLongBeforeTheHeapIsFull(String statement) {
    String code = peer(statement);
    try (CarrierPool pool = new CarrierPool()) {
      Stage stage = new Stage(pool, new Watchdog(), LOOK_EVERY_NANOS, 100, MAX_BYTES);
      LocalHost host = createdHost(stage, code);

      List<Effect> effects = StageTest.run(stage, host, START);

      assertThat(HeapWatch.used()).isLessThan(Runtime.getRuntime().maxMemory() / 2);
      assertThat(effects)
          .filteredOn(Effect.Fault.class::isInstance)
          .map(Effect.Fault.class::cast)
          .singleElement()
          .satisfies(fault -> {
            assertThat(fault.cause()).isEqualTo(Cause.MEMORY_FILLED);
            assertThat(fault.where()).asString().endsWith(PeerSource.here(code));
          });
      stage.stop(List.of(host));
    }
  }
}
