package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.config.ProjectRoot;
import paxoslab.trace.Trace;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.VoteBox;
import paxoslab.visualizer.image.ImagePainter;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.sample.TraceBuilder;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.Steps;
import paxoslab.wire.Value;

/** Replays recorded Paxos runs, and checks what a class needs to follow them. */
class RivalProposersTest {
  private Timeline run;
  private Steps steps;

  private void open(String test) throws IOException {
    open(
        TraceFile.open(
                ProjectRoot.ofProcess()
                    .resolve("visualizer/src/test/resources/steps/" + test + "-passing.jsonl.gz"))
            .trace());
  }

  private void open(Trace trace) {
    run = new Timeline(trace);
    steps = Steps.of(run, LectureStops.NONE, RunSources.NONE);
  }

  private List<Step> stepsOf(int instance) {
    return IntStream.range(1, steps.size())
        .filter(number -> steps.instance(number) == instance)
        .mapToObj(steps::get)
        .toList();
  }

  private DiagramLayout slide(Step step) {
    return new Diagram(run, ImagePainter.measure())
        .layOutSlide(
            new DrawingOptions(1280, 560, Theme.LIGHT, 1.5),
            step.shown(),
            step.diagram(),
            true,
            null);
  }

  @ParameterizedTest
  @ValueSource(strings = {"B16", "B04", "F07", "D02"})
  void boxesAndCaptionsMatchTheTrace(String test) throws IOException {
    open(test);
    StepPictureAudit pictures = new StepPictureAudit(run);

    assertThat(
            new InstanceAudit(run, steps, pictures)
                .problems(IntStream.range(1, Math.min(25, steps.size())).boxed().toList()))
        .isEmpty();
    assertThat(pictures.problems(List.of())).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"B16", "B04"})
  void aDuelOfFivePeersShowsEachVoteAtFullSize(String test) throws IOException {
    open(test);
    List<Step> duel = stepsOf(0);
    List<DiagramLayout> slides = duel.stream().map(this::slide).toList();

    assertThat(duel).hasSizeLessThan(15);
    assertThat(slides)
        .flatMap(slide -> slide.boxes().keySet())
        .hasSameElementsAs(Votes.of(run).inInstance(0));
    assertThat(slides)
        .flatMap(slide -> slide.boxes().values())
        .allMatch(box -> box.height() == 1.5 * VoteBox.HEIGHT);
  }

  @Test
  void anAdoptedValueIsNamedOnlyWhileItIsProposed() throws IOException {
    open(TraceFile.open(ProjectRoot.ofProcess().resolve("docs/gallery/02-adoption.jsonl")).trace());

    assertThat(stepsOf(0).stream().dropWhile(step -> !step.text().sentence().contains("adopts")))
        .map(step -> LabPictureTest.texts(slide(step).drawing()).contains("adopts \"first\""))
        .startsWith(true)
        .endsWith(false);
  }

  @Test
  void aStartOfAForgottenInstanceIsCalledIgnored() throws IOException {
    open("F07");

    assertThat(stepsOf(2))
        .anySatisfy(step -> assertThat(step.text().sentence()).contains("ignore", "forgotten"));
  }

  @Test
  void aMessageThatAPartitionStopsEndsJustBeforeItsReceiver() throws IOException {
    open("D02");
    int stopped = 0;
    for (int number = 1; number < steps.size(); number++) {
      Step step = steps.get(number);
      DiagramLayout slide = slide(step);
      for (Route route : slide.routes()) {
        if (route.arrow().isLost()
            && route.arrow().end() <= step.shown()
            && Route.isCut(route.arrow(), run)) {
          assertThat(Math.abs(route.end().y() - slide.y(route.arrow().to()).orElseThrow()))
              .isBetween(0.2 * slide.laneHeight(), 0.5 * slide.laneHeight());
          stopped++;
        }
      }
    }
    assertThat(stopped).isPositive();
  }

  @Test
  void aProposerThatNeverAsksItselfGetsAnInferredVote() {
    TraceBuilder builder = new TraceBuilder("T", "test", 3);
    int prepare = builder.send(0, 1, new PrepareArgs(0, 3), builder.start(0, 0, "x"));
    int promise =
        builder.reply(builder.after(1_000).deliver(prepare), new PrepareReply(true, 3, -1, null));
    builder.send(
        0,
        1,
        new AcceptArgs(0, 3, new Value.Text("x")),
        builder.after(1_000).deliverReply(promise));
    open(builder.build());

    assertThat(slide(steps.get(steps.size() - 1)).boxes().keySet())
        .hasSize(2)
        .allMatch(vote -> vote.inferred() == (vote.acceptor() == 0));
  }
}
