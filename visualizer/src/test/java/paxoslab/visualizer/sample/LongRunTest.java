package paxoslab.visualizer.sample;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceReader;
import paxoslab.trace.TraceWriter;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;

@Tag("slow")
class LongRunTest {
  private static final int EVENTS = 30_000;

  @TempDir private static Path directory;
  private static TraceReader.Result read;

  @BeforeAll
  static void writeAndRead() throws IOException {
    read = TraceReader.read(written("a.jsonl.gz", EVENTS));
  }

  @Test
  void theGeneratedRunIsReadableAndHasTheRequestedLength() {

    assertThat(read.warnings()).isEmpty();
    assertThat(read.trace().events()).hasSize(EVENTS);
    assertThat(read.trace().findings()).hasSize(1);
  }

  @Test
  void theSameLengthGivesTheSameRunAndAShorterLengthGivesAPrefix() throws IOException {
    Trace run = read.trace();

    assertThat(TraceReader.read(written("b.jsonl.gz", EVENTS)).trace()).isEqualTo(run);
    assertThat(TraceReader.read(written("c.jsonl.gz", 1_000)).trace().events())
        .isEqualTo(run.events().subList(0, 1_000));
  }

  @Test
  void theGeneratedRunHasTheEventKindsOfRealRuns() {
    Timeline timeline = new Timeline(read.trace());

    Map<Class<?>, Long> kinds =
        timeline.trace().events().stream()
            .collect(Collectors.groupingBy(TraceEvent::getClass, Collectors.counting()));
    assertThat(kinds)
        .containsKeys(
            TraceEvent.Start.class,
            TraceEvent.StatusIs.class,
            TraceEvent.Drop.class,
            TraceEvent.Duplicate.class,
            TraceEvent.Timeout.class,
            TraceEvent.Partition.class,
            TraceEvent.Heal.class);
    assertThat(timeline.arrows().stream().map(Arrow::outcome)).contains(Arrow.Outcome.values());
    assertThat(timeline.arrows().stream().filter(Arrow::rejected)).isNotEmpty();
    assertThat(timeline.arrows().stream().filter(a -> a.end() - a.start() > 1_000)).isNotEmpty();
  }

  private static Path written(String name, int events) throws IOException {
    Path file = directory.resolve(name);
    TraceWriter.write(file, sink -> LongRun.write(events, sink));
    return file;
  }
}
