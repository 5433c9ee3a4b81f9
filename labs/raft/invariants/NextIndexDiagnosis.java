package raft.invariants;

import static paxoslab.lab.ViolationMessage.headline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import raft.api.EntriesArgs;

/**
 * Detects a leader whose nextIndex falls below 1. This only explains another failure: either the
 * leader throws an index exception after many rejections, or a test stalls while the leader sends a
 * negative prevLogIndex.
 */
final class NextIndexDiagnosis {
  /** A rejection, and the index of the entry that the follower lacked. */
  private record Rejection(int prevLogIndex, Moment arrival) {}

  private record Follower(String leader, int term, String name) {}

  private NextIndexDiagnosis() {}

  static Law law() {
    Map<Follower, List<Rejection>> consecutiveRejections = new HashMap<>();
    // By follower: the report to make at a stall, if its latest prevLogIndex was negative.
    Map<String, Runnable> pendingReports = new TreeMap<>();
    return Law.of(
            "next-index",
            "A leader uses no index that is out of bounds: nextIndex stays at least 1, however many rejections arrive.")
        .notAboutSafety()
        .from("Raft, figure 2, Leaders rule 3")
        .shows("prevLogIndex")
        .asks(
            "To which request does each rejection belong, and how far may {p} decrement nextIndex for it?")
        .sendsNew(
            EntriesArgs.class,
            (now, args) ->
                pendingReports.compute(
                    now.other(),
                    (_, _) ->
                        args.prevLogIndex() < 0 ? () -> reportNegativeIndex(now, args) : null))
        .stalls(_ -> pendingReports.values().forEach(Runnable::run))
        .receivesAnswer(
            EntriesArgs.class,
            (now, args, reply) -> {
              Follower follower = new Follower(now.node(), args.term(), now.other());
              if (reply.ok() || reply.term() != args.term()) {
                consecutiveRejections.remove(follower);
                return;
              }
              List<Rejection> rejections =
                  consecutiveRejections.computeIfAbsent(follower, _ -> new ArrayList<>());
              rejections.add(new Rejection(args.prevLogIndex(), now));
              if (rejections.size() > rejections.getFirst().prevLogIndex()) {
                blameRepeatedRejection(now, rejections);
              }
            });
  }

  private static void reportNegativeIndex(Moment now, EntriesArgs args) {
    now.breaksByItself(
        headline("{p} sent %s prevLogIndex %d", now.other(), args.prevLogIndex())
            .clause("which no log matches"));
  }

  /**
   * Called when a leader has had more rejections than it has entries to go back over. Marks the
   * latest rejection that repeats an earlier one as the cause of an index exception, should one
   * follow.
   */
  private static void blameRepeatedRejection(Moment now, List<Rejection> rejections) {
    for (int i = rejections.size() - 1; i > 0; i--) {
      int rejectedIndex = rejections.get(i).prevLogIndex();
      for (Rejection earlier : rejections.subList(0, i)) {
        if (earlier.prevLogIndex() == rejectedIndex) {
          rejections
              .get(i)
              .arrival()
              .cause("{p} gets another rejection of prevLogIndex %d", rejectedIndex)
              .label("rejected again")
              .explains(
                  now,
                  headline(
                          "%s got %d rejections in a row from %s",
                          now.node(), rejections.size(), now.other())
                      .clause("and prevLogIndex %d was rejected more than once", rejectedIndex),
                  earlier
                      .arrival()
                      .step("{other} rejects prevLogIndex %d", rejectedIndex)
                      .label("rejected"),
                  now);
          return;
        }
      }
    }
  }
}
