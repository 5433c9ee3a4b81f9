package raft.invariants;

import static paxoslab.lab.ViolationMessage.headline;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs;
import paxoslab.lab.ServerLogs.Place;
import paxoslab.lab.ViolationMessage;
import raft.api.EntriesArgs;
import raft.api.EntriesReply;
import raft.api.WriteArgs;
import raft.api.WriteReply;

/**
 * Detects a stale read: a leader serves a read without a log entry, and its reply misses a write
 * that had completed before the read began. In this lab, a read is a write whose command ({@code
 * word}) is empty.
 *
 * <p>The check tracks an upper bound on each server's commit index. If that bound is below the
 * index of the completed write, the server can't have applied the write. The report distinguishes a
 * deposed leader from a new leader that has yet to commit an entry of its own term.
 *
 * <p>The maps identify a client's operation by the list of its clientId and opId.
 *
 * <p>A {@link Moment} is one event at one node, which its texts call {@code {p}}. {@code breaks}
 * reports it as a violation. {@code at(...)} helps the report find the student's line.
 */
final class FreshReadLaw {
  /** A write whose client has received an ok, with the index and term of its entry. */
  private record CompletedWrite(Place place, String command, Moment completion) {}

  /** A term, and the first message that showed it. */
  private record TermSeen(int term, Moment moment) {}

  private final ServerLogs<List<Integer>> logs;

  /** The completed write with the highest log index. */
  private @Nullable CompletedWrite lastCompleted;

  /** By read: the last write that had completed when the client first sent the read, if any. */
  private final Map<List<Integer>, @Nullable CompletedWrite> requiredWrites = new HashMap<>();

  /** By server: the highest commit index that it can know of. */
  private final Map<String, Integer> commitBounds = new HashMap<>();

  /** By server and operation: that bound at the time when the operation first arrived. */
  private final Map<List<Object>, Integer> commitBoundsAtArrival = new HashMap<>();

  /** By server: the latest term that it has led. */
  private final Map<String, TermSeen> ledTerms = new HashMap<>();

  /** By leader, term and receiver: the first AppendEntries. */
  private final Map<List<Object>, Moment> firstRequests = new HashMap<>();

  /** By server: the first reply that showed it a later term than the last that it led. */
  private final Map<String, TermSeen> laterTermReplies = new HashMap<>();

  /**
   * The pairs of a node and a read for which it has received an ok. A server in such a pair has
   * forwarded the read, instead of serving it from its own state.
   */
  private final Set<List<Object>> forwardedReads = new HashSet<>();

  private FreshReadLaw(ServerLogs<List<Integer>> logs) {
    this.logs = logs;
  }

  static Law law(ServerLogs<List<Integer>> logs) {
    FreshReadLaw checker = new FreshReadLaw(logs);
    return Law.of(
            "fresh-read",
            "A leader may serve a read without logging it only if it has committed an entry of its own term, and a majority has confirmed its leadership since the read arrived.")
        .from("Raft, section 8")
        .shows("term")
        .asks("How does {p} know that its state includes every completed write?")
        .sendsNew(EntriesArgs.class, checker::recordLeader)
        .receives(
            EntriesArgs.class,
            (now, args) -> checker.commitBounds.merge(now.node(), args.leaderCommit(), Math::max))
        .receivesAnswer(EntriesArgs.class, checker::recordFollowerReply)
        .sends(WriteArgs.class, (_, write) -> checker.recordReadStart(write))
        .receives(WriteArgs.class, checker::recordArrival)
        .receivesAnswer(WriteArgs.class, checker::recordCompletion)
        .answers(WriteArgs.class, checker::checkRead);
  }

  private int commitBound(Moment now) {
    return commitBounds.getOrDefault(now.node(), 0);
  }

  private void recordLeader(Moment now, EntriesArgs args) {
    firstRequests.putIfAbsent(List.of(now.node(), args.term(), now.other()), now);
    laterTermReplies.computeIfPresent(
        now.node(), (_, reply) -> reply.term() > args.term() ? reply : null);
    ledTerms.merge(
        now.node(),
        new TermSeen(args.term(), now),
        (old, next) -> next.term() > old.term() ? next : old);
  }

  private void recordFollowerReply(Moment now, EntriesArgs args, EntriesReply reply) {
    TermSeen ledTerm = ledTerms.get(now.node());
    if (ledTerm != null && reply.term() > ledTerm.term()) {
      laterTermReplies.putIfAbsent(now.node(), new TermSeen(reply.term(), now));
    }
    if (reply.ok() && RaftLaws.lastIndex(args) > commitBound(now)) {
      // This acknowledgement may let the leader commit more.
      commitBounds.merge(now.node(), logs.committedIn(now, args.term()), Math::max);
    }
  }

  private void recordReadStart(WriteArgs request) {
    if (request.word().isEmpty() && !requiredWrites.containsKey(RaftLaws.operation(request))) {
      requiredWrites.put(RaftLaws.operation(request), lastCompleted);
    }
  }

  private void recordArrival(Moment now, WriteArgs request) {
    commitBoundsAtArrival.putIfAbsent(
        List.of(now.node(), RaftLaws.operation(request)), commitBound(now));
  }

  private void recordCompletion(Moment now, WriteArgs request, WriteReply reply) {
    if (!reply.ok()) {
      return;
    }
    if (request.word().isEmpty()) {
      forwardedReads.add(List.of(now.node(), RaftLaws.operation(request)));
      return;
    }
    // Of several entries with this command, the first may be the one that was executed.
    Place first =
        logs.entriesOf(RaftLaws.operation(request)).keySet().stream()
            .min(Comparator.comparingInt(Place::index))
            .orElse(null);
    if (first != null && (lastCompleted == null || first.index() > lastCompleted.place().index())) {
      lastCompleted = new CompletedWrite(first, request.word(), now);
    }
  }

  private void checkRead(Moment now, WriteArgs request, WriteReply reply) {
    if (!reply.ok() || !request.word().isEmpty()) {
      return;
    }
    List<Integer> operation = RaftLaws.operation(request);
    CompletedWrite required = requiredWrites.get(operation);
    TermSeen ledTerm = ledTerms.get(now.node());
    if (required == null || ledTerm == null) {
      return;
    }
    List<Object> serverAndRead = List.of(now.node(), operation);
    boolean servedLocally =
        logs.entriesOf(operation).isEmpty() && !forwardedReads.contains(serverAndRead);
    if (!servedLocally
        || commitBoundsAtArrival.getOrDefault(serverAndRead, 0) >= required.place().index()) {
      return;
    }
    // Another lab's state machine replies with a result, which needn't show any write.
    boolean visiblyStale =
        !RaftLaws.isOtherLabResult(reply)
            && !String.valueOf(reply.text()).contains(required.command());
    StaleRead read = new StaleRead(now, required, visiblyStale);
    TermSeen newestLeader =
        Collections.max(ledTerms.values(), Comparator.comparingInt(TermSeen::term));
    // If nobody has led a later term, this server is the current leader. Otherwise it is deposed.
    if (newestLeader.term() <= ledTerm.term()) {
      reportNewLeader(read, ledTerm);
    } else if (isWriteStillUnknown(read)) {
      reportDeposedLeader(read, ledTerm, newestLeader);
    }
  }

  /** Whether the server can't know even now, as it replies, that the write is committed. */
  private boolean isWriteStillUnknown(StaleRead read) {
    return commitBound(read.reply()) < read.write().place().index();
  }

  private void reportNewLeader(StaleRead read, TermSeen ledTerm) {
    ViolationMessage message =
        headline(
                "%s served a read that arrived before it had committed an entry of its own term %d",
                read.reply().node(), ledTerm.term())
            .detail("%s", read.describe());
    Moment termStart =
        ledTerm
            .moment()
            .step("{p} begins to lead term %d", ledTerm.term())
            .label("begins term %d", ledTerm.term());
    Moment replyStep = read.replyStep().shows("committed");
    if (isWriteStillUnknown(read)) {
      replyStep
          .asks(
              "What must a new leader commit before it knows that it has applied every committed entry?")
          .breaks(message, read.writeStep(), termStart);
    } else {
      // The server may have waited for the commit, so this counts only if its result proves wrong.
      replyStep.explains(read.reply(), message, read.writeStep(), termStart);
    }
  }

  private void reportDeposedLeader(StaleRead read, TermSeen ledTerm, TermSeen successor) {
    String server = read.reply().node();
    ViolationMessage message =
        headline("%s served a read without sending an entry for it", server)
            .clause("although its term %d was over", ledTerm.term())
            .detail("%s", read.describe());
    Moment successorStep =
        firstRequests
            .getOrDefault(
                List.of(successor.moment().node(), successor.term(), server), successor.moment())
            .step("{p} leads term %d", successor.term())
            .label("leads term %d", successor.term());
    TermSeen ignoredReply = laterTermReplies.get(server);
    if (ignoredReply == null) {
      read.replyStep()
          .asks("How can {p} find out, before it replies, that it is still the leader?")
          .breaks(message, read.writeStep(), successorStep);
    } else {
      Moment ignoredStep =
          ignoredReply
              .moment()
              .step("{p} gets {other}'s reply with the later term %d", ignoredReply.term())
              .label("hears of term %d", ignoredReply.term());
      read.replyStep()
          .asks(
              "What does {p} do with the term of a reply, and which replies confirm that it is still the leader?")
          .breaks(message, read.writeStep(), successorStep, ignoredStep);
    }
  }

  /**
   * The reply to a read, and the write that it had to reflect. Its methods supply the parts that
   * both reports share.
   *
   * @param visiblyStale whether the returned string lacks the write's command
   */
  private record StaleRead(Moment reply, CompletedWrite write, boolean visiblyStale) {
    String describe() {
      return "its reply %s the %s, for which %s had replied ok to %s"
          .formatted(
              visiblyStale ? "lacks" : "must reflect",
              RaftPhrases.describeWrite(write.command()),
              write.completion().other(),
              write.completion().node());
    }

    Moment writeStep() {
      return write
          .completion()
          .step("{p} gets {other}'s ok for the %s", RaftPhrases.describeWrite(write.command()));
    }

    Moment replyStep() {
      String how = visiblyStale ? "without \"%s\"".formatted(write.command()) : "locally";
      return reply
          .cause("{p} answers {other}'s later read %s", how)
          .label("replies %s", how)
          .commands(write.command())
          .at("new WriteReply");
    }
  }
}
