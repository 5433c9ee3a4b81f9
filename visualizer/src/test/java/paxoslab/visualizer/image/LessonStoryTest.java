package paxoslab.visualizer.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.state.ServerTable;

/** A story of Raft names its servers' roles, whatever its finding is. */
class LessonStoryTest {
  /** A run with an election, in which another condition failed at the last event. */
  private static Trace failed(String text) throws IOException {
    Path root = ProjectRoot.ofProcess();
    Labs.tryLoad("raft", root);
    Trace run = TraceFile.open(root.resolve("labs/raft/gallery/forgotten-vote.jsonl")).trace();
    int last = run.events().getLast().id();
    Finding finding =
        new Finding(ViolatedRule.withId("lesson"), Severity.HARD, last, -1, text, List.of(), null);
    return new Trace(run.header(), run.choices(), run.events(), List.of(finding));
  }

  private static List<String> told(Trace trace) {
    Timeline run = new Timeline(trace);
    return IntStream.range(0, run.size()).mapToObj(ServerTable.of(run)::actionLabel).toList();
  }

  @Test
  void aCandidateIsDescribedAsStartingAnElection() throws IOException {
    assertThat(told(failed("no leader was elected")))
        .contains("starts an election")
        .doesNotContain("voted for itself");
  }
}
