package paxoslab.visualizer.playback.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.DiskOp;
import paxoslab.trace.TraceEvent.Kill;
import paxoslab.trace.TraceEvent.Restart;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.sample.TraceBuilder;
import paxoslab.wire.Value;

class ReconstructedDisksTest {
  private static Disk disk(int id, DiskOp op, @Nullable String name, @Nullable String v, int of) {
    return new Disk(id, 0, 0, op, name, v == null ? null : new Value.Text(v), of, null);
  }

  private static ReconstructedDisks disks(TraceEvent... events) {
    Trace empty = new TraceBuilder("", "", 2).build();
    return ReconstructedDisks.of(
        new Timeline(new Trace(empty.header(), List.of(), List.of(events), List.of())));
  }

  /** A file's durable value, and its unsynced value that a crash may undo. */
  private static List<String> held(ReconstructedDisks disks, int index) {
    return disks.at(index, 0).stream()
        .map(e ->
            e.name() + " " + e.durable() + (e.unsynced() == null ? "" : " " + e.unsynced().value()))
        .toList();
  }

  @Test
  void aWriteIsDurableOnceALaterSyncCompletes() {
    ReconstructedDisks disks =
        disks(
            disk(0, DiskOp.WRITE, "a", "1", -1),
            disk(1, DiskOp.SYNC, null, null, -1),
            disk(2, DiskOp.WRITE, "a", "2", -1),
            disk(3, DiskOp.SYNCED, null, null, 1),
            disk(4, DiskOp.DELETE, "a", null, -1),
            disk(5, DiskOp.SYNC, null, null, -1),
            disk(6, DiskOp.SYNCED, null, null, 5));
    assertThat(held(disks, 0)).containsExactly("a null \"1\"");
    assertThat(held(disks, 2)).containsExactly("a null \"2\"");
    assertThat(held(disks, 3)).containsExactly("a \"1\" \"2\"");
    assertThat(held(disks, 4)).containsExactly("a \"1\" null");
    assertThat(held(disks, 6)).isEmpty();
    assertThat(disks.at(3, 1)).as("another peer's").isEmpty();
  }

  @Test
  void aCrashUndoesOnlyTheWritesRecordedAsLost() {
    ReconstructedDisks disks =
        disks(
            disk(0, DiskOp.WRITE, "a", "1", -1),
            disk(1, DiskOp.WRITE, "b", "2", -1),
            disk(2, DiskOp.WRITE, "a", "3", -1),
            new Kill(3, 0, 0),
            disk(4, DiskOp.LOST, "b", "2", 1),
            disk(5, DiskOp.LOST, "a", "3", 2),
            new Restart(6, 0, 0, false));
    assertThat(held(disks, 3)).containsExactly("a \"1\" \"3\"", "b null \"2\"");
    assertThat(held(disks, 6)).containsExactly("a \"1\"");
  }

  @Test
  void aCrashErasesMemoryUnlessThePeerRestartsWithIt() {
    ReconstructedDisks slow =
        disks(new Kill(0, 0, 0), new Restart(1, 0, 0, true), new Kill(2, 0, 0));
    assertThat(slow.erasesMemory(0)).isFalse();
    assertThat(slow.erasesMemory(2)).as("stopped for good, and without a disk").isFalse();
    ReconstructedDisks crashed = disks(new Kill(0, 0, 0), new Restart(1, 0, 0, false));
    assertThat(crashed.erasesMemory(0)).isTrue();
    ReconstructedDisks down = disks(disk(0, DiskOp.WRITE, "a", "1", -1), new Kill(1, 0, 0));
    assertThat(down.erasesMemory(1)).isTrue();
  }
}
