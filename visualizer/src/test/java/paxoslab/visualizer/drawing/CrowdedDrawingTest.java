package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import paxoslab.trace.Trace;
import paxoslab.visualizer.branch.Runs;
import paxoslab.visualizer.branch.WhatIfDiagram;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.WhatIfLayout;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Votes;

/** Tests diagrams whose content exceeds the available room. */
class CrowdedDrawingTest {
  private static final TextMeasure MEASURE =
      (text, font) -> text.length() * font.size() * (font.bold() ? 0.68 : 0.6);

  private static List<String> texts(Drawing drawing) {
    return drawing.marks(Mark.Words.class).stream().map(Mark.Words::text).toList();
  }

  @Test
  void distinctTimesHaveDistinctLabels() {
    Trace trace = Runs.of("B11", Runs.reference());
    Timeline timeline = new Timeline(trace);
    DrawingOptions frame = new DrawingOptions(900, 500, Theme.DARK, 1);
    List<String> times =
        texts(new Diagram(timeline, MEASURE).drawLanes(frame, 600, Content.Run.PROOF)).stream()
            .filter(text -> text.endsWith(" ms"))
            .toList();
    assertThat(times).hasSizeGreaterThan(3).doesNotHaveDuplicates();
  }

  @Test
  void aWhatIfShowsOnlyTheInstanceOfTheChosenMessage() {
    Timeline timeline = new Timeline(Runs.of("B11", Runs.reference()));
    Diagram run = new Diagram(timeline, MEASURE);
    DrawingOptions frame = new DrawingOptions(900, 500, Theme.DARK, 1);
    for (int instance : List.of(0, 1)) {
      int asked =
          IntStream.range(0, timeline.size())
              .filter(i ->
                  Votes.of(timeline).at(i) != null && timeline.matter().instance(i) == instance)
              .findFirst()
              .orElseThrow();
      WhatIfLayout.Choice choice =
          new WhatIfLayout.Choice(/* asks= */ true, /* manual= */ false, List.of());
      // By event 600 both instances are busy.
      WhatIfDiagram question =
          WhatIfDiagram.upTo(
              timeline, Math.max(asked, 600), asked, choice, /* showsViolation= */ false);
      DiagramLayout layout = run.layOut(frame, question.last(), question.content());
      assertThat(layout.boxes().keySet())
          .isNotEmpty()
          .allMatch(vote -> vote.instance() == instance);
      assertThat(texts(layout.drawing()))
          .noneMatch(text -> text.matches(".*(#|instance )" + (1 - instance) + ".*"));
    }
  }
}
