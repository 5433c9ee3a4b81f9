package paxoslab.visualizer.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.image.EventRange.Excerpt;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.sample.LongSample;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.sample.StoreSample;

class MermaidExporterTest {
  private static List<String> lines(Trace trace) {
    Timeline timeline = new Timeline(trace);
    Excerpt all = new Excerpt(0, timeline.size(), 0, Optional.empty());
    return new MermaidExporter(timeline).text(all).lines().map(String::strip).toList();
  }

  @Test
  void aRequestAppearsWhereItArrivesAndItsReplyIsDashed() {
    List<String> lines = lines(Samples.brokenPromise());
    assertThat(lines).startsWith("sequenceDiagram", "participant n0 as p0");
    assertThat(lines).contains("n0->>n1: prepare 3", "n1-->>n0: promise 3");
  }

  @Test
  void aLostMessageEndsInACross() {
    assertThat(lines(Samples.busy())).anyMatch(line -> line.matches("n\\d--?xn\\d: .+"));
  }

  @Test
  void aBrokenRuleIsNotedAtThePeerThatBrokeIt() {
    assertThat(lines(Samples.brokenPromise()))
        .anyMatch(line -> line.startsWith("Note over n1: VIOLATION promise-kept: "));
  }

  @Test
  void clientsAreActorsWithNotesForCallsAndResults() {
    assertThat(lines(StoreSample.staleRead()))
        .contains(
            "actor n2 as c0",
            "n2->>n0: append(k, \"a\")",
            "Note over n2: c0's append returns.",
            "Note over n3: c1's get returns \"\".");
  }

  @Test
  void aLongRunIsTruncatedToMermaidsLimitWithANotice(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("long.mmd");
    Optional<String> told =
        new RunExporter(new Timeline(LongSample.of(6_000)), SnapshotOptions.DEFAULT)
            .write(RunSources.NONE, ExportKind.MMD, file, _ -> {});
    assertThat(Files.readString(file)).hasSizeBetween(30_000, 50_000);
    assertThat(told).get().asString().contains("only events", "--from");
  }

  @Test
  void charactersThatWouldEndAMermaidLineAreEscaped() {
    Trace run = Samples.brokenPromise();

    TraceEvent note =
        new TraceEvent.Caption(run.events().size(), 9_000_000, "a;b #1 <i>\nn0->>n1: forged");

    List<TraceEvent> events = new java.util.ArrayList<>(run.events());
    events.add(note);
    assertThat(lines(new Trace(run.header(), List.of(), events, List.of())))
        .endsWith("Note over n0,n2: a#59;b #35;1 #60;i#62; n0-#62;#62;n1: forged");
  }
}
