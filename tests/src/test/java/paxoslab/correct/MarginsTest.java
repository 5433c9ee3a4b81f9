package paxoslab.correct;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.graded.GradedSuite;
import paxoslab.host.CarrierPool;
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
  @Test
  void longValuesOfATestFitIntoOneDiskRecordTenTimes() {
    try (CarrierPool pool = new CarrierPool()) {
      SeedRun run = new LessonRunner(Styles.solution("atmostonce"), pool).run(test("F14"), 1);
      Stream<Value> proposed =
          RunIndex.eventsOfType(run.trace().events(), TraceEvent.Start.class)
              .map(TraceEvent.Start::value);

      assertThat(proposed.mapToLong(Value::letters).sum())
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
