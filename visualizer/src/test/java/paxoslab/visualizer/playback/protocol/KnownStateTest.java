package paxoslab.visualizer.playback.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Proposers;
import paxoslab.visualizer.playback.ballots.Tally;
import paxoslab.visualizer.playback.protocol.NodeState.Cell;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.sample.RecordedRuns;

/** A cell or a count shows what its node is known to hold, and nothing else. */
class KnownStateTest {

  @Test
  void forgettingDimsALearnedValueAndLeavesAHoleEmpty() throws IOException {
    // s3 and s4 apply the log although they never learn instance 0.
    Timeline run = RecordedRuns.open("N07-hole");

    List<Cell> cells =
        run.peerLanes().stream()
            .map(lane -> Protocol.of(run).logCell(run.size() - 1, lane, 0))
            .toList();

    assertThat(cells.subList(0, 3))
        .allMatch(cell -> cell.status() == Cell.Status.FORGOTTEN && cell.text().contains("4.25"));
    assertThat(cells.subList(3, 5)).containsOnly(Cell.EMPTY);
  }

  @Test
  void aPromiseThatOnlyTheProposersDiskShowsIsCounted() throws IOException {
    // The proposers promise by a method call, but send themselves their accepts.
    Timeline run = RecordedRuns.open("S04-own-promise");
    int write = run.where(TraceEvent.Disk.class::isInstance).nextSetBit(0);
    int prepare = run.where(TraceEvent.Send.class::isInstance).nextSetBit(0);

    assertThat(Acceptors.of(run).at(write, 0, 0).np()).isEqualTo(5);
    assertThat(Proposers.of(run).tally(prepare, prepare))
        .isEqualTo(new Tally(List.of(0), /* mayLackOwn= */ false, 3));
  }
}
