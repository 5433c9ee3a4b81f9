package raft.invariants;

import static paxoslab.lab.ViolationMessage.headline;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import raft.api.EntriesArgs;
import raft.api.EntriesReply;
import raft.api.SnapshotArgs;

/**
 * Detects two mistakes of a leader after a follower has acknowledged a snapshot: it keeps resending
 * that snapshot, or it continues after its own newer snapshot, which the follower never received.
 *
 * <p>A {@link Moment} is one event at one node, which its texts call {@code {p}}. {@code breaks}
 * reports it as a violation. {@code at(...)} helps the report find the student's line.
 */
final class AfterSnapshotLaw {
  /** Milliseconds for which a leader may keep resending while a reply is in flight. */
  private static final long GRACE_MILLIS = 1_000;

  /**
   * A follower acknowledged a snapshot up to {@code sentIndex}, but by then the leader had a newer
   * one, up to {@code leaderIndex}.
   */
  private record OutdatedAcknowledgement(int sentIndex, int leaderIndex, Moment arrival) {}

  /**
   * The acknowledgement of a snapshot up to an index, and how often the leader has resent that
   * snapshot since.
   */
  private record Acknowledgement(int index, Moment arrival, int resendCount) {}

  /**
   * By follower and term: the first acknowledgement of a snapshot. It is removed when the leader
   * continues after the snapshot, or gets a rejection, because a correct leader may then send the
   * same snapshot again.
   */
  private final Map<List<Object>, Acknowledgement> acknowledgements = new HashMap<>();

  /** By follower and term, until the leader next sends a request that the follower can accept. */
  private final Map<List<Object>, OutdatedAcknowledgement> outdatedAcknowledgements =
      new HashMap<>();

  private AfterSnapshotLaw() {}

  static Law law() {
    AfterSnapshotLaw checker = new AfterSnapshotLaw();
    return Law.of(
            "after-snapshot",
            "A leader resumes replication right after the snapshot that the follower acknowledged.")
        .notAboutSafety()
        .from("Raft, section 7, and figure 2, Leaders rule 3")
        .asks("Which entry must {p} send next to a follower that has installed a snapshot?")
        .receivesAnswer(
            SnapshotArgs.class,
            (now, args, reply) -> {
              if (reply.term() == args.term()) {
                checker.recordAcknowledgement(now, args);
              }
            })
        .sends(SnapshotArgs.class, checker::checkResend)
        .sends(EntriesArgs.class, checker::forgetHandledAcknowledgements)
        .receivesAnswer(EntriesArgs.class, checker::checkRejection);
  }

  /** Forgets an acknowledgement once a request shows that the leader has handled it correctly. */
  private void forgetHandledAcknowledgements(Moment now, EntriesArgs args) {
    List<Object> followerAndTerm = List.of(now.other(), args.term());
    outdatedAcknowledgements.computeIfPresent(
        followerAndTerm,
        (_, outdated) -> args.prevLogIndex() < outdated.leaderIndex() ? null : outdated);
    acknowledgements.computeIfPresent(
        followerAndTerm,
        (_, acknowledgement) ->
            args.prevLogIndex() >= acknowledgement.index() ? null : acknowledgement);
  }

  private void checkRejection(Moment now, EntriesArgs args, EntriesReply reply) {
    if (reply.ok()) {
      return;
    }
    List<Object> followerAndTerm = List.of(now.other(), args.term());
    acknowledgements.remove(followerAndTerm);
    OutdatedAcknowledgement outdated = outdatedAcknowledgements.get(followerAndTerm);
    if (outdated != null
        && reply.term() == args.term()
        && args.prevLogIndex() == outdated.leaderIndex()
        && isLongAfter(now, outdated.arrival())) {
      now.step("{other} rejects prevLogIndex %d", outdated.leaderIndex())
          .label("is rejected")
          .entry(outdated.sentIndex())
          .shows("prevLogIndex")
          .breaks(
              headline(
                      "%s sends %s prevLogIndex %d",
                      now.node(), now.other(), outdated.leaderIndex())
                  .clause(
                      "although %s had acknowledged a snapshot that ends with entry %d",
                      now.other(), outdated.sentIndex()),
              outdated
                  .arrival()
                  .cause(
                      "{other} acknowledges the snapshot up to entry %d, while {p} has a snapshot up to %d",
                      outdated.sentIndex(), outdated.leaderIndex())
                  .label("own snapshot ends at %d", outdated.leaderIndex())
                  .at(".lastIncludedIndex()"));
    }
  }

  private static boolean isLongAfter(Moment now, Moment earlier) {
    return now.time().minus(earlier.time()).toMillis() > GRACE_MILLIS;
  }

  private void recordAcknowledgement(Moment now, SnapshotArgs args) {
    int sentIndex = args.snapshot().lastIncludedIndex();
    acknowledgements.merge(
        List.of(now.other(), args.term()),
        new Acknowledgement(sentIndex, now, 0),
        (old, next) -> next.index() > old.index() ? next : old);
    int leaderIndex = SnapshotLaws.snapshotOnDisk(now).lastIncludedIndex();
    if (leaderIndex > sentIndex) {
      outdatedAcknowledgements.put(
          List.of(now.other(), args.term()),
          new OutdatedAcknowledgement(sentIndex, leaderIndex, now));
    }
  }

  private void checkResend(Moment now, SnapshotArgs args) {
    outdatedAcknowledgements.remove(List.of(now.other(), args.term()));
    Acknowledgement acknowledgement = acknowledgements.get(List.of(now.other(), args.term()));
    if (acknowledgement == null || acknowledgement.index() != args.snapshot().lastIncludedIndex()) {
      return;
    }
    Moment arrival = acknowledgement.arrival();
    acknowledgements.put(
        List.of(now.other(), args.term()),
        new Acknowledgement(acknowledgement.index(), arrival, acknowledgement.resendCount() + 1));
    if (isLongAfter(now, arrival)) {
      String repeatNote =
          acknowledgement.resendCount() < 2
              ? ""
              : ", as it did %d times in between".formatted(acknowledgement.resendCount());
      now.step(
              "%d ms later, {p} sends the same snapshot again%s",
              now.millisSince(arrival), repeatNote)
          .label("sends it again")
          .entry(acknowledgement.index())
          .breaks(
              headline(
                      "%s sent %s the snapshot up to entry %d again",
                      now.node(), now.other(), args.snapshot().lastIncludedIndex())
                  .clause(
                      "although it had received %s's acknowledgement %d ms earlier",
                      now.other(), now.millisSince(arrival)),
              arrival
                  .cause(
                      "{other} acknowledges the snapshot, but {p} doesn't continue from entry %d",
                      acknowledgement.index())
                  .label("doesn't move on"));
    }
  }
}
