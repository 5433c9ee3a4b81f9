package paxoslab.visualizer.image;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.overview.OverviewLayout;
import paxoslab.visualizer.overview.OverviewTarget;
import paxoslab.visualizer.overview.RunOverview;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.steps.OverviewStep;
import paxoslab.visualizer.steps.Steps;

/** Renders a run's overview for an exported page, as sheets of rows that the reader scrolls. */
final class PageOverview {
  /** One screen of rows as {@code replay.js} reads it, with the ids of its shapes. */
  record Sheet(List<Integer> shapes, List<Link> links) {}

  /**
   * A part of a sheet that can be clicked.
   *
   * @param box its x, y, width and height
   * @param step the number of the step that it leads to, which the page may lack; -1 if it leads to
   *     its event
   * @param event the id of its first event
   * @param chapter true if it leads to the slide of that event's chapter, where the page has one
   * @param instance true if the steps that follow are those of its Paxos instance
   */
  record Link(
      List<Long> box, String title, int step, int event, boolean chapter, boolean instance) {}

  private PageOverview() {}

  /** The wide sheets, then the narrow ones; nothing if the page has no overview. */
  static List<List<Sheet>> render(Timeline run, ExportedSteps exported, PageParts parts) {
    if (!exported.numbers().contains(0) || !exported.steps().get(0).isOverview()) {
      return List.of();
    }
    Function<OverviewTarget, OptionalInt> stepOf = OverviewStep.links(exported.steps(), run);
    return List.of(
        sheets(run, stepOf, parts, parts.wide), sheets(run, stepOf, parts, parts.narrow));
  }

  /** The indexes of the single events among the exported steps that the sheets lead to. */
  static List<Integer> linkedEvents(
      List<List<Sheet>> sheets, Timeline run, ExportedSteps exported) {
    Set<Integer> numbers = new HashSet<>(exported.numbers());
    Steps steps = exported.steps();
    return sheets.stream()
        .flatMap(List::stream)
        .flatMap(sheet -> sheet.links.stream())
        .filter(link -> link.step < 0)
        .map(link -> link.event)
        .filter(index -> numbers.contains(Math.min(steps.firstStepFrom(index), steps.size() - 1)))
        .toList();
  }

  private static List<Sheet> sheets(
      Timeline run,
      Function<OverviewTarget, OptionalInt> stepOf,
      PageParts parts,
      DrawingOptions size) {
    RunOverview overview = RunOverview.of(run);
    List<Sheet> sheets = new ArrayList<>();
    int row = 0;
    while (row < overview.rowCount()) {
      int firstRow = row;
      Function<DrawingOptions, OverviewLayout> layOut =
          frame -> OverviewLayout.ofScreen(overview, frame, SvgPainter.measure(), firstRow);
      OverviewLayout layout = layOut.apply(size);
      List<Link> links = new ArrayList<>();
      for (OverviewTarget target : layout.targets()) {
        Box box = target.box();
        List<Long> bounds =
            Stream.of(box.x(), box.y(), box.width(), box.height()).map(Math::round).toList();
        links.add(
            new Link(
                bounds,
                target.description(),
                stepOf.apply(target).orElse(-1),
                target.index(),
                target.kind() == OverviewTarget.Kind.CHAPTER,
                target.kind() == OverviewTarget.Kind.INSTANCE));
      }
      sheets.add(new Sheet(parts.draw(size, layOut.andThen(OverviewLayout::draw)), links));
      row += layout.visibleRows();
    }
    return sheets;
  }
}
