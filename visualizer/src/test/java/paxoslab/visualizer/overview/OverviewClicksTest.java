package paxoslab.visualizer.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.image.SvgPainter;
import paxoslab.visualizer.playback.Playhead;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.sample.RecordedRuns;
import paxoslab.visualizer.steps.OverviewStep;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.StepCursor;
import paxoslab.visualizer.steps.Steps;

@Tag("slow")
class OverviewClicksTest {
  private static OverviewLayout layOut(Timeline run) {
    return OverviewLayout.ofScreen(
        RunOverview.of(run), new DrawingOptions(1280, 560, Theme.DARK, 1), SvgPainter.measure(), 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"W03", "W10", "V01", "V12", "T22", "H13", "P04", "D03"})
  void aClickOnAnyItemShowsItsEvent(String name) throws IOException {
    OverviewLayout layout = layOut(RecordedRuns.open(name));
    for (int i = 0; i < layout.overview.faults.size(); i++) {
      clickItems(layout.overview.faults.get(i), layout.faultBox(i), layout);
    }
    for (int i = 0; i < layout.rows.size() && !layout.overview.hasInstances; i++) {
      clickItems(layout.rows.get(i), layout.rowBox(i), layout);
    }
  }

  private static void clickItems(OverviewRow row, Box area, OverviewLayout layout) {
    Timeline run = layout.overview.run;
    List<OverviewTarget> targets = layout.targets();
    for (RowItem item : row.items()) {
      Box box = layout.itemBox(item, area);
      double height = item.kind() == RowItem.Kind.DROPPED_REPLY ? 7 : 0;
      Box spot =
          new Box(box.x() + box.width() / 2 - 0.5, box.y() + box.height() / 2 - height, 0.01, 0.01);
      OverviewTarget target =
          targets.stream()
              .filter(candidate -> candidate.box().overlaps(spot))
              .reduce((_, upper) -> upper)
              .orElseThrow();
      StepCursor cursor = new StepCursor(Steps.all(run, RunSources.NONE), new Playhead(run));
      OverviewStep.open(target, cursor, run);
      Step shown = cursor.current();

      // Items that touch can't be told apart.
      List<Integer> eventsAtSpot =
          row.items().stream()
              .filter(other -> layout.itemBox(other, area).grown(3).overlaps(spot))
              .map(RowItem::start)
              .toList();
      assertThat(shown.isOverview()).isFalse();
      assertThat(eventsAtSpot)
          .as("%s in %s", item, row.name())
          .anyMatch(event ->
              event == 0 || shown.events().contains(event) || run.sent(shown.index()) == event);
    }
  }

  @Test
  void theLegendHasOnlyColoursOfTheRows() throws IOException {
    OverviewLayout layout = layOut(RecordedRuns.open("V01"));
    Map<Boolean, List<Integer>> inksByIsLegend =
        layout.draw().marks(Mark.Box.class).stream()
            .collect(
                Collectors.partitioningBy(
                    box -> box.y() > layout.plot.bottom(),
                    Collectors.mapping(Mark.Box::ink, Collectors.toList())));
    assertThat(inksByIsLegend.get(true)).isNotEmpty().isSubsetOf(inksByIsLegend.get(false));
  }
}
