package multipaxos.invariants;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import multipaxos.api.AcceptArgs;
import multipaxos.api.AcceptReply;
import multipaxos.api.Entry;
import multipaxos.api.HeartbeatArgs;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.RejectionContext;

/**
 * Adds a hint to the report of a client's operation that never completes. The hint names the first
 * <i>open</i> slot, which a leader has proposed but no heartbeat has announced as chosen, and the
 * acceptors that replied ok for it. This class never fails a run by itself.
 */
final class OpenSlotDiagnosis {
  /** A slot that is still open this long after its proposal counts as stuck. */
  private static final int OVERDUE_MILLIS = 2_000;

  /** A slot's proposal with the highest ballot, and the ok replies that its leader has received. */
  private record Attempt(int ballot, Moment sent, Map<String, Moment> acceptances) {}

  private final TreeMap<Integer, Attempt> openSlots = new TreeMap<>();
  private final Set<Integer> announcedSlots = new HashSet<>();

  /**
   * The highest slot that any reply to a heartbeat has reported as executed. Slots up to it aren't
   * stuck even if they were never announced, because followers may get them in a snapshot.
   */
  private int highestExecuted;

  /** Whether the first open slot above that one was overdue at the latest heartbeat. */
  private boolean firstIsOverdue;

  private OpenSlotDiagnosis() {}

  /** Registers this class's handlers with an invariant, and returns that invariant. */
  static Law addTo(Law law) {
    OpenSlotDiagnosis slots = new OpenSlotDiagnosis();
    return law.sends(AcceptArgs.class, slots::recordProposals)
        .receivesAnswer(AcceptArgs.class, slots::recordAcceptance)
        .answers(
            HeartbeatArgs.class,
            (_, _, reply) ->
                slots.highestExecuted = Math.max(slots.highestExecuted, reply.executed()))
        .sends(HeartbeatArgs.class, slots::recordAnnouncements)
        .describesRejections(_ -> slots.describeFirstOpenSlot());
  }

  private void recordProposals(Moment now, AcceptArgs args) {
    for (Entry entry : args.entries()) {
      Attempt earlier = openSlots.get(entry.slot());
      if (!announcedSlots.contains(entry.slot())
          && (earlier == null || earlier.ballot < args.ballot())) {
        openSlots.put(entry.slot(), new Attempt(args.ballot(), now, new TreeMap<>()));
      }
    }
  }

  private void recordAcceptance(Moment now, AcceptArgs args, AcceptReply reply) {
    for (Entry entry : args.entries()) {
      Attempt attempt = openSlots.get(entry.slot());
      if (reply.ok() && attempt != null && attempt.ballot == args.ballot()) {
        attempt.acceptances.putIfAbsent(now.other(), now);
      }
    }
  }

  private void recordAnnouncements(Moment now, HeartbeatArgs args) {
    for (Entry entry : args.chosen()) {
      announcedSlots.add(entry.slot());
      openSlots.remove(entry.slot());
    }
    Map.Entry<Integer, Attempt> first = openSlots.higherEntry(highestExecuted);
    firstIsOverdue = first != null && now.millisSince(first.getValue().sent) > OVERDUE_MILLIS;
  }

  private Optional<RejectionContext> describeFirstOpenSlot() {
    Map.Entry<Integer, Attempt> first = openSlots.higherEntry(highestExecuted);
    if (first == null || !firstIsOverdue) {
      return Optional.empty();
    }
    Attempt attempt = first.getValue();
    Set<String> voters = attempt.acceptances.keySet();
    String text =
        "No heartbeat has announced slot %d as chosen: %s proposed it at ballot %d, and received %s."
            .formatted(
                first.getKey(),
                attempt.sent.node(),
                attempt.ballot,
                voters.isEmpty() ? "no ok" : "ok from " + String.join(" and ", voters));
    List<Moment> evidence = new ArrayList<>(attempt.acceptances.values());
    evidence.add(attempt.sent);
    return Optional.of(new RejectionContext(text, evidence));
  }
}
