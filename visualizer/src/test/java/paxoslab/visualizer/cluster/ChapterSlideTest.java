package paxoslab.visualizer.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.topology.ActiveFaults;
import paxoslab.visualizer.chapters.Chapter;
import paxoslab.visualizer.chapters.RunChapters;
import paxoslab.visualizer.chapters.StateChange;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.sample.RecordedRuns;

@Tag("slow")
class ChapterSlideTest {
  private static final TextMeasure MEASURE = (text, font) -> 0.55 * font.size() * text.length();
  private static final DrawingOptions WIDE = new DrawingOptions(1920, 900, Theme.DARK, 1);
  private static final DrawingOptions PHONE = new DrawingOptions(358, 620, Theme.LIGHT, 1);

  @ParameterizedTest
  @ValueSource(strings = {"C09-773", "H05", "M03", "S06-357", "T25", "U07", "W03", "Z07"})
  void everySlideNamesAllServersAndStaysInItsFrame(String name) throws IOException {
    Timeline run = RecordedRuns.open(name);
    for (Chapter chapter : RunChapters.of(run).all()) {
      for (DrawingOptions frame : List.of(WIDE, PHONE)) {
        List<Mark.Words> words =
            new ChapterSlide(run, chapter).draw(frame, MEASURE).marks(Mark.Words.class);

        assertThat(words)
            .extracting(Mark.Words::text)
            .containsAll(run.peerLanes().stream().map(run::laneName).toList());
        for (Mark.Words text : words) {
          assertThat(text.left().y()).as(text.text()).isBetween(0.0, frame.height());
          assertThat(text.left().x() + MEASURE.width(text.text(), text.font()))
              .as(text.text())
              .isBetween(0.0, frame.width());
        }
      }
    }
  }

  /** An isolated leader may hold the same command at the same index, from an older term. */
  @Test
  void aCommittedEntrysMajorityLeavesOutTheLeaderThatIsCutOff() throws IOException {
    Timeline run = RecordedRuns.open("T26-911");
    int checked = 0;
    for (Chapter chapter : RunChapters.of(run).all()) {
      ActiveFaults faults = run.faultsAfter(chapter.span().last());
      List<Integer> members =
          new ChapterMajority(run, chapter, Theme.DARK)
              .find()
              .map(found -> found.band().members())
              .orElse(List.of());
      if (chapter.changes(StateChange.OfFault.class).isEmpty()
          && faults.hasNetworkFault()
          && !members.isEmpty()) {
        assertThat(members).allMatch(faults::reachesMajority);
        checked++;
      }
    }
    assertThat(checked).isPositive();
  }
}
