package paxoslab.visualizer.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.RunPalette;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.image.SvgPainter;
import paxoslab.visualizer.overview.RowItem.Kind;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ValueLabel;
import paxoslab.visualizer.sample.RecordedRuns;
import paxoslab.visualizer.sample.TraceBuilder;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/**
 * Compares the overview with plain readings of recorded traces. {@code -Dlab.traces=FOLDER} checks
 * other traces.
 */
@Tag("slow")
class RunOverviewTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final TextMeasure MEASURE = SvgPainter.measure();

  static List<Path> traces() throws IOException {
    String own = System.getProperty("lab.traces");
    List<Path> traces = new ArrayList<>();
    for (String folder :
        own == null
            ? List.of("docs/gallery", "labs", "visualizer/src/test/resources")
            : List.of(own)) {
      try (Stream<Path> files = Files.walk(ROOT.resolve(folder))) {
        files
            .filter(file ->
                file.toString().matches(".*\\.jsonl(\\.gz)?")
                    && !file.toString().contains(".what-if"))
            .sorted()
            .forEach(traces::add);
      }
    }
    return traces;
  }

  @ParameterizedTest
  @MethodSource("traces")
  void rowsMatchTheTraceAndTheirTextsFit(Path file) throws IOException {
    Trace trace = TraceFile.open(file).trace();
    Labs.tryLoadForDisplay(trace.header(), ROOT);
    Timeline run = new Timeline(trace);
    RunOverview overview = RunOverview.of(run);

    for (OverviewRow row : overview.rows) {
      if (overview.hasInstances) {
        checkInstance(row, run);
      } else {
        checkNode(row, run);
      }
    }
    checkDropsLieInFaults(overview, run);
    assertThat(
            overview.rows.stream()
                .mapToInt(row ->
                    row.items(
                            Kind.START,
                            Kind.IGNORED_START,
                            Kind.OPERATION,
                            Kind.READ,
                            Kind.UNFINISHED)
                        .size())
                .sum())
        .isEqualTo(
            where(
                    run,
                    event ->
                        run.isPaxosAlone()
                            ? event instanceof TraceEvent.Start
                            : event instanceof TraceEvent.Invoke)
                .size());
    for (double[] size : new double[][] {{358, 620, 1}, {640, 230, 1}, {1280, 560, 1.5}}) {
      DrawingOptions frame = new DrawingOptions(size[0], size[1], Theme.DARK, size[2]);
      checkTexts(OverviewLayout.ofScreen(overview, frame, MEASURE, 0).draw());
    }
  }

  private static List<Integer> where(Timeline run, Predicate<TraceEvent> test) {
    return run.where(test).stream().boxed().toList();
  }

  private static void checkInstance(OverviewRow row, Timeline run) {
    int seq = row.instance();
    assertThat(row.items(Kind.START, Kind.IGNORED_START))
        .extracting(RowItem::start)
        .isEqualTo(
            where(run, event -> event instanceof TraceEvent.Start call && call.seq() == seq));
    Set<Integer> ballots = new HashSet<>();
    Map<Integer, Integer> forgottenAt = new HashMap<>();
    List<RowItem> learned = row.items(Kind.LEARNED, Kind.LEARNED_LATER);
    for (int i = 0; i < run.size(); i++) {
      int index = i;
      if (run.event(i) instanceof TraceEvent.Send send
          && Messages.seq(send.msg()) == seq
          && Messages.ballot(send.msg()) >= 0) {
        ballots.add(Messages.ballot(send.msg()));
      } else if (run.event(i) instanceof TraceEvent.Result answer) {
        if (answer instanceof TraceEvent.MinIs min && min.number() > seq) {
          forgottenAt.putIfAbsent(min.peer(), i);
        } else if (answer instanceof TraceEvent.StatusIs result
            && result.isChosen()
            && result.seq() == seq
            && run.trace().findings().isEmpty()) {
          assertThat(learned)
              .anyMatch(item -> run.lane(item.start()) == result.peer() && item.start() <= index);
          assertThat(row.cells().getFirst())
              .isEqualTo(ValueLabel.format(result.value(), Wording.LABEL_VALUE, run));
        }
      }
    }
    int peers = run.laneNames().size();
    assertThat(learned).extracting(item -> run.lane(item.start())).doesNotHaveDuplicates();
    assertThat(row.cells()).endsWith("" + ballots.size(), learned.size() + " of " + peers);
    assertThat(row.items(Kind.FORGOTTEN))
        .extracting(RowItem::start)
        .isEqualTo(
            forgottenAt.size() == peers
                ? List.of(Collections.max(forgottenAt.values()))
                : List.of());
  }

  private static void checkNode(OverviewRow row, Timeline run) {
    int lane = run.laneNames().indexOf(row.name());
    for (RowItem reply : row.items(Kind.REPLY, Kind.DROPPED_REPLY)) {
      List<TraceEvent> ends =
          run.trace().events().stream()
              .filter(event -> run.sent(event.id()) == reply.start())
              .toList();
      boolean arrives = ends.stream().anyMatch(TraceEvent.DeliverReply.class::isInstance);
      boolean isDropped = ends.stream().anyMatch(TraceEvent.Drop.class::isInstance);
      assertThat(reply.kind() == Kind.DROPPED_REPLY).isEqualTo(isDropped && !arrives);
    }
    assertThat(row.items(Kind.OPERATION, Kind.READ))
        .extracting(RowItem::end)
        .isEqualTo(
            where(
                run, event -> event instanceof TraceEvent.Return result && result.peer() == lane));
    for (int index :
        where(run, event -> event instanceof TraceEvent.Deliver && event.peer() == lane)) {
      assertThat(row.items(Kind.CRASHED, Kind.PAUSED))
          .noneMatch(item -> item.start() < index && index < item.end());
    }
    for (int index :
        where(run, event -> event instanceof TraceEvent.Send && event.peer() == lane)) {
      if (Roles.of(run).at(index, lane).leads()) {
        assertThat(row.items(Kind.LEADER))
            .anyMatch(item -> item.start() <= index && index <= item.end());
      }
    }
  }

  private static void checkDropsLieInFaults(RunOverview overview, Timeline run) {
    List<RowItem> crashes =
        Stream.concat(overview.faults.stream(), overview.rows.stream())
            .flatMap(row -> row.items(Kind.CRASHED).stream())
            .toList();
    List<RowItem> cuts =
        Stream.concat(overview.faults.stream(), overview.rows.stream())
            .flatMap(row -> row.items(Kind.PARTITION, Kind.DEAF).stream())
            .toList();
    for (int index : where(run, TraceEvent.Drop.class::isInstance)) {
      TraceEvent.Why why = ((TraceEvent.Drop) run.event(index)).why();
      if (why == TraceEvent.Why.DEAD || why == TraceEvent.Why.PARTITION) {
        assertThat(why == TraceEvent.Why.DEAD ? crashes : cuts)
            .as("%s at %d", why, index)
            .anyMatch(
                fault -> fault.start() <= index && run.matter().requestIndex(index) <= fault.end());
      }
    }
  }

  private static void checkTexts(Drawing drawing) {
    List<Box> taken = new ArrayList<>();
    for (Mark.Words words : drawing.marks(Mark.Words.class)) {
      double size = words.font().size();
      Box box =
          new Box(
              words.left().x(),
              words.left().y() - 0.75 * size,
              MEASURE.width(words.text(), words.font()),
              0.95 * size);
      assertThat(
              box.x() >= 0
                  && box.y() >= 0
                  && box.right() <= drawing.width()
                  && box.bottom() <= drawing.height())
          .as("%s is inside", words)
          .isTrue();
      assertThat(taken.stream().filter(box::overlaps))
          .as("under %s at width %s", words, drawing.width())
          .isEmpty();
      taken.add(box);
    }
  }

  @Test
  void overlappingPausesAreDividedAndACrashEndsOne() {
    List<TraceEvent> events =
        List.of(
            new TraceEvent.Start(0, 0, 0, 0, new Value.Text("x")),
            new TraceEvent.Pause(1, 10, 1, Duration.ofSeconds(1)),
            new TraceEvent.Pause(2, 20, 2, Duration.ofSeconds(1)),
            new TraceEvent.Kill(3, 30, 1),
            new TraceEvent.Resume(4, 40, 2),
            new TraceEvent.Heal(5, 50));
    Timeline run =
        new Timeline(
            new Trace(
                new TraceBuilder("T", "test", 3).build().header(), List.of(), events, List.of()));

    assertThat(RunOverview.of(run).faults)
        .flatExtracting(OverviewRow::items)
        .extracting(item ->
            "%s %s %d-%d"
                .formatted(item.kind(), item.labels().getFirst(), item.start(), item.end()))
        .containsExactly("CRASHED p1 3-5", "PAUSED p1 1-2", "PAUSED p1, p2 2-3", "PAUSED p2 3-4");
  }

  @Test
  void aCloggedLinkHasABarUntilTheHeal() {
    TraceBuilder trace = new TraceBuilder("T", "test", 3);
    int clog = trace.clog(0, 2);
    int heal = trace.after(1_000).heal();
    trace.start(0, 0, "x");

    assertThat(RunOverview.of(new Timeline(trace.build())).faults)
        .flatExtracting(OverviewRow::items)
        .containsExactly(RowItem.period(Kind.CLOGGED, clog, heal, "p0→p2"));
  }

  @Test
  void ofThreeThousandInstancesOnlyTheVisibleOnesAreDrawn() {
    TraceBuilder trace = new TraceBuilder("T", "test", 3);
    IntStream.range(0, 3_000).forEach(seq -> trace.after(1_000).start(seq % 3, seq, "x"));
    OverviewLayout end =
        OverviewLayout.ofScreen(
            RunOverview.of(new Timeline(trace.build())),
            new DrawingOptions(1280, 560, Theme.DARK, 1),
            MEASURE,
            Integer.MAX_VALUE);

    assertThat(end.targets()).extracting(OverviewTarget::instance).endsWith(2_998, 2_999);
    assertThat(end.draw().marks()).hasSizeLessThan(300);
  }

  @Test
  void shardsMoveToAGroupThatJoinsAndBackWhenItLeaves() throws IOException {
    List<OverviewRow> rows = RunOverview.of(RecordedRuns.open("W03")).rows;

    assertThat(rows).noneMatch(row -> row.items().isEmpty());
    assertThat(
            rows.stream()
                .flatMap(row ->
                    row.items(Kind.HELD).stream()
                        .map(bar ->
                            "%s %s from %d to %d"
                                .formatted(
                                    row.name(), bar.labels().get(1), bar.start(), bar.end()))))
        .containsExactly(
            "group g1 0–9 from 0 to 478",
            "group g1 5–9 from 478 to 1341",
            "group g1 0–9 from 1341 to 1955",
            "group g2 0–4 from 478 to 1341");
  }

  @Test
  void theLegendShowsLeadingInTheColoursOfSeveralTerms() throws IOException {
    Trace trace = TraceFile.open(ROOT.resolve("labs/raft/gallery/figure-8.jsonl")).trace();
    Labs.tryLoadForDisplay(trace.header(), ROOT);
    RunOverview overview = RunOverview.of(new Timeline(trace));
    Sketch sketch = new Sketch(new DrawingOptions(1280, 560, Theme.DARK, 1), MEASURE);
    RunPalette palette = new RunPalette(overview.run, Theme.DARK);

    new OverviewLegend(overview, sketch, 0, List.of()).draw(new ItemPainter(sketch, palette));

    List<Integer> leaderColours =
        Roles.of(overview.run).epochs().stream()
            .map(term -> Theme.DARK.words(palette.termInk(term)))
            .toList();
    assertThat(overview.counts).containsKey(Kind.LEADER);
    assertThat(sketch.marks())
        .filteredOn(mark -> mark instanceof Mark.Box bar && leaderColours.contains(bar.ink()))
        .hasSizeGreaterThan(1);
  }
}
