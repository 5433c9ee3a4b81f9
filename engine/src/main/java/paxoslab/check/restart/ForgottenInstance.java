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
import paxoslab.trace.TraceEvent.MinIs;
import paxoslab.trace.TraceEvent.Restart;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Messages;

/**
 * A Paxos instance that a peer forgot before a restart. A peer has forgotten every instance below
 * its {@code min()}, so {@code min()} must not fall when it restarts.
 *
 * @param minBefore the first result of min() that exceeds {@code seq}
 * @param restart the next restart
 * @param minAfter the first result of min() after that restart, if it is at most {@code seq}; else
 *     null
 */
record ForgottenInstance(int seq, MinIs minBefore, Restart restart, @Nullable MinIs minAfter) {
  /** The instance of a message, if its sender later forgot it and then restarted. */
  static Optional<ForgottenInstance> find(
      TraceEvent message, List<TraceEvent> events, RunIndex index, DiskHistory disks) {
    Send request = index.request(message).orElse(null);
    if (request == null || Messages.seq(request.msg()) < 0) {
      return Optional.empty();
    }
    int seq = Messages.seq(request.msg());
    List<MinIs> mins =
        RunIndex.eventsOfType(events, MinIs.class)
            .filter(min -> min.peer() == message.peer())
            .filter(min -> min.id() > message.cause())
            .toList();
    MinIs minBefore = mins.stream().filter(min -> min.number() > seq).findFirst().orElse(null);
    Restart restart = minBefore == null ? null : disks.restartAfter(minBefore).orElse(null);
    if (minBefore == null || restart == null) {
      return Optional.empty();
    }
    Optional<MinIs> minAfter =
        mins.stream()
            .filter(min -> min.id() > restart.id())
            .findFirst()
            .filter(min -> min.number() <= seq);
    // A SeqArgs announces a call of done(), so forgetting its instance is expected. That is worth
    // reporting only if min() fell after the restart.
    return minAfter.isEmpty() && request.msg() instanceof SeqArgs
        ? Optional.empty()
        : Optional.of(new ForgottenInstance(seq, minBefore, restart, minAfter.orElse(null)));
  }

  /**
   * The last write before min() rose, by the task that raised it. Empty unless min() fell after the
   * restart, all of that task's writes survived, and {@link DiskHistory#findDeletion} finds
   * nothing.
   */
  Optional<Disk> writeThatRaisedMin(DiskHistory disks) {
    int task = disks.taskOf(minBefore.cause());
    List<Disk> taskWrites =
        disks.writesBetween(minBefore.peer(), task, restart).stream()
            .filter(write -> disks.taskOf(write.cause()) == task)
            .toList();
    if (minAfter == null
        || taskWrites.stream().anyMatch(disks::isLost)
        || disks
            .findDeletion(minBefore, disks.writesBetween(minBefore.peer(), task, restart))
            .isPresent()) {
      return Optional.empty();
    }
    return taskWrites.stream()
        .filter(write -> write.op() == DiskOp.WRITE && write.id() < minBefore.id())
        .reduce((_, later) -> later);
  }

  /** Adds to a violation the peer's min() before and after the restart, as far as it is known. */
  Finding addTo(Finding finding, String peerName) {
    String forgotText =
        "%s had forgotten instance %d: its min() was %d"
            .formatted(peerName, seq, minBefore.number());
    String text = forgotText + " before a restart";
    List<Step> steps = new ArrayList<>(List.of(new Step(minBefore.id(), forgotText, "forgets")));
    if (minAfter != null) {
      text += ", and %d after it".formatted(minAfter.number());
      steps.add(
          new Step(minAfter.id(), "%s's min() was %d".formatted(peerName, minAfter.number())));
    }
    Integer[] evidenceIds = steps.stream().map(Step::event).toArray(Integer[]::new);
    return CrashWording.extend(finding, text, steps, finding.where(), evidenceIds);
  }
}
