package raft.invariants;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import raft.api.EntriesArgs;

/** The rule for a leader's next index. Nobody sees that number, but an exception shows it. */
final class NextIndex {
  /** A refusal, and the index of the entry that the follower lacked. */
  private record Refusal(int previous, Moment since) {}

  private NextIndex() {}

  static Law law() {
    Map<List<Object>, List<Refusal>> refusals = new HashMap<>();
    return Law.of("next-index", "A leader's nextIndex for a follower is never below 1.")
        .from("Raft, figure 2, Leaders rule 3")
        .asks(
            "To which request does each rejection belong, and how far may {p} decrement nextIndex for it?")
        .receivesAnswer(
            EntriesArgs.class,
            (now, args, reply) -> {
              List<Object> follower = List.of(now.node(), args.term(), now.other());
              if (reply.ok() || reply.term() != args.term()) {
                refusals.remove(follower);
                return;
              }
              List<Refusal> all = refusals.computeIfAbsent(follower, any -> new ArrayList<>());
              all.add(new Refusal(args.prevLogIndex(), now));
              if (all.size() > all.get(0).previous()) {
                tooFar(now, all);
              }
            });
  }

  /** More refusals than entries before the first one: two speak of the same entry. */
  private static void tooFar(Moment now, List<Refusal> all) {

    for (int i = all.size() - 1; i > 0; i--) {
      int lacked = all.get(i).previous();
      for (Refusal earlier : all.subList(0, i)) {
        if (earlier.previous() == lacked) {
          now.cause("{p} gets a second rejection of prevLogIndex %d", lacked)
              .label("rejected again")
              .explains(
                  now,
                  "%s got two rejections from %s for the same prevLogIndex %d: that makes %d rejections since prevLogIndex %d."
                      .formatted(
                          now.node(), now.other(), lacked, all.size(), all.get(0).previous()),
                  earlier.since().step("{other} rejects prevLogIndex %d", lacked).label("rejected"),
                  all.get(i).since());
          return;
        }
      }
    }
  }
}
