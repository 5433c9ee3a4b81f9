package paxoslab.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import paxoslab.check.TraceBuilder;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

class WhyCommandTest {
  private static final int EVENTS = 31_000;

  private final List<TraceEvent> events =
      IntStream.range(0, EVENTS).<TraceEvent>mapToObj(id -> new TraceEvent.Heal(id, 0)).toList();

  private int replayed(int at, int evidence) {
    Finding failure =
        Finding.of(Rules.LESSON, "Broken.").at(at, 0).shownBy(List.of(evidence), null);
    Trace run =
        new Trace(TraceBuilder.peers(1).trace().header(), List.of(), events, List.of(failure));
    return WhyCommand.upToTheViolation(run).length();
  }

  @Test
  void longRunIsCutOnlyIfItsBeginningHasTheWholeViolation() {
    assertThat(replayed(7, 5)).isBetween(8, EVENTS - 1);
    assertThat(replayed(7, EVENTS - 1)).isEqualTo(EVENTS);
    assertThat(replayed(EVENTS - 1, 5)).isEqualTo(EVENTS);
  }
}
