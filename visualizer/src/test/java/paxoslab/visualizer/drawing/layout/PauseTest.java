package paxoslab.visualizer.drawing.layout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.Value;

class PauseTest {
  private static final int SECOND = 1_000_000;

  /** A peer that is asked for two instances at a time, and then nothing for a second. */
  private static List<Pause> pauses(int rounds) {
    List<TraceEvent> events = new ArrayList<>();
    for (int i = 0; i < 2 * rounds; i++) {
      long time = (long) i / 2 * SECOND + i % 2;
      events.add(new TraceEvent.Start(i, time, 0, i, new Value.Text("v")));
    }
    Header header =
        new Header(
            "A02",
            "A peer",
            1,
            Map.of(),
            List.of(new Header.Node("p0", "peer")),
            "x",
            "abc",
            500_000);
    BitSet all = new BitSet();
    all.set(0, events.size());
    return Pause.find(
        all, new Timeline(new Trace(header, List.of(), events, List.of())), Pause.Detail.FEW);
  }

  @Test
  void aLongTimeBetweenStepsIsAPause() {
    assertThat(pauses(3)).containsExactly(new Pause(1, 2), new Pause(3, 4));
  }

  @Test
  void regularlyRecurringGapsAreNotPauses() {
    assertThat(pauses(1_000)).isEmpty();
  }
}
