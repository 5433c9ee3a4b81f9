package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.api.SeqArgs;
import paxoslab.config.ProjectRoot;
import paxoslab.diagnose.EventText;
import paxoslab.diagnose.TraceIndex;
import paxoslab.lab.Labs;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.Gap;
import paxoslab.visualizer.image.ImagePainter;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.selection.EventSelection;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ValueLabel;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.Steps;

/** Compares the screens of recorded runs with their traces, where a reader could be misled. */
@Tag("slow")
class ReplayScreensTest {
  private Timeline run;
  private List<Step> steps;
  private StepPictureAudit pictures;

  private void open(String name) throws IOException {
    Path root = ProjectRoot.ofProcess();
    Trace trace =
        TraceFile.open(root.resolve("visualizer/src/test/resources/steps/" + name + ".jsonl.gz"))
            .trace();
    Labs.tryLoad(trace.header().lab(), root);
    run = new Timeline(trace);
    Steps replay = Steps.of(run, LectureStops.NONE, RunSources.NONE);
    steps =
        IntStream.range(0, replay.size())
            .mapToObj(replay::get)
            .filter(step -> !step.isOverview())
            .toList();
    pictures = new StepPictureAudit(run);
  }

  private List<String> textsOfWholeRun(int index) {
    return LabPictureTest.texts(
        new Diagram(run, ImagePainter.measure())
            .drawLanes(new DrawingOptions(1280, 720, Theme.DARK, 1), index, Content.Run.WHOLE));
  }

  private List<String> texts(Step step) {
    return pictures.check(step).drawing().marks(Mark.Words.class).stream()
        .map(Mark.Words::text)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"O03", "F14", "V12", "T10"})
  void eachMessageIsDrawnOrCountedAtEachStep(String name) throws IOException {
    open(name);
    BitSet drawn = EventSelection.of(run).forViolation(run.trace().failure().orElseThrow());
    int end = steps.get(steps.size() - 2).shown();
    int undrawn = 0;
    for (Step step : steps.subList(1, steps.size() - 1)) {
      DiagramLayout layout = pictures.check(step);
      int last = drawn.previousSetBit(step.shown());
      undrawn = 0;
      for (Arrow message : run.arrows()) {
        int index = message.isUnderWay(end) ? message.start() : message.end();
        boolean hasLane =
            layout.y(message.from()).isPresent() || layout.y(message.to()).isPresent();
        if (drawn.nextSetBit(0) <= index
            && index <= last
            && hasLane
            && !isDrawn(message, layout)
            && !(run.isPaxosAlone() && isInAStep(message))) {
          undrawn++;
        }
      }
      assertThat(sumOfWrittenCounts(layout)).as(step.text().sentence()).isEqualTo(undrawn);
    }
    assertThat(undrawn).isPositive();
  }

  private List<Gap> bandsBeforeVerdict() {
    Content.Reveal last = (Content.Reveal) steps.get(steps.size() - 2).diagram();
    return last.gaps();
  }

  private static int sumOfWrittenCounts(DiagramLayout layout) {
    return layout.drawing().marks(Mark.Words.class).stream()
        .filter(words ->
            words.left().y() > layout.view().area().bottom()
                && words.text().matches("[0-9]+ messages? .*"))
        .mapToInt(words -> Integer.parseInt(words.text().split(" ", 2)[0]))
        .sum();
  }

  private boolean isDrawn(Arrow message, DiagramLayout layout) {
    Object request = run.matter().requestMessage(message.start());
    return layout.routes().stream()
        .map(Route::arrow)
        .anyMatch(drawn ->
            drawn.start() == message.start()
                || (message.loopback()
                    && drawn.from() == message.from()
                    && request.equals(run.carries(drawn.start()))));
  }

  @Test
  void theVerdictMarksAGetBetweenTwoDrawnPuts() throws IOException {
    open("O03");
    int get =
        run.where(event -> event instanceof TraceEvent.Invoke call && call.op().equals("get"))
            .nextSetBit(0);
    List<Gap> gaps = bandsBeforeVerdict();

    assertThat(gaps).hasSize(1);
    assertThat(get).isStrictlyBetween(gaps.getFirst().before(), gaps.getFirst().after());
    assertThat(gaps.getFirst().counts().values()).containsExactly(1);
    assertThat(texts(steps.getLast())).contains(gaps.getFirst().describe(run));
  }

  @Test
  void scriptedServersAreMarkedAndHaveNoState() throws IOException {
    open("H13");
    assertThat(Steps.all(run, RunSources.NONE).get(0).text().sentence()).contains("s1", "s2");
    for (Step step : steps) {
      assertThat(texts(step))
          .filteredOn(text -> text.contains("scripted"))
          .hasSize(
              pictures.check(step).view().lanes().stream()
                  .filter(List.of(1, 2)::contains)
                  .toList()
                  .size());
      for (int lane : List.of(1, 2)) {
        assertThat(ServerTable.of(run).log().at(step.shown(), lane)).isEmpty();
        assertThat(Roles.of(run).changes(lane)).isEmpty();
      }
    }
    assertThat(ServerTable.of(run).log().at(run.size(), 0)).isNotEmpty();
  }

  @Test
  void theRulerHasTheTimeOfACrash() throws IOException {
    open("B16");
    assertThat(steps)
        .filteredOn(step -> run.event(step.index()) instanceof TraceEvent.Kill)
        .isNotEmpty()
        .allSatisfy(step ->
            assertThat(texts(step))
                .anyMatch(text -> TextAudit.isTime(text, run.time(step.index()))));
  }

  @Test
  void theOpeningStepComesBeforeTheTimeoutOfTheFirstElection() throws IOException {
    open("T22");
    assertThat(Roles.of(run).at(steps.get(0).shown(), 0).epoch()).isEqualTo(1);
    assertThat(Roles.of(run).at(steps.get(1).shown(), 0).epoch()).isEqualTo(2);
  }

  @Test
  void aRiseOfMinHasTheDoneMessageOfEachOtherPeer() throws IOException {
    open("F14");
    assertThat(pictures.check(steps.getLast()).routes())
        .map(Route::arrow)
        .filteredOn(message -> message.to() == 2 && run.carries(message.start()) instanceof SeqArgs)
        .map(Arrow::from)
        .containsExactlyInAnyOrder(0, 1);
  }

  @Test
  void aReplyNamesItsRequestIfALaterOneHasLeft() throws IOException {
    open("T10");
    assertThat(steps.get(steps.size() - 2).text().sentence()).contains("entry \"a1\"");
  }

  @Test
  void aRoleDoesNotBeginAtAnUnrelatedEvent() throws IOException {
    open("V03");
    int primary = run.laneNames().indexOf("b0");
    int checked = 0;
    for (Step step : steps) {
      int first = step.diagram().events().nextSetBit(0);
      DiagramLayout layout = pictures.check(step);
      if (Roles.of(run).changes(primary).stream()
          .anyMatch(change -> change <= step.shown() && run.time(change) > run.time(first))) {
        assertThat(layout.drawing().marks(Mark.Box.class))
            .filteredOn(box -> box.y() + box.height() / 2 == layout.y(primary).orElseThrow())
            .isNotEmpty()
            .noneMatch(box -> Math.abs(box.x() - layout.x(first)) < 1);
        checked++;
      }
    }
    assertThat(checked).isPositive();
  }

  @Test
  void aPeerThatLostItsMemoryIsNotShownWithItsEarlierMin() throws IOException {
    open("Q01");
    Step restart =
        steps.stream()
            .filter(step -> run.event(step.index()) instanceof TraceEvent.Restart)
            .findFirst()
            .orElseThrow();
    // Of three peers, only p0 hasn't crashed.
    assertThat(textsOfWholeRun(restart.shown()))
        .containsOnlyOnce("forgotten")
        .filteredOn(text -> text.startsWith("min 1"))
        .hasSize(1);
  }

  @Test
  void aCrashNamesTheWriteThatItUndoes() throws IOException {
    open("P04");
    assertThat(steps)
        .filteredOn(step -> run.event(step.index()) instanceof TraceEvent.Kill)
        .singleElement()
        .satisfies(crash ->
            assertThat(crash.text().sentence()).contains("value/0").doesNotContain("acceptor/0"));
  }

  @Test
  void aNumberedSendWithoutAnArrowSaysSo() throws IOException {
    open("T15");
    int numberedSend = run.trace().failure().orElseThrow().evidence().getFirst();

    assertThat(pictures.check(steps.getLast()).routes())
        .noneMatch(route -> route.arrow().start() == numberedSend);
    assertThat(steps)
        .filteredOn(step -> step.text().sentence().contains("no arrow"))
        .map(Step::index)
        .containsExactly(numberedSend);
  }

  @Test
  void aProofDrawsTheLossesOfItsPhases() throws IOException {
    open("E06");

    assertThat(pictures.check(steps.get(1)).routes())
        .anyMatch(route -> route.dropped() && route.arrow().to() == 1);
  }

  @Test
  void aCrashCountsTheUnsyncedWritesIfSomeSurvive() throws IOException {
    open("U07-crash");

    assertThat(steps).anyMatch(step -> step.text().sentence().matches(".*s1.* 1 of .*3 .*raft.*"));
  }

  @Test
  void aHandoverOfShardsIsNotNamedAfterAClientsOperation() throws IOException {
    open("W10");
    TraceEvent.Start handover = (TraceEvent.Start) run.event(1221);
    TraceEvent.Start get = (TraceEvent.Start) run.event(1409);

    assertThat(ValueLabel.format(handover.value(), Wording.LABEL_VALUE, run)).doesNotContain("c1");
    assertThat(ValueLabel.format(get.value(), Wording.LABEL_VALUE, run)).contains("c1");
  }

  @Test
  void aDelayIsRoundedLikeTheRuler() throws IOException {
    open("T26-911");
    Step arrival =
        steps.stream()
            .filter(step -> step.text().sentence().contains(" took "))
            .findFirst()
            .orElseThrow();
    Arrow request = ((Content.Replay) arrival.diagram()).current().arrows().getFirst();
    long micros = run.time(request.end()) - run.time(request.start());

    assertThat(arrival.text().sentence()).contains(VirtualTime.formatPrecise(micros));
  }

  @Test
  void aMessageInFlightEndsNearestToItsReceiver() throws IOException {
    open("W01");
    DiagramLayout layout = pictures.check(steps.getFirst());

    assertThat(layout.routes())
        .isNotEmpty()
        .allMatch(route ->
            Math.abs(route.end().y() - layout.y(route.arrow().to()).orElseThrow())
                < layout.laneHeight() / 2);
  }

  @Test
  void aPageNamesOnlyTheCurrentPartitionAndAlwaysInOnePlace() throws IOException {
    open("D03");
    Set<Long> rightEnds = new HashSet<>();
    Set<String> names = new HashSet<>();
    run.cuts().forEach(cut -> names.add(cut.status(run)));
    for (Step step : steps) {
      List<Mark.Words> named =
          pictures.check(step).drawing().marks(Mark.Words.class).stream()
              .filter(words -> names.contains(words.text()))
              .toList();
      assertThat(named)
          .map(Mark.Words::text)
          .isEqualTo(Cut.after(step.shown(), run).stream().map(cut -> cut.status(run)).toList());
      for (Mark.Words words : named) {
        rightEnds.add(
            Math.round(
                words.left().x() + ImagePainter.measure().width(words.text(), words.font())));
      }
    }
    assertThat(names).hasSizeGreaterThan(1);
    assertThat(rightEnds).hasSize(1);
  }

  @Test
  void aCrashFromAnEarlierPageIsMarkedOnLowLanes() throws IOException {
    open("I04");
    Step step =
        steps.stream()
            .filter(any ->
                run.peerLanes().stream()
                    .anyMatch(lane ->
                        run.faultsAfter(((Content.Replay) any.diagram()).firstEvent() - 1)
                            .isDown(lane)))
            .findFirst()
            .orElseThrow();

    assertThat(texts(step)).contains("crashed");
  }

  @Test
  void theVerdictKeepsTheInstanceOfItsEvidence() throws IOException {
    open("F19c");

    assertThat(steps)
        .allSatisfy(step -> assertThat(texts(step)).containsAnyOf("in instance 0", "instance 0"));
  }

  @Test
  void aShortListOfADiskBeginsWithTheCurrentWrite() {
    StorageLine old = new StorageLine("disk", "round 1", /* bold= */ false, /* muted= */ false);
    StorageLine write = new StorageLine("writing", "round 2", /* bold= */ true, /* muted= */ true);

    assertThat(StorageLine.truncate(List.of(old, old, write), 2).getFirst()).isEqualTo(write);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"T18", "M11", "promise-unread", "omits-snapshot", "operations-stay-behind"})
  void noTextsOverlapInTheSmallestWindow(String name) throws IOException {
    open(name);
    Diagram diagram = new Diagram(run, ImagePainter.measure());
    DrawingOptions frame = DrawingOptions.of(640, 290, Theme.DARK);

    assertThat(steps)
        .flatMap(step -> TextAudit.problems(diagram.drawLanes(frame, step.shown(), step.diagram())))
        .isEmpty();
  }

  @Test
  void aPageDoesNotCallTheOperationsOfEarlierPagesOmitted() throws IOException {
    open("M11");
    Diagram diagram = new Diagram(run, ImagePainter.measure());
    DrawingOptions frame = DrawingOptions.of(1280, 520, Theme.DARK);

    assertThat(steps)
        .flatMap(
            step -> LabPictureTest.texts(diagram.drawLanes(frame, step.shown(), step.diagram())))
        .doesNotContain("some operations omitted");
  }

  @Test
  void noLeaderLineBeginsInsideAnotherLabel() throws IOException {
    open("T25");
    Diagram diagram = new Diagram(run, ImagePainter.measure());
    for (Step step : steps.subList(0, 100)) {
      DiagramLayout layout =
          diagram.layOut(
              new DrawingOptions(1920, 720, Theme.DARK, 1.5), step.shown(), step.diagram());
      List<Box> earlierTexts = new ArrayList<>();
      for (Mark mark : layout.drawing().marks()) {
        if (mark instanceof Mark.Words words) {
          earlierTexts.add(TextAudit.boxOf(words));
        } else if (mark instanceof Mark.Line line && line.ink() == Theme.DARK.muted()) {
          assertThat(earlierTexts).noneMatch(Box.around(line.from(), 1, 1)::overlaps);
        }
      }
    }
  }

  @Test
  void aRequestIsNotCalledLostInFlightAndItsRetriesAreCountedOnce() throws IOException {
    open("M03");
    int inFlight = 0;
    for (Step step : steps) {
      for (Route route : pictures.check(step).routes()) {
        Arrow request = route.arrow();
        if (request.isLost() && request.start() <= step.shown() && step.shown() < request.end()) {
          assertThat(texts(step)).noneMatch(text -> text.endsWith(", lost"));
          inFlight++;
        }
      }
      assertThat(texts(step)).noneMatch(text -> text.endsWith("requests lost"));
    }
    assertThat(inFlight).isPositive();
  }

  @Test
  void aCrashedPeerIsNotWriting() throws IOException {
    open("P01");

    // Only p0 is.
    int crash = run.where(TraceEvent.Kill.class::isInstance).nextSetBit(0);
    assertThat(textsOfWholeRun(crash)).containsOnlyOnce("writing");
  }

  @Test
  void aProofThatCountsOmittedMessagesSinglesOutNoServer() throws IOException {
    open("O03");

    assertThat(steps).flatMap(this::texts).noneMatch(text -> text.startsWith("messages from"));
  }

  @Test
  void countsOfOmissionsIncludeHiddenClients() throws IOException {
    open("O07");
    Gap gap = bandsBeforeVerdict().getFirst();
    BitSet calls = run.where(event -> event instanceof TraceEvent.Invoke);
    assertThat(gap.counts())
        .containsEntry(Gap.Unit.OPERATION, calls.get(gap.before(), gap.after()).cardinality());
  }

  @ParameterizedTest
  @ValueSource(ints = {320, 340, 360, 380, 400})
  void theCountOfAGapStaysAtItsBand(int height) throws IOException {
    open("Z07");
    Gap gap = bandsBeforeVerdict().getFirst();
    Step verdict = steps.getLast();
    DiagramLayout layout =
        new Diagram(run, ImagePainter.measure())
            .layOut(
                new DrawingOptions(1280, height, Theme.DARK, 1.3),
                verdict.shown(),
                FailureDiagrams.story(run));
    double band = (layout.x(gap.before()) + layout.x(gap.after())) / 2;

    assertThat(layout.labels())
        .filteredOn(label -> label.text().equals(gap.describe(run)))
        .singleElement()
        .satisfies(label -> assertThat(band).isBetween(label.box().x(), label.box().right()));
  }

  @Test
  void aWaitThatIsFarLongerThanThePagesOthersHasABreak() throws IOException {
    open("F22-passing");
    assertThat(steps)
        .flatMap(step -> pictures.check(step).view().axis().pauses())
        .anyMatch(pause -> run.time(pause.after()) - run.time(pause.before()) < 50_000);
  }

  @Test
  void aCloggedLinkHasTheNamesOfItsServers() throws IOException {
    open("T15");
    int clog =
        run.where(event -> event instanceof TraceEvent.Clog link && link.clogged()).nextSetBit(0);
    Steps whole = Steps.all(run, RunSources.NONE);
    Step step = whole.get(whole.firstStepFrom(clog));

    assertThat(step.text().sentence()).contains("from s1 to s0");
    assertThat(texts(step)).anyMatch(text -> text.contains("from s1 to s0"));
    assertThat(new EventText(new TraceIndex(run.trace())).sentence(run.event(clog)))
        .contains("from s1 to s0");
  }

  @Test
  void aValueThatOnlyAReplyShowsIsNotSaidToBeStored() throws IOException {
    open("W05");

    assertThat(texts(steps.getLast())).contains("replies \"\"");
  }

  @Test
  void aCaptionCountsAllCommandsThatBecomeChosen() throws IOException {
    open("H05");

    assertThat(steps).anyMatch(step -> step.text().sentence().contains("7 commands"));
  }

  @Test
  void theWholeOfAFailingRunBeginsWithItsOverview() throws IOException {
    open("T10");
    assertThat(Steps.all(run, RunSources.NONE).get(0).isOverview()).isTrue();
  }

  /** A Paxos message has its arrow only during its phase. */
  private boolean isInAStep(Arrow message) {
    return steps.stream().anyMatch(step -> isDrawn(message, pictures.check(step)));
  }

  @Test
  void theVerdictOnARetryLoopHasOneCount() throws IOException {
    open("K04");
    Step verdict = steps.getLast();
    long requests =
        run.arrows().stream()
            .filter(message -> message.isLost() && run.isClient(message.from()))
            .count();
    assertThat(texts(verdict))
        .filteredOn(text -> text.matches("\\d+ [a-z]{3,}.*"))
        .singleElement()
        .asString()
        .startsWith(requests + " ")
        .contains("s0", "lost");
  }

  @ParameterizedTest
  @ValueSource(strings = {"K04", "M03", "O07", "Z07"})
  void noBandRunsThroughALabel(String name) throws IOException {
    open(name);
    DiagramLayout layout = pictures.check(steps.get(steps.size() - 2));
    List<Mark.Box> boxes = layout.drawing().marks(Mark.Box.class);
    Mark.Box band =
        boxes.stream()
            .filter(box -> box.height() == layout.view().area().height())
            .findFirst()
            .orElseThrow();
    assertThat(layout.labels())
        .filteredOn(label -> label.box().overlaps(bounds(band)))
        .isNotEmpty()
        .allMatch(label -> boxes.stream().anyMatch(box -> bounds(box).equals(label.box())));
  }

  private static Box bounds(Mark.Box box) {
    return new Box(box.x(), box.y(), box.width(), box.height());
  }

  @Test
  void aSleepThatOutlastsTheRunIsDrawnAtTheEndOfItsLane() throws IOException {
    open("L05");
    DiagramLayout layout = pictures.check(steps.getLast());
    double lane = layout.y(run.trace().failure().orElseThrow().peer()).orElseThrow();
    assertThat(layout.labels())
        .filteredOn(label -> label.text().contains("30 s"))
        .singleElement()
        .matches(label -> Math.abs(label.meant().y() - lane) < layout.laneHeight())
        .matches(label -> label.meant().x() > layout.x(steps.get(steps.size() - 2).shown()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"K04", "L05", "O03", "O07", "F14"})
  void aFailingRunWithNoStateToExplainOpensOnItsFirstAction(String name) throws IOException {
    open(name);
    assertThat(steps.getFirst().events()).isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"B16", "P04", "T23"})
  void aCrashIsNeitherACrossNorInARing(String name) throws IOException {
    open(name);
    assertThat(steps)
        .filteredOn(step -> run.event(step.index()) instanceof TraceEvent.Kill)
        .isNotEmpty()
        .allSatisfy(step -> {
          DiagramLayout layout = pictures.check(step);
          Point crash = layout.view().at(step.index(), run.lane(step.index()));
          assertThat(layout.drawing().marks(Mark.Cross.class))
              .noneMatch(cross -> cross.centre().equals(crash));
          assertThat(layout.drawing().marks(Mark.Ring.class))
              .noneMatch(ring -> ring.centre().equals(crash));
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"B16", "W03", "D03"})
  void theRulerHasOnlyUprightTicks(String name) throws IOException {
    open(name);
    for (Step step : steps.subList(0, Math.min(30, steps.size()))) {
      DiagramLayout layout = pictures.check(step);
      assertThat(layout.drawing().marks(Mark.Line.class))
          .filteredOn(line -> line.from().y() > layout.view().area().bottom())
          .filteredOn(line -> line.width() < 2)
          .noneMatch(line -> line.from().y() == line.to().y());
    }
  }
}
