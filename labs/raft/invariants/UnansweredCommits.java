package raft.invariants;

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
final class UnansweredCommits {
  /** How long after announcing a commit a leader may take to reply. It exceeds any disk sync. */
  private static final int DELAY_MILLIS = 50;

  /** Consecutive unanswered commands that count as a bug. */
  private static final int MIN_CONSECUTIVE = 15;

  /** Milliseconds before the run's end within which a retry shows that the bug persisted. */
  private static final int RECENT_MILLIS = 1_000;

  /** A request without a reply. */
  private static final class Open {
    private final WriteArgs write;
    private final Moment got;

    /** The index of its entry; 0 until the server sends that entry. */
    private int index;

    private int term;
    private @Nullable Moment commitAnnouncedAt;

    Open(WriteArgs write, Moment got) {
      this.write = write;
      this.got = got;
    }
  }

  private record Operation(String server, int clientId, int opId) {}

  private record Missed(Open request, Moment commitAnnouncedAt, Moment retry) {}

  /** By server and operation: the latest request. A client may ask all servers in parallel. */
  private final Map<Operation, Open> open = new LinkedHashMap<>();

  private int inARow;
  private @Nullable Missed latest;

  private UnansweredCommits() {}

  /** Adds this explanation to an invariant, after its existing ones. */
  static Law in(Law law) {
    UnansweredCommits all = new UnansweredCommits();
    return law.receives(WriteArgs.class, all::receives)
        .sends(EntriesArgs.class, all::sends)
        .answers(WriteArgs.class, (now, write, reply) -> all.answers(now, write))
        .stalls(all::stalled);
  }

  private void receives(Moment now, WriteArgs write) {
    for (Open before : List.copyOf(open.values())) {
      if (before.commitAnnouncedAt != null
          && now.millisSince(before.commitAnnouncedAt) > DELAY_MILLIS
          && RaftLaws.operation(before.write).equals(RaftLaws.operation(write))) {
        inARow++;
        latest = new Missed(before, before.commitAnnouncedAt, now);
        open.values().remove(before);
      }
    }
    open.put(new Operation(now.node(), write.clientId(), write.opId()), new Open(write, now));
  }

  private void sends(Moment now, EntriesArgs args) {
    int index = args.prevLogIndex();
    for (Entry entry : args.entries()) {
      index++;
      Open its = open.get(new Operation(now.node(), entry.clientId(), entry.opId()));
      if (its != null && its.index == 0) {
        its.index = index;
        its.term = args.term();
      }
    }
    for (Open its : open.values()) {
      boolean commits =
          its.index > 0 && its.index <= args.leaderCommit() && its.term == args.term();
      if (commits && its.commitAnnouncedAt == null && its.got.node().equals(now.node())) {
        its.commitAnnouncedAt = now;
      }
    }
  }

  private void answers(Moment now, WriteArgs write) {
    Open its = open.remove(new Operation(now.node(), write.clientId(), write.opId()));
    if (its != null && its.index > 0) {
      inARow = 0;
    }
  }

  private void stalled(Moment end) {
    if (latest == null
        || inARow < MIN_CONSECUTIVE
        || end.millisSince(latest.retry()) > RECENT_MILLIS) {
      return;
    }
    Open request = latest.request();
    String command = request.got.other() + "'s " + Commands.of(request.write);
    long waited = latest.retry().millisSince(latest.commitAnnouncedAt());
    latest
        .commitAnnouncedAt()
        .step("{p} announces that entry as committed")
        .label("announces the commit")
        .commands(request.write.word())
        .asks("What does {p}'s handler wait for before it replies, and what ends that wait?")
        .breaks(
            "{p} doesn't reply in time to committed commands: %d ms after it announced %s as committed, it hadn't replied, and a retry reached %s. The same happened at least %d times before."
                .formatted(waited, command, latest.retry().node(), inARow - 1),
            request.got.cause("{p} gets %s", command).label("gets a command"),
            latest
                .retry()
                .step("%d ms later, {other}'s retry reaches {p}", waited)
                .label("gets the retry"));
  }
}
