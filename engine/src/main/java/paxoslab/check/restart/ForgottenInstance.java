package paxoslab.check.restart;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.api.SeqArgs;
import paxoslab.trace.Finding;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.DiskOp;
import paxoslab.trace.TraceEvent.Restart;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Messages;

/**
 * An instance that a peer forgot before a restart.
 *
 * @param rose the first result of min() that exceeds {@code seq}
 * @param back the next restart
 * @param fell the first result of min() after that restart, if it is at most {@code seq}; else null
 */
record ForgottenInstance(int seq, Result rose, Restart back, @Nullable Result fell) {
  /** The instance of a message, if its sender later forgot it and then restarted. */
  static Optional<ForgottenInstance> of(
      TraceEvent said, List<TraceEvent> events, RunIndex index, DiskHistory disks) {
    Send request = index.request(said).orElse(null);
    if (request == null || Messages.seq(request.msg()) < 0) {
      return Optional.empty();
    }
    int seq = Messages.seq(request.msg());
    List<Result> mins =
        RunIndex.all(events, Result.class)
            .filter(min -> min.peer() == said.peer() && min.op().equals("min"))
            .filter(min -> min.id() > said.cause())
            .toList();
    Result rose = mins.stream().filter(min -> min.number() > seq).findFirst().orElse(null);
    Restart back = rose == null ? null : disks.restartAfter(rose).orElse(null);
    if (rose == null || back == null) {
      return Optional.empty();
    }
    Optional<Result> fell =
        mins.stream()
            .filter(min -> min.id() > back.id())
            .findFirst()
            .filter(min -> min.number() <= seq);
    // SeqArgs carries a done() value, which should raise min(). So report it only if min() fell
    // after the restart.
    return fell.isEmpty() && request.msg() instanceof SeqArgs
        ? Optional.empty()
        : Optional.of(new ForgottenInstance(seq, rose, back, fell.orElse(null)));
  }

  /**
   * The last write before min() rose, by the task that raised it. Empty unless min() fell after the
   * restart, all of that task's writes survived, and {@link DiskHistory#deletion} finds nothing.
   */
  Optional<Disk> savedBy(DiskHistory disks) {
    int task = disks.task(rose.cause());
    List<Disk> own =
        disks.writes(rose.peer(), task, back).stream()
            .filter(write -> disks.task(write.cause()) == task)
            .toList();
    if (fell == null
        || own.stream().anyMatch(disks::isLost)
        || disks.deletion(rose, disks.writes(rose.peer(), task, back)).isPresent()) {
      return Optional.empty();
    }
    return own.stream()
        .filter(write -> write.op() == DiskOp.WRITE && write.id() < rose.id())
        .reduce((earlier, later) -> later);
  }

  /** Adds to a violation the peer's min() before and after the restart, as far as it is known. */
  Finding addTo(Finding finding, String who) {
    String forgot =
        "%s had forgotten instance %d: its min() was %d".formatted(who, seq, rose.number());
    String text = " " + forgot + " before a restart";
    List<Step> steps = new ArrayList<>(List.of(new Step(rose.id(), forgot, "forgets")));
    if (fell != null) {
      text += ", and %d after it".formatted(fell.number());
      steps.add(new Step(fell.id(), "%s's min() was %d".formatted(who, fell.number())));
    }
    Integer[] proof = steps.stream().map(Step::event).toArray(Integer[]::new);
    return CrashExplainer.with(finding, text + '.', steps, null, proof);
  }
}
