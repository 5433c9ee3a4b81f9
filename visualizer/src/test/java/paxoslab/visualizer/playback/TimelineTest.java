package paxoslab.visualizer.playback;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.config.ProjectRoot;
import paxoslab.trace.EditedTraceFile;
import paxoslab.trace.NetworkCut;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow.Kind;
import paxoslab.visualizer.playback.Arrow.Outcome;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.selection.EventSelection;
import paxoslab.visualizer.playback.state.AcceptorState;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.sample.LongSample;
import paxoslab.visualizer.sample.TraceBuilder;
import paxoslab.wire.Value;

class TimelineTest {
  private final TraceBuilder builder = new TraceBuilder("T", "test", 3);

  @Test
  void arrowsJoinDeparturesToArrivals() {
    int start = builder.start(0, 0, "x");
    int send = builder.send(0, 1, new PrepareArgs(0, 3), start);
    int deliver = builder.after(5).deliver(send);
    int reply = builder.reply(deliver, new PrepareReply(false, 7, -1, null));
    int heard = builder.after(5).deliverReply(reply);

    assertThat(new Timeline(builder.build()).arrows())
        .containsExactly(
            new Arrow(
                Kind.REQUEST, Phase.PREPARE, false, 0, 1, send, deliver, Outcome.DELIVERED, false),
            new Arrow(
                Kind.REPLY, Phase.PREPARE, true, 1, 0, reply, heard, Outcome.DELIVERED, false));
  }

  @Test
  void aCopyIsAnArrowOfItsOwn() {
    int send = builder.send(0, 1, new PrepareArgs(0, 3), TraceEvent.NONE);
    builder.duplicate(send);
    int first = builder.after(5).deliver(send);
    int second = builder.after(5).deliver(send);

    List<Arrow> arrows = new Timeline(builder.build()).arrows();
    assertThat(arrows).extracting(Arrow::end).containsExactly(first, second);
    assertThat(arrows).extracting(Arrow::copy).containsExactly(false, true);
  }

  @Test
  void aPeerThatWasRestartedIsNotDead() {
    builder.kill(0);
    int restart = builder.restart(0, false);
    builder.kill(1);
    Timeline run = new Timeline(builder.build());
    assertThat(run.killedAt(0)).isEqualTo(run.size());
    assertThat(run.killedAt(1)).isEqualTo(run.size() - 1);
    assertThat(run.last(restart - 1, 0, event -> true)).containsInstanceOf(TraceEvent.Kill.class);
    assertThat(run.last(restart, 0, event -> true)).contains(run.event(restart));
    assertThat(run.last(restart, 1, event -> true)).isEmpty();
  }

  @Test
  void dropsTellWhetherTheMessageGotThere() {
    int lost = builder.send(0, 1, new PrepareArgs(0, 3), TraceEvent.NONE);
    int unheard = builder.send(0, 2, new PrepareArgs(0, 3), TraceEvent.NONE);
    builder.send(0, 0, new PrepareArgs(0, 3), TraceEvent.NONE);
    builder.drop(lost, TraceEvent.Why.PARTITION);
    builder.drop(unheard, TraceEvent.Why.DEAD);

    assertThat(new Timeline(builder.build()).arrows())
        .extracting(Arrow::outcome)
        .containsExactly(Outcome.LOST, Outcome.UNHEARD, Outcome.IN_FLIGHT);
  }

  @Test
  void oneColumnHoldsAStimulusAndWhatThePeerDidAtOnce() {
    int start = builder.start(0, 0, "x");
    int send = builder.send(0, 1, new PrepareArgs(0, 3), start);
    int lost = builder.send(0, 2, new PrepareArgs(0, 3), start);
    int drop = builder.drop(lost, TraceEvent.Why.LOSS);
    int deliver = builder.deliver(send);

    Timeline timeline = new Timeline(builder.build());
    assertThat(timeline.column(send)).isEqualTo(timeline.column(start));
    assertThat(timeline.column(lost)).isEqualTo(timeline.column(start));
    assertThat(timeline.column(drop)).isEqualTo(timeline.column(start));
    assertThat(timeline.column(deliver)).isEqualTo(timeline.column(start) + 1);
    assertThat(timeline.columnCount()).isEqualTo(2);
  }

  @Test
  void aCutEndsWhereTheNetworkIsHealedAndOutlastsAOneWayCut() {
    int first = builder.partition("0 | 1 2");
    int second = builder.partition("0 > 1");
    int heal = builder.heal();
    int last = builder.partition("0 1 | 2");

    Timeline timeline = new Timeline(builder.build());
    assertThat(timeline.cuts())
        .extracting(Cut::start, Cut::end, Cut::links)
        .containsExactly(
            tuple(first, heal, NetworkCut.parse("0 | 1 2")),
            tuple(second, heal, NetworkCut.parse("0 > 1")),
            tuple(last, timeline.size(), NetworkCut.parse("0 1 | 2")));
    assertThat(timeline.cuts().get(0).groups()).containsExactly(List.of(0), List.of(1, 2));
    assertThat(timeline.cuts().get(1).groups()).isEmpty();
    assertThat(timeline.cuts())
        .extracting(cut -> cut.words(timeline, lane -> true))
        .containsExactly("p0 is cut off", "p0 can't reach p1", "p2 is cut off");
  }

  @Test
  void aPartitionsLabelNamesThePeersThatItLeavesAlone() {
    TraceBuilder run = new TraceBuilder("T", "test", 4);
    run.partition(" 0  3");
    Timeline timeline = new Timeline(run.build());

    assertThat(timeline.cuts().get(0).words(timeline, lane -> true)).endsWith("p0 p3 | p1 | p2");
  }

  @Test
  void groupWithoutPeersIsNoGroup() {
    assertThat(NetworkCut.parse("| 0 2 | 1").groups()).containsExactly(List.of(0, 2), List.of(1));
  }

  @Test
  void anEventThatNamesAnUnknownMessageIsHarmless() {
    Trace broken = builder.build();
    Trace trace =
        new Trace(
            broken.header(),
            List.of(),
            List.of(
                new TraceEvent.Deliver(0, 0, 9, 0, 1, TraceEvent.NONE),
                new TraceEvent.Reply(
                    1, 0, 9, 1, 0, new PrepareReply(true, 3, -1, null), TraceEvent.NONE, null),
                new TraceEvent.Drop(2, 0, TraceEvent.NONE, TraceEvent.Why.LOSS)),
            List.of());

    Timeline timeline = new Timeline(trace);
    assertThat(timeline.arrows()).hasSize(1);
    assertThat(timeline.lane(2)).isEqualTo(TraceEvent.NONE);
    assertThat(Acceptors.of(timeline).at(2, 0, 1)).isEqualTo(AcceptorState.UNKNOWN);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "docs/gallery/05-duel",
        "docs/gallery/09-forgetting",
        "labs/raft/gallery/figure-8b-early-commit",
        "labs/raft/gallery/forgotten-vote"
      })
  void aRunWhoseBeginningWasCutOffCanBeWatched(String name, @TempDir Path folder)
      throws IOException {
    Trace whole = TraceFile.open(ProjectRoot.ofProcess().resolve(name + ".jsonl")).trace();
    List<TraceEvent> all = whole.events();
    for (int from = 1; from < all.size(); from += 1 + all.size() / 20) {
      int first = from;
      Path file =
          EditedTraceFile.write(folder.resolve("run.jsonl"), whole, event -> event.id() >= first);
      Timeline run = new Timeline(TraceFile.open(file).trace());
      int end = run.size() - 1;
      EventSelection.of(run).forWholeRun();
      for (int lane : run.peerLanes()) {
        ServerTable.of(run).votesLabel(end, lane);
        ForgettingTracker.of(run).describeStatus(end, lane);
      }
    }
  }

  @Test
  void aValueIsCutBetweenItsCharactersAndHasOneLine() {
    assertThat(Wording.value(new Value.Text("a\n😀😀"), 4)).isEqualTo("\"a\\n…\"");
    assertThat(Wording.quotedEnd("😀😀", 3)).isEqualTo("\"…😀\"");
  }

  @Test
  void columnsOfALongRunAreCountedWithoutGaps() {
    Timeline timeline = new Timeline(LongSample.of(3_000));
    assertThat(timeline.column(0)).isZero();
    for (int i = 1; i < timeline.size(); i++) {
      boolean same =
          timeline.lane(i) == timeline.lane(i - 1) && timeline.time(i) == timeline.time(i - 1);
      int step = timeline.column(i) - timeline.column(i - 1);
      assertThat(step).as("from event %d", i - 1).isBetween(same ? 0 : 1, 1);
    }
    assertThat(timeline.columnCount()).isEqualTo(timeline.column(timeline.size() - 1) + 1);
    assertThat(timeline.columnCount()).isBetween(1_000, 2_900);
  }
}
