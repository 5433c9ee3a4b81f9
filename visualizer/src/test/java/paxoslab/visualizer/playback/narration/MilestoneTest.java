package paxoslab.visualizer.playback.narration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.LogHistory;
import paxoslab.visualizer.playback.state.ServerTable;

/** A milestone claims no more about a log entry than the trace shows. */
class MilestoneTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  @TempDir Path directory;

  private Timeline edited(String run, UnaryOperator<String> edit) throws IOException {
    List<String> lines = Files.readAllLines(ROOT.resolve("labs/raft/gallery/" + run + ".jsonl"));
    Path file = Files.write(directory.resolve("run.jsonl"), lines.stream().map(edit).toList());
    Labs.tryLoad(TraceFile.header(file), ROOT);
    return new Timeline(TraceFile.open(file).trace());
  }

  private static List<Milestone> entries(Timeline run) {
    return Protocol.of(run).milestones(0).stream()
        .filter(m -> m.key().kind() == Milestone.Kind.ENTRY)
        .toList();
  }

  @Test
  void anEntryInferredFromMessagesIsNotDescribedAsAddedToTheLog() throws IOException {
    Timeline unwritten =
        edited(
            "02-one-word", line -> line.contains("\"disk\"") ? line.replace("Entry", "Own") : line);

    assertThat(entries(unwritten))
        .hasSize(3)
        .noneMatch(milestone ->
            milestone.sentence().contains("log")
                || milestone.unreachedSentence().contains("added"));
  }

  /** Otherwise a server is said to lack an entry that came in a batch, or replaced another. */
  @ParameterizedTest
  @ValueSource(strings = {"07-old-leader", "figure-8b-early-commit"})
  void eachEntryInAServersFinalLogHasAMilestone(String name) throws IOException {
    Timeline run = edited(name, line -> line);

    for (int lane : run.peerLanes()) {
      List<LogHistory.Entry> log = ServerTable.of(run).log().at(run.size(), lane);
      assertThat(entries(run))
          .filteredOn(milestone -> milestone.key().lane() == lane)
          .extracting(Milestone::outcome)
          .containsAll(log.stream().map(LogHistory.Entry::text).toList());
    }
  }
}
