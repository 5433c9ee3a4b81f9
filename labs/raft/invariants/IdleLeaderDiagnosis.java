package raft.invariants;

import static java.util.Objects.requireNonNull;
import static paxoslab.lab.ViolationMessage.headline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs;
import paxoslab.lab.ServerLogs.Place;
import raft.api.EntriesArgs;
import raft.api.EntriesReply;
import raft.api.WriteArgs;

/**
 * Explains a test that has failed, for example by a timeout, by finding the duty that the leader
 * neglects: appending a command, replicating it, committing it or replying. Raft sets no deadline
 * for these, so this class never fails a run by itself.
 *
 * <p>During the run, it records the messages of the latest leader. At the end, if that leader is
 * still active, it looks for a client that has long been retrying, and then for a follower whose
 * replies have long shown no progress. A {@link Place} is an entry's index and term, and a write's
 * {@code word} is its command.
 *
 * <p>A {@link Moment} is one event at one node, which its texts call {@code {p}}. {@code breaks}
 * reports it as a violation. {@code at(...)} helps the report find the student's line.
 */
final class IdleLeaderDiagnosis {
  /** How long a client or follower must have made no progress before the leader is blamed. */
  private static final int OVERDUE_MILLIS = 3_000;

  /** Milliseconds since its last message during which a server still counts as active. */
  private static final int ACTIVE_MILLIS = 1_000;

  /**
   * Consecutive replies of a follower that show no progress.
   *
   * @param ok whether they are acknowledgements or rejections
   * @param index the highest acknowledged index, or the lowest rejected prevLogIndex
   */
  private record ReplyStreak(boolean ok, int index, Moment first, Moment last) {
    /** Whether the request tries something new: later entries, or an earlier prevLogIndex. */
    boolean isEndedBy(EntriesArgs args) {
      return ok ? RaftLaws.lastIndex(args) > index : args.prevLogIndex() < index;
    }

    /** Extends this streak by a reply that shows no progress either, or else begins a new one. */
    ReplyStreak followedBy(ReplyStreak reply) {
      boolean progress = reply.ok() ? reply.index() > index : reply.index() < index;
      return ok == reply.ok() && !progress
          ? new ReplyStreak(ok, index, first, reply.last())
          : reply;
    }
  }

  /** A client's request, and when it first and last reached the leader. */
  private record PendingWrite(WriteArgs write, Moment first, Moment last) {
    /** Returns a phrase such as {@code c0's write of "a1"}. */
    String describe() {
      return first.other() + "'s " + RaftPhrases.describeOperation(write);
    }
  }

  private final ServerLogs<List<Integer>> logs;

  /** The latest term that has a leader. The following fields describe that term. */
  private int term;

  /** The leader's latest AppendEntries; null until there is a leader. */
  private @Nullable Moment lastRequest;

  /** The highest commit index that the leader has sent. */
  private int commitIndex;

  /**
   * Element i is the first request that showed the leader to have entry i + 1. So the size is the
   * known length of its log.
   */
  private final List<Moment> firstSends = new ArrayList<>();

  /** By follower: its current streak. */
  private final Map<String, ReplyStreak> replyStreaks = new TreeMap<>();

  /** By follower and last index: each reply that acknowledged more than all before it. */
  private final Map<String, TreeMap<Integer, Moment>> acknowledgements = new TreeMap<>();

  /** The requests that have reached the leader, and to which no server has replied ok since. */
  private final Map<WriteArgs, PendingWrite> pendingWrites = new LinkedHashMap<>();

  private IdleLeaderDiagnosis(ServerLogs<List<Integer>> logs) {
    this.logs = logs;
  }

  static Law law(ServerLogs<List<Integer>> logs) {
    IdleLeaderDiagnosis checker = new IdleLeaderDiagnosis(logs);
    return Law.of(
            "leader-serves",
            "A leader appends a client's command to its log, replicates it, commits it, and"
                + " replies.")
        .notAboutSafety()
        .from("Raft, figure 2, Leaders rules 2 to 4")
        .asks(
            "Which condition keeps {p} from sending the right entries, committing them, or replying?")
        .sends(EntriesArgs.class, checker::recordRequest)
        .receivesAnswer(EntriesArgs.class, checker::recordReply)
        .receives(WriteArgs.class, checker::recordWrite)
        .answers(
            WriteArgs.class,
            (_, write, reply) -> {
              if (reply.ok()) {
                checker.pendingWrites.remove(write);
              }
            })
        .stalls(checker::explainStall);
  }

  private void recordWrite(Moment now, WriteArgs write) {
    boolean isLeader = lastRequest != null && lastRequest.node().equals(now.node());
    if (isLeader) {
      pendingWrites.merge(
          write,
          new PendingWrite(write, now, now),
          (old, _) -> new PendingWrite(write, old.first(), now));
    }
  }

  private void recordRequest(Moment now, EntriesArgs args) {
    if (args.term() > term) {
      term = args.term();
      commitIndex = 0;
      firstSends.clear();
      replyStreaks.clear();
      acknowledgements.clear();
      pendingWrites.clear();
    }
    if (args.term() == term) {
      lastRequest = now;
      // A snapshot may carry a lower commit index than the heartbeats do.
      commitIndex = Math.max(commitIndex, args.leaderCommit());
      // A leader that tries something else isn't stuck, even if that request gets no reply.
      replyStreaks.computeIfPresent(
          now.other(), (_, streak) -> streak.isEndedBy(args) ? null : streak);
      while (firstSends.size() < RaftLaws.lastIndex(args)) {
        firstSends.add(now);
      }
    }
  }

  private void recordReply(Moment now, EntriesArgs args, EntriesReply reply) {
    if (args.term() == term && reply.term() == term && !now.other().equals(now.node())) {
      int index = args.prevLogIndex() + (reply.ok() ? args.entries().size() : 0);
      replyStreaks.merge(
          now.other(), new ReplyStreak(reply.ok(), index, now, now), ReplyStreak::followedBy);
      if (reply.ok()) {
        TreeMap<Integer, Moment> byIndex =
            acknowledgements.computeIfAbsent(now.other(), _ -> new TreeMap<>());
        if (byIndex.ceilingKey(index) == null) {
          byIndex.put(index, now);
        }
      }
    }
  }

  private void explainStall(Moment end) {
    Moment request = lastRequest;
    if (request == null || request.isDown() || end.millisSince(request) > ACTIVE_MILLIS) {
      return;
    }
    for (PendingWrite pending : pendingWrites.values()) {
      if (pending.last().millisSince(pending.first()) > OVERDUE_MILLIS) {
        explainWaitingClient(request.commands(pending.write().word()), pending);
      }
    }
    for (ReplyStreak streak : replyStreaks.values()) {
      if (end.millisSince(streak.last()) < ACTIVE_MILLIS
          && streak.last().millisSince(streak.first()) > OVERDUE_MILLIS) {
        explainStuckFollower(end, streak);
      }
    }
  }

  /**
   * Finds out how far a client's command has got, and reports that at the leader's last request.
   */
  private void explainWaitingClient(Moment request, PendingWrite pending) {
    Map<Place, Moment> sendsByEntry = logs.entriesOf(RaftLaws.operation(pending.write()));
    Place entry = findInLeaderLog(sendsByEntry.keySet()).orElse(null);
    if (entry == null) {
      // A leader may serve a read without an entry.
      boolean isRead = pending.write().word().isEmpty();
      if (!isRead) {
        reportNotAppended(request, pending, sendsByEntry.keySet());
      }
      return;
    }
    int index = entry.index();
    Moment sent = requireNonNull(sendsByEntry.get(entry));
    List<Moment> replies = firstAcknowledgements(index);
    if (index <= commitIndex) {
      reportNoReply(request, pending, index, sent);
    } else if (replies.size() + 1 >= request.majority() && entry.term() == term) {
      reportNotCommitted(request, pending, index, sent, replies);
    } else if (logEndsInEarlierTerm()) {
      reportNoEntryOfOwnTerm(request, pending, entry, sent);
    }
  }

  /**
   * The first of these entries that may be in the leader's log, preferring those of its own term.
   */
  private Optional<Place> findInLeaderLog(Set<Place> places) {
    return places.stream()
        .filter(place -> !leaderHasOtherEntryAt(place))
        .filter(place -> place.index() <= firstSends.size())
        .min(
            Comparator.comparing((Place place) -> place.term() != term)
                .thenComparing(Place::index));
  }

  private boolean leaderHasOtherEntryAt(Place place) {
    return logs.at(term, place.index()).filter(known -> !known.equals(place)).isPresent();
  }

  /** Each follower's first acknowledgement of an entry, in order of arrival. */
  private List<Moment> firstAcknowledgements(int index) {
    return acknowledgements.values().stream()
        .flatMap(byIndex -> byIndex.tailMap(index).values().stream().limit(1))
        .sorted(Comparator.comparing(Moment::time))
        .toList();
  }

  private boolean logEndsInEarlierTerm() {
    return logs.at(term, firstSends.size()).filter(last -> last.term() < term).isPresent();
  }

  private void reportNotAppended(Moment request, PendingWrite pending, Set<Place> earlierEntries) {
    String reason =
        earlierEntries.isEmpty()
            ? "no entry sent so far has had that clientId and opId"
            : "that command was last sent in an earlier term";
    request
        .step("{p} still sends no entry for that command")
        .breaks(
            headline("%s sends no entry for %s", request.node(), pending.describe())
                .clause("although it leads term %d", term)
                .detail("%s", reason),
            pending.first().cause("{p} gets %s", pending.describe()).at("new Entry"));
  }

  private static void reportNoReply(Moment request, PendingWrite pending, int index, Moment sent) {
    request
        .step("{p} has announced entry %d as committed, but returns no result", index)
        .shows("committed")
        .asks(
            "What does {p} do with a committed entry, and what does its handler wait for before it replies ok?")
        .breaks(
            headline("%s doesn't reply ok to %s", request.node(), pending.describe())
                .clause("although it has announced that command's entry %d as committed", index),
            sent.step("{p} sends %s as entry %d", pending.describe(), index),
            pending.last().cause("{other} retries"));
  }

  private static void reportNotCommitted(
      Moment request, PendingWrite pending, int index, Moment sent, List<Moment> replies) {
    List<Moment> proof = new ArrayList<>();
    proof.add(sent.step("{p} sends %s as entry %d", pending.describe(), index));
    for (Moment reply : replies) {
      proof.add(reply.cause("{p} gets {other}'s acknowledgement of entry %d", index));
    }
    request
        .step("{p} still hasn't announced entry %d as committed", index)
        .entry(index)
        .shows("committed", "term")
        .asks(
            "Whose copies of an entry does {p} count, and what makes it advance its commit index?")
        .breaks(
            headline("%s doesn't announce entry %d as committed", request.node(), index)
                .clause(
                    "although the entry is from its current term, and %d of the other servers acknowledged it",
                    replies.size())
                .detail("a majority is %d, itself included", request.majority()),
            proof);
  }

  private void reportNoEntryOfOwnTerm(
      Moment request, PendingWrite pending, Place entry, Moment sent) {
    request
        .step("{p} leads term %d, and can commit nothing without an entry of that term", term)
        .shows("term")
        .breaks(
            headline(
                    "%s has %s as entry %d of term %d",
                    request.node(), pending.describe(), entry.index(), entry.term())
                .clause("but sends no entry of its own term %d", term)
                .detail("without such an entry it can commit nothing"),
            sent.step("{p} sends %s as %s", pending.describe(), entry));
  }

  /**
   * Blames the leader if it could try an earlier prevLogIndex after rejections, or has long had an
   * entry beyond those that the follower keeps acknowledging.
   */
  private void explainStuckFollower(Moment end, ReplyStreak streak) {
    if (!streak.ok() && streak.index() > 0) {
      reportNoEarlierRetry(streak);
    } else if (streak.ok() && streak.index() < firstSends.size()) {
      Moment nextEntryShown = firstSends.get(streak.index());
      if (end.millisSince(nextEntryShown) > OVERDUE_MILLIS) {
        reportEntryNotSent(end, streak, nextEntryShown);
      }
    }
  }

  private static void reportNoEarlierRetry(ReplyStreak streak) {
    Moment last = streak.last();
    last.sent()
        .step(
            "%d s later, {p} still sends {other} no prevLogIndex below %d",
            last.millisSince(streak.first()) / 1_000, streak.index())
        .label("goes back no further")
        .entry(streak.index())
        .shows("prevLogIndex")
        .asks(
            "What does {p} do with a follower's nextIndex when that follower rejects AppendEntries?")
        .breaks(
            headline("%s doesn't retry from an earlier entry for %s", last.node(), last.other())
                .detail(
                    "%s has been rejecting AppendEntries for %d ms, and in that time no request had a prevLogIndex below %d",
                    last.other(), last.millisSince(streak.first()), streak.index()),
            streak
                .first()
                .cause(
                    "{other} rejects a request after entry %d, but {p} doesn't retry from earlier in its log",
                    streak.index())
                .label("doesn't go back"));
  }

  private static void reportEntryNotSent(Moment end, ReplyStreak streak, Moment nextEntryShown) {
    Moment last = streak.last();
    int nextIndex = streak.index() + 1;
    long millis = Math.min(end.millisSince(streak.first()), end.millisSince(nextEntryShown));
    last.sent()
        .step("{p} still sends {other} messages without that entry")
        .breaks(
            headline(
                    "%s hasn't sent %s entry %d for %d ms",
                    last.node(), last.other(), nextIndex, millis)
                .clause("although %s has acknowledged all earlier entries", last.other()),
            nextEntryShown.step("{p} has entry %d", nextIndex));
  }
}
