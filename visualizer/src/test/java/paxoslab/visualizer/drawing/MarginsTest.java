package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.SeqArgs;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.rules.HostRules;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.trace.Facts;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.TermColours;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.DiagramSizes;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.sample.TraceBuilder;
import paxoslab.wire.Value;

/** The ruler, table and legend agree with the lanes, in runs that the galleries lack. */
class MarginsTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final DrawingOptions FRAME = DrawingOptions.of(1280, 720, Theme.LIGHT);

  private static Diagram diagram(Timeline run) {
    return new Diagram(run, (text, font) -> text.length() * font.size() * 0.5);
  }

  private static Mark.Words word(Drawing drawing, String text) {
    List<Mark.Words> words = drawing.marks(Mark.Words.class);
    return words.stream().filter(word -> word.text().equals(text)).findFirst().orElseThrow();
  }

  @Test
  void aPeerThatHasForgottenOrLostItsPromiseHasNoDashes() {
    TraceBuilder b = new TraceBuilder("T", "test", 3);
    int start = b.start(0, 0, "x");
    for (int peer : new int[] {1, 2}) {
      int asked = b.deliver(b.send(0, peer, new PrepareArgs(0, 3), start));
      b.deliverReply(b.reply(asked, new PrepareReply(true, 3, -1, null)));
    }
    b.forgotten(1, 0);
    b.kill(2);
    b.restart(2, false);

    assertThat(DiagramsMatchTracesTest.problems(new Timeline(b.build()))).isEmpty();
  }

  @Test
  void aRecordIsNamedAsInTheSource() {
    TraceBuilder b = TraceBuilder.store("T", "test", 1, 1);
    b.proposes(0, 0, new Value.Struct("KvServer$Batch", List.of()), TraceEvent.NONE);

    assertThat(LabPictureTest.texts(diagram(new Timeline(b.build())).draw(FRAME, 0)))
        .contains("#0 start Batch[]");
  }

  @Test
  void theLegendExplainsInstanceNumbersIfRequestsAreNumberedToo() {
    TraceBuilder b = TraceBuilder.store("T", "test", 1, 1);
    b.proposes(0, 0, new Value.Text("x"), TraceEvent.NONE);

    assertThat(LabPictureTest.texts(diagram(new Timeline(b.build())).draw(FRAME, 0)))
        .anyMatch(text -> text.startsWith("#0 "))
        .anyMatch(text -> text.startsWith("# ") && text.contains("instance"));
  }

  @Test
  void aTickIsAsExactAsTheClock() {
    TraceBuilder b = new TraceBuilder("T", "test", 1);
    b.start(0, 0, "x");
    int last = b.after(4_983_000).start(0, 1, "y");

    assertThat(LabPictureTest.texts(diagram(new Timeline(b.build())).draw(FRAME, last)))
        .contains("4.983 s")
        .doesNotContain("5 s");
  }

  @Test
  void aRulerOfAShortTimeKeepsTheDigitsThatTellItsEventsApart() {
    TraceBuilder b = new TraceBuilder("T", "test", 1);
    b.after(3_534_000).start(0, 0, "x");
    int last = b.after(1_000).start(0, 1, "y");

    assertThat(LabPictureTest.texts(diagram(new Timeline(b.build())).draw(FRAME, last)))
        .contains("3.534 s", "3.535 s");
  }

  @Test
  void onlyATruncatedTraceIsLabelledAsTruncated() {
    assertThat(cardsAfterLogging(200_001)).anyMatch(card -> card.contains("full after 2 "));
    assertThat(cardsAfterLogging(10)).noneMatch(card -> card.contains("full after"));
  }

  private static List<String> cardsAfterLogging(int letters) {
    TraceBuilder b = new TraceBuilder("T", "test", 1);
    int log = b.log(0, "x".repeat(letters), b.start(0, 0, "x"));
    b.finding(HostRules.RUN_LIMITS.id(), log, 0, "The run is too large.", List.of());
    Timeline run = new Timeline(b.build());
    return ProofPoint.listFor(run.trace().findings().getFirst(), run).stream()
        .map(ProofPoint::caption)
        .toList();
  }

  @Test
  void aDiskIncludesTheStepsLaterWritesOnlyAtAViolation() throws IOException {
    Trace trace = TraceFile.open(ROOT.resolve("docs/gallery/17-all-crash.jsonl")).trace();
    Timeline whole = new Timeline(trace);
    int write = whole.where(TraceEvent.Disk.class::isInstance).nextSetBit(0);
    int cause = whole.event(write - 1).id();
    assertThat(whole.event(write).cause()).isEqualTo(cause);
    Finding found =
        new Finding(
            ViolatedRule.withId("max-law"),
            Severity.HARD,
            cause,
            0,
            "Wrong.",
            List.of(cause),
            null);
    Diagram diagram =
        diagram(new Timeline(new Trace(trace.header(), List.of(), trace.events(), List.of(found))));

    assertThat(LabPictureTest.texts(diagram(whole).draw(FRAME, write - 1)))
        .doesNotContain("writing");
    assertThat(LabPictureTest.texts(diagram.drawLanes(FRAME, write - 1, Content.Run.WHOLE)))
        .contains("writing", "table after event " + whole.event(write + 1).id());
  }

  @Test
  void ifMinMissesADeadlineTheTableShowsTheFinalState() {
    TraceBuilder b = new TraceBuilder("T", "test", 2);
    b.start(0, 0, "x");
    int done = b.done(0, 7);
    int heard = b.after(1_000).deliver(b.send(1, 0, new SeqArgs(1, 7), b.done(1, 7)));
    b.after(1_000).number(0, "min", 5);
    b.number(1, "min", 0);
    Finding late =
        Finding.of(Rules.MIN_PROGRESS, "Too low.")
            .at(heard, 0)
            .shownBy(List.of(done, heard), null)
            .with(Facts.NONE.withWaited(10_000_000));
    Trace trace = b.build();
    Timeline run =
        new Timeline(new Trace(trace.header(), List.of(), trace.events(), List.of(late)));

    assertThat(LabPictureTest.texts(diagram(run).draw(FRAME, heard)))
        .contains("5", "no done from p0", "table at the end of the trace");
  }

  @Test
  void theTableIgnoresAnInstanceThatWasOnlyQueried() {
    TraceBuilder b = new TraceBuilder("T", "test", 2);
    int start = b.start(0, 3, "x");
    b.pending(1, 9, TraceEvent.NONE);
    int timer = b.after(1_000).timer(0, start);

    assertThat(LabPictureTest.texts(diagram(new Timeline(b.build())).draw(FRAME, timer)))
        .contains("instance 3")
        .doesNotContain("instance 9");
  }

  @Test
  void fiveBallotsInARowHaveFiveColoursAndTermsKeepTheirs() {
    List<Integer> ballots = List.of(115, 120, 125, 126, 131);
    TermColours skipping = new TermColours(new TreeSet<>(ballots));
    List<Integer> terms = List.of(1, 2, 3, 4, 5, 6, 7);
    TermColours counting = new TermColours(new TreeSet<>(terms));

    assertThat(ballots).map(n -> skipping.ink(n, Theme.LIGHT)).doesNotHaveDuplicates();
    assertThat(terms).allMatch(n -> counting.ink(n, Theme.LIGHT) == Theme.LIGHT.term(n));
  }

  @Test
  void theLastEventHasItsTimeAlsoNearTheRightEdge() {
    TraceBuilder b = new TraceBuilder("T", "test", 2);
    int last = -1;
    for (int i = 1; i <= 20; i++) {
      last = b.after(i < 20 ? 0 : 1_000).start(i % 2, i, "x");
    }
    Timeline run = new Timeline(b.build());
    Diagram wide = new Diagram(run, (text, font) -> text.length() * font.size() * 1.2);

    assertThat(wide.drawLanes(FRAME, last, Content.Run.PROOF).marks(Mark.Words.class))
        .extracting(Mark.Words::text)
        .contains("1 ms");
  }

  @Test
  void aPartitionBeginsAtTheTickOfItsTime() {
    TraceBuilder b = new TraceBuilder("T", "test", 2);
    b.after(5_000).partition("0 | 1");
    int start = b.start(0, 0, "x");
    int lost = b.drop(b.send(0, 1, new PrepareArgs(0, 2), start), TraceEvent.Why.PARTITION);

    DiagramLayout layout = diagram(new Timeline(b.build())).layOut(FRAME, lost, Content.Run.PROOF);

    assertThat(layout.drawing().marks(Mark.Box.class))
        .filteredOn(
            box -> box.ink() == Theme.LIGHT.faint(Theme.LIGHT.text(), 0.08) && box.height() > 50)
        .hasSize(2)
        .allMatch(shade -> Math.abs(shade.x() - layout.x(start)) <= 2 * DiagramSizes.DISC_RADIUS);
  }

  /** The prepare reaches s0 and s2 at one time, and the proof has only the one to s0. */
  @Test
  void ribbonsThatBeginAtOneTimeBeginAtOneTick() throws IOException {
    Labs.tryLoad("multipaxos", ROOT);
    Path file = ROOT.resolve("visualizer/src/test/resources/first-ballot.jsonl");
    Timeline run = new Timeline(TraceFile.open(file).trace());

    DiagramLayout layout = diagram(run).layOut(FRAME, run.size() - 1, Content.Run.PROOF);

    assertThat(layout.routes()).noneMatch(r -> r.arrow().to() == 2 && r.arrow().isHeard());
    assertThat(ribbon(layout, 2).x()).isEqualTo(ribbon(layout, 0).x());
  }

  private static Mark.Box ribbon(DiagramLayout layout, int lane) {
    return layout.drawing().marks(Mark.Box.class).stream()
        .filter(box -> box.height() == layout.view().ribbon())
        .filter(box -> Math.abs(box.y() + box.height() / 2 - layout.view().y(lane)) < 1)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void theObjectsNameOverlapsNoLaneHeader() throws IOException {
    Labs.tryLoad("backup", ROOT);
    Path file = ROOT.resolve("labs/backup/gallery/split-brain.jsonl");
    Timeline run = new Timeline(TraceFile.open(file).trace(), Notes.of(file));
    LectureStops stops = LectureStops.of(run);

    Drawing drawing =
        new LectureDiagrams(diagram(run), run, stops)
            .draw(FRAME.scaled(1.2), stops.notes().lastKey());

    Mark.Words name = word(drawing, "ada should be");
    assertThat(drawing.marks(Mark.Words.class))
        .filteredOn(other -> other.left().x() == name.left().x())
        .filteredOn(
            other -> Math.abs(other.left().y() - name.left().y()) < 1.2 * name.font().size())
        .containsExactly(name);
  }
}
