package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.config.ProjectRoot;
import paxoslab.junit.TestLevel;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.branch.Runs;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.Viewport;
import paxoslab.visualizer.image.ImagePainter;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Proposers;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.sample.TraceBuilder;
import paxoslab.visualizer.steps.Claim;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.Steps;

/**
 * Replays random runs of every correct solution. CI reads a sample of the slides of a sample of the
 * runs. {@code -Dlab.random.seed=N} draws other runs, and {@code -Dlab.screens=N} reads N slides of
 * each.
 */
@Tag("slow")
class CorrectPeersReplayTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final Path STYLES = ROOT.resolve("tests/src/test");

  private static final List<String> BUILT_IN = List.of("reference", "durable");
  private static final DrawingOptions SLIDE = new DrawingOptions(1280, 520, Theme.DARK, 1.3);
  private static final int SCREENS =
      Integer.getInteger("lab.screens", TestLevel.NIGHTLY ? 300 : 30);
  private static final long SEED = Long.getLong("lab.random.seed", 1);

  static List<String> styles() throws IOException {
    List<String> styles = new ArrayList<>(BUILT_IN);
    for (String parent : List.of("peers", "durable")) {
      try (Stream<Path> folders = Files.list(STYLES.resolve(parent))) {
        folders.sorted().forEach(folder -> styles.add(STYLES.relativize(folder).toString()));
      }
    }
    return styles;
  }

  private static Solution solution(String style) {
    return SolutionFinder.find(
        BUILT_IN.contains(style) ? style : STYLES.resolve(style).toString(), ROOT);
  }

  @ParameterizedTest
  @MethodSource("styles")
  void everySlideOfACorrectPeerShowsOneMoment(String style) {
    List<String> tests = new ArrayList<>(List.of("B02", "C09", "C12", "D11", "F07"));
    if (style.startsWith("durable")) {
      tests.addAll(List.of("P05", "P09", "S03", "S04", "S06"));
    }
    Solution solution = solution(style);
    check(new Timeline(Runs.of("A01", solution)));
    randomRuns(style, solution, tests).forEach(CorrectPeersReplayTest::check);
  }

  @ParameterizedTest
  @ValueSource(strings = {"abovemax", "askall", "batching", "eachhandler", "patient"})
  void soDoesEverySlideOfACorrectStore(String style, @TempDir Path sources) throws IOException {
    Solution solution = store(style, sources);
    randomRuns(style, solution, List.of("M08", "N06", "N12"))
        .flatMap(run -> Stream.of(run, run.unfolded()))
        .forEach(CorrectPeersReplayTest::check);
  }

  @Test
  void aServerThatLearnsOutOfOrderCatchesUpOnlyOnWhatItHasLearned(@TempDir Path sources)
      throws IOException {
    Timeline run = new Timeline(Runs.of("N12", store("abovemax", sources), 30977));
    check(run, IntStream.range(55, 75));
  }

  @Test
  void aCrowdedCrossStandsAtTheTimeOfItsLoss(@TempDir Path sources) throws IOException {
    Timeline run = new Timeline(Runs.of("N12", store("askall", sources), 93746));
    Step step = stepAt(290, run);
    DiagramLayout layout =
        new Diagram(run, ImagePainter.measure())
            .layOutSlide(SLIDE, step.shown(), step.diagram(), true, null);

    assertThat(layout.routes())
        .filteredOn(route -> route.dropped() && route.arrow().end() == step.shown())
        .singleElement()
        .satisfies(route -> assertThat(route.end().x()).isEqualTo(layout.x(step.shown())));
  }

  @Test
  void noTimePassesInAPartitionThatBeginsWithTheNextStep() {
    TraceBuilder trace = new TraceBuilder("T", "test", 3);
    trace.start(0, 0, "x");
    int partition = trace.after(400_000).partition("0 1 | 2");
    int start = trace.start(1, 0, "y");
    Timeline run = new Timeline(trace.build());
    Step step = stepAt(start, run);
    Viewport view =
        new Diagram(run, ImagePainter.measure())
            .layOutSlide(SLIDE, step.shown(), step.diagram(), true, null)
            .view();

    assertThat(view.axis().pauses())
        .filteredOn(pause -> pause.before() < partition && partition <= pause.after())
        .singleElement()
        .satisfies(pause -> assertThat(view.x(pause)).isLessThan(view.x(partition)));
  }

  @Test
  void aProposerThatAMajorityHasPromisedIsSeenToStopWaiting() {
    Timeline run = new Timeline(Runs.of("D11", solution("peers/polling"), 3222));
    Steps steps = Steps.all(run, RunSources.NONE);

    assertThat(IntStream.range(1, steps.instances().higherKey(1)).mapToObj(steps::get))
        .filteredOn(step -> run.event(step.index()) instanceof TraceEvent.Timeout)
        .flatMap(Step::claims)
        .flatMap(Claim::votes)
        .anyMatch(vote -> vote.ballot() == 23 && vote.acceptor() == 4);
    check(run, IntStream.range(18, 28));
  }

  @ParameterizedTest
  @CsvSource({"peers/ring, C09, 39794", "peers/votesfirst, C12, 21797"})
  void aRequestThatArrivesHasItsEffectOnTheSameSlide(String style, String test, long seed) {
    check(new Timeline(Runs.of(test, solution(style), seed)), IntStream.range(1, 27));
  }

  @Test
  void aServerThatProposedTheChosenOperationInAnotherWrapperHasNotLost(@TempDir Path sources)
      throws IOException {
    Timeline run = new Timeline(Runs.of("N12", store("askall", sources), 58393));
    Step step = stepAt(1781, run);

    assertThat(step.text().sentence()).contains("s4", "chosen").doesNotContain(" not ");
  }

  @Test
  void aPeerThatPassesADecisionOnHasLearnedIt() {
    Timeline run = new Timeline(Runs.of("C12", solution("peers/ring"), 6579));
    Steps steps = Steps.all(run, RunSources.NONE);

    assertThat(IntStream.range(1, 27).mapToObj(steps::get))
        .filteredOn(step ->
            step.claims().stream()
                .anyMatch(claim ->
                    claim.kind() == Claim.Kind.SENT
                        && run.phase(claim.events().getFirst()) == Phase.DECIDE))
        .isNotEmpty()
        .allSatisfy(step ->
            assertThat(Acceptors.of(run).learners(step.shown(), 0))
                .contains(run.lane(step.claims().getFirst().events().getFirst())));
  }

  @Test
  void anOwnVoteThatNothingShowsIsMarkedAsUnknown() {
    Timeline run = new Timeline(Runs.of("D11", solution("peers/learnearly"), 88898));
    Vote unknown =
        IntStream.range(0, run.size())
            .mapToObj(Votes.of(run)::boxesOf)
            .flatMap(List::stream)
            .filter(vote -> vote.isUnknown() && vote.instance() == 0)
            .findFirst()
            .orElseThrow();
    Step step = stepAt(unknown.place(), run);
    DiagramLayout layout =
        new Diagram(run, ImagePainter.measure())
            .layOutSlide(SLIDE, step.shown(), step.diagram(), true, null);

    assertThat(layout.drawing().marks(Mark.Words.class))
        .map(Mark.Words::text)
        .contains(unknown.ballot() + "?");
    assertThat(Acceptors.of(run).at(unknown.place(), 0, unknown.acceptor()).isPromiseUnknown())
        .isTrue();
    assertThat(Proposers.of(run).tally(unknown.place(), unknown.place()).mayLackOwn()).isTrue();
  }

  @Test
  void aRequestThatACrashInterruptsLeavesAnUnknownVote() {
    Timeline run = new Timeline(Runs.of("S04", solution("durable/direct"), 49540));

    assertThat(
            IntStream.range(0, run.size()).mapToObj(Votes.of(run)::boxesOf).flatMap(List::stream))
        .anyMatch(vote -> vote.isUnknown() && vote.acceptor() == 1 && vote.ballot() == 20);
  }

  @Test
  void aPeerThatOnlyAsksItselfByMessageHasNoUnknownOwnVote() {
    Timeline run = new Timeline(Runs.of("S04", solution("durable"), 28285));

    assertThat(
            IntStream.range(0, run.size()).mapToObj(Votes.of(run)::boxesOf).flatMap(List::stream))
        .isNotEmpty()
        .noneMatch(vote -> vote.isUnknown() && vote.arrival() < 0);
  }

  @Test
  void eachLostRequestOfAPeerThatAsksOneByOneIsDrawn() {
    Timeline run = new Timeline(Runs.of("S04", solution("durable/onerecord"), 73960));
    Steps steps = Steps.all(run, RunSources.NONE);
    List<Arrow> drawn =
        IntStream.range(1, 26)
            .mapToObj(number -> ((Content.Replay) steps.get(number).diagram()).current())
            .flatMap(layer -> layer.arrows().stream())
            .toList();

    assertThat(run.arrows().stream().filter(arrow -> arrow.start() < steps.index(20)))
        .filteredOn(arrow -> arrow.phase() == Phase.PREPARE && arrow.isLost())
        .filteredOn(arrow -> run.matter().instance(arrow.start()) == 0)
        .hasSizeGreaterThan(4)
        .isSubsetOf(drawn);
  }

  @Test
  void twoBatchesThatBeginAlikeHaveDifferentNames(@TempDir Path sources) throws IOException {
    Timeline run = new Timeline(Runs.of("M08", store("askall", sources), 33129));

    assertThat(run.trace().events())
        .filteredOn(event -> event instanceof TraceEvent.Start call && call.seq() == 0)
        .map(start -> Operations.of(run).clientsOf(((TraceEvent.Start) start).value()))
        .contains("c1", "c1+c2", "c0+c2");
  }

  @Test
  void aProposersRequestToItselfIsNoRepetitionOfItsOwnVote() {
    Timeline run = new Timeline(Runs.of("A01", solution("peers/votesfirst")));
    Content.Replay page = (Content.Replay) Steps.all(run, RunSources.NONE).get(2).diagram();

    assertThat(Votes.of(run).inInstance(0)).anyMatch(Vote::isCopy);
    assertThat(page.axis().boxes().keySet()).isNotEmpty().noneMatch(Vote::isCopy);
  }

  @Test
  void aProposerThatDecidesInALaterBallotHasAcceptedItsOwnProposal() {
    Timeline run = new Timeline(Runs.of("S04", solution("durable/direct"), 38510));

    assertThat(Votes.of(run).inPhase(0, 12, Phase.ACCEPT))
        .filteredOn(Vote::inferred)
        .singleElement()
        .matches(vote -> vote.acceptor() == vote.proposer());
  }

  @Test
  void acceptancesOfAnOperationInDifferentBallotsLookDifferent(@TempDir Path sources)
      throws IOException {
    Timeline run = new Timeline(Runs.of("N12", store("askall", sources), 38892));
    int now = 898;
    Protocol protocol = Protocol.of(run);

    assertThat(protocol.logCell(now, 4, 0).text()).isEqualTo(protocol.logCell(now, 0, 0).text());
    assertThat(protocol.logCell(now, 4, 0)).isNotEqualTo(protocol.logCell(now, 0, 0));
    assertThat(protocol.logCell(now, 2, 0)).isEqualTo(protocol.logCell(now, 0, 0));
  }

  private static long cutsOnPage(Step step, Timeline run) {
    int first = ((Content.Replay) step.diagram()).firstEvent();
    return run.cuts().stream()
        .filter(cut -> cut.end() > first && cut.start() <= step.shown())
        .count();
  }

  private static Step stepAt(int event, Timeline run) {
    Steps steps = Steps.all(run, RunSources.NONE);
    return steps.get(steps.firstStepFrom(event));
  }

  private static Solution store(String style, Path sources) throws IOException {
    // A style may have only a server or only a client.
    for (String folder : List.of("peers/callbacks", "stores/batching", "stores/" + style)) {
      try (Stream<Path> files = Files.list(STYLES.resolve(folder))) {
        for (Path file : files.toList()) {
          Files.copy(
              file, sources.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
    return SolutionFinder.find(sources.toString(), ROOT);
  }

  private static Stream<Timeline> randomRuns(String style, Solution solution, List<String> tests) {
    Random random = new Random(SEED * style.hashCode());
    List<String> shuffled = new ArrayList<>(tests);
    Collections.shuffle(shuffled, random);
    return shuffled.stream()
        .limit(TestLevel.NIGHTLY ? tests.size() : (tests.size() + 1) / 3)
        .map(test -> new Timeline(Runs.of(test, solution, random.nextInt(100_000))));
  }

  /** Reads the slides at even distances. */
  private static void check(Timeline run) {
    int size = Steps.all(run, RunSources.NONE).size();
    check(
        run, IntStream.iterate(1, number -> number < size, number -> number + 1 + size / SCREENS));
  }

  private static void check(Timeline run, IntStream numbers) {
    Steps steps = Steps.all(run, RunSources.NONE);
    Diagram diagram = new Diagram(run, ImagePainter.measure());
    assertThat(run.trace().failure()).isEmpty();
    assertThat(steps.size()).isGreaterThan(1);
    for (int number : numbers.toArray()) {
      Step step = steps.get(number);
      if (step.text().violation() != null) {
        break; // A correct solution may get a warning, which follows the replay.
      }
      String where =
          "%s, seed %d, step %d: %s"
              .formatted(run.title(), run.trace().header().seed(), number, step.text().sentence());
      DiagramLayout layout = diagram.layOutSlide(SLIDE, step.shown(), step.diagram(), true, null);
      assertThat(new GeometryAudit(layout).problems()).as(where).isEmpty();
      ClaimAudit claims = new ClaimAudit(run, step, layout);
      if (run.isPaxosAlone()) {
        assertThat(new LaneAudit(layout).problems()).as(where).isEmpty();
        assertThat(claims.problems()).as(where).isEmpty();
        assertThat(claims.unshownLosses(steps)).as(where).isEmpty();
      } else {
        assertThat(claims.storeProblems()).as(where).isEmpty();
      }
    }
  }

  @Test
  void eachPartitionDuringAPauseHasItsOwnBand() {
    Timeline run = new Timeline(Runs.of("D11", solution("reference"), 58846));
    Steps steps = Steps.all(run, RunSources.NONE);
    Step step =
        IntStream.range(1, 30)
            .mapToObj(steps::get)
            .max(Comparator.comparing(any -> cutsOnPage(any, run)))
            .orElseThrow();
    DiagramLayout layout =
        new Diagram(run, ImagePainter.measure())
            .layOutSlide(SLIDE, step.shown(), step.diagram(), true, null);
    long cutsOnPage = cutsOnPage(step, run);

    assertThat(cutsOnPage).isGreaterThan(4);
    assertThat(
            layout.drawing().marks(Mark.Box.class).stream()
                .filter(band ->
                    band.height() > 0.9 * layout.view().laneHeight()
                        && band.ink() != Theme.DARK.ground())
                .map(Mark.Box::x)
                .distinct())
        .hasSize((int) cutsOnPage);
  }

  @Test
  void aProposerThatHasPromisedByAMethodCallDoesNotRejectItsOwnBallot() {
    Timeline run = new Timeline(Runs.of("A01", solution("peers/votesfirst")));

    assertThat(Votes.of(run).inPhase(0, 0, Phase.PREPARE))
        .filteredOn(vote -> !vote.isCopy())
        .allMatch(Vote::granted)
        .filteredOn(vote -> vote.acceptor() == vote.proposer())
        .singleElement()
        .matches(Vote::inferred);
  }
}
