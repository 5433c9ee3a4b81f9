package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.Layer;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.sample.RecordedRuns;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.Steps;

/** A step's caption, table and legend describe the moment that it shows, and nothing else. */
@Tag("slow")
class StepMomentTest {
  private Timeline run;
  private List<Step> steps;

  private void open(String name) throws IOException {
    run = RecordedRuns.open(name);
    Steps replay = Steps.of(run, LectureStops.NONE, RunSources.NONE);
    steps =
        IntStream.range(0, replay.size())
            .mapToObj(replay::get)
            .filter(step -> step.diagram() instanceof Content.Stepwise)
            .toList();
  }

  private Step stepAt(int event) {
    return steps.stream().filter(step -> step.index() == event).findFirst().orElseThrow();
  }

  private List<Step> stepsEndingWith(Class<? extends TraceEvent> kind) {
    return steps.stream().filter(step -> kind.isInstance(run.event(step.index()))).toList();
  }

  private static Layer current(Step step) {
    return ((Content.Stepwise) step.diagram()).current();
  }

  private List<String> texts(Step step) {
    return LabPictureTest.texts(new StepPictureAudit(run).check(step).drawing());
  }

  @Test
  void minThatARestartedPeerReportsAgainDoesNotRise() throws IOException {
    open("Q01-restart");
    assertThat(stepAt(75).text().sentence()).contains("p1", "min()").doesNotContain("raise");
  }

  @Test
  void aPeerIsShownAsDownUntilItRestarts() throws IOException {
    open("Q01-restart");
    // Each crash has a label on its lane, and each peer that is down has one below its name.
    assertThat(texts(stepAt(68))).filteredOn("crashed"::equals).hasSize(4);
    assertThat(texts(stepAt(69))).filteredOn("crashed"::equals).hasSize(3);
  }

  @Test
  void theLegendHasNoSymbolThatALaterStepReveals() throws IOException {
    open("Q01-restart");
    assertThat(texts(steps.getFirst())).contains("done()").doesNotContain("time passes", "timeout");
  }

  @Test
  void aPeerWithADiskForgetsInTheStepOfTheMessageThatAllowsIt() throws IOException {
    open("Q01-passing");
    assertThat(stepsEndingWith(TraceEvent.MinIs.class))
        .filteredOn(step -> Origins.trigger(run, step.index()) >= 0)
        .filteredOn(
            step -> run.event(Origins.trigger(run, step.index())) instanceof TraceEvent.Deliver)
        .isNotEmpty()
        .allSatisfy(step -> {
          assertThat(current(step).arrows()).isNotEmpty();
          assertThat(step.text().sentence()).doesNotStartWith("Instance");
        });
  }

  @Test
  void anAcceptanceAfterTheChoiceSaysThatTheChoiceStands() throws IOException {
    open("B27-passing");
    assertThat(stepAt(107).text().sentence()).containsSubsequence("\"older\"", "\"chosen\"");
  }

  @Test
  void aCandidateThatGetsARequestBeforeItSendsItsOwnHasTimedOutEarlier() throws IOException {
    run = RecordedRuns.open("T03-slow-candidate");
    Steps all = Steps.all(run, RunSources.NONE);
    // s0 times out at 778 ms, gets s3's request, and asks all for their votes from event 98 on.
    assertThat(all.get(all.firstStepFrom(98)).text().sentence())
        .containsSubsequence("s0", "778 ms", "all");
  }

  @Test
  void aBroadcastOfWhichAProofDrawsOneArrowHasOtherReceiversToo() throws IOException {
    open("T03-slow-candidate");
    assertThat(steps)
        .filteredOn(step -> current(step).arrows().stream().anyMatch(arrow -> arrow.start() == 70))
        .singleElement()
        .satisfies(step -> assertThat(step.text().sentence()).containsSubsequence("s0", "others"));
  }

  @Test
  void aGroupsMessageNamesItsServer() throws IOException {
    open("W03");
    assertThat(steps)
        .filteredOn(step -> run.event(step.index()) instanceof TraceEvent.DeliverReply)
        .filteredOn(step -> !run.isClient(run.lane(step.index())))
        .isNotEmpty()
        .allSatisfy(step ->
            assertThat(step.text().sentence()).contains(run.laneName(run.lane(step.index()))));
  }

  @Test
  void aTestsNoteAppearsOnTheNextStepInsteadOfEmptyLanes() throws IOException {
    run = RecordedRuns.open("L05");
    Steps all = Steps.all(run, RunSources.NONE);
    int note = run.where(TraceEvent.Caption.class::isInstance).nextSetBit(0);
    Step next = all.get(all.firstStepFrom(note));

    assertThat(current(next).arrows()).isNotEmpty();
    assertThat(texts(next))
        .anyMatch(text -> text.endsWith(((TraceEvent.Caption) run.event(note)).text()));
  }
}
