package raft;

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
    return Law.of("next-index", "A leader's next index for a server is never below 1.")
        .from("Raft, figure 2, Leaders 3")
        .asks(
            "Which entry did each refusal speak of, and how far may {p} go back after the last"
                + " one?")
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
    int fell = all.get(0).previous() + 1 - all.size();
    for (int i = all.size() - 1; i > 0; i--) {
      int lacked = all.get(i).previous();
      for (Refusal earlier : all.subList(0, i)) {
        if (earlier.previous() == lacked) {
          now.step("{p} goes back again")
              .explains(
                  now,
                  "%s's next index for %s fell to %d: %1$s went back as %2$s lacked entry %d, and %1$s went back again at %2$s's second refusal about entry %4$d."
                      .formatted(now.node(), now.other(), fell, lacked),
                  earlier.since().step("{other} lacks entry %d, so {p} goes back", lacked),
                  all.get(i).since().step("A second refusal about entry %d arrives", lacked));
          return;
        }
      }
    }
  }
}
