package paxoslab.visualizer.image;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.branch.InFlightMessage;
import paxoslab.visualizer.branch.NamedMessage;
import paxoslab.visualizer.branch.RecordedWhatIfs;
import paxoslab.visualizer.branch.WhatIf;
import paxoslab.visualizer.branch.WhatIfChange;
import paxoslab.visualizer.branch.WhatIfDiagram;
import paxoslab.visualizer.branch.WhatIfOutcome;
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.source.RunSources;

/**
 * Renders a lecture's recorded what-ifs for its exported page. A what-if lets the reader choose
 * another fate for a message, such as lost, late or duplicated, and shows how the run then
 * continues.
 *
 * @param tree the original run and the recorded runs that branch from it
 * @param parts stores the page's texts and shapes
 */
record PageWhatIfs(Timeline lecture, WhatIf tree, PageParts parts) {
  /** A what-if has few events, so its wide diagram has room for larger letters. */
  private static final double SCALE = 1.3;

  // A narrow diagram shrinks its symbols to fit, so it gets more height until they can be read.
  private static final double MIN_FONT_PIXELS = 11;
  private static final double MAX_NARROW_HEIGHT = 1_000;

  /**
   * A message whose fate the reader may choose, as {@code replay.js} reads it.
   *
   * @param note the id of the event whose lecture note names the message
   */
  record Offer(int note, Screen question, List<Fate> fates) {}

  /** One choice for a message, with the screen that it leads to. */
  record Fate(String key, String label, Screen outcome) {}

  /**
   * The ids of a screen's heading, side panel, description and shapes, as in {@link
   * PageFrames.Frame}, and the height of its narrow diagram.
   */
  record Screen(int head, int side, int description, List<List<Integer>> drawings, double height) {}

  static List<Offer> render(Timeline lecture, PageParts parts) {
    return RecordedWhatIfs.of(lecture)
        .tree()
        .map(tree -> new PageWhatIfs(lecture, tree, parts).offers())
        .orElse(List.of());
  }

  private List<Offer> offers() {
    List<Offer> offers = new ArrayList<>();
    for (NamedMessage named : NamedMessage.allIn(lecture, tree.original())) {
      InFlightMessage message = named.message();
      Screen question =
          screen(
              message.question(),
              PageText.element("p", RecordedWhatIfs.INVITATION),
              lecture,
              WhatIfDiagram.question(lecture, named));
      List<Fate> fates =
          message.fates().stream()
              .map(fate ->
                  new Fate(
                      fate.shortcutKey(), tree.original().fateLabel(fate), outcome(message, fate)))
              .toList();
      offers.add(new Offer(named.note(), question, fates));
    }
    return offers;
  }

  /**
   * The screen for one fate. An outcome always compares two runs, so the original fate is compared
   * with a contrasting one, and only the original's side is shown.
   */
  private Screen outcome(InFlightMessage message, WhatIfChange fate) {
    boolean isOriginal = fate.isUnchanged();
    WhatIfChange change = isOriginal ? message.contrastingFate() : fate;
    Branch branch = tree.branchFrom(tree.original(), change);
    WhatIfOutcome outcome = WhatIfOutcome.of(branch, lecture, RunSources.NONE);
    WhatIfDiagram diagram =
        WhatIfDiagram.outcome(lecture, branch.timeline(), change, outcome, isOriginal);
    String steps = PageText.points(outcome.summary(isOriginal));
    return isOriginal
        ? screen(outcome.parentHeading(), steps, lecture, diagram)
        : screen(
            outcome.heading(),
            steps + PageText.element("p", outcome.detail()),
            branch.timeline(),
            diagram);
  }

  private Screen screen(String heading, String side, Timeline run, WhatIfDiagram shown) {
    Diagram diagram = new Diagram(run, SvgPainter.measure());
    DrawingOptions wide = parts.wide.scaled(SCALE);
    Function<DrawingOptions, Drawing> columns =
        size -> diagram.drawColumns(size, shown.last(), shown.content());
    DrawingOptions narrow = parts.narrow;
    while (narrow.height() < MAX_NARROW_HEIGHT
        && columns.apply(narrow).marks(Mark.Words.class).stream()
            .anyMatch(words -> words.font().size() < MIN_FONT_PIXELS)) {
      narrow = narrow.withHeight(narrow.height() + 100);
    }
    return new Screen(
        parts.textId(PageText.escape(heading)),
        parts.textId(side),
        parts.textId(diagram.layOut(wide, shown.last(), shown.content()).description()),
        List.of(
            parts.draw(wide, size -> diagram.drawLanes(size, shown.last(), shown.content())),
            parts.draw(narrow, columns)),
        narrow.height());
  }
}
