package paxoslab.visualizer.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.trace.Trace;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.protocol.NodeState.Cell;
import paxoslab.visualizer.playback.protocol.Protocol;

/** The logs on the slides show what the captions teach. */
class RaftLecturesTest {
  @Test
  void figure8OverwritesAnEntryThatAMajorityHas() throws IOException {
    Timeline run = lecture("figure-8");
    List<Cell> old = List.of(new Cell("old", 1, Cell.Status.TENTATIVE, ""));
    List<Cell> rival = List.of(new Cell("new", 2, Cell.Status.TENTATIVE, ""));

    assertThat(slides(run).map(index -> logs(run, index)))
        .containsSubsequence(
            List.of(rival, old, old, old, old), List.of(rival, old, rival, rival, rival));
    assertThat(run.trace().findings()).isEmpty();
  }

  @Test
  void figure8EndsWithACommitInTheLeadersOwnTerm() throws IOException {
    Timeline run = lecture("figure-8");

    assertThat(logs(run, LectureStops.of(run).notes().lastKey()).getFirst())
        .containsExactly(
            new Cell("new", 2, Cell.Status.DECIDED, ""),
            new Cell("old", 4, Cell.Status.DECIDED, ""));
  }

  @Test
  void deposedLeaderKeepsItsEntryUntilAnotherConflicts() throws IOException {
    Timeline run = lecture("07-old-leader");

    assertThat(slides(run).map(index -> Protocol.of(run).node(index, 2)))
        .filteredOn(s2 -> s2.epoch() == 2)
        .map(s2 -> s2.log().get(1).text())
        .containsSubsequence("x", "b");
  }

  private static Timeline lecture(String name) throws IOException {
    Labs.tryLoad("raft", ProjectRoot.ofProcess());
    Path file = ProjectRoot.ofProcess().resolve("labs/raft/gallery/" + name + ".jsonl");
    Trace trace = TraceFile.open(file).trace();
    return new Timeline(trace, Notes.of(file, trace));
  }

  /** The last event that each stop shows. */
  private static Stream<Integer> slides(Timeline run) {
    return LectureStops.of(run).notes().entrySet().stream()
        .map(stop -> LectureStops.lastShownIndex(stop.getValue(), stop.getKey(), false, run));
  }

  private static List<List<Cell>> logs(Timeline run, int index) {
    return IntStream.range(0, 5)
        .mapToObj(lane -> Protocol.of(run).node(index, lane).log())
        .toList();
  }
}
