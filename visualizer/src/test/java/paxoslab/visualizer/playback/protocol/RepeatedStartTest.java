package paxoslab.visualizer.playback.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.sample.TraceBuilder;

class RepeatedStartTest {
  @Test
  void theRingShowsOnlyTheFirstStartAsAProposal() {
    TraceBuilder trace = new TraceBuilder("T", "test", 3);
    int first = trace.start(0, 0, "first");
    int second = trace.start(0, 0, "second");
    Protocol protocol = Protocol.of(new Timeline(trace.build()));

    assertThat(protocol.describeProgress(first)).isPresent();
    assertThat(protocol.describeProgress(second)).isEmpty();
    assertThat(protocol.node(second, 0)).isEqualTo(protocol.node(first, 0));
  }
}
