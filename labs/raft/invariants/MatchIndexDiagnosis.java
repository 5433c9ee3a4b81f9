package raft.invariants;

import static paxoslab.lab.ViolationMessage.headline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import raft.api.EntriesArgs;
import raft.api.EntriesReply;
import raft.api.VoteArgs;

/**
 * Explains bugs in a leader's matchIndex. No message shows that variable, so this class records the
 * replies to each leader's AppendEntries, and infers which of them the leader may have misread. It
 * has two uses:
 *
 * <ul>
 *   <li>Its own invariant notes each late acknowledgement that goes beyond the log with which the
 *       leader last asked for votes. For example, a reply of term 1 acknowledges entry 5, but the
 *       leader has begun term 3 with only 2 entries. That is reported only if the leader then
 *       throws an index exception.
 *   <li>Other invariants ask it which acknowledgements a leader had when it committed too early,
 *       and which replies it may have {@linkplain #findMiscount miscounted}.
 * </ul>
 *
 * <p>A {@link Moment} is one event at one node, which its texts call {@code {p}}. {@code
 * a.follows(b)} means that b came before a or, if a is a reply, before its request arrived. A
 * <i>played</i> server is scripted by the test. {@code at(...)} helps the report find the student's
 * line.
 */
final class MatchIndexDiagnosis {
  /**
   * A reply that the leader may have misread: a sentence without a full stop, and the events that
   * the report shows.
   */
  record Miscount(String sentence, List<Moment> proof) {}

  /**
   * A reply to a leader's request.
   *
   * @param latestElectionTerm the latest term in which the leader had been a candidate when the
   *     reply arrived
   */
  private record ReceivedReply(
      EntriesArgs args, EntriesReply reply, int latestElectionTerm, Moment arrival) {
    int lastIndex() {
      return RaftLaws.lastIndex(args);
    }

    String caption() {
      return reply.ok()
          ? "{other} acknowledges %s in term %d"
              .formatted(formatEntryCount(lastIndex()), args.term())
          : "{other} rejects a request";
    }

    Moment step() {
      return arrival.step(caption()).label("{other} confirms %s", formatEntryCount(lastIndex()));
    }

    boolean acknowledges(int term, int index) {
      return reply.ok() && args.term() == term && lastIndex() >= index;
    }
  }

  /** By server and term: its first message as the leader. */
  private final Map<List<Object>, Moment> firstRequests = new HashMap<>();

  /** By leader: the other servers' replies since its last restart. */
  private final Map<String, List<ReceivedReply>> replies = new HashMap<>();

  /** By server: its latest request for votes. */
  private final Map<String, VoteArgs> latestVoteRequest = new HashMap<>();

  Law law() {
    return Law.of(
            "match-index",
            "A leader uses no index that is out of bounds: a successful reply acknowledges only the entries up to the end of its request, and only in that request's term.")
        .notAboutSafety()
        .from("Raft, figure 2, Leaders rule 3, and Volatile state on leaders")
        .shows("term", "vote")
        .asks(
            "How does {p} set nextIndex and matchIndex after each reply, and when it wins an election?")
        .sends(VoteArgs.class, (now, vote) -> latestVoteRequest.put(now.node(), vote))
        .sendsNew(
            EntriesArgs.class,
            (now, args) -> firstRequests.putIfAbsent(List.of(now.node(), args.term()), now))
        .receivesAnswer(EntriesArgs.class, this::recordReply)
        .restarts(now -> replies.remove(now.node()));
  }

  static String formatEntryCount(int count) {
    return count == 1 ? "1 entry" : count + " entries";
  }

  private void recordReply(Moment now, EntriesArgs args, EntriesReply reply) {
    VoteArgs vote = latestVoteRequest.get(now.node());
    if (vote == null || now.isPlayed() || now.other().equals(now.node())) {
      return;
    }
    ReceivedReply received = new ReceivedReply(args, reply, vote.term(), now);
    replies.computeIfAbsent(now.node(), _ -> new ArrayList<>()).add(received);
    boolean isFromEarlierTerm = args.term() < vote.term();
    if (reply.ok() && isFromEarlierTerm && received.lastIndex() > vote.lastLogIndex()) {
      suspectLateReply(now, received, vote);
    }
  }

  /** Marks a late acknowledgement as the cause of an index exception, should one follow. */
  private void suspectLateReply(Moment now, ReceivedReply received, VoteArgs vote) {
    Moment requestStep =
        now.sent()
            .step(
                "In term %d, {p} sends {other} its log up to entry %d",
                received.args().term(), received.lastIndex())
            .label("sends entry %d", received.lastIndex());
    Moment electionStep =
        firstRequests
            .getOrDefault(List.of(now.node(), vote.term()), now)
            .step(
                "{p} asked for votes in term %d with a log of %s",
                vote.term(), formatEntryCount(vote.lastLogIndex()))
            .label("reported only %s", formatEntryCount(vote.lastLogIndex()));
    lateReplyStep(received)
        .explains(
            now,
            headline("%s", describeLateReply(received)).detail("%s", describeLateContent(received)),
            requestStep,
            electionStep);
  }

  private static Moment lateReplyStep(ReceivedReply late) {
    return late.arrival()
        .cause("{other}'s acknowledgement of term %d arrives late", late.args().term())
        .label("gets a late reply")
        .bug("counted-late-reply")
        .at(".ok()");
  }

  private static String describeLateReply(ReceivedReply received) {
    return "%s got a late reply for term %d after its election for term %d had begun"
        .formatted(
            received.arrival().node(), received.args().term(), received.latestElectionTerm());
  }

  private static String describeLateContent(ReceivedReply received) {
    return "%s acknowledged %s of the earlier log"
        .formatted(received.arrival().other(), formatEntryCount(received.lastIndex()));
  }

  /** The other servers that have acknowledged an entry to a leader in its term. */
  List<String> acknowledgingServers(Moment now, int term, int index) {
    return firstAcknowledgements(now, term, index).stream().map(Moment::other).sorted().toList();
  }

  /** Each other server's first acknowledgement of an entry, in order of arrival. */
  List<Moment> firstAcknowledgements(Moment now, int term, int index) {
    Map<String, Moment> first = new LinkedHashMap<>();
    for (ReceivedReply received : replies.getOrDefault(now.node(), List.of())) {
      if (received.acknowledges(term, index)) {
        first.putIfAbsent(received.arrival().other(), received.arrival());
      }
    }
    return List.copyOf(first.values());
  }

  /**
   * Finds replies that would make a majority for an entry if the leader misread them all in the
   * same way.
   *
   * @param sent when the leader first sent that entry, or now if it never has
   */
  Optional<Miscount> findMiscount(Moment now, int term, int index, Moment sent) {
    String leader = now.node();
    List<String> acknowledgers = acknowledgingServers(now, term, index);
    int missing = now.majority() - 1 - acknowledgers.size();
    List<ReceivedReply> fromRemainingServers =
        filter(
            replies.getOrDefault(leader, List.of()),
            received -> !acknowledgers.contains(received.arrival().other()));
    List<ReceivedReply> oldAcknowledgements =
        filter(
            fromRemainingServers,
            received ->
                received.args().term() < term
                    && received.acknowledges(received.args().term(), index));

    // The leader may have counted acknowledgements for an earlier term that arrived in this one.
    List<ReceivedReply> late =
        filter(oldAcknowledgements, received -> received.latestElectionTerm() == term);
    if (completesMajority(late, missing)) {
      String sentence = describeLateReply(last(late)) + ": " + describeLateContent(last(late));
      return Optional.of(new Miscount(sentence, List.of(lateReplyStep(last(late)))));
    }

    // It may still count acknowledgements that arrived before its election.
    Moment elected = firstRequests.get(List.of(leader, term));
    List<ReceivedReply> beforeElection =
        filter(oldAcknowledgements, received -> received.latestElectionTerm() < term);
    if (elected != null
        && completesMajority(oldAcknowledgements, missing)
        && !beforeElection.isEmpty()) {
      return Optional.of(keptMatchIndex(last(beforeElection), elected, term));
    }

    // It may have counted every reply that arrived after it had sent the entry.
    List<ReceivedReply> afterSend =
        filter(
            fromRemainingServers,
            received -> received.args().term() == term && received.arrival().follows(sent));
    return completesMajority(afterSend, missing)
        ? Optional.of(overratedReply(last(afterSend), index))
        : Optional.empty();
  }

  /** The leader counted a reply correctly in an earlier term, but kept that match index. */
  private Miscount keptMatchIndex(ReceivedReply old, Moment elected, int term) {
    String leader = old.arrival().node();
    Moment electionStep =
        elected
            .cause("{p} leads again in term %d, in which that reply no longer counts", term)
            .label("leads again")
            .bug("kept-match-index");
    return new Miscount(
        "%s had acknowledged %s in term %d, before %s led again in term %d"
            .formatted(
                old.arrival().other(),
                formatEntryCount(old.lastIndex()),
                old.args().term(),
                leader,
                term),
        List.of(old.step(), electionStep));
  }

  /** The leader counted a rejection, or a reply that acknowledges only earlier entries. */
  private static Miscount overratedReply(ReceivedReply received, int index) {
    Moment arrival = received.arrival();
    String outcome =
        received.reply().ok()
            ? "acknowledged only " + formatEntryCount(received.lastIndex())
            : "was a rejection";
    return new Miscount(
        "The last reply of that term that it had received from %s %s"
            .formatted(arrival.other(), outcome),
        List.of(
            arrival
                .sent()
                .step("{p} sends {other} its log up to entry %d", received.lastIndex())
                .label("sends up to entry %d", received.lastIndex()),
            arrival.cause("{p} gets {other}'s reply, which doesn't acknowledge entry %d", index)));
  }

  private static List<ReceivedReply> filter(
      List<ReceivedReply> replies, Predicate<ReceivedReply> test) {
    return replies.stream().filter(test).toList();
  }

  /** Whether these replies come from at least as many servers as the leader was missing. */
  private static boolean completesMajority(List<ReceivedReply> replies, int missing) {
    long servers = replies.stream().map(received -> received.arrival().other()).distinct().count();
    return missing > 0 && servers >= missing;
  }

  private static ReceivedReply last(List<ReceivedReply> replies) {
    return replies.getLast();
  }
}
