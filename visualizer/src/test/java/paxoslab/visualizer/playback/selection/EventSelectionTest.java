package paxoslab.visualizer.playback.selection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import paxoslab.api.AppendArgs;
import paxoslab.api.AppendReply;
import paxoslab.api.GetArgs;
import paxoslab.api.GetReply;
import paxoslab.api.KvResult;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.rules.LabRules;
import paxoslab.rules.Rules;
import paxoslab.trace.Facts;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TextOnlyFindings;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.EventMessages;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.TimelineOperation;
import paxoslab.visualizer.sample.CommitRuns;
import paxoslab.visualizer.sample.TraceBuilder;

/** A diagram shows each effect with its cause, and omits events that have no effect. */
class EventSelectionTest {
  private static Timeline run(String file) throws IOException {
    return new Timeline(TraceFile.open(ProjectRoot.ofProcess().resolve(file)).trace());
  }

  private static EventSelection selection(Timeline run) {
    return EventSelection.of(run);
  }

  @Test
  void aStallShowsMessagesOfBothTheNamedNodeAndTheLastActiveNode() {
    TraceBuilder b = new TraceBuilder("T", "pings", 3);
    int last = 0;
    for (int i = 0; i < 20; i++) {
      int sent = b.after(1_000).send(1 + i % 2, 0, new PrepareArgs(0, i), TraceEvent.NONE);
      last = b.deliverReply(b.reply(b.deliver(sent), new PrepareReply(false, 99, -1, null)));
    }
    Trace trace = b.build();
    Facts names = new Facts("", List.of(1), List.of(), List.of(), List.of(), 0, 0, false, false);
    Finding failed = Finding.of(LabRules.PROGRESS, "No end.").at(last, -1).with(names);
    Timeline run =
        new Timeline(new Trace(trace.header(), List.of(), trace.events(), List.of(failed)));

    BitSet proof = EventSelection.of(run).forViolation(failed);
    assertThat(run.arrows().stream().filter(a -> a.from() == 2 && proof.get(a.start())))
        .hasSizeGreaterThan(1);
  }

  @Test
  void aStallWithoutAProofShowsTheLastMessagesOfItsNode() {
    TraceBuilder flood = new TraceBuilder("T", "flood", 3);
    for (int ballot = 1; ballot <= 50; ballot++) {
      int sent = flood.send(0, 1, new PrepareArgs(0, ballot), TraceEvent.NONE);
      flood.deliverReply(flood.reply(flood.deliver(sent), new PrepareReply(false, 99, -1, null)));
    }
    int last = flood.timer(0, TraceEvent.NONE);
    flood.deliver(flood.send(1, 2, new PrepareArgs(0, 99), TraceEvent.NONE));
    Trace trace = flood.build();
    Finding stall =
        Finding.of(LabRules.PROGRESS, "No end.").at(last, 0).shownBy(List.of(last), null);
    Timeline run =
        new Timeline(new Trace(trace.header(), List.of(), trace.events(), List.of(stall)));

    BitSet proof = EventSelection.of(run).forViolation(stall);
    assertThat(run.arrows().stream().filter(a -> proof.get(a.start()) && proof.get(a.end())))
        .hasSizeBetween(4, 12)
        .allMatch(arrow -> arrow.from() == 0 || arrow.to() == 0);
  }

  @Test
  void aStallShowsAllRequestsOfTheLastStep() {
    TraceBuilder b = new TraceBuilder("T", "broadcasts", 5);
    int timer = b.timer(0, TraceEvent.NONE);
    List<Integer> sent =
        IntStream.range(0, 8)
            .mapToObj(i -> b.send(0, 1 + i % 4, new PrepareArgs(i / 4, 5), timer))
            .toList();
    Trace trace = b.build();
    Finding stall = Finding.of(LabRules.PROGRESS, "No end.").at(sent.get(7), 0);
    Timeline run =
        new Timeline(new Trace(trace.header(), List.of(), trace.events(), List.of(stall)));

    assertThat(LastMessages.addIfNeeded(new BitSet(), stall, run).stream()).containsAll(sent);
  }

  @Test
  void aStallShowsThatANodeRejectsItsOwnRequest() {
    TraceBuilder b = new TraceBuilder("T", "test", 3);
    int own = b.send(0, 0, new PrepareArgs(0, 1), TraceEvent.NONE);
    int rejection = b.reply(b.deliver(own), new PrepareReply(false, 1, -1, null));
    b.deliverReply(rejection);
    b.deliver(b.send(0, 1, new PrepareArgs(0, 1), TraceEvent.NONE));

    assertThat(stall(b, 0).stream()).contains(own, rejection);
  }

  @Test
  void aStallAfterANodeHasStoppedShowsWhatTheOthersDo() {
    TraceBuilder b = new TraceBuilder("T", "test", 3);
    b.kill(2);
    b.send(0, 2, new PrepareArgs(0, 1), TraceEvent.NONE);
    int heard = b.deliver(b.send(0, 1, new PrepareArgs(0, 1), TraceEvent.NONE));

    assertThat(stall(b, 2).stream()).contains(heard);
  }

  @Test
  void aMessageThatArrivesLastIsShownWithExactlyItsOwnRound() {
    TraceBuilder b = new TraceBuilder("T", "test", 5);
    for (int ballot = 1; ballot <= 2; ballot++) {
      int timer = b.timer(0, TraceEvent.NONE);
      var prepare = new PrepareArgs(0, ballot);
      Stream.of(1, 2, 3, 4).map(to -> b.send(0, to, prepare, timer)).toList().forEach(b::deliver);
    }
    Trace trace = b.build();
    Finding stall =
        Finding.of(Rules.LESSON, "no decision").at(trace.events().size() - 1, TraceEvent.NONE);
    Timeline run =
        new Timeline(new Trace(trace.header(), List.of(), trace.events(), List.of(stall)));

    BitSet proof = selection(run).forViolation(stall);
    assertThat(run.arrows().stream().filter(a -> proof.get(a.start()) && proof.get(a.end())))
        .containsExactlyElementsOf(run.arrows().subList(4, 8));
  }

  /** The proofs of an expectation that names a node, and fails at the end of a run. */
  private static BitSet stall(TraceBuilder b, int named) {
    int last = b.timer(0, TraceEvent.NONE);
    Trace trace = b.build();
    String text = "no decision near " + trace.header().nodes().get(named).name();
    Finding stall =
        TextOnlyFindings.inferFactsAndSummary(
            Finding.of(Rules.LESSON, text).at(last, TraceEvent.NONE),
            trace.header(),
            new RunIndex(trace.events()));
    return selection(
            new Timeline(new Trace(trace.header(), List.of(), trace.events(), List.of(stall))))
        .forViolation(stall);
  }

  @Test
  void aViolationDetectedElsewhereShowsItsOwnNodesMessagesAndLaterCrashes() {
    TraceBuilder b = new TraceBuilder("T", "test", 4);
    int own = b.send(0, 1, new PrepareArgs(0, 1), TraceEvent.NONE);
    b.deliver(own);
    int crash = b.kill(1);
    int last = b.deliver(b.send(2, 3, new PrepareArgs(0, 2), TraceEvent.NONE));
    b.finding("exception-escaped", last, 0, "An exception escaped.", List.of());
    Timeline run = new Timeline(b.build());

    BitSet proof = selection(run).forViolation(run.trace().findings().getFirst());
    assertThat(proof.stream()).contains(own, crash);
  }

  @Test
  void eachStateChangeIsShownWithTheMessageThatCausedIt() throws IOException {
    List<Path> runs;
    try (Stream<Path> files = Files.list(ProjectRoot.ofProcess().resolve("docs/gallery"))) {
      runs = files.filter(file -> file.toString().endsWith(".jsonl")).sorted().toList();
    }
    assertThat(runs).hasSizeGreaterThan(15);
    for (Path file : runs) {
      Timeline run = run(file.toString()).unfolded();
      BitSet shown = selection(run).forWholeRun();
      for (int i : Acceptors.of(run).changes().stream().toArray()) {
        if (run.event(i) instanceof TraceEvent.Reply reply) {
          int arrival = reply.cause();
          int sent = run.event(arrival).send();
          assertThat(List.of(i, arrival, sent)).as("%s, event %d", file, i).allMatch(shown::get);
        }
      }
    }
  }

  @Test
  void pingsThatChangeNothingAreLeftOut() throws IOException {
    Timeline run = run("labs/backup/gallery/split-brain.jsonl");
    EventSelection selection = selection(run);
    assertThat(selection.forWholeRun().cardinality()).isLessThan(run.size() / 4);
  }

  @Test
  void eachShownRequestIncludesItsOutcome() throws IOException {
    Timeline adoption = run("docs/gallery/02-adoption.jsonl");
    BitSet shown = selection(adoption).forWholeRun();
    assertThat(adoption.arrows())
        .filteredOn(arrow -> arrow.kind() == Arrow.Kind.REQUEST && shown.get(arrow.start()))
        .allMatch(arrow -> arrow.end() < 0 || shown.get(arrow.end()))
        .extracting(Arrow::outcome)
        .as("p0's accept to p2 is lost")
        .contains(Arrow.Outcome.LOST);
  }

  @Test
  void aLostReplyThatLeadsToAViolationIsShownWithItsRequest() {
    assertLostReplyIsShown(new Timeline(CommitRuns.commitsWithoutAVote()));
    assertLostReplyIsShown(new Timeline(CommitRuns.commitsAfterOneVote()));
  }

  private static void assertLostReplyIsShown(Timeline run) {
    Arrow lost = run.arrows().stream().filter(Arrow::isLost).findFirst().orElseThrow();
    Set<Integer> proof = Evidence.of(run.trace().findings().getFirst(), run).events();
    for (BitSet shown : List.of(selection(run).forWholeRun(), selection(run).focusedOn(proof))) {
      assertThat(run.arrows())
          .filteredOn(arrow -> arrow.to() == lost.from() || arrow.equals(lost))
          .hasSize(2)
          .allMatch(arrow -> shown.get(arrow.start()) && shown.get(arrow.end()));
    }
  }

  @Test
  void aShortRunInWhichNothingGoesWrongShowsTheWholeProtocol() {
    Timeline run = new Timeline(CommitRuns.passes());
    BitSet shown = selection(run).forWholeRun();
    assertThat(run.arrows())
        .hasSizeGreaterThan(8)
        .allMatch(arrow -> shown.get(arrow.start()) && shown.get(Math.max(0, arrow.end())));
  }

  @Test
  void aLostRetryReplyIsShown() {
    TraceBuilder b = TraceBuilder.store("M02", "Two lost replies", 1, 1);
    int first = b.deliver(b.send(1, 0, new AppendArgs("k", "a", "c0", 1), 0));
    int notYet = b.reply(first, new AppendReply(KvResult.RETRY));
    b.drop(notYet, TraceEvent.Why.LOSS);
    int second = b.deliver(b.send(1, 0, new AppendArgs("k", "a", "c0", 1), 0));
    int done = b.reply(second, new AppendReply(KvResult.DONE));
    b.drop(done, TraceEvent.Why.LOSS);
    BitSet shown = selection(new Timeline(b.build())).forWholeRun();
    assertThat(shown.get(done)).isTrue();
    assertThat(shown.get(notYet)).as("why the client asks again").isTrue();
  }

  @Test
  void theViolationsEntryIsShownReachingEachServer() throws IOException {
    Labs.tryLoad("raft", ProjectRoot.ofProcess());
    Timeline run = run("labs/raft/gallery/figure-8b-early-commit.jsonl");
    int broken = run.eventOf(run.trace().findings().getFirst());
    assertThat(selection(run).focusedOn(List.of(broken)).stream())
        .filteredOn(i -> run.event(i) instanceof TraceEvent.Deliver)
        .filteredOn(
            i -> ServerTable.of(run).log().updateAt(i, run.lane(i)).label().equals("adds \"old\""))
        .extracting(run::laneName)
        .hasSize(4);
  }

  @Test
  void aRejectionIsShownWithItsRequest() throws IOException {
    Labs.tryLoad("raft", ProjectRoot.ofProcess());
    Timeline run = run("labs/raft/gallery/figure-8b-early-commit.jsonl");
    Arrow refusal =
        run.arrows().stream()
            .filter(arrow -> arrow.rejected() && arrow.isHeard() && !run.isClient(arrow.to()))
            .filter(arrow ->
                !ServerTable.of(run)
                    .asksForVote(new EventMessages(run).requestIndex(arrow.start())))
            .findFirst()
            .orElseThrow();
    BitSet shown = selection(run).focusedOn(List.of(refusal.end()));
    assertThat(shown.get(new EventMessages(run).requestIndex(refusal.start()))).isTrue();
  }

  @Test
  void theLossOfAnOperationsFirstRequestIsShown() throws IOException {
    Timeline run = run("docs/gallery/15-minority.jsonl");
    TimelineOperation served = Operations.of(run).all().get(1);
    BitSet shown = selection(run).focusedOn(List.of(served.result()));
    assertThat(run.arrows())
        .filteredOn(arrow -> arrow.from() == served.client() && shown.get(arrow.start()))
        .extracting(Arrow::outcome)
        .containsExactly(Arrow.Outcome.LOST, Arrow.Outcome.DELIVERED);
  }

  @Test
  void anOperationWithoutRequestsIsShownWithTheClientsPreviousOperation() {
    TraceBuilder b = TraceBuilder.store("K01", "A client that remembers", 1, 1);
    int first = b.asks(1, "get", 0, "k", null);
    int asked = b.deliver(b.send(1, 0, new GetArgs("k", "c0", 1), first));
    int told = b.deliverReply(b.reply(asked, new GetReply(KvResult.DONE, "a")));
    b.completes(1, "get", 0, "a", told);
    int secondGet = b.asks(1, "get", 1, "k", null);
    int wrong = b.completes(1, "get", 1, "a", secondGet);
    BitSet shown = selection(new Timeline(b.build())).focusedOn(List.of(wrong));
    assertThat(List.of(first, asked, told, secondGet, wrong)).allMatch(shown::get);
  }

  @Test
  void eachRejectionOfAPeersOwnRequestIsShown() {
    TraceBuilder b = new TraceBuilder("T", "The same ballot again", 2);
    int cause = b.start(0, 0, "v");
    int heard = -1;
    for (boolean arrives : new boolean[] {false, true}) {
      int own = b.send(0, 0, new PrepareArgs(0, 3), cause);
      int other = b.send(0, 1, new PrepareArgs(0, 3), cause);
      heard = b.deliverReply(b.reply(b.deliver(own), new PrepareReply(false, 3, -1, null)));
      if (arrives) {
        b.deliverReply(b.reply(b.deliver(other), new PrepareReply(true, 3, -1, null)));
      } else {
        b.drop(other, TraceEvent.Why.LOSS);
        cause = b.after(500_000).timer(0, cause);
      }
    }
    Timeline run = new Timeline(b.build());
    assertThat(selection(run).forWholeRun().get(heard))
        .as("it seems to have a majority without that")
        .isTrue();
  }

  @Test
  void anAnnouncedDecisionIsAlsoShownAtItsSender() throws IOException {
    Timeline run = run("docs/gallery/17-all-crash.jsonl");
    int learned = 114;
    int decided = 108;
    assertThat(run.event(decided)).isInstanceOf(TraceEvent.Result.class);
    assertThat(selection(run).focusedOn(List.of(learned)).get(decided)).isTrue();
  }

  @Test
  void aStoreDiagramShowsDecisionsAndHidesTheirPaxosRounds() throws IOException {
    Timeline run = run("docs/gallery/16-stale-get.jsonl");
    BitSet folded = selection(run).forWholeRun();
    assertThat(folded.stream().mapToObj(run::phase))
        .contains(Phase.OTHER, Phase.DECIDE)
        .doesNotContain(Phase.PREPARE, Phase.ACCEPT);
    assertThat(selection(run.unfolded()).forWholeRun().stream().mapToObj(run::phase))
        .contains(Phase.PREPARE, Phase.ACCEPT);
  }

  @Test
  void aLectureThatDoesNotFitShowsOnlyTheDiscussedEvents() throws IOException {
    Timeline run = run("docs/gallery/05-duel.jsonl");
    EventSelection selection = selection(run);
    List<Integer> topic = List.of(35, 50);
    assertThat(selection.forLecture(topic, 50, 5))
        .isEqualTo(new BallotEvents(run).withVotes(selection.focusedOn(topic)));
    assertThat(selection.forLecture(topic, 50, 50).cardinality())
        .isGreaterThan(selection.focusedOn(topic).cardinality());
    assertThat(selection.forLecture(topic, 50, 50).length()).as("nothing later").isEqualTo(51);
  }
}
