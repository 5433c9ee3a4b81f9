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

/** Names the first slot that was proposed but not announced, when an operation doesn't complete. */
final class OpenSlots {
  /** Milliseconds after which a slot can't merely be waiting for the next heartbeat. */
  private static final int OVERDUE = 2_000;

  /** A slot's proposal with the highest ballot, and the ok replies that its leader has received. */
  private record Attempt(int ballot, Moment sent, Map<String, Moment> acceptances) {}

  private final TreeMap<Integer, Attempt> open = new TreeMap<>();
  private final Set<Integer> announced = new HashSet<>();

  /** A leader need not announce a slot that its followers get in a snapshot. */
  private int executed;

  private boolean firstIsOverdue;

  private OpenSlots() {}

  static Law addedTo(Law law) {
    OpenSlots slots = new OpenSlots();
    return law.sends(AcceptArgs.class, slots::proposes)
        .receivesAnswer(AcceptArgs.class, slots::receives)
        .answers(
            HeartbeatArgs.class,
            (now, args, reply) -> slots.executed = Math.max(slots.executed, reply.executed()))
        .sends(HeartbeatArgs.class, slots::announces)
        .describesRejections(client -> slots.context());
  }

  private void proposes(Moment now, AcceptArgs args) {
    for (Entry entry : args.entries()) {
      Attempt before = open.get(entry.slot());
      if (!announced.contains(entry.slot()) && (before == null || before.ballot < args.ballot())) {
        open.put(entry.slot(), new Attempt(args.ballot(), now, new TreeMap<>()));
      }
    }
  }

  private void receives(Moment now, AcceptArgs args, AcceptReply reply) {
    for (Entry entry : args.entries()) {
      Attempt attempt = open.get(entry.slot());
      if (reply.ok() && attempt != null && attempt.ballot == args.ballot()) {
        attempt.acceptances.putIfAbsent(now.other(), now);
      }
    }
  }

  private void announces(Moment now, HeartbeatArgs args) {
    for (Entry entry : args.chosen()) {
      announced.add(entry.slot());
      open.remove(entry.slot());
    }
    Map.Entry<Integer, Attempt> first = open.higherEntry(executed);
    firstIsOverdue = first != null && now.millisSince(first.getValue().sent) > OVERDUE;
  }

  private Optional<RejectionContext> context() {
    Map.Entry<Integer, Attempt> first = open.higherEntry(executed);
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
