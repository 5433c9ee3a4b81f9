package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.image.ImagePainter;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.sample.RecordedRuns;

/** A verdict draws its proof, and leaves everything else to the steps that lead to it. */
@Tag("slow")
class VerdictDiagramTest {
  private static final DrawingOptions SLIDE = new DrawingOptions(1920, 760, Theme.DARK, 2.25);

  private static int verdictIndex(Timeline run) {
    return run.eventOf(Findings.mainViolation(run.trace()).orElseThrow());
  }

  private static DiagramLayout layOut(Timeline run, Content content) {
    return new Diagram(run, ImagePainter.measure())
        .layOutSlide(SLIDE, verdictIndex(run), content, /* timed= */ true, /* lit= */ null);
  }

  @ParameterizedTest
  @ValueSource(strings = {"M04", "M09-1", "N13", "Z07"})
  void aWrongResultHasItsOperationsAndValuesButNoMessages(String name) throws IOException {
    Timeline run = RecordedRuns.open(name);
    DiagramLayout verdict = layOut(run, Content.Run.PROOF);

    assertThat(verdict.routes()).isEmpty();
    assertThat(layOut(run, FailureDiagrams.story(run)).routes()).isNotEmpty();
    assertThat(verdict.view().lanes())
        .hasSizeLessThanOrEqualTo(4)
        .endsWith(run.lane(verdictIndex(run)));
    assertThat(verdict.drawing().marks(Mark.Box.class))
        .as("the values")
        .anyMatch(box -> box.ink() == SLIDE.theme().panel() && box.x() >= verdict.left());
  }

  @Test
  void aWrongResultHasOnlyTheServerThatSentIt() throws IOException {
    Timeline run = RecordedRuns.open("M04");

    assertThat(layOut(run, Content.Run.PROOF).view().lanes())
        .filteredOn(run.peerLanes()::contains)
        .map(run::laneName)
        .containsExactly("s0");
  }

  @Test
  void aBrokenRuleOfPaxosHasNoVotesOfUnrelatedBallots() throws IOException {
    Timeline run = RecordedRuns.open("B02");

    assertThat(layOut(run, Content.Run.PROOF).boxes().keySet())
        .map(Vote::ballot)
        .containsOnly(5, 7);
    assertThat(layOut(run, FailureDiagrams.story(run)).boxes().keySet())
        .map(Vote::ballot)
        .contains(4);
  }

  @Test
  void aPartitionAndItsBystanderAreOnlyInTheSteps() throws IOException {
    Timeline run = RecordedRuns.open("P04");

    assertThat(LabPictureTest.texts(layOut(run, Content.Run.PROOF).drawing()))
        .doesNotContain("p2", "A", "B");
    assertThat(LabPictureTest.texts(layOut(run, FailureDiagrams.story(run)).drawing()))
        .containsSubsequence("p0", "A", "p1", "A", "p2", "B");
  }
}
