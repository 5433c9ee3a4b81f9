package paxoslab.visualizer.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.Shape;
import java.awt.geom.RoundRectangle2D;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.image.ImagePainter;
import paxoslab.visualizer.image.SvgPainter;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.state.Campaign;
import paxoslab.visualizer.playback.state.Campaigns;

/** In {@code rivals}, p0 and p2 propose at the same moment, with the ballots 5 and 7. */
class RivalsTest {
  private static final DrawingOptions FRAME = new DrawingOptions(1280, 584, Theme.DARK, 1);

  /** All peers have promised 7, and their replies to both proposers are in flight. */
  private static final double REPLIES_IN_FLIGHT = 1_591_300;

  private static Timeline run(String resource) throws IOException {
    Path resources = ProjectRoot.ofProcess().resolve("visualizer/src/test/resources");
    return new Timeline(TraceFile.open(resources.resolve(resource + ".jsonl.gz")).trace());
  }

  private static ClusterDrawing frame(Timeline run, double micros) {
    return new ClusterDrawing(
        run, RunAnimation.of(run).atTime(micros), FRAME, ImagePainter.measure());
  }

  @Test
  void eachRivalsMessagesHaveTheColourOfItsTally() throws IOException {
    Timeline run = run("rivals");
    PlaybackMoment now = RunAnimation.of(run).atTime(REPLIES_IN_FLIGHT);
    CampaignMarks marks =
        new CampaignMarks(run, now.index(), 0, new Pen(Theme.DARK, SvgPainter.measure(), 1));

    assertThat(marks.serverInk(0)).isPresent().isNotEqualTo(marks.serverInk(2));
    assertThat(marks.serverInk(4)).as("has promised p2's ballot").isEqualTo(marks.serverInk(2));
    assertThat(RunAnimation.of(run).flights(now))
        .map(Flight::arrow)
        .filteredOn(reply -> !reply.rejected())
        .hasSize(7)
        .allSatisfy(
            reply -> assertThat(marks.arrowInk(reply)).isEqualTo(marks.serverInk(reply.to())));
  }

  @Test
  void theHeadlineNamesThePreemptedProposerAndBothHaveATally() throws IOException {
    ClusterDrawing frame = frame(run("rivals"), REPLIES_IN_FLIGHT);

    assertThat(frame.caption(null).sentence()).startsWith("p2 preempts p0");
    assertThat(frame.draw(ClusterDrawing.Overlay.of(null)).marks(Mark.Words.class))
        .filteredOn(words -> words.text().contains("1 of 5"))
        .hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(doubles = {1_590_600, REPLIES_IN_FLIGHT, 1_592_500})
  void noLabelCoversAnArrow(double micros) throws IOException {
    Drawing drawing = frame(run("rivals"), micros).draw(ClusterDrawing.Overlay.of(null));
    List<Mark.Line> arrows =
        drawing.marks(Mark.Line.class).stream().filter(line -> line.width() > 2.5).toList();

    assertThat(arrows).hasSizeGreaterThan(5);
    for (Mark.Box box : drawing.marks(Mark.Box.class)) {
      double corners = 2 * box.arc();
      Shape label =
          new RoundRectangle2D.Double(
              box.x(), box.y(), box.width(), box.height(), corners, corners);
      for (Mark.Line arrow : arrows) {
        assertThat(IntStream.rangeClosed(0, 100))
            .map(percent -> arrow.from().toward(arrow.to(), percent / 100.0))
            .noneMatch(point -> label.contains(point.x(), point.y()));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"rivals", "steps/B04-passing", "steps/B16-passing", "steps/C09-773"})
  void aPreemptedBallotOfCorrectPeersNeverGetsAMajorityOfAcceptances(String name)
      throws IOException {
    Timeline run = run(name);

    assertThat(Campaigns.of(run).preemptions())
        .isNotEmpty()
        .allSatisfy(preemption -> {
          Campaign loser = preemption.loser();
          Set<Integer> acceptors = new TreeSet<>();
          for (Arrow reply : run.arrows()) {
            if (reply.kind() == Arrow.Kind.REPLY
                && reply.phase() == Phase.ACCEPT
                && !reply.rejected()
                && run.matter().instance(reply.start()) == loser.instance()
                && run.matter().ballot(reply.start()) == loser.ballot()) {
              acceptors.add(reply.from());
            }
          }
          assertThat(acceptors).hasSizeLessThan(Votes.of(run).quorum());
          assertThat(preemption.rival()).isNotEqualTo(loser.proposer());
        });
  }

  @Test
  void aMultiPaxosLeaderAndItsRivalDifferInColourUntilOneIsPreempted() throws IOException {
    Labs.tryLoad("multipaxos", ProjectRoot.ofProcess());
    Path lecture =
        ProjectRoot.ofProcess().resolve("labs/multipaxos/gallery/03-deposed-leader.jsonl");
    Timeline run = new Timeline(TraceFile.open(lecture).trace());
    RivalLeaders leaders = new RivalLeaders(run);

    assertThat(leaders.findPreemptions())
        .isNotEmpty()
        .allSatisfy((index, headline) -> {
          Pen pen = new Pen(Theme.DARK, SvgPainter.measure(), 1);
          CampaignMarks marks = new CampaignMarks(run, index - 1, 0, pen);
          assertThat(leaders.byBallot(index - 1).values())
              .contains(run.lane(index))
              .map(marks::serverInk)
              .doesNotHaveDuplicates();
          assertThat(leaders.byBallot(index).values()).doesNotContain(run.lane(index));
          assertThat(ClusterHeadlines.findAll(run))
              .map(ClusterHeadlines.Item::text)
              .contains(headline);
        });
  }
}
