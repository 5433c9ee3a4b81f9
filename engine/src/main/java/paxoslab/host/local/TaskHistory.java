package paxoslab.host.local;

import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import paxoslab.host.TaskSnapshot;
import paxoslab.host.WaitingTask;
import paxoslab.wire.Location;

/**
 * A task's calls and latest waits. It may outlive the task, so it holds none of the student's
 * values.
 */
final class TaskHistory {

  private final long began;

  /** The numbers of its calls, relative to the first; null if it made none. */
  private @Nullable BitSet calls;

  private int firstCall;

  /** How often in a row the task has waited at the same line. */
  private int waits;

  /** When the first of those waits began. */
  private long firstWait;

  /** The length of the latest sleep or timeout; 0 if the wait had none. */
  private long waitMicros;

  /** The type of the request that it handles, once it has waited; else null. */
  @Nullable String requestType;

  /** The student's line of the latest wait, or null. */
  @Nullable Location line;

  /** When that wait began, or the task ended. */
  long since;

  // As in WaitingTask.Life.
  int startInput;
  int waitInput;
  @Nullable Location spawnLine;

  TaskHistory(long began) {
    this.began = began;
  }

  void recordCall(int call) {
    if (calls == null) {
      calls = new BitSet();
      firstCall = call;
    }
    calls.set(call - firstCall);
  }

  void recordWait(@Nullable Location at, long now, long micros) {
    if (waits == 0 || !Objects.equals(at, line)) {
      waits = 0;
      firstWait = now;
    }
    waits++;
    line = at;
    since = now;
    waitMicros = micros;
  }

  TaskSnapshot snapshot(TaskSnapshot.State state, List<Location> stack) {
    List<Integer> numbers =
        calls == null ? List.of() : calls.stream().mapToObj(bit -> firstCall + bit).toList();
    return new TaskSnapshot(
        requestType, state, stack, began, waits, firstWait, since, waitMicros, numbers);
  }

  WaitingTask.Life life() {
    int lastCall = calls == null ? -1 : firstCall + calls.length() - 1;
    return new WaitingTask.Life(startInput, spawnLine, waitInput, waits, lastCall);
  }
}
