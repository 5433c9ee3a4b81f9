package paxoslab.visualizer.image;

import java.util.ArrayList;
import java.util.List;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.branch.Change;
import paxoslab.visualizer.branch.InFlight;
import paxoslab.visualizer.branch.NamedMessage;
import paxoslab.visualizer.branch.RecordedWhatIfs;
import paxoslab.visualizer.branch.WhatIf;
import paxoslab.visualizer.branch.WhatIfDiagram;
import paxoslab.visualizer.branch.WhatIfOutcome;
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.source.RunSources;

/** Draws and describes a lecture's recorded what-ifs for its page. */
record PageWhatIfs(Timeline lecture, WhatIf tree, PageParts parts) {
  /** A what-if has few events, so its wide diagram has room for larger letters. */
  private static final double SCALE = 1.3;

  /**
   * A message as {@code replay.js} reads it.
   *
   * @param note the id of the event whose note names it
   */
  record Offer(int note, Screen question, List<Fate> fates) {}

  record Fate(String key, String label, Screen outcome) {}

  /** The components are those of a {@link PageFrames.Frame}. */
  record Screen(int head, int side, int description, List<List<Integer>> drawings) {}

  static List<Offer> of(Timeline lecture, PageParts parts) {
    return RecordedWhatIfs.of(lecture)
        .tree()
        .map(tree -> new PageWhatIfs(lecture, tree, parts).offers())
        .orElse(List.of());
  }

  private List<Offer> offers() {
    List<Offer> offers = new ArrayList<>();
    for (NamedMessage named : NamedMessage.in(lecture, tree.original())) {
      InFlight message = named.message();
      Screen question =
          screen(
              message.question(),
              PageText.element("p", RecordedWhatIfs.INVITATION),
              lecture,
              WhatIfDiagram.question(lecture, named));
      List<Fate> fates =
          message.fates().stream()
              .map(
                  fate ->
                      new Fate(fate.key(), tree.original().answer(fate), outcome(message, fate)))
              .toList();
      offers.add(new Offer(lecture.event(named.note()).id(), question, fates));
    }
    return offers;
  }

  private Screen outcome(InFlight message, Change fate) {
    boolean before = fate.isUnchanged();
    Change change = before ? message.contrast() : fate;
    Branch branch = tree.branchFrom(tree.original(), change);
    WhatIfOutcome outcome = WhatIfOutcome.of(branch, lecture, RunSources.NONE);
    WhatIfDiagram diagram =
        WhatIfDiagram.outcome(lecture, branch.timeline(), change, outcome, before);
    String steps = PageText.points(outcome.summary(before));
    return before
        ? screen(outcome.without(), steps, lecture, diagram)
        : screen(
            outcome.heading(),
            steps + PageText.element("p", outcome.detail()),
            branch.timeline(),
            diagram);
  }

  private Screen screen(String heading, String side, Timeline run, WhatIfDiagram shown) {
    Diagram diagram = new Diagram(run, SvgPainter.measure());
    DrawingOptions wide = parts.wide.scaled(SCALE);
    return new Screen(
        parts.word(PageText.escaped(heading)),
        parts.word(side),
        parts.word(diagram.layOut(wide, shown.last(), shown.content()).description()),
        List.of(
            parts.draw(wide, frame -> diagram.drawLanes(frame, shown.last(), shown.content())),
            parts.draw(
                parts.narrow, frame -> diagram.drawColumns(frame, shown.last(), shown.content()))));
  }
}
