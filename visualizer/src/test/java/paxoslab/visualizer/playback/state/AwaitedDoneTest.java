package paxoslab.visualizer.playback.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import paxoslab.api.SeqArgs;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.sample.TraceBuilder;

class AwaitedDoneTest {
  @Test
  void aPeerWaitsForAnyHigherDoneNumberNotForTheNextOne() {
    TraceBuilder trace = new TraceBuilder("F01", "done", 2);
    trace.deliver(trace.send(1, 0, new SeqArgs(1, 1), trace.done(1, 1)));
    trace.done(0, 5);
    trace.number(0, "min", 2);
    int last = trace.done(1, 5);
    Timeline run = new Timeline(trace.build());

    assertThat(ForgettingTracker.of(run).describeStatus(last, 0)).isEqualTo("no done > 1 from p1");
  }

  @Test
  void aNegativeDoneNumberIsNotCalledMissing() {
    TraceBuilder trace = new TraceBuilder("F01", "done", 2);
    trace.deliver(trace.send(1, 0, new SeqArgs(1, -1), trace.done(1, 0)));
    int last = trace.done(0, 0);
    Timeline run = new Timeline(trace.build());

    assertThat(ForgettingTracker.of(run).describeStatus(last, 0)).isEqualTo("no done > -1 from p1");
  }
}
