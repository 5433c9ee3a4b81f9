package multipaxos.invariants;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import multipaxos.api.Snapshot;
import multipaxos.api.SubmitArgs;
import multipaxos.api.SubmitReply;
import paxoslab.lab.Moment;

/**
 * Compares the states in different servers' snapshots. Commands only append, so the state up to a
 * slot begins with the state up to any earlier one. A difference is reported only in place of a
 * later wrong result, because it shows much sooner when the replicas diverged.
 */
final class SnapshotStates {
  /** Begins the state of another lab's machine, which replicas may save in different forms. */
  private static final String OF_MACHINE = "\n";

  private record Saved(Snapshot snapshot, Moment moment) {
    boolean contradicts(Saved later) {
      String state = later.snapshot.state();
      return snapshot.lastSlot() == later.snapshot.lastSlot()
          ? !state.equals(snapshot.state())
          : !state.startsWith(snapshot.state());
    }
  }

  private record Difference(Saved first, Saved second) {}

  /** By server: its latest snapshot. */
  private final Map<String, Saved> latest = new TreeMap<>();

  private Optional<Difference> difference = Optional.empty();

  void compare(Moment now, Snapshot snapshot) {
    if (difference.isPresent()
        || snapshot.state() == null
        || snapshot.state().startsWith(OF_MACHINE)) {
      return;
    }
    Saved own =
        new Saved(snapshot, now.step("{p} saves a snapshot up to slot %d", snapshot.lastSlot()));
    latest.put(now.node(), own);
    for (Saved other : latest.values()) {
      boolean isLater = snapshot.lastSlot() >= other.snapshot.lastSlot();
      if (isLater ? other.contradicts(own) : own.contradicts(other)) {
        difference = Optional.of(new Difference(other, own));
        return;
      }
    }
  }

  void explain(Moment now, SubmitArgs args, SubmitReply reply) {
    if (reply.ok() && difference.isPresent()) {
      Saved first = difference.get().first();
      Saved second = difference.get().second();
      String sentence =
          "Two snapshots can't be states of one log: %s's up to slot %d, and %s's up to slot %d. Later, %s gave %s a wrong result."
              .formatted(
                  first.moment.node(),
                  first.snapshot.lastSlot(),
                  second.moment.node(),
                  second.snapshot.lastSlot(),
                  now.node(),
                  now.other());
      second.moment.explains(now, sentence, first.moment);
    }
  }
}
