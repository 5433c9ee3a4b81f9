package raft.invariants;

import static paxoslab.lab.ViolationMessage.headline;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import raft.api.EntriesArgs;
import raft.api.Entry;
import raft.api.WriteArgs;

/**
 * Detects a leader that commits commands but doesn't reply until the client retries, and reports it
 * as the cause of a stalled test.
 */
final class UnansweredCommitDiagnosis {
  /** How long after announcing a commit a leader may take to reply. It exceeds any disk sync. */
  private static final int MAX_DELAY_MILLIS = 50;

  /** Consecutive unanswered commands that count as a bug. */
  private static final int MIN_CONSECUTIVE = 15;

  /** Milliseconds before the run's end within which a retry shows that the bug persisted. */
  private static final int RECENT_MILLIS = 1_000;

  /** A request without a reply. */
  private static final class PendingWrite {
    private final WriteArgs write;
    private final Moment arrival;

    /** The index of its entry; 0 until the server sends that entry. */
    private int index;

    /** The term in which the server sent that entry. */
    private int term;

    private @Nullable Moment commitAnnouncedAt;

    PendingWrite(WriteArgs write, Moment arrival) {
      this.write = write;
      this.arrival = arrival;
    }
  }

  private record Operation(String server, int clientId, int opId) {}

  /** A retry arrived while an earlier request had no reply, although its entry was committed. */
  private record MissedReply(PendingWrite request, Moment commitAnnouncedAt, Moment retry) {}

  /** By server and operation: the latest request. A client may ask all servers in parallel. */
  private final Map<Operation, PendingWrite> pendingWrites = new LinkedHashMap<>();

  private int consecutiveMisses;
  private @Nullable MissedReply latestMiss;

  private UnansweredCommitDiagnosis() {}

  /**
   * Adds handlers to an invariant, so that it reports this bug if a test fails without a violation.
   */
  static Law addTo(Law law) {
    UnansweredCommitDiagnosis checker = new UnansweredCommitDiagnosis();
    return law.receives(WriteArgs.class, checker::recordArrival)
        .sends(EntriesArgs.class, checker::recordProgress)
        .answers(WriteArgs.class, (now, write, _) -> checker.recordReply(now, write))
        .stalls(checker::explainStall);
  }

  private void recordArrival(Moment now, WriteArgs write) {
    for (PendingWrite earlier : List.copyOf(pendingWrites.values())) {
      if (earlier.commitAnnouncedAt != null
          && now.millisSince(earlier.commitAnnouncedAt) > MAX_DELAY_MILLIS
          && RaftLaws.operation(earlier.write).equals(RaftLaws.operation(write))) {
        consecutiveMisses++;
        latestMiss = new MissedReply(earlier, earlier.commitAnnouncedAt, now);
        pendingWrites.values().remove(earlier);
      }
    }
    pendingWrites.put(
        new Operation(now.node(), write.clientId(), write.opId()), new PendingWrite(write, now));
  }

  /** Notes which pending writes this request carries as entries, or announces as committed. */
  private void recordProgress(Moment now, EntriesArgs args) {
    int index = args.prevLogIndex();
    for (Entry entry : args.entries()) {
      index++;
      PendingWrite pending =
          pendingWrites.get(new Operation(now.node(), entry.clientId(), entry.opId()));
      if (pending != null && pending.index == 0) {
        pending.index = index;
        pending.term = args.term();
      }
    }
    for (PendingWrite pending : pendingWrites.values()) {
      boolean isCommitted =
          pending.index > 0 && pending.index <= args.leaderCommit() && pending.term == args.term();
      if (isCommitted
          && pending.commitAnnouncedAt == null
          && pending.arrival.node().equals(now.node())) {
        pending.commitAnnouncedAt = now;
      }
    }
  }

  private void recordReply(Moment now, WriteArgs write) {
    PendingWrite pending =
        pendingWrites.remove(new Operation(now.node(), write.clientId(), write.opId()));
    if (pending != null && pending.index > 0) {
      consecutiveMisses = 0;
    }
  }

  private void explainStall(Moment end) {
    if (latestMiss == null
        || consecutiveMisses < MIN_CONSECUTIVE
        || end.millisSince(latestMiss.retry()) > RECENT_MILLIS) {
      return;
    }
    PendingWrite request = latestMiss.request();
    String command = request.arrival.other() + "'s " + RaftPhrases.describeOperation(request.write);
    long waited = latestMiss.retry().millisSince(latestMiss.commitAnnouncedAt());
    latestMiss
        .commitAnnouncedAt()
        .step("{p} announces that entry as committed")
        .label("announces the commit")
        .commands(request.write.word())
        .asks("What does {p}'s handler wait for before it replies, and what ends that wait?")
        .breaks(
            headline("{p} doesn't reply in time to committed commands")
                .detail(
                    "%d ms after it announced %s as committed, it hadn't replied, and a retry reached %s",
                    waited, command, latestMiss.retry().node())
                .sentence("The same happened at least %d times before", consecutiveMisses - 1),
            request.arrival.cause("{p} gets %s", command).label("gets a command"),
            latestMiss
                .retry()
                .step("%d ms later, {other}'s retry reaches {p}", waited)
                .label("gets the retry"));
  }
}
