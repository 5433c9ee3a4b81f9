package paxoslab.visualizer.steps;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.branch.Runs;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.Gap;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Playhead;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.sample.TraceBuilder;
import paxoslab.wire.Place;

class StepsTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  private static Timeline recorded(String file) throws IOException {
    Trace trace = TraceFile.open(ROOT.resolve(file)).trace();
    Labs.tryLoad(trace.header().lab(), ROOT);
    return new Timeline(trace);
  }

  private static List<Step> list(Steps steps) {
    return IntStream.range(0, steps.size()).mapToObj(steps::get).toList();
  }

  private static List<List<MessageLabel.Kind>> messages(Timeline run) {
    return list(Steps.all(run, RunSources.NONE)).stream()
        .skip(1)
        .map(step -> ((Content.Replay) step.diagram()).current().arrows())
        .map(arrows ->
            arrows.stream().map(arrow -> MessageLabel.of(arrow, run).kind()).distinct().toList())
        .toList();
  }

  @Test
  void aPhaseIsOneStepWithItsRequestsAndReplies() {
    assertThat(messages(new Timeline(Runs.of("A01", Runs.reference()))))
        .containsExactly(
            List.of(),
            List.of(MessageLabel.Kind.PREPARE, MessageLabel.Kind.PROMISE),
            List.of(MessageLabel.Kind.ACCEPT, MessageLabel.Kind.ACCEPTED),
            List.of(MessageLabel.Kind.DECISION));
  }

  @Test
  void threeProposersDecideInAFewSteps() {
    assertThat(Steps.all(new Timeline(Runs.of("B01", Runs.reference())), RunSources.NONE).size())
        .isBetween(6, 10);
  }

  @Test
  void onlyTheFirstHeartbeatOfEachLeaderIsAStep() throws IOException {
    Timeline run = recorded("engine/src/test/released/cc2603f9b/runs/03-next-leader.jsonl");

    assertThat(messages(run))
        .filteredOn(kinds -> kinds.contains(MessageLabel.Kind.HEARTBEAT))
        .hasSize(2);
  }

  @Test
  void concurrentInstancesAreFollowedOneAtATime() {
    Timeline run = new Timeline(Runs.of("C01", Runs.reference()));
    Steps steps = Steps.all(run, RunSources.NONE);

    assertThat(steps.instances().values())
        .filteredOn(seq -> seq >= 0)
        .hasSize(20)
        .doesNotHaveDuplicates();
    for (int number = 1; number < steps.size(); number++) {
      assertThat(steps.get(number).events())
          .map(Acceptors.of(run)::instance)
          .isSubsetOf(-1, steps.instance(number));
    }
    StepCursor cursor = new StepCursor(steps, new Playhead(run));
    cursor.goTo(3);
    cursor.moveBySection(true);
    assertThat(steps.instance(cursor.number())).isEqualTo(1);
    cursor.moveBySection(false);
    assertThat(cursor.number()).isOne();
  }

  @Test
  void aFailureShowsEvidenceThenTheViolationThenCodeIfItIsAStudents() throws IOException {
    Timeline run = recorded("visualizer/src/test/resources/last-promise-wins.jsonl");
    Finding violation = run.trace().failure().orElseThrow();
    Place line = Place.of(violation.line()).orElseThrow();
    Map<String, List<String>> files =
        Map.of(line.file(), Collections.nCopies(line.line(), violation.origin().source()));

    List<Step> story = list(Steps.of(run, LectureStops.NONE, new RunSources(files, false, false)));

    assertThat(story).map(step -> run.column(step.index())).isSorted();
    assertThat(
            story.subList(0, story.size() - 2).stream()
                .flatMap(step -> step.text().boxes().stream())
                .distinct())
        .containsExactlyElementsOf(ProofPoint.listFor(violation, run));
    assertThat(story.get(story.size() - 2).text().violation()).isEqualTo(violation);
    assertThat(story.getLast().code().rows())
        .anyMatch(row -> row.marked() && row.number() == line.line());
    assertThat(list(Steps.of(run, LectureStops.NONE, new RunSources(files, false, true))))
        .allMatch(step -> step.code() == null);
  }

  @Test
  void fromASingleEventTheKeysLeadToTheStepsAroundIt() {
    Timeline run = new Timeline(Samples.healthy());
    Steps steps = Steps.all(run, RunSources.NONE);
    StepCursor cursor = new StepCursor(steps, new Playhead(run));
    for (boolean forwards : List.of(true, false)) {
      cursor.goToEvent(steps.index(1) + 1);
      assertThat(cursor.isOnStep()).isFalse();
      cursor.move(forwards);
      assertThat(cursor.number()).isEqualTo(forwards ? 2 : 1);
    }
  }

  @Test
  void futileRetriesAreCountedInsteadOfShown() {
    TraceBuilder b = new TraceBuilder("T", "test", 3);
    int cause = b.start(0, 0, "x");
    for (int ballot = 3; ballot <= 15; ballot += 3) {
      b.drop(b.send(0, 1, new PrepareArgs(0, ballot), cause), TraceEvent.Why.LOSS);
      cause = b.after(500_000).timer(0, cause);
    }

    Step lastRetry = Steps.all(new Timeline(b.build()), RunSources.NONE).get(3);
    assertThat(((Content.Replay) lastRetry.diagram()).gaps())
        .singleElement()
        .extracting(Gap::counts)
        .isEqualTo(Map.of(Gap.Unit.BALLOT, 3));
  }

  @Test
  void aFloodOfEqualRequestsShowsItsFirstAndItsLast() {
    TraceBuilder b = new TraceBuilder("T", "test", 3);
    int start = b.start(0, 0, "x");
    for (int i = 0; i < 1_000; i++) {
      b.send(0, 1, new PrepareArgs(0, 3), start);
    }

    assertThat(messages(new Timeline(b.build()))).hasSize(2).allMatch(arrows -> arrows.size() < 10);
  }

  private static List<List<Claim.Kind>> claims(TraceBuilder trace) {
    return list(Steps.all(new Timeline(trace.build()), RunSources.NONE)).stream()
        .map(step -> step.claims().stream().map(Claim::kind).toList())
        .filter(kinds -> !kinds.isEmpty())
        .toList();
  }

  private static int promise(TraceBuilder b, int proposer, int acceptor, int ballot) {
    int prepare = b.send(proposer, acceptor, new PrepareArgs(0, ballot), TraceEvent.NONE);
    return b.reply(b.after(1_000).deliver(prepare), new PrepareReply(true, ballot, -1, null));
  }

  @Test
  void aPromiseIsToldBeforeItsRivalAndItsLossWhenThatHappens() {
    TraceBuilder b = new TraceBuilder("T", "test", 3);
    int reply = promise(b, 0, 1, 3);
    promise(b.after(100_000), 2, 1, 5);
    b.after(100_000).drop(reply, TraceEvent.Why.PARTITION);

    assertThat(claims(b))
        .containsExactly(
            List.of(Claim.Kind.GRANTED),
            List.of(Claim.Kind.GRANTED),
            List.of(Claim.Kind.DROPPED, Claim.Kind.COUNTED, Claim.Kind.OVERTAKEN));
  }

  @Test
  void aCrashedProposersPromisesAreLostAndNotCounted() {
    TraceBuilder b = new TraceBuilder("T", "test", 3);
    int reply = promise(b, 0, 1, 3);
    b.kill(0);
    b.after(1_000).drop(reply, TraceEvent.Why.DEAD);

    assertThat(claims(b)).containsExactly(List.of(Claim.Kind.GRANTED), List.of(Claim.Kind.DROPPED));
  }

  @Test
  void onlyAPeersFirstStartIsAProposal() {
    TraceBuilder b = new TraceBuilder("T", "test", 3);
    List<Integer> starts = new ArrayList<>(List.of(b.start(0, 0, "x"), b.start(0, 0, "y")));
    b.chosen(1, 0, "x", TraceEvent.NONE);
    starts.add(b.start(1, 0, "z"));
    Timeline run = new Timeline(b.build());

    assertThat(starts)
        .map(start -> NodeActions.start(start, run))
        .containsExactly(
            NodeActions.Start.FIRST, NodeActions.Start.REPEATED, NodeActions.Start.ALREADY_LEARNED);
  }

  @Test
  void theFirstStepOfARepeatedWriteDoesNotTellItsEnding() throws IOException {
    Timeline run = recorded("visualizer/src/test/resources/logs/M01-1.jsonl.gz");
    List<Step> story = list(Steps.of(run, LectureStops.NONE, RunSources.NONE));
    ProofPoint call = story.getLast().text().boxes().getFirst();

    assertThat(
            story.stream().flatMap(step -> step.text().boxes().stream()).findFirst().orElseThrow())
        .matches(card -> card.index() == call.index() && !card.caption().equals(call.caption()));
  }
}
