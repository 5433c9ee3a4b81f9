package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import paxoslab.api.PrepareArgs;
import paxoslab.config.ProjectRoot;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.LearnedDecision;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.protocol.NodeState.Cell;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.sample.TraceBuilder;
import paxoslab.visualizer.steps.Steps;

/** What the pages of a Paxos instance, and of the store above it, show of recorded runs. */
class BallotScreensTest {
  private Timeline run;
  private Steps steps;

  private void open(String name) throws IOException {
    Path file =
        ProjectRoot.ofProcess()
            .resolve("visualizer/src/test/resources/steps/" + name + ".jsonl.gz");
    run = new Timeline(TraceFile.open(file).trace());
    steps = Steps.of(run, LectureStops.NONE, RunSources.NONE);
  }

  private DiagramLayout layOut(int number) {
    return new StepPictureAudit(run).check(steps.get(number));
  }

  /** The first step that has a box for such a vote. */
  private int stepWith(Predicate<Vote> which) {
    return IntStream.range(1, steps.size())
        .filter(number -> layOut(number).boxes().keySet().stream().anyMatch(which))
        .findFirst()
        .orElseThrow();
  }

  private List<String> texts(int number) {
    return LabPictureTest.texts(layOut(number).drawing());
  }

  @Test
  void aPromiseThatWaitsForTheDiskStandsBeforeTheRejectionsThatItCauses() throws IOException {
    open("P05-14");
    int number = stepWith(vote -> vote.acceptor() == 1 && vote.ballot() == 8);
    Map<Vote, Box> boxes = layOut(number).boxes();
    assertThat(
            boxes.keySet().stream()
                .filter(vote -> vote.acceptor() == 1 && vote.ballot() > 5)
                .sorted(Comparator.comparingDouble(vote -> boxes.get(vote).x())))
        .extracting(Vote::ballot, Vote::granted)
        .containsExactly(tuple(6, true), tuple(9, true), tuple(7, false), tuple(8, false));
    assertThat(Acceptors.of(run).at(steps.index(number), 0, 1).np()).isEqualTo(9);
  }

  @Test
  void aRaceShowsBothWaitsAndIsNamed() throws IOException {
    open("P05-3");
    DiagramLayout verdict = layOut(steps.size() - 1);
    for (int cited : Evidence.of(run).steps().values()) {
      Point reply = verdict.view().at(cited, run.lane(cited));
      Box box = verdict.boxes().get(Votes.of(run).at(cited));
      assertThat(box.right()).isLessThan(reply.x());
      assertThat(verdict.drawing().marks())
          .as("the tail of event %d", cited)
          .anyMatch(mark ->
              (mark instanceof Mark.Line line
                      && line.to().equals(reply)
                      && line.from().x() < box.right())
                  || (mark instanceof Mark.Path path
                      && path.points().contains(reply)
                      && path.points().getFirst().x() < box.right()));
    }
    assertThat(steps.get(steps.size() - 2).text().sentence())
        .containsSubsequence("prepare 12", "while", "accept 9");
  }

  @Test
  void anAcceptorHasOneBoxForARequestThatComesTwice() throws IOException {
    open("C09-773");
    int number =
        IntStream.range(1, steps.size())
            .filter(any -> layOut(any).boxes().size() > 1)
            .filter(
                any -> layOut(any).view().axis().boxes().keySet().stream().anyMatch(Vote::isCopy))
            .findFirst()
            .orElseThrow();
    assertThat(layOut(number).boxes().keySet())
        .isNotEmpty()
        .extracting(Vote::acceptor, Vote::ballot, Vote::phase)
        .doesNotHaveDuplicates();
  }

  @Test
  void aProposerThatNeedsNoMajorityHasNoInferredVote() throws IOException {
    Path lecture = ProjectRoot.ofProcess().resolve("docs/gallery/00a-one-server.jsonl");
    run = new Timeline(TraceFile.open(lecture).trace());
    assertThat(Votes.of(run).inInstance(0)).extracting(Vote::acceptor).containsOnly(0);
  }

  @Test
  void aLatePageNamesTheChosenBallot() throws IOException {
    open("S06-357");
    int last = steps.instances().higherKey(1) - 1;
    assertThat(texts(last)).anyMatch(text -> text.endsWith("ballot 64"));
  }

  @Test
  void aLaneIsFaintWhileItsPeerIsDown() throws IOException {
    open("P05-14");
    int crash = run.where(event -> event instanceof TraceEvent.Kill).nextSetBit(0);
    int restart = run.endOf(run.faultsAfter(crash).crashOf(run.lane(crash)).orElseThrow());
    DiagramLayout layout = layOut(steps.firstStepFrom(restart));
    Point between =
        layout
            .view()
            .at(crash, run.lane(crash))
            .toward(layout.view().at(restart, run.lane(crash)), 0.5);
    assertThat(layout.drawing().marks(Mark.Line.class))
        .filteredOn(line -> line.from().y() == between.y() && line.to().y() == between.y())
        .filteredOn(line -> line.from().x() < between.x() && between.x() < line.to().x())
        .singleElement()
        .matches(line -> line.ink() != Theme.DARK.lane());
  }

  @Test
  void consecutiveChangesOfTheNetworkAreOneStep() {
    TraceBuilder trace = new TraceBuilder("T", "test", 3);
    trace.start(0, 0, "x");
    trace.after(1_000).partition("0 | 1 2");
    int second = trace.after(1_000).partition("1 | 0 2");
    int send = trace.after(1_000).send(0, 1, new PrepareArgs(0, 3), TraceEvent.NONE);
    int lost = trace.drop(send, TraceEvent.Why.PARTITION);
    int heal = trace.after(1_000).heal();
    steps = Steps.all(new Timeline(trace.build()), RunSources.NONE);
    assertThat(IntStream.range(2, steps.size()).map(steps::index))
        .containsExactly(second, lost, heal);
  }

  @Test
  void everyServerThatReceivesADecisionHasADiamondAndEveryRiseOfMinItsCallsOfDone()
      throws IOException {
    open("M02-14");
    run = run.unfolded();
    steps = Steps.all(run, RunSources.NONE);
    for (int next : steps.instances().tailMap(2).keySet()) {
      Content.Replay page = (Content.Replay) steps.get(next - 1).diagram();
      List<Integer> symbols = page.earlier().points();
      assertThat(symbols.stream().flatMap(index -> LearnedDecision.at(run, index).stream()))
          .extracting(LearnedDecision::lane)
          .containsAll(run.peerLanes());
      for (int index : symbols) {
        if (run.event(index) instanceof TraceEvent.MinIs min) {
          assertThat(symbols.stream().map(run::event))
              .filteredOn(
                  event -> event instanceof TraceEvent.Done done && done.seq() + 1 >= min.number())
              .extracting(TraceEvent::peer)
              .containsAll(run.peerLanes());
        }
      }
    }
  }

  @Test
  void aStoreHasOneStepForEachInstanceAndNoPaxosMessages() throws IOException {
    open("M02-14");
    List<Integer> instances = new ArrayList<>();
    for (int number = 1; number < steps.size(); number++) {
      assertThat(layOut(number).routes()).allMatch(route -> route.arrow().isOfClient(run));
      if (run.event(steps.index(number)) instanceof TraceEvent.StatusIs learned
          && learned.isChosen()) {
        instances.add(learned.seq());
        assertThat(Protocol.of(run).logCell(steps.index(number), learned.peer(), learned.seq()))
            .matches(
                cell -> cell.decided() && cell.text().equals(Cell.textOf(learned.value(), run)));
      }
    }
    assertThat(instances).containsExactly(0, 1, 2, 3, 4, 5);
  }
}
