package paxoslab.visualizer.steps;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.visualizer.chapters.RunChapters;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.sample.RecordedRuns;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Value;

/** A step of a recorded run can be read without the steps before it. */
@Tag("slow")
class StepCaptionsTest {
  private static List<Step> steps(Timeline run) {
    Steps steps = Steps.all(run, RunSources.NONE);
    return IntStream.range(1, steps.size() - 1)
        .mapToObj(steps::get)
        .filter(step -> step.diagram() instanceof Content.Replay)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"C09-773", "H05", "M11", "T26-911", "W03"})
  void aCaptionFitsOneLineAndNestsNoQuotes(String name) throws IOException {
    assertThat(steps(RecordedRuns.open(name)))
        .map(step -> step.text().sentence())
        .isNotEmpty()
        .filteredOn(caption -> !CaptionRoom.LINE.fits(caption) || caption.matches(".*‘[^’]*\".*"))
        .isEmpty();
  }

  @Test
  void aRaftServersReasonNamesItsTermOnlyIfThatIsHigher() throws IOException {
    Timeline run = RecordedRuns.open("T26-911");
    List<Arrow> rejections =
        run.arrows().stream()
            .filter(reply -> reply.rejected() && !run.isClient(reply.to()))
            .toList();

    assertThat(rejections)
        .map(reply -> term(reply, run) > term(StepCauses.requestOf(reply, run), run))
        .contains(true, false);
    for (Arrow reply : rejections) {
      String reason = new RejectionReasons(run).of(reply, /* isSingle= */ true).orElseThrow();
      assertThat(reason.endsWith(" " + term(reply, run)))
          .as(reason)
          .isEqualTo(term(reply, run) > term(StepCauses.requestOf(reply, run), run));
    }
  }

  @Test
  void aGroupIsSaidToLackAShardOnlyIfItsLaneShowsThat() throws IOException {
    Timeline run = RecordedRuns.open("W10");
    ShardHistory shards = ShardHistory.ofGroups(run);
    List<Arrow> explained =
        run.arrows().stream()
            .filter(reply -> reply.rejected() && run.isClient(reply.to()))
            .filter(reply -> new RejectionReasons(run).of(reply, /* isSingle= */ true).isPresent())
            .toList();

    assertThat(explained)
        .isNotEmpty()
        .allSatisfy(reply -> {
          String key = Operations.of(run).at(reply.start()).orElseThrow().key();
          int owner =
              shards
                  .lastMove(key, reply.start())
                  .map(ShardHistory.Move::to)
                  .orElse(shards.initialOwner());
          assertThat(owner).isNotEqualTo(shards.groupOf(reply.from()));
        });
  }

  private static int term(Arrow message, Timeline run) {
    Record content = run.carries(message.start());
    Value.Struct body =
        content instanceof LabReply reply ? reply.body() : ((LabRequest) content).body();
    return Integer.parseInt(body.field("term").orElseThrow().toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"C09-773", "D03"})
  void aPageOfBallotsEndsWithItsChapter(String name) throws IOException {
    Timeline run = RecordedRuns.open(name);
    RunChapters chapters = RunChapters.of(run);

    assertThat(chapters.all()).hasSizeGreaterThan(1);
    for (Step step : steps(run)) {
      Content.Replay page = (Content.Replay) step.diagram();
      int end = run.lastOfStep(chapters.spanAround(step.index()).last());
      assertThat(page.axis().boxes().keySet()).allMatch(vote -> vote.place() <= end);
    }
  }
}
