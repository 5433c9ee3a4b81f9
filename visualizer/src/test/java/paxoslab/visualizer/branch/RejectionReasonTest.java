package paxoslab.visualizer.branch;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;

/** What-if gives only those reasons for a refusal that the run shows. */
class RejectionReasonTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  @Test
  void aRefusalIsNotExplainedByLogsThatOnlyMessagesSuggest(@TempDir Path directory)
      throws Exception {
    List<String> lines =
        Files.readAllLines(ROOT.resolve("labs/raft/gallery/05-who-may-lead.jsonl")).stream()
            .map(line -> line.contains("\"disk\"") ? line.replace("Entry", "Own") : line)
            .toList();
    Path file = Files.write(directory.resolve("run.jsonl"), lines);
    Labs.use(TraceFile.header(file), ROOT);
    Timeline run = new Timeline(TraceFile.open(file).trace());

    assertThat(run.arrows())
        .filteredOn(asks -> asks.isHeard() && asks.kind() == Arrow.Kind.REQUEST)
        .extracting(asks -> RejectionReason.of(asks, 0, run).reason())
        .isNotEmpty()
        .doesNotContain(RejectionReason.Reason.LOG_LACKS, RejectionReason.Reason.LOG_DIFFERS);
  }
}
