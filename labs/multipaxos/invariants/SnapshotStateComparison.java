package multipaxos.invariants;

import static paxoslab.lab.ViolationMessage.headline;

import java.util.Map;
import java.util.TreeMap;
import multipaxos.api.Snapshot;
import multipaxos.api.SubmitArgs;
import multipaxos.api.SubmitReply;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Moment;
import paxoslab.lab.ViolationMessage;

/**
 * Compares the states in different servers' snapshots. Commands only append, so the state up to a
 * slot begins with the state up to any earlier one. A difference is reported only if a client later
 * gets a wrong result. It then replaces the report of that result, because it is closer to where
 * the replicas diverged.
 */
final class SnapshotStateComparison {
  /** Begins the state of another lab's machine, which replicas may save in different forms. */
  private static final String OTHER_LAB_PREFIX = "\n";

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

  /** The first two snapshots that contradicted each other, if any have. */
  private @Nullable Difference difference;

  void compare(Moment now, Snapshot snapshot) {
    if (difference != null
        || snapshot.state() == null
        || snapshot.state().startsWith(OTHER_LAB_PREFIX)) {
      return;
    }
    Saved saved =
        new Saved(snapshot, now.step("{p} saves a snapshot up to slot %d", snapshot.lastSlot()));
    latest.put(now.node(), saved);
    for (Saved other : latest.values()) {
      boolean isLater = snapshot.lastSlot() >= other.snapshot.lastSlot();
      if (isLater ? other.contradicts(saved) : saved.contradicts(other)) {
        difference = new Difference(other, saved);
        return;
      }
    }
  }

  /** Offers the difference as the explanation of this reply, in case its result proves wrong. */
  void explain(Moment now, SubmitArgs args, SubmitReply reply) {
    if (reply.ok() && difference != null) {
      Saved first = difference.first();
      Saved second = difference.second();
      ViolationMessage message =
          headline("Two snapshots can't be states of one log")
              .detail(
                  "%s's up to slot %d, and %s's up to slot %d",
                  first.moment.node(),
                  first.snapshot.lastSlot(),
                  second.moment.node(),
                  second.snapshot.lastSlot())
              .sentence("Later, %s gave %s a wrong result", now.node(), now.other());
      second.moment.explains(now, message, first.moment);
    }
  }
}
