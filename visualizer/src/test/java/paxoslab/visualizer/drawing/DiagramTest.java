package paxoslab.visualizer.drawing;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.api.PrepareArgs;
import paxoslab.config.ProjectRoot;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.VoteBox;
import paxoslab.visualizer.drawing.layout.WhatIfColumns;
import paxoslab.visualizer.drawing.layout.WhatIfLayout;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.selection.EventSelection;
import paxoslab.visualizer.sample.LongSample;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.sample.TraceBuilder;

@Tag("slow")
class DiagramTest {
  private static final TextMeasure MEASURE =
      (text, font) -> text.length() * font.size() * (font.bold() ? 0.68 : 0.6);
  private static final int FINDING = 20;

  /** In a picture of 1080 pixels what is below this is the legend. */
  private static final int LEGEND = 1000;

  private static Drawing draw(Trace trace, int index) {
    return new Diagram(new Timeline(trace), MEASURE)
        .draw(new DrawingOptions(1920, 1080, Theme.DARK, 1), index);
  }

  private static List<String> texts(Drawing drawing) {
    return drawing.marks(Mark.Words.class).stream().map(Mark.Words::text).toList();
  }

  static Stream<Arguments> pictures() {
    return Stream.of(Samples.healthy(), Samples.brokenPromise(), Samples.busy())
        .flatMap(trace ->
            Stream.of(
                    DrawingOptions.of(1280, 720, Theme.DARK),
                    DrawingOptions.of(1280, 720, Theme.LIGHT),
                    DrawingOptions.of(1920, 1080, Theme.LIGHT),
                    DrawingOptions.of(1920, 1080, Theme.DARK))
                .map(frame -> Arguments.of(trace, frame)));
  }

  @Test
  void aNarrowPictureHasEveryStepInsteadOfTheTable() throws IOException {
    Timeline timeline = new Timeline(gallery("04-why-the-highest"));
    int broken = timeline.eventOf(timeline.trace().failure().orElseThrow());
    DrawingOptions frame = new DrawingOptions(530, 380, Theme.DARK, 1);
    assertThat(texts(new Diagram(timeline, MEASURE).drawLanes(frame, broken, Content.Run.PROOF)))
        .contains("1", "2", "p0")
        .doesNotContain("promised");
  }

  @Test
  void aLostVoteIsNoLongerShownAndTheDiskSaysWhatIsLeft() throws IOException {
    Timeline timeline = new Timeline(gallery("18-early-reply"));
    Diagram narrow = new Diagram(timeline, (text, font) -> text.length() * font.size() * 0.45);
    DrawingOptions frame = new DrawingOptions(1920, 1080, Theme.DARK, 1);
    List<String> answered = texts(narrow.drawLanes(frame, 42, Content.Run.WHOLE));
    assertThat(answered).filteredOn("first"::equals).as("p0 and p1").hasSize(2);
    assertThat(answered).contains("writing", "promised 3, accepted 3 \"first\"");
    List<String> back = texts(narrow.drawLanes(frame, 57, Content.Run.WHOLE));
    assertThat(back).filteredOn("first"::equals).as("p0 alone").hasSize(1);
    assertThat(back).contains("disk", "promised 3, nothing accepted").doesNotContain("writing");
    assertThat(texts(draw(Samples.healthy(), 5))).doesNotContain("disk");
    DrawingOptions low = new DrawingOptions(1920, 200, Theme.DARK, 1);
    assertThat(texts(narrow.drawLanes(low, 57, Content.Run.WHOLE)))
        .as("no room")
        .contains("p1")
        .doesNotContain("disk");
  }

  @Test
  void onlyTheMessagesOfTheEvidenceHaveArrows() throws IOException {
    Timeline run = new Timeline(gallery("03-why-promises"));
    Content answer = new Content.Excerpt(Origins.withCauses(run, List.of(30, 42, 55, 62)));
    DiagramLayout slide =
        new Diagram(run, MEASURE)
            .layOutSlide(new DrawingOptions(1920, 800, Theme.DARK, 1), 62, answer, false, null);
    assertThat(slide.routes())
        .isNotEmpty()
        .allMatch(route -> run.matter().ballot(route.arrow().start()) == 4);
  }

  private static double height(Drawing drawing, String text) {
    return drawing.marks(Mark.Words.class).stream()
        .filter(words -> words.text().equals(text))
        .mapToDouble(words -> words.left().y())
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aPeerThatIsBackHasItsDiskIfThereIsSomethingOnIt() throws IOException {
    assertThat(texts(draw(gallery("17-all-crash"), 60)))
        .containsSequence("p1", "A", "?", "3", "ballot", "first", "disk");
    TraceBuilder builder = new TraceBuilder("T", "test", 3);
    builder.kill(1);
    int back = builder.restart(1, false);
    assertThat(texts(draw(builder.build(), back))).contains("restarts, empty disk");
  }

  @Test
  void aTimeoutNamesWhoDidNotReply() throws IOException {
    assertThat(texts(draw(gallery("16-stale-get"), 76)))
        .contains("c1: no reply from s0")
        .doesNotContain("no reply");
  }

  private static Trace gallery(String name) throws IOException {
    Path file = ProjectRoot.ofProcess().resolve("docs/gallery/" + name + ".jsonl");
    return TraceFile.open(file).trace();
  }

  @Test
  void aDimmedMessageIsFainterAndHasNoLabel() {
    Diagram diagram = new Diagram(new Timeline(Samples.brokenPromise()), MEASURE);
    DrawingOptions frame = new DrawingOptions(1920, 1080, Theme.DARK, 1);
    BitSet only = new BitSet();
    only.set(FINDING);
    Drawing all = diagram.draw(frame, FINDING);
    Drawing dimmed = diagram.layOut(frame, FINDING, Content.Run.PROOF, only).drawing();
    int full = Theme.DARK.phase(Phase.PREPARE);
    assertThat(arrows(all)).anyMatch(path -> path.ink() == full);
    assertThat(arrows(dimmed)).noneMatch(path -> path.ink() == full);
    assertThat(texts(all)).contains("prepare 5");
    assertThat(texts(dimmed)).doesNotContain("prepare 5");
  }

  @Test
  void inNarrowStepsHeadsOfMessagesPointForwardToo() {
    Diagram diagram = new Diagram(new Timeline(LongSample.of(1_000)), MEASURE);
    DrawingOptions frame = new DrawingOptions(1000, 500, Theme.DARK, 1);
    for (double zoom : new double[] {1, 0.5, 0.3}) {
      List<Mark.Area> heads =
          diagram
              .drawLanes(frame.zoomed(zoom), 300, Content.Run.PROOF)
              .marks(Mark.Area.class)
              .stream()
              .filter(area -> area.points().size() == 3 && area.ink() != Theme.DARK.violation())
              .toList();
      assertThat(heads)
          .as("zoom %s", zoom)
          .isNotEmpty()
          .allSatisfy(head -> {
            double back = (head.points().get(0).x() + head.points().get(2).x()) / 2;
            assertThat(head.points().get(1).x()).isGreaterThan(back);
          });
    }
  }

  @Test
  void aRunWithoutEventsCanBeShownWhereSomebodyChoosesHowItGoesOn() {
    Finding finding =
        new Finding(
            ViolatedRule.withId("x"), Severity.HARD, -1, 1, "No peer starts.", List.of(), null);
    Header header = Samples.healthy().header();
    Timeline run = new Timeline(new Trace(header, List.of(), List.of(), List.of(finding)));
    DrawingOptions frame = new DrawingOptions(800, 400, Theme.DARK, 1);
    WhatIfLayout.Choice choice = new WhatIfLayout.Choice(false, true, List.of());
    WhatIfLayout strip =
        new WhatIfLayout(
            new WhatIfColumns(run, new BitSet(), Set.of(), choice).axis(), 0, -1, choice);
    Drawing drawing =
        new Diagram(run, MEASURE)
            .drawLanes(frame, 0, new Content.WhatIf(new BitSet(), null, strip));
    assertThat(texts(drawing)).contains("p0", "p1", "p2");
    assertThat(new Diagram(run, MEASURE).drawSmall(frame).marks(Mark.Line.class)).hasSize(3);
  }

  @Test
  void aValueIsDrawnInOneLineOfWholeCharacters() {
    TraceBuilder builder = new TraceBuilder("T", "test", 3);
    int start = builder.start(0, 0, "a\n" + "\ud83d\ude00".repeat(30));
    assertThat(texts(draw(builder.build(), start)))
        .anyMatch(text -> text.startsWith("\"a\\n\ud83d\ude00"))
        .allMatch(text -> text.codePoints().noneMatch(Character::isISOControl))
        .allMatch(
            text -> text.codePoints().noneMatch(c -> Character.getType(c) == Character.SURROGATE));
  }

  @Test
  void peersThatDidNotReplyAreNamedInTheirOrder() {
    TraceBuilder builder = new TraceBuilder("T", "test", 11);
    int start = builder.start(0, 0, "v");
    int second = builder.send(0, 2, new PrepareArgs(0, 3), start);
    int last = builder.send(0, 10, new PrepareArgs(0, 3), start);
    builder.after(500_000).timeout(second);
    int waited = builder.timeout(last);
    assertThat(texts(draw(builder.build(), waited))).contains("no reply from p2, p10");
  }

  @Test
  void theEventNearAPointIsFoundAndNoneWhereNothingIs() {
    Diagram diagram = new Diagram(new Timeline(Samples.brokenPromise()), MEASURE);
    DrawingOptions frame = new DrawingOptions(1920, 1080, Theme.DARK, 1);
    // The place comes from what is drawn: the violation's red number hangs below its vote's box.
    Drawing drawing = diagram.drawLanes(frame, FINDING, Content.Run.PROOF);
    Point number =
        drawing.marks(Mark.Disc.class).stream()
            .filter(disc -> disc.ink() == Theme.DARK.violation())
            .findFirst()
            .orElseThrow()
            .centre();
    Mark.Line lane =
        drawing.marks(Mark.Line.class).stream()
            .filter(line -> line.ink() == Theme.DARK.lane())
            .min(Comparator.comparingDouble(line -> Math.abs(line.from().y() - number.y())))
            .orElseThrow();
    double x = number.x();
    double y = lane.from().y();
    assertThat(diagram.layOut(frame, FINDING, Content.Run.PROOF).eventAt(x + 3, y - 4))
        .hasValue(FINDING);
    assertThat(diagram.layOut(frame, FINDING, Content.Run.PROOF).eventAt(5, 5)).isEmpty();
  }

  @Test
  void whatOneStepSaysToSeveralPeersIsWrittenOnce() {
    List<String> texts = texts(draw(Samples.healthy(), 3));
    assertThat(texts).filteredOn("prepare 3"::equals).hasSize(1);
  }

  @Test
  void aQuestionShowsNeitherWhatComesNorWhatBreaks() {
    Diagram diagram = new Diagram(new Timeline(Samples.brokenPromise()), MEASURE);
    DrawingOptions frame = DrawingOptions.of(1920, 1080, Theme.DARK);
    Content content =
        asking(EventSelection.of(new Timeline(Samples.brokenPromise())).forWholeRun());
    Slide question = Slide.of("What comes next?");
    Drawing asked = diagram.draw(frame, FINDING - 1, content, question, List.of(question));
    Drawing open = diagram.draw(frame, FINDING - 1);
    assertThat(diagram.layOut(frame, FINDING - 1, content).boxes().keySet())
        .isNotEmpty()
        .allMatch(vote -> vote.index() < FINDING);
    assertThat(diagram.layOut(frame, FINDING - 1, Content.Run.PROOF).boxes().keySet())
        .anyMatch(vote -> vote.index() == FINDING);
    assertThat(asked.marks(Mark.Area.class))
        .filteredOn(area -> area.ink() == Theme.DARK.violation())
        .isEmpty();
    assertThat(open.marks(Mark.Area.class))
        .filteredOn(area -> area.ink() == Theme.DARK.violation())
        .as("where a rule will break")
        .hasSize(1);
    assertThat(texts(diagram.draw(frame, FINDING, content, question, List.of(question))))
        .noneMatch(t -> t.contains("promised b"));
  }

  @ParameterizedTest
  @MethodSource("pictures")
  void noTextCoversAnotherAndAllCanBeRead(Trace trace, DrawingOptions frame) {
    Timeline timeline = new Timeline(trace);
    Diagram diagram = new Diagram(timeline, MEASURE);
    for (int i = 0; i < timeline.size(); i += 5) {
      Drawing drawing = diagram.draw(frame, i);
      List<Mark.Words> words = drawing.marks(Mark.Words.class);
      assertThat(words).allMatch(w -> w.font().size() >= 14);
      for (int a = 0; a < words.size(); a++) {
        Box box = box(words.get(a));
        assertThat(box.right()).as(words.get(a).text()).isLessThanOrEqualTo(frame.width());
        assertThat(box.bottom()).as(words.get(a).text()).isLessThanOrEqualTo(frame.height());
        for (int b = 0; b < a; b++) {
          assertThat(box.overlaps(box(words.get(b))))
              .as("at %d: %s over %s", i, words.get(a), words.get(b))
              .isFalse();
        }
      }
    }
  }

  private static Box box(Mark.Words words) {
    double size = words.font().size();
    double width = MEASURE.width(words.text(), words.font());
    return new Box(words.left().x(), words.left().y() - size * 0.7, width, size * 0.7);
  }

  @Test
  void aRequestIsHeavyAndAReplyLight() {
    Drawing drawing = draw(Samples.healthy(), 3);
    // p0 proposes from the top lane, so its requests go down and the replies come up.
    double between = (height(drawing, "p1") - height(drawing, "p0")) / 2;
    List<Double> requests = new ArrayList<>();
    List<Double> replies = new ArrayList<>();
    for (Mark.Path path : drawing.marks(Mark.Path.class)) {
      if (path.ink() != Theme.DARK.phase(Phase.PREPARE)) {
        continue;
      }
      double descent = path.points().get(path.points().size() - 1).y() - path.points().get(0).y();
      if (descent > between) {
        requests.add(path.width());
      } else if (descent < -between) {
        replies.add(path.width());
      }
    }

    assertThat(requests).as("to p1 and p2").hasSize(2);
    assertThat(replies).hasSize(2);
    assertThat(Collections.min(requests)).isGreaterThan(Collections.max(replies));
  }

  @Test
  void aReplyThatItsProposerMissedEndsInACross() throws IOException {
    Drawing missed = draw(gallery("06-lost-reply"), 76);

    assertThat(missed.marks(Mark.Cross.class))
        .filteredOn(cross -> cross.centre().y() < LEGEND)
        .hasSize(2);
  }

  @Test
  void aLongWaitIsToldAndAShortOneIsNot() throws IOException {
    assertThat(texts(draw(gallery("05-duel"), 92))).contains("p0 waits 162 ms");
    assertThat(texts(draw(gallery("08-late-accept"), 71))).contains("14 ms later");
    assertThat(texts(draw(gallery("01-one-proposer"), 51))).noneMatch(t -> t.endsWith("s later"));
  }

  @Test
  void whatNeverCameIsMissedAtTheEndOfItsRun() {
    TraceBuilder b = new TraceBuilder("A03", "Both are needed", 2);
    int start = b.start(0, 0, "alone");
    int sent = b.send(0, 1, new PrepareArgs(0, 2), start);
    b.after(1_000).start(1, 1, "both");
    String late = "instance 0 is still undecided after 30 s of virtual time: p0 sent prepare 2";
    b.finding("decides-after-heal", sent, 0, late, List.of(sent));
    Trace run = Samples.adapted(b.build());
    Timeline timeline = new Timeline(run);
    assertThat(timeline.eventOf(run.findings().get(0))).isEqualTo(run.events().size() - 1);
    assertThat(texts(draw(run, run.events().size() - 1)))
        .contains("the test still waits after 30 s");
  }

  @Test
  void aPartitionThatHasHealedIsOnlyABand() throws IOException {
    assertThat(texts(draw(gallery("07-partition"), 90)))
        .contains("an earlier partition")
        .doesNotContain("A", "B");
  }

  @Test
  void aPartitionThatBeginsDuringAPauseBeginsAtItsBreak() {
    TraceBuilder b = new TraceBuilder("A03", "Both are needed", 4);
    b.start(0, 0, "a");
    b.after(1_000).start(1, 1, "b");
    b.after(2_000_000).partition("0 1 | 2 3");
    b.after(500_000).start(2, 2, "c");
    b.after(1_000).start(3, 3, "d");
    Trace run = b.build();
    Drawing drawing = draw(run, run.events().size() - 1);

    List<Mark.Line> lines = drawing.marks(Mark.Line.class);
    Mark.Line sign =
        lines.stream()
            .filter(line -> line.from().x() < line.to().x() && line.from().y() > line.to().y())
            .findFirst()
            .orElseThrow();
    assertThat(drawing.marks(Mark.Box.class))
        .filteredOn(
            box -> box.ink() == Theme.DARK.faint(Theme.DARK.text(), 0.08) && box.height() > 100)
        .isNotEmpty()
        .allSatisfy(shade -> assertThat(shade.x()).isGreaterThan(sign.from().x()));
  }

  @Test
  void thePromiseThatDecidesTheNextValueSaysSo() throws IOException {
    assertThat(String.join(" ", texts(draw(gallery("02-adoption"), 55))))
        .contains("p1 has \"first\"");
  }

  @Test
  void whatWentWrongStandsInTheHeadlineAboveTheStepsThatProveIt() {
    Drawing drawing = draw(Samples.brokenPromise(), FINDING);
    assertThat(texts(drawing))
        .containsSubsequence(
            "p1 broke its promise", "1", "p1 promised ballot 5", "2", "p1 then accepted ballot 3")
        .as("the boxes say that")
        .doesNotContain("promises 5", "accepts 3");
    assertThat(drawing.marks(Mark.Disc.class))
        .filteredOn(disc -> disc.ink() == Theme.DARK.violation())
        .as("the violating step, above the picture and on the lane")
        .hasSize(2);
  }

  @Test
  void inASmallPictureTheWholeProofFits() {
    DrawingOptions frame = DrawingOptions.of(760, 720, Theme.DARK);
    Diagram diagram = new Diagram(new Timeline(Samples.brokenPromise()), MEASURE);
    List<Mark.Words> headline =
        diagram.draw(frame, FINDING).marks(Mark.Words.class).stream()
            .filter(words -> words.left().y() < 185)
            .toList();
    assertThat(headline)
        .allSatisfy(words ->
            assertThat(words.left().x() + MEASURE.width(words.text(), words.font()))
                .as(words.text())
                .isLessThanOrEqualTo(frame.width()));
    assertThat(headline.stream().map(Mark.Words::text).collect(joining()))
        .contains("p1 broke its promise", "promised ballot 5", "accepted ballot 3");
  }

  @Test
  void onANarrowPageTimeRunsDownAndEachPeersStateStandsAtItsFoot() {
    Diagram diagram = new Diagram(new Timeline(Samples.brokenPromise()), MEASURE);
    Drawing drawing =
        diagram.drawColumns(
            new DrawingOptions(358, 560, Theme.DARK, 1), FINDING, Content.Run.PROOF);
    assertThat(texts(drawing))
        .contains("p0", "p2", "promised", "1", "2")
        .containsSequence("p1", "5", "3", "ballot", "a");
    List<Mark.Disc> marks =
        drawing.marks(Mark.Disc.class).stream()
            .filter(disc -> disc.radius() == VoteBox.HEIGHT / 2)
            .toList();
    assertThat(marks).hasSize(2);
    assertThat(marks.get(0).centre().y()).isLessThan(marks.get(1).centre().y());
  }

  @Test
  void inNarrowColumnsARowOfNumbersSaysWhatTheyAre() {
    Diagram diagram = new Diagram(new Timeline(Samples.brokenPromise()), MEASURE);
    List<String> narrow =
        texts(
            diagram.drawColumns(
                new DrawingOptions(240, 560, Theme.DARK, 1), FINDING, Content.Run.PROOF));
    assertThat(narrow).contains("promised", "value", "5").doesNotContain("promised 5");
  }

  @Test
  void aClassSeesOnlyTheEventsThatMatter() {
    Timeline run = new Timeline(Samples.brokenPromise());
    Diagram diagram = new Diagram(run, MEASURE);
    DrawingOptions frame = new DrawingOptions(1920, 680, Theme.DARK, 2.25);
    Content all = asking(EventSelection.of(run).forWholeRun());
    Content few = asking(Origins.withCauses(run, List.of(FINDING - 1)));
    Drawing drawing = diagram.layOutSlide(frame, FINDING - 1, few, false, null).drawing();
    assertThat(texts(drawing)).contains("?");
    assertThat(drawing.marks(Mark.Path.class))
        .isNotEmpty()
        .hasSizeLessThan(
            diagram
                .layOutSlide(frame, FINDING - 1, all, false, null)
                .drawing()
                .marks(Mark.Path.class)
                .size());
  }

  @Test
  void whatWentWrongIsToldFromTheFirstEventOn() {
    assertThat(texts(draw(Samples.brokenPromise(), 0))).contains("p1 promised ballot 5");
  }

  @Test
  void aCutNamesWhoIsCutOff() {
    Timeline run = new Timeline(Samples.brokenPromise());
    int cut = run.cuts().getFirst().start();
    DrawingOptions frame = DrawingOptions.of(1920, 1080, Theme.DARK);
    assertThat(texts(new Diagram(run, MEASURE).drawLanes(frame, cut, Content.Run.WHOLE)))
        .contains("p0 is cut off");
  }

  @Test
  void theViewOfAllEventsHasEachAcceptorsState() {
    Diagram diagram = new Diagram(new Timeline(Samples.brokenPromise()), MEASURE);
    assertThat(
            texts(
                diagram.drawLanes(
                    DrawingOptions.of(1920, 1080, Theme.DARK), FINDING, Content.Run.WHOLE)))
        .contains("promised", "value")
        .containsSequence("p1", "5", "3", "ballot", "a");
  }

  @Test
  void theFutureIsFaint() {
    int accept = Theme.DARK.phase(Phase.ACCEPT);
    assertThat(arrows(draw(Samples.healthy(), 3)))
        .noneMatch(p -> p.ink() == accept)
        .anyMatch(p -> p.ink() == Theme.DARK.faint(accept, 0.35));
  }

  @Test
  void anEmptyRunIsDrawn() {
    Drawing drawing = draw(new TraceBuilder("T", "nothing", 3).build(), 0);
    assertThat(texts(drawing)).contains("p0", "p2", "This trace holds no events");
  }

  @Test
  void aRunTooLongForThePictureIsShownAroundThePlayhead() {
    TraceBuilder builder = new TraceBuilder("T", "long", 3);
    for (int i = 0; i < 500; i++) {
      builder.after(1000).start(0, i, "v");
    }
    assertThat(texts(draw(builder.build(), 250)))
        .anyMatch(t -> t.matches("2(4[7-9]|5[0-3]) ms"))
        .noneMatch(t -> t.equals("1 ms"));
  }

  private static Content asking(BitSet events) {
    return new Content.Lecture(events, Set.of(), null, true, true);
  }

  private static List<Mark.Path> arrows(Drawing drawing) {
    return drawing.marks(Mark.Path.class).stream()
        .filter(path -> path.points().size() == 2)
        .toList();
  }
}
