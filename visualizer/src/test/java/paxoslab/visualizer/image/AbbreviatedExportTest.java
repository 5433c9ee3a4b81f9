package paxoslab.visualizer.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceWriter;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.wire.Value;

/** Exports of traces that exceed a size limit. */
class AbbreviatedExportTest {
  @TempDir private Path directory;

  private Path export(Trace run, ExportKind kind, String name) throws IOException {
    Path file = directory.resolve(name);
    new RunExporter(new Timeline(run), SnapshotOptions.DEFAULT)
        .write(RunSources.NONE, kind, file, _ -> {});
    return file;
  }

  @ParameterizedTest
  @MethodSource("paxoslab.visualizer.image.AllFormsTest#broken")
  void runIsDrawnWithoutTheEventsOfItsViolation(Path file) throws IOException {
    Trace whole = TraceFile.open(file).trace();
    if (!whole.header().lab().isEmpty()) {
      Labs.tryLoad(whole.header().lab(), ProjectRoot.ofProcess());
    }
    Path small = directory.resolve("small.jsonl");
    TraceWriter.write(small, whole);
    assertThat(TraceWriter.writeWithin(small, whole, Files.size(small) - 1)).isTrue();
    Trace run = TraceFile.open(small).trace();

    assertThat(run.header().omitted().notice()).isPresent();
    assertThat(export(run, ExportKind.SVG, "run.svg")).content().contains("</svg>");
    assertThat(ViolationPage.render(new Timeline(run), RunSources.NONE)).contains("</html>");
  }

  @Test
  void pageEmbedsALargeRunAbbreviated() throws IOException {
    Random random = new Random(1);
    byte[] noise = new byte[100_000];
    List<TraceEvent> events = new ArrayList<>();
    for (int id = 0; id < 30; id++) {
      random.nextBytes(noise);
      Value value = new Value.Text(Base64.getEncoder().encodeToString(noise));
      events.add(new TraceEvent.Disk(id, id, 0, TraceEvent.DiskOp.WRITE, "state", value, -1, null));
    }
    List<Header.Node> nodes = List.of(new Header.Node("p0", "peer"));
    Header header = new Header("A01", "Large", 1, Map.of(), nodes, null, null, 1);

    Path page =
        export(new Trace(header, List.of(), events, List.of()), ExportKind.HTML, "run.html");

    assertThat(Files.size(page)).isLessThan(1_000_000);
    assertThat(TraceFile.open(page).trace().events()).hasSize(30);
    assertThat(TraceFile.open(page).problems()).hasSize(1);
  }
}
