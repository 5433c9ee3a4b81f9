package paxoslab.visualizer.playback.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.RunPalette;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Messages;

@Tag("slow")
class ProtocolTest {
  private static Timeline lecture(String name) throws IOException {
    Path file = ProjectRoot.ofProcess().resolve(name + ".jsonl");
    Labs.tryLoad(TraceFile.header(file).lab(), ProjectRoot.ofProcess());
    return new Timeline(TraceFile.open(file).trace(), Notes.of(file));
  }

  private static NodeState last(Timeline run, String node) {
    return Protocol.of(run).node(run.size() - 1, run.laneNames().indexOf(node));
  }

  @Test
  void aPaxosPeerHasACellForEachInstance() throws IOException {
    Timeline run = lecture("docs/gallery/11-out-of-order");

    assertThat(last(run, "p0").log())
        .extracting(NodeState.Cell::text)
        .containsExactly("first", "", "last");
    assertThat(Protocol.of(run).node(-1, 0).log()).isEmpty();
  }

  @Test
  void aNewLeaderHasTheRecoveredSlotsAndTheOldOneIsDown() throws IOException {
    Timeline run = lecture("labs/multipaxos/gallery/02-hole");

    assertThat(last(run, "s1").log())
        .extracting(NodeState.Cell::text)
        .containsExactly("no-op", "y", "x");
    assertThat(last(run, "s1").leads()).isTrue();
    assertThat(last(run, "s0").down()).isTrue();
  }

  @Test
  void aCrashedPeerKeepsTheVoteThatItHasRepliedWith() throws IOException {
    Timeline run = lecture("docs/gallery/17-all-crash");
    int crash = run.where(TraceEvent.Kill.class::isInstance).nextSetBit(0);

    assertThat(Protocol.of(run).node(crash, run.lane(crash)).log())
        .extracting(NodeState.Cell::text, NodeState.Cell::decided)
        .containsExactly(tuple("first", false));
  }

  @Test
  void aBackupsTitleComesFromTheFieldOfItsView() throws IOException {
    Timeline run = lecture("labs/backup/gallery/one-deposit");

    assertThat(last(run, "b0").role()).isEqualTo("primary");
    assertThat(last(run, "b1").role()).isEqualTo("backup");
  }

  @Test
  void aReplicatedServiceShowsItsOperationsInTheConsensusLog() throws IOException {
    Timeline run = lecture("labs/kv/gallery/counted-twice");

    assertThat(last(run, "s1").log())
        .extracting(NodeState.Cell::text)
        .contains(Operations.of(run).all().getFirst().text(8));
  }

  @Test
  void colourMeansPhaseInMultiPaxosAndTermInRaft() throws IOException {
    assertThat(inks(lecture("labs/multipaxos/gallery/01-steady-state"), "Prepare"))
        .containsOnly(Theme.DARK.prepare());
    assertThat(inks(lecture("labs/multipaxos/gallery/01-steady-state"), "Accept"))
        .containsOnly(Theme.DARK.accept());
    assertThat(inks(lecture("labs/raft/gallery/03-next-leader"), "Vote"))
        .containsOnly(Theme.DARK.term(1), Theme.DARK.term(2));
  }

  private static List<Integer> inks(Timeline run, String type) {
    return run.arrows().stream()
        .filter(arrow ->
            run.carries(arrow.start()) instanceof LabRequest request
                && Messages.name(request).startsWith(type))
        .map(new RunPalette(run, Theme.DARK)::arrowInk)
        .toList();
  }
}
