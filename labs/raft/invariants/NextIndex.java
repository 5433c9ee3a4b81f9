package raft.invariants;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import raft.api.EntriesArgs;

/** Detects a leader whose nextIndex falls below 1. Messages don't show it, but exceptions do. */
final class NextIndex {
  /** A rejection, and the index of the entry that the follower lacked. */
  private record Rejection(int previous, Moment since) {}

  private record Follower(String leader, int term, String name) {}

  private NextIndex() {}

  static Law law() {
    Map<Follower, List<Rejection>> refusals = new HashMap<>();
    // By follower: why the latest request to it can't succeed.
    Map<String, Runnable> negative = new TreeMap<>();
    return Law.of(
            "next-index",
            "A leader uses no index that is out of bounds: nextIndex stays at least 1, however many rejections arrive.")
        .from("Raft, figure 2, Leaders rule 3")
        .shows("prevLogIndex")
        .asks(
            "To which request does each rejection belong, and how far may {p} decrement nextIndex for it?")
        .sendsNew(
            EntriesArgs.class,
            (now, args) ->
                negative.compute(
                    now.other(),
                    (follower, old) -> args.prevLogIndex() < 0 ? () -> belowZero(now, args) : null))
        .stalls(end -> negative.values().forEach(Runnable::run))
        .receivesAnswer(
            EntriesArgs.class,
            (now, args, reply) -> {
              Follower follower = new Follower(now.node(), args.term(), now.other());
              if (reply.ok() || reply.term() != args.term()) {
                refusals.remove(follower);
                return;
              }
              List<Rejection> all = refusals.computeIfAbsent(follower, any -> new ArrayList<>());
              all.add(new Rejection(args.prevLogIndex(), now));
              if (all.size() > all.get(0).previous()) {
                tooFar(now, all);
              }
            });
  }

  private static void belowZero(Moment now, EntriesArgs args) {
    now.breaksByItself(
        "{p} sent %s prevLogIndex %d, which no log matches."
            .formatted(now.other(), args.prevLogIndex()));
  }

  /** There are more rejections than entries to go back over, so blames the latest repeated one. */
  private static void tooFar(Moment now, List<Rejection> all) {
    for (int i = all.size() - 1; i > 0; i--) {
      int lacked = all.get(i).previous();
      for (Rejection earlier : all.subList(0, i)) {
        if (earlier.previous() == lacked) {
          all.get(i)
              .since()
              .cause("{p} gets another rejection of prevLogIndex %d", lacked)
              .label("rejected again")
              .explains(
                  now,
                  "%s got %d rejections in a row from %s, and prevLogIndex %d was rejected more than once."
                      .formatted(now.node(), all.size(), now.other(), lacked),
                  earlier.since().step("{other} rejects prevLogIndex %d", lacked).label("rejected"),
                  now);
          return;
        }
      }
    }
  }
}
