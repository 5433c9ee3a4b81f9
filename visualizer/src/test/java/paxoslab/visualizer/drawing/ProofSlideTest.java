package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.trace.Finding;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.logs.NamedPositions;
import paxoslab.visualizer.image.ImagePainter;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.playback.state.LogHistory;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.sample.RecordedRuns;
import paxoslab.visualizer.steps.Steps;

/** A violation's slide shows its evidence in large type, and nothing that it doesn't explain. */
class ProofSlideTest {
  private static final DrawingOptions FRAME = new DrawingOptions(1280, 720, Theme.DARK, 1.5);

  private static Slide verdict(Timeline run) {
    Finding violation = Findings.mainViolation(run.trace()).orElseThrow();
    return Slide.of(run, run.eventOf(violation), Optional.of(violation));
  }

  private static Drawing draw(Timeline run, Slide slide) {
    int index = run.eventOf(Findings.mainViolation(run.trace()).orElseThrow());
    return new Diagram(run, ImagePainter.measure())
        .draw(FRAME, index, Content.Run.PROOF, slide, List.of(slide));
  }

  private static List<Mark.Words> words(Timeline run) {
    return draw(run, verdict(run)).marks(Mark.Words.class);
  }

  @Test
  void theNumberOfAReplyThatWaitsForTheDiskFollowsTheEarlierNumbers() throws IOException {
    Timeline run = RecordedRuns.open("Q05");
    Finding violation = Findings.mainViolation(run.trace()).orElseThrow();
    Drawing lanes =
        new Diagram(run, ImagePainter.measure())
            .drawLanes(FRAME, run.eventOf(violation), Content.Run.PROOF);
    List<Mark.Disc> discs =
        lanes.marks(Mark.Disc.class).stream().filter(disc -> disc.radius() > 12).toList();

    assertThat(discs).hasSameSizeAs(verdict(run).numberedBoxes());
    assertThat(discs).map(disc -> disc.centre().x()).isSorted();
  }

  @Test
  void eachStepToAViolationHasOnlyItsOwnNumberedCaption() throws IOException {
    Timeline run = RecordedRuns.open("Q05");
    Steps steps = Steps.of(run, LectureStops.NONE, RunSources.NONE);

    assertThat(IntStream.range(0, steps.size() - 1).mapToObj(steps::get))
        .flatMap(step -> step.text().numberedBoxes())
        .isNotEmpty()
        .doesNotHaveDuplicates();
  }

  @Test
  void aCandidacyThatAnotherRequestOvertakesIsNumberedAtItsTimeout() throws IOException {
    Timeline run = RecordedRuns.open("T03-slow-candidate");
    int first = verdict(run).numberedBoxes().getFirst().index();
    Steps steps = Steps.of(run, LectureStops.NONE, RunSources.NONE);
    ServerTable table = ServerTable.of(run);
    int voteColumn = table.headings().indexOf("voted for");

    assertThat(table.beginsElection(first)).isTrue();
    assertThat(IntStream.range(0, steps.size()).mapToObj(steps::get))
        .filteredOn(step -> step.index() == first)
        .map(step -> table.at(step.shown(), run.lane(first), voteColumn))
        .containsExactly(run.laneName(run.lane(first)));
  }

  @Test
  void aRepeatedCommandIsShownAtBothOfItsPositions() throws IOException {
    Timeline run = RecordedRuns.open("T13");
    Finding cited = Findings.mainViolation(run.trace()).orElseThrow();
    Finding uncited = cited.saying(cited.text()).shownBy(List.of(cited.at()), cited.where());

    assertThat(NamedPositions.of(run, cited.at(), Content.Run.PROOF, uncited)).startsWith(8, 0);
  }

  @Test
  void aStatusThatContradictsMinIsNotShownAsForgotten() throws IOException {
    assertThat(words(RecordedRuns.open("F08-status-lags")))
        .map(Mark.Words::text)
        .doesNotContain("forgotten");
  }

  @Tag("slow")
  @Test
  void aRejectionThatStandsForAStallComesWithTheNumberOfRejections() throws IOException {
    assertThat(verdict(RecordedRuns.open("W06-rejections")).boxes())
        .filteredOn(ProofPoint.Reason.class::isInstance)
        .anyMatch(reason -> reason.caption().contains("518"));
  }

  @Test
  void aCompletedWriteIsNamedWithItsArguments() throws IOException {
    assertThat(verdict(RecordedRuns.open("W05")).boxes().getFirst().caption())
        .contains("put(a, \"1\")");
  }

  @Test
  void aVerdictListsNoFiles() throws IOException {
    assertThat(words(RecordedRuns.open("Q05")))
        .map(Mark.Words::text)
        .doesNotContain("disk", "writing");
  }

  @Test
  void aReplyThatATestRejectsComesWithTheLastChangesOfItsServersLog() throws IOException {
    Timeline run = RecordedRuns.open("stale-snapshot");
    LogHistory log = ServerTable.of(run).log();

    assertThat(verdict(run).numberedBoxes())
        .map(ProofPoint::index)
        .anyMatch(index -> log.updateAt(index, 0).action() == LogHistory.Action.COMMITS)
        .anyMatch(index ->
            log.snapshotLength(index, 0) < log.snapshotLength(run.firstOfStep(index) - 1, 0));
  }

  @Test
  void aLongResultIsCutToTheTextThatItRepeats() throws IOException {
    assertThat(words(RecordedRuns.open("T13"))).anyMatch(word -> word.text().equals("\"a1…a1…\""));
  }

  @Test
  void theDetailsOfATestsLongMessageLeaveItsHeadline() throws IOException {
    Slide verdict = verdict(RecordedRuns.open("W02"));

    assertThat(verdict.sentence()).contains("6 shards").doesNotContain("[");
    assertThat(verdict.boxes().getLast().caption()).contains("[1, 2, 3, 1");
  }

  @Test
  void aLongVerdictTakesASecondLineAboveItsBoxes() throws IOException {
    Timeline run = RecordedRuns.open("W02");
    Slide usual = verdict(run);
    Slide slide =
        new Slide(
            "wrong ".repeat(24).strip(),
            usual.kind(),
            usual.violation(),
            usual.boxes(),
            /* correctChoice= */ 0);
    List<Mark.Words> words = draw(run, slide).marks(Mark.Words.class);
    Mark.Words caption =
        words.stream()
            .filter(word -> word.text().equals(usual.boxes().getFirst().caption()))
            .findAny()
            .orElseThrow();

    assertThat(words)
        .filteredOn(word -> word.text().startsWith("wrong"))
        .hasSize(2)
        .allMatch(line -> line.font().size() > caption.font().size())
        .allMatch(line -> line.left().y() < caption.left().y() - caption.font().size());
  }

  @Test
  void anAudienceGetsWholeSentencesOfALongExplanation() {
    ProofPoint reason =
        new ProofPoint.Reason(
            /* index= */ 0, "c0 waits. It asks s0 after 0.5 s. " + "word ".repeat(30));
    Slide slide =
        new Slide(
            "Stalled",
            Slide.Kind.STATEMENT,
            /* violation= */ null,
            List.of(reason),
            /* correctChoice= */ 0);

    assertThat(slide.abridged().boxes())
        .map(ProofPoint::caption)
        .containsExactly("c0 waits. It asks s0 after 0.5 s");
  }
}
