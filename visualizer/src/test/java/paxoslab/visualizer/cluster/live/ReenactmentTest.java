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
import paxoslab.trace.TraceEvent;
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

  /** The question is what p0 will promise, and p0 replies in the same microsecond. */
  @Test
  void aQuestionsClusterWaitsBeforeTheAnswer() throws IOException {
    Trace trace = TraceFile.open(ROOT.resolve("docs/gallery/11-out-of-order.jsonl")).trace();
    Timeline recorded = new Timeline(trace);
    int question = recorded.indexOf(50);
    Reenactment again = Reenactment.of(recorded, question, "reference", ROOT);
    Classroom room = new Classroom(again.session());
    room.player.goTo(again.micros());
    room.compute();
    room.player.goTo(room.player.run().end());
    room.player.goToEvent(again.index());
    room.compute();

    int now = room.player.now().index();
    assertThat(now).isEqualTo(again.index());
    assertThat(room.timeline().event(now)).isInstanceOf(TraceEvent.Deliver.class);
    assertThat(room.timeline().event(now + 1)).isInstanceOf(TraceEvent.Reply.class);
    assertThat(room.timeline().time(now + 1)).isEqualTo(recorded.time(question));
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
