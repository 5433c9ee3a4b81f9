package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.state.ObjectHistory;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.TimelineOperation;
import paxoslab.visualizer.sample.TraceBuilder;

/**
 * A diagram shows only what its trace shows, and all that its cards name. CI checks the galleries
 * and a sample of the seeded bugs; the nightly build checks all. {@code -Dlab.traces=FOLDER} checks
 * the traces in a folder instead of the galleries, and {@code -Dlab.bugs=raft/} the seeded bugs
 * whose names begin so.
 */
@Tag("slow")
class DiagramsMatchTracesTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final DrawingOptions FRAME = new DrawingOptions(1280, 560, Theme.DARK, 1);
  private static final DrawingOptions LARGE = new DrawingOptions(1600, 900, Theme.LIGHT, 1);
  private static final TextMeasure MEASURE = (text, font) -> text.length() * font.size() * 0.55;

  /** Bugs whose diagrams have been wrong. */
  private static final Set<String> SAMPLE =
      Set.of(
          "paxos/acceptor-refuses-after-own-done",
          "paxos/client-gives-up-after-minutes",
          "paxos/proposer-resends-without-waiting",
          "paxos/store-keys-known-by-hash",
          "paxos/store-proposes-above-max",
          "paxos/store-yields-to-who-began",
          "design/snapshot-lacks-results",
          "backup/server-knows-only-the-latest-number",
          "kv/client-stays-with-one-server",
          "kv/command-counts-twice",
          "paxos/disk-ballot-used-and-promised-again",
          "shards/master-repeats-a-change",
          "shards/takes-a-shard-again");

  static Stream<SeededBug> bugs() {
    String prefix = System.getProperty("lab.bugs");
    if (prefix != null) {
      return SeededBug.all().stream().filter(bug -> bug.toString().startsWith(prefix));
    }
    boolean all = Boolean.getBoolean("lab.nightly");
    return SeededBug.all().stream().filter(bug -> all || SAMPLE.contains(bug.toString()));
  }

  static List<Path> saved() throws IOException {
    String own = System.getProperty("lab.traces");
    List<Path> traces = new ArrayList<>();
    for (String folder : own == null ? List.of("docs/gallery", "labs") : List.of(own)) {
      try (Stream<Path> files = Files.walk(ROOT.resolve(folder))) {
        files.filter(file -> file.toString().endsWith(".jsonl")).sorted().forEach(traces::add);
      }
    }
    return traces;
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void theDiagramsOfASeededBugMatchItsTrace(SeededBug bug) {
    assertThat(problems(new Timeline(bug.run()))).as("%s", bug).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("saved")
  void theDiagramsOfASavedRunMatchItsTrace(Path file) throws IOException {
    Labs.tryLoad(TraceFile.header(file).lab(), ROOT);
    Timeline run = new Timeline(TraceFile.open(file).trace(), Notes.of(file));

    assertThat(problems(run)).as("%s", file).isEmpty();
  }

  @Test
  void anOperationThatBeganBeforeTheDiagramHasItsBar() {
    TraceBuilder b = TraceBuilder.store("T", "test", 1, 1);
    int asked = b.asks(1, "put", 0, "k", "v");
    int timer = b.after(50_000).timer(1, asked);
    b.finding("exception-escaped", timer, 1, "An exception escaped.", List.of(timer));

    assertThat(problems(new Timeline(b.build()))).isEmpty();
  }

  @Test
  void aSentenceAboutTheEndOfARunHasNoNumberAtAnEarlierEvent() {
    TraceBuilder b = new TraceBuilder("T", "test", 3);
    int start = b.start(0, 0, "x");
    b.after(50_000).timer(0, start);
    b.finding(
        "values-released",
        start,
        0,
        "p0's disk still holds values of 130,079 characters, although their instances are"
            + " forgotten, for example under the name state",
        List.of(start));
    Timeline run = new Timeline(b.build());

    assertThat(ProofPoint.listFor(run.trace().findings().getFirst(), run))
        .hasExactlyElementsOfTypes(ProofPoint.Numbered.class, ProofPoint.Reason.class);
  }

  @Test
  void withTwoViolationsAtOneEventTheOneThatFailedTheRunIsShown() {
    TraceBuilder b = new TraceBuilder("T", "test", 3);
    int start = b.start(0, 0, "x");
    b.finding("max-law", start, 0, "The violation.", List.of(start));
    Trace trace = b.build();
    Finding failure = trace.findings().getFirst();
    Finding warning =
        new Finding(
            ViolatedRule.withId("ballot-fresh"),
            Severity.ADVICE,
            start,
            0,
            "A warning.",
            List.of(start),
            null);
    Timeline run =
        new Timeline(
            new Trace(trace.header(), List.of(), trace.events(), List.of(warning, failure)));

    assertThat(Evidence.violationToShow(run, start)).hasValue(failure);
  }

  /** What is wrong in the proof, in the whole run at some events, and at each stop of a lecture. */
  static List<String> problems(Timeline run) {
    List<String> problems = new ArrayList<>();
    if (run.size() == 0) {
      return problems;
    }
    Views views = new Views(run, new TraceFacts(run.trace()), new Diagram(run, MEASURE), problems);
    Findings.mainViolation(run.trace())
        .ifPresent(finding ->
            views.check(
                "proof",
                run.eventOf(finding),
                Content.Run.PROOF,
                ProofPoint.listFor(finding, run)));
    int end = Findings.mainViolation(run.trace()).map(run::eventOf).orElse(run.size() - 1);
    for (int present : new int[] {end / 2, end}) {
      views.check("whole run", present, Content.Run.WHOLE, List.of());
    }
    views.check("export", end, Content.Run.PROOF, List.of());
    // A report's command opens the violating event, which may lie long before a missed deadline.
    Findings.mainViolation(run.trace())
        .filter(finding -> run.has(finding.at()))
        .ifPresent(finding ->
            views.check(
                "large export",
                finding.at(),
                Content.Run.PROOF,
                ProofPoint.listFor(finding, run),
                LARGE));
    views.checkState(end);
    views.checkObject();
    views.checkMoves();
    LectureStops stops = LectureStops.of(run);
    stops
        .notes()
        .forEach((index, note) ->
            views.check(
                "lecture",
                LectureStops.lastShownIndex(note, index, false, run),
                Content.Lecture.at(note, false, stops, run),
                List.of()));
    return problems;
  }

  private record Views(Timeline run, TraceFacts facts, Diagram diagram, List<String> problems) {
    /** A log that is said to be written is on the disk, and a term is its server's own. */
    void checkState(int present) {
      ServerTable table = ServerTable.of(run);
      for (int lane : run.peerLanes()) {
        List<String> drawn =
            table.log().at(present, lane).stream()
                .skip(table.log().snapshotLength(present, lane))
                .map(entry -> entry.value().toString())
                .toList();
        if (table.isLogFromDisk(lane) && !drawn.equals(facts.savedLog(lane, present))) {
          problems.add("log: %s has not written %s".formatted(run.laneName(lane), drawn));
        }
        int term = Roles.of(run).at(present, lane).epoch();
        if (term >= 0 && !facts.confirms(lane, term)) {
          problems.add("term: %s never sends or writes %d".formatted(run.laneName(lane), term));
        }
      }
    }

    /** Unless it shows a repetition, an object's row doesn't take a wrong result for its value. */
    void checkObject() {
      ObjectHistory object = ObjectHistory.of(run);
      for (ObjectHistory.Version held : object.values()) {
        TimelineOperation by = held.writer();
        if (object.repeatedWrite().isEmpty()
            && by != null
            && by.isWrong(run)
            && held.value().equals(ObjectHistory.resultText(run, by))) {
          problems.add("object: the wrong result %s is drawn as right".formatted(held.value()));
        }
      }
    }

    /** Each move has its own request: a duplicate of an earlier one moves nothing. */
    void checkMoves() {
      Set<Object> requests = new HashSet<>();
      for (var move : ShardHistory.of(run).map(ShardHistory::moves).orElse(List.of())) {
        if (move.arrives() < run.size()
            && !requests.add(run.matter().requestMessage(move.arrives()))) {
          problems.add("move: '%s' is drawn again for a duplicate".formatted(move.caption()));
        }
      }
    }

    void check(String view, int present, Content filter, List<ProofPoint> cards) {
      check(view, present, filter, cards, FRAME);
    }

    void check(
        String view, int present, Content filter, List<ProofPoint> cards, DrawingOptions frame) {
      DiagramLayout layout = diagram.layOut(frame, present, filter);
      DiagramAudit audit =
          new DiagramAudit(
              run, facts, layout, frame.theme(), present, filter instanceof Content.Lecture);
      audit.ofMarks();
      Stream.of(
              audit.ofCards(cards),
              new MessageAudit(run, facts, layout).problems(cards),
              new MarginAudit(run, layout, frame.theme(), present).problems())
          .flatMap(Set::stream)
          .forEach(problem -> problems.add("%s at event %d: %s".formatted(view, present, problem)));
    }
  }
}
