package paxoslab.correct;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.graded.GradedSuite;
import paxoslab.host.CarrierPool;
import paxoslab.junit.TestLevel;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Encoder;
import paxoslab.wire.Value;

/**
 * The largest tests keep correct peers far from the limits of the simulator and of a computer.
 *
 * <p>Only the limits below have a checked margin. Memory, processor time and the labs' own
 * deadlines have none.
 */
@Tag("slow")
class MarginsTest {
  /** The threads that macOS allows a process with 8 GB of memory. */
  private static final int THREADS_OF_A_SMALL_MAC = 2_048;

  /** The style with the most tasks for each instance, or all. */
  static List<String> styles() {
    return TestLevel.NIGHTLY ? Styles.names() : List.of("atmostonce");
  }

  @ParameterizedTest
  @MethodSource("styles")
  void manyInstancesNeedLessThanHalfOfASmallMacsThreads(String style) {
    for (String id : TestLevel.NIGHTLY ? List.of("E03", "G08") : List.of("E03")) {
      try (CarrierPool pool = new CarrierPool()) {
        SeedRun run = new LessonRunner(Styles.solution(style), pool).run(test(id), 1);

        assertThat(run.failure()).isEmpty();
        assertThat(pool.live()).as(id).isLessThan(THREADS_OF_A_SMALL_MAC / 2);
      }
    }
  }

  @Test
  void longValuesOfATestFitIntoOneDiskRecordTenTimes() {
    try (CarrierPool pool = new CarrierPool()) {
      SeedRun run = new LessonRunner(Styles.solution("atmostonce"), pool).run(test("F14"), 1);
      Stream<Value> proposed =
          RunIndex.eventsOfType(run.trace().events(), TraceEvent.Call.class)
              .map(TraceEvent.Call::value);

      assertThat(proposed.filter(Objects::nonNull).mapToLong(Value::letters).sum())
          .isBetween(1L, Encoder.MOST_LETTERS / 10L);
    }
  }

  private static LessonMethod test(String id) {
    return GradedSuite.lessons().stream()
        .filter(candidate -> candidate.id().equals(id))
        .findAny()
        .orElseThrow();
  }
}
