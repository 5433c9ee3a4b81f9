package paxoslab.visualizer.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.trace.Trace;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;

@Tag("slow")
class ReenactmentTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  private static Reenactment ofEnd(String lecture) throws IOException {
    Trace trace = TraceFile.open(ROOT.resolve(lecture + ".jsonl")).trace();
    Labs.use(trace.header().lab(), ROOT);
    return Reenactment.of(new Timeline(trace), trace.events().size() - 1, "reference", ROOT);
  }

  /** Between them they have delays, losses, crashes, partitions, clients and another seed. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "docs/gallery/05-duel",
        "labs/multipaxos/gallery/02-hole",
        "labs/multipaxos/gallery/03-deposed-leader"
      })
  void theSameCodeReachesTheLecturesState(String lecture) throws IOException {
    assertThat(ofEnd(lecture).matches()).isTrue();
  }

  @Test
  void correctCodeSurvivesTheScheduleOfASeededBugInAnotherState() throws IOException {
    Reenactment again = ofEnd("docs/gallery/03-why-promises");

    assertThat(again.run().violation()).isNull();
    assertThat(again.matches()).isFalse();
  }

  @Test
  void aSavedContinuationKeepsTheLecturesSeed() throws IOException {
    Reenactment again = ofEnd("labs/multipaxos/gallery/03-deposed-leader");
    Trace saved = again.run().timeline().trace();

    assertThat(LiveSession.resume(saved, null, ROOT).run(again.micros()).events())
        .isEqualTo(saved.events());
  }
}
