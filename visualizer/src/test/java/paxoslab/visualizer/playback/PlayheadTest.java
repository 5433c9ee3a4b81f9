package paxoslab.visualizer.playback;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.sample.TraceBuilder;

class PlayheadTest {
  @Test
  void onALaneOnlyThatPeersEventsAreVisited() {
    Playhead playhead =
        new Playhead(new Timeline(paxoslab.visualizer.sample.Samples.brokenPromise()));
    int lane = playhead.timeline().lane(0);
    for (int i = 0; i < playhead.timeline().size(); i++) {
      playhead.stepOnLane(1);
      assertThat(playhead.timeline().lane(playhead.index())).isEqualTo(lane);
    }
    int last = playhead.index();
    assertThat(last).isPositive();
    playhead.stepOnLane(-1);
    assertThat(playhead.index()).isLessThan(last);
  }

  @Test
  void stepsStayWithinTheRun() {
    Playhead playhead = new Playhead(new Timeline(Samples.healthy()));
    playhead.step(-1);
    assertThat(playhead.index()).isZero();
    playhead.step(Integer.MAX_VALUE);
    assertThat(playhead.atEnd()).isTrue();
    playhead.step(1);
    assertThat(playhead.index()).isEqualTo(playhead.timeline().size() - 1);
  }

  @Test
  void jumpsGoFromFindingToFindingAndStayWhereThereIsNone() {
    TraceBuilder builder = new TraceBuilder("T", "test", 1);
    for (int i = 0; i < 6; i++) {
      builder.start(0, i, "x");
    }
    builder.finding("one", 2, 0, "first", List.of());
    builder.finding("two", 4, 0, "second", List.of());
    Playhead playhead = new Playhead(new Timeline(builder.build()));

    playhead.previousFinding();
    assertThat(playhead.index()).isZero();
    playhead.nextFinding();
    assertThat(Evidence.focus(playhead.timeline(), playhead.index()).map(f -> f.rule()))
        .contains("one");
    playhead.nextFinding();
    assertThat(playhead.index()).isEqualTo(4);
    playhead.nextFinding();
    assertThat(playhead.index()).isEqualTo(4);
    playhead.previousFinding();
    assertThat(playhead.index()).isEqualTo(2);
  }

  @Test
  void whatProvesAFindingLaterIsShownToo() {
    TraceBuilder builder = new TraceBuilder("T", "test", 1);
    for (int i = 0; i < 6; i++) {
      builder.start(0, i, "x");
    }
    builder.finding("one", 2, 0, "lost it", List.of(1, 2, 4));
    Trace run = builder.build();
    List<Finding> marked = run.findings().stream().map(f -> f.marking(f.evidence())).toList();
    Trace proven = new Trace(run.header(), run.choices(), run.events(), marked);
    Playhead playhead = new Playhead(new Timeline(proven));

    playhead.mainFinding();
    assertThat(playhead.index()).isEqualTo(4);
  }

  @Test
  void anEmptyRunHasNoPresentEvent() {
    Playhead playhead = new Playhead(new Timeline(new TraceBuilder("T", "test", 3).build()));
    playhead.seek(10);
    playhead.seek(playhead.timeline().indexAtOrBefore(3));
    playhead.step(-1);
    assertThat(playhead.event()).isEmpty();
    assertThat(playhead.index()).isZero();
  }
}
