package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import paxoslab.config.ProjectRoot;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.image.SvgPainter;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.selection.EventSelection;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.Steps;

/** Checks the figures that explain Paxos's diagrams. With -Dlab.write=true, draws them again. */
class ManualFiguresTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final DrawingOptions FRAME = new DrawingOptions(960, 380, Theme.LIGHT, 1);

  private static Timeline galleryRun(String name) throws IOException {
    return new Timeline(TraceFile.open(ROOT.resolve("docs/gallery/" + name + ".jsonl")).trace());
  }

  private static void check(String file, Drawing drawing, String title) throws IOException {
    String svg = SvgPainter.paint(drawing, title);
    if (Boolean.getBoolean("lab.write")) {
      Files.writeString(ROOT.resolve(file), svg);
    }
    assertThat(ROOT.resolve(file)).as("run this test with -Dlab.write=true").hasContent(svg);
  }

  @Test
  void theHandoutShowsAllPhasesOfOneBallot() throws IOException {
    Timeline run = galleryRun("01-one-proposer");
    List<Integer> sends = run.where(TraceEvent.Send.class::isInstance).stream().boxed().toList();
    Content phases =
        new Content.Lecture(
            EventSelection.of(run).forWholeRun(),
            Set.of(),
            sends,
            /* numbered= */ false,
            /* asks= */ false);

    check(
        "docs/gallery/01-one-proposer.svg",
        new Diagram(run, SvgPainter.measure())
            .drawLanes(new DrawingOptions(720, 340, Theme.LIGHT, 1), run.size() - 1, phases),
        "One ballot of Paxos");
  }

  @Test
  void theInstructorsPageLabelsEachKindOfBox() throws IOException {
    Timeline run = galleryRun("05-duel");
    Steps steps = Steps.all(run, RunSources.NONE);
    Step step = steps.get(steps.firstStepFrom(Votes.of(run).choices(0).firstKey()));
    // A replay would divide the three ballots into pages.
    Content duel =
        new Content.Lecture(
            EventSelection.of(run).forWholeRun().get(0, step.shown() + 1),
            Set.of(),
            step.events(),
            /* numbered= */ false,
            /* asks= */ false);
    DiagramLayout layout = new Diagram(run, SvgPainter.measure()).layOut(FRAME, step.shown(), duel);
    Sketch page = new Sketch(FRAME, SvgPainter.measure());
    layout.drawing().marks().forEach(page::add);
    callOut(page, layout, vote -> vote.acceptor() == 2, "p2 promises ballot 3");
    callOut(page, layout, Vote::isAcceptance, "p0 accepts \"left\" in ballot 3");
    callOut(page, layout, vote -> vote.acceptor() == 2 && !vote.granted(), "p2 rejects accept 3");
    callOut(
        page,
        layout,
        vote -> Votes.of(run).hasChosen(vote, step.shown()),
        "ballot 6 has a majority");

    check("docs/images/ballots.svg", page.finish(), "Two rival proposers");
  }

  /** Labels the first matching box, which must lie on an outer lane. */
  private static void callOut(
      Sketch page, DiagramLayout layout, Predicate<Vote> matches, String text) {
    Vote vote = layout.boxes().keySet().stream().filter(matches).findFirst().orElseThrow();
    Point box = layout.view().at(vote.place(), vote.acceptor());
    int outward = vote.acceptor() == 0 ? -1 : 1;
    page.line(box.plus(0, 15 * outward), box.plus(0, 31 * outward), 1, page.theme().text());
    page.centred(box.plus(0, 40 * outward), text, new Font(14, true), page.theme().text());
  }
}
