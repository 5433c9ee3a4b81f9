package paxoslab.diagnose;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.DiskOp;
import paxoslab.wire.Value;

class WrittenValueTest {
  private static Value.Struct state(int items) {
    List<Value> log =
        IntStream.rangeClosed(1, items)
            .<Value>mapToObj(i ->
                new Value.Struct("Item", List.of(new Value.Field("word", new Value.Text("w" + i)))))
            .toList();
    return new Value.Struct(
        "State",
        List.of(
            new Value.Field("vote", new Value.Text("s1")),
            new Value.Field("log", new Value.Sequence(log))));
  }

  private static String text(DiskOp before, int had, int has) {
    Disk write = new Disk(1, 0, 0, DiskOp.WRITE, "state", state(has), 0, null);
    List<TraceEvent> run = List.of(new Disk(0, 0, 0, before, "state", state(had), 0, null), write);
    return WrittenValue.format(write, state(has), new RunIndex(run));
  }

  @Test
  void shortRecordIsShownInFull() {
    assertThat(text(DiskOp.WRITE, 1, 2)).contains("s1", "w1", "w2");
  }

  @Test
  void longRecordShowsWhatChanged() {
    assertThat(text(DiskOp.WRITE, 40, 41)).contains("w41", " 40 ").doesNotContain("w1", "s1");
    assertThat(text(DiskOp.WRITE, 40, 30)).contains(" 30 ").doesNotContain("w1", "s1");
  }

  @Test
  void writeIsNotComparedWithAnEarlierLostWrite() {
    assertThat(text(DiskOp.LOST, 40, 41)).contains("s1", "w1");
  }
}
