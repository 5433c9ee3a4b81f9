package raft.invariants;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import raft.api.EntriesArgs;
import raft.api.SnapshotArgs;

/** Detects a leader that ignores a snapshot's acknowledgement, or credits it with too much. */
final class ConfirmedSnapshots {
  /** Milliseconds for which a leader may keep resending while a reply is in flight. */
  private static final long GRACE_MILLIS = 1_000;

  /** The snapshot up to {@code sent} was acknowledged when the leader's ended at {@code own}. */
  private record Overtaken(int sent, int own, Moment since) {}

  private record Confirmed(int index, Moment since, int resent) {}

  /**
   * By follower and term: the first acknowledgement of a snapshot. It is removed when the leader
   * continues after the snapshot, or gets a rejection, because a correct leader may then send the
   * same snapshot again.
   */
  private final Map<List<Object>, Confirmed> confirmed = new HashMap<>();

  /** By follower and term, until the leader next sends a request that the follower can accept. */
  private final Map<List<Object>, Overtaken> overtaken = new HashMap<>();

  private ConfirmedSnapshots() {}

  static Law law() {
    ConfirmedSnapshots all = new ConfirmedSnapshots();
    return Law.of(
            "after-snapshot",
            "A leader resumes replication right after the snapshot that the follower acknowledged.")
        .from("Raft, section 7, and figure 2, Leaders rule 3")
        .asks("Which entry must {p} send next to a follower that has installed a snapshot?")
        .receivesAnswer(
            SnapshotArgs.class,
            (now, args, reply) -> {
              if (reply.term() == args.term()) {
                all.hears(now, args);
              }
            })
        .sends(SnapshotArgs.class, all::sends)
        .sends(
            EntriesArgs.class,
            (now, args) ->
                all.overtaken.computeIfPresent(
                    List.of(now.other(), args.term()),
                    (any, its) -> args.prevLogIndex() < its.own() ? null : its))
        .sends(
            EntriesArgs.class,
            (now, args) ->
                all.confirmed.computeIfPresent(
                    List.of(now.other(), args.term()),
                    (any, its) -> args.prevLogIndex() >= its.index() ? null : its))
        .receivesAnswer(
            EntriesArgs.class,
            (now, args, reply) -> {
              if (!reply.ok()) {
                all.confirmed.remove(List.of(now.other(), args.term()));
              }
              Overtaken its = all.overtaken.get(List.of(now.other(), args.term()));
              if (its != null
                  && !reply.ok()
                  && reply.term() == args.term()
                  && args.prevLogIndex() == its.own()
                  && isLongAfter(now, its.since())) {
                now.step("{other} rejects prevLogIndex %d", its.own())
                    .label("is rejected")
                    .entry(its.sent())
                    .shows("prevLogIndex")
                    .breaks(
                        "%s sends %s prevLogIndex %d, although %2$s had acknowledged a snapshot that ends with entry %d."
                            .formatted(now.node(), now.other(), its.own(), its.sent()),
                        its.since()
                            .cause(
                                "{other} acknowledges the snapshot up to entry %d, while {p} has a snapshot up to %d",
                                its.sent(), its.own())
                            .label("own snapshot ends at %d", its.own())
                            .at(".lastIncludedIndex()"));
              }
            });
  }

  private static boolean isLongAfter(Moment now, Moment earlier) {
    return now.time().minus(earlier.time()).toMillis() > GRACE_MILLIS;
  }

  private void hears(Moment now, SnapshotArgs args) {
    int sent = args.snapshot().lastIncludedIndex();
    confirmed.merge(
        List.of(now.other(), args.term()),
        new Confirmed(sent, now, 0),
        (old, its) -> its.index() > old.index() ? its : old);
    int own = SnapshotLaws.onDisk(now).lastIncludedIndex();
    if (own > sent) {
      overtaken.put(List.of(now.other(), args.term()), new Overtaken(sent, own, now));
    }
  }

  private void sends(Moment now, SnapshotArgs args) {
    overtaken.remove(List.of(now.other(), args.term()));
    Confirmed its = confirmed.get(List.of(now.other(), args.term()));
    if (its == null || its.index() != args.snapshot().lastIncludedIndex()) {
      return;
    }
    Moment since = its.since();
    confirmed.put(
        List.of(now.other(), args.term()), new Confirmed(its.index(), since, its.resent() + 1));
    if (isLongAfter(now, since)) {
      String often =
          its.resent() < 2 ? "" : ", as it did %d times in between".formatted(its.resent());
      now.step("%d ms later, {p} sends the same snapshot again%s", now.millisSince(since), often)
          .label("sends it again")
          .entry(its.index())
          .breaks(
              "%s sent %s the snapshot up to entry %d again, although it had received %2$s's acknowledgement %d ms earlier."
                  .formatted(
                      now.node(),
                      now.other(),
                      args.snapshot().lastIncludedIndex(),
                      now.millisSince(since)),
              since
                  .cause(
                      "{other} acknowledges the snapshot, but {p} doesn't continue from entry %d",
                      its.index())
                  .label("doesn't move on"));
    }
  }
}
