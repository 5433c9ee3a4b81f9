package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import paxoslab.explore.LiveStep;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.branch.ManualRunCaptions;
import paxoslab.visualizer.branch.NoWhatIfException;
import paxoslab.visualizer.branch.Runs;
import paxoslab.visualizer.branch.WhatIf;
import paxoslab.visualizer.branch.WhatIfChange.Kind;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Axis;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.WhatIfColumns;
import paxoslab.visualizer.drawing.layout.WhatIfLayout;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.selection.EventSelection;

/** Tests the diagram of a manual run in which p2 proposes while an accept of p0 is delayed. */
class WhatIfArrowsTest {
  private static final TextMeasure MEASURE = (text, font) -> text.length() * font.size() * 0.5;

  private WhatIf live;
  private Branch run;

  @BeforeEach
  void play() throws NoWhatIfException {
    live = WhatIf.startManualRun(Runs.reference(), 3);
    run = live.branchFrom(live.original(), LiveStep.start(0, 0, "x"));
    choose(Kind.DELIVER, "prepare 3 from p0 to p1");
    choose(Kind.DROP, "prepare 3 from p0 to p2");
    choose(Kind.DELIVER, "promise 3 from p1 to p0");
    choose(Kind.DELAY, "accept 3 \"x\" from p0 to p1");
    run = live.branchFrom(run, LiveStep.start(2, 0, "y"));
    choose(Kind.DELIVER, "prepare 5 from p2 to p0");
    choose(Kind.DELIVER, "promise 5, had 3 \"x\" from p0 to p2");
  }

  private void choose(Kind end, String message) {
    var waiting = run.optionsAt(run.lastStep()).waiting().stream();
    var found =
        waiting.filter(candidate -> candidate.text().equals(message)).findFirst().orElseThrow();
    run =
        live.branchFrom(
            run,
            found.fates().stream()
                .filter(option -> option.kind() == end)
                .findFirst()
                .orElseThrow());
  }

  private List<Mark.Words> words(int columns) {
    return drawing(columns).marks(Mark.Words.class);
  }

  private Drawing drawing(int columns) {
    Timeline timeline = run.timeline();
    BitSet kept = EventSelection.of(timeline).forWholeRun();
    kept.or(timeline.arrows().events(arrow -> !arrow.loopback()));
    WhatIfLayout.Choice choice = new WhatIfLayout.Choice(false, true, run.delayedSends());
    Axis axis = new WhatIfColumns(timeline, kept, Set.of(), choice).axisOfLastColumns(columns);
    Content content =
        new Content.WhatIf(
            kept,
            List.of(),
            new WhatIfLayout(
                axis,
                0,
                -1,
                choice,
                -1,
                new WhatIfLayout.Steps(
                    Set.of(), Map.of(), ManualRunCaptions.adoptionLabels(timeline))));
    DrawingOptions frame = new DrawingOptions(1024, 340, Theme.DARK, 1);
    return new Diagram(timeline, MEASURE).drawLanes(frame, run.lastStep(), content);
  }

  private Mark.Words word(String text) {
    return words(12).stream().filter(word -> word.text().equals(text)).findFirst().orElseThrow();
  }

  @Test
  void theUsersChoicesAndTheirConsequencesAreLabelled() {
    assertThat(words(12))
        .extracting(Mark.Words::text)
        .contains("lost", "late, to p1", "adopts \"x\"")
        .anyMatch(text -> text.endsWith("reports \"x\" at 3"));
  }

  @Test
  void aLateMessageStaysWhereItWasSent() {
    assertThat(word("late, to p1").left().x()).isLessThan(word("prepare 5").left().x());
  }

  private List<Point> votes(int ink) {
    var discs = drawing(12).marks(Mark.Disc.class).stream();
    return discs.filter(disc -> disc.ink() == ink).map(Mark.Disc::centre).toList();
  }

  @Test
  void aProposersOwnVotesAreDrawnLikeTheOthers() {
    assertThat(votes(Theme.DARK.prepare())).as("p0 and p1, then p2 and p0").hasSize(4);
    assertThat(votes(Theme.DARK.accept())).as("p0 and p2, each its own ballot").hasSize(2);
  }

  @Test
  void messagesThatLeaveTogetherArriveInOneColumn() {
    run = live.branchFrom(live.original(), LiveStep.start(0, 0, "x"));
    choose(Kind.DELIVER, "prepare 3 from p0 to p1");
    choose(Kind.DELIVER, "prepare 3 from p0 to p2");
    List<Point> promises = votes(Theme.DARK.prepare());
    assertThat(promises.get(1).x()).isEqualTo(promises.get(2).x());
    assertThat(promises.get(0).x()).isLessThan(promises.get(1).x());
  }

  @Test
  void aDelayedMessageIsDrawnWaitingEvenIfItArrivesNext() {
    run = live.branchFrom(live.original(), LiveStep.start(0, 0, "x"));
    choose(Kind.DROP, "prepare 3 from p0 to p2");
    choose(Kind.DELAY, "prepare 3 from p0 to p1");
    choose(Kind.DELIVER, "prepare 3 from p0 to p1");
    assertThat(drawing(12).marks(Mark.Path.class)).anyMatch(wait -> wait.dash() > 0);
  }

  @Test
  void onlyTheSecondCopyOfADuplicatedPrepareIsRejected() {
    choose(Kind.TWICE, "prepare 5 from p2 to p1");
    assertThat(words(12)).extracting(Mark.Words::text).containsOnlyOnce("duplicate", "rejects");
  }

  @Test
  void messagesThatAreOutOfSightAreCounted() {
    assertThat(words(12)).noneMatch(word -> word.text().contains("earlier"));
    assertThat(words(4)).anyMatch(word -> word.text().matches("◂ \\d earlier messages"));
  }
}
