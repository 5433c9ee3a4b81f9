package paxoslab.visualizer.playback;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.sample.TraceBuilder;

class PlayheadTest {

  @Test
  void stepsStayWithinTheRun() {
    Timeline run = new Timeline(Samples.healthy());
    Playhead playhead = new Playhead(run);
    playhead.seek(-1);
    assertThat(playhead.index()).isZero();
    playhead.seek(Integer.MAX_VALUE);
    assertThat(playhead.atEnd()).isTrue();
    playhead.seek(playhead.index() + 1);
    assertThat(playhead.index()).isEqualTo(run.size() - 1);
  }

  @Test
  void jumpsGoFromFindingToFindingAndStayWhereThereIsNone() {
    TraceBuilder builder = new TraceBuilder("T", "test", 1);
    for (int i = 0; i < 6; i++) {
      builder.start(0, i, "x");
    }
    builder.finding("one", 2, 0, "first", List.of());
    builder.finding("two", 4, 0, "second", List.of());
    Timeline run = new Timeline(builder.build());
    Playhead playhead = new Playhead(run);

    playhead.toFinding(false);
    assertThat(playhead.index()).isZero();
    playhead.toFinding(true);
    assertThat(Evidence.latestViolation(run, playhead.index()).map(f -> f.ruleId()))
        .contains("one");
    playhead.toFinding(true);
    assertThat(playhead.index()).isEqualTo(4);
    playhead.toFinding(true);
    assertThat(playhead.index()).isEqualTo(4);
    playhead.toFinding(false);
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

    playhead.toFinding(true);
    assertThat(playhead.index()).isEqualTo(4);
  }

  @Test
  void anEmptyRunHasNoPresentEvent() {
    Timeline run = new Timeline(new TraceBuilder("T", "test", 3).build());
    Playhead playhead = new Playhead(run);
    playhead.seek(10);
    playhead.seek(run.nearestEvent(3));
    playhead.seek(-1);
    assertThat(playhead.event()).isEmpty();
    assertThat(playhead.index()).isZero();
  }
}
