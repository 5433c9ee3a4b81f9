package raft.invariants;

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
 * Explains bugs in a leader's match indexes. Messages don't show them, but if the leader commits
 * too early or uses an index beyond its log, the replies that it got show which one it may have
 * misread.
 */
final class MatchIndex {
  /** A reply that the leader may have misread, described in a sentence without a full stop. */
  record Miscount(String words, List<Moment> proof) {}

  /**
   * A reply to a leader's request.
   *
   * @param leads the latest term in which the leader had been a candidate when the reply arrived
   */
  private record Answer(EntriesArgs args, EntriesReply reply, int leads, Moment since) {
    int end() {
      return args.prevLogIndex() + args.entries().size();
    }

    String words() {
      return reply.ok()
          ? "{other} acknowledges %s in term %d".formatted(entries(end()), args.term())
          : "{other} rejects a request";
    }

    Moment step() {
      return since.step(words()).label("{other} confirms %s", entries(end()));
    }

    boolean confirms(int term, int index) {
      return reply.ok() && args.term() == term && end() >= index;
    }
  }

  /** By server and term: its first message as the leader. */
  private final Map<List<Object>, Moment> won = new HashMap<>();

  /** By leader: the other servers' replies since its last restart. */
  private final Map<String, List<Answer>> answers = new HashMap<>();

  /** By server: its latest request for votes. */
  private final Map<String, VoteArgs> latestVoteRequest = new HashMap<>();

  Law law() {
    return Law.of(
            "match-index",
            "A leader uses no index that is out of bounds: a successful reply acknowledges only the entries up to the end of its request, and only in that request's term.")
        .from("Raft, figure 2, Leaders rule 3, and Volatile state on leaders")
        .shows("term", "vote")
        .asks(
            "How does {p} set nextIndex and matchIndex after each reply, and when it wins an election?")
        .sends(VoteArgs.class, (now, vote) -> latestVoteRequest.put(now.node(), vote))
        .sendsNew(
            EntriesArgs.class,
            (now, args) -> won.putIfAbsent(List.of(now.node(), args.term()), now))
        .receivesAnswer(EntriesArgs.class, this::hears)
        .restarts(now -> answers.remove(now.node()));
  }

  static String entries(int count) {
    return count == 1 ? "1 entry" : count + " entries";
  }

  private void hears(Moment now, EntriesArgs args, EntriesReply reply) {
    VoteArgs vote = latestVoteRequest.get(now.node());
    if (vote == null || now.isPlayed() || now.other().equals(now.node())) {
      return;
    }
    Answer answer = new Answer(args, reply, vote.term(), now);
    answers.computeIfAbsent(now.node(), any -> new ArrayList<>()).add(answer);
    if (reply.ok() && args.term() < vote.term() && answer.end() > vote.lastLogIndex()) {
      Moment asked =
          now.sent()
              .step(
                  "In term %d, {p} sends {other} its log up to entry %d", args.term(), answer.end())
              .label("sends entry %d", answer.end());
      Moment leads =
          won.getOrDefault(List.of(now.node(), vote.term()), now)
              .step(
                  "{p} asked for votes in term %d with a log of %s",
                  vote.term(), entries(vote.lastLogIndex()))
              .label("reported only %s", entries(vote.lastLogIndex()));
      counted(answer).explains(now, late(answer) + ".", asked, leads);
    }
  }

  private static Moment counted(Answer late) {
    return late.since()
        .cause("{other}'s acknowledgement of term %d arrives late", late.args().term())
        .label("gets a late reply")
        .bug("counted-late-reply")
        .at(".ok()");
  }

  private static String late(Answer answer) {
    return "%s got a late reply for term %d after its election for term %d had begun: %s acknowledged %s of the earlier log"
        .formatted(
            answer.since().node(),
            answer.args().term(),
            answer.leads(),
            answer.since().other(),
            entries(answer.end()));
  }

  /** The other servers that have acknowledged an entry to a leader in its term. */
  List<String> having(Moment now, int term, int index) {
    return confirming(now, term, index).stream().map(Moment::other).sorted().toList();
  }

  /** Each other server's first acknowledgement of an entry, in order of arrival. */
  List<Moment> confirming(Moment now, int term, int index) {
    Map<String, Moment> first = new LinkedHashMap<>();
    where(answers.getOrDefault(now.node(), List.of()), its -> its.confirms(term, index))
        .forEach(its -> first.putIfAbsent(its.since().other(), its.since()));
    return List.copyOf(first.values());
  }

  /**
   * Finds replies that would make a majority for an entry if the leader misread them all in the
   * same way.
   *
   * @param sent when the leader first sent that entry, or now if it never has
   */
  Optional<Miscount> miscount(Moment now, int term, int index, Moment sent) {
    String leader = now.node();
    List<String> having = having(now, term, index);
    int missing = now.majority() - 1 - having.size();
    List<Answer> all = answers.getOrDefault(leader, List.of());
    List<Answer> others = where(all, its -> !having.contains(its.since().other()));
    List<Answer> old =
        where(others, its -> its.args().term() < term && its.confirms(its.args().term(), index));
    List<Answer> fresh =
        where(others, its -> its.args().term() == term && its.since().follows(sent));
    Moment elected = won.get(List.of(leader, term));
    return latestIfEnough(where(old, its -> its.leads() == term), missing)
        .map(its -> new Miscount(late(its), List.of(counted(its))))
        .or(
            () ->
                elected == null
                    ? Optional.empty()
                    : latestIfEnough(old, missing)
                        .flatMap(any -> latestIfEnough(where(old, its -> its.leads() < term), 1))
                        .map(its -> kept(its, elected, term)))
        .or(() -> latestIfEnough(fresh, missing).map(its -> tooMuch(its, index)));
  }

  /** The leader counted a reply correctly in an earlier term, but kept that match index. */
  private Miscount kept(Answer old, Moment elected, int term) {
    String leader = old.since().node();
    Moment leads =
        elected
            .cause("{p} leads again in term %d, in which that reply no longer counts", term)
            .label("leads again")
            .bug("kept-match-index");
    return new Miscount(
        "%s had acknowledged %s in term %d, before %s led again in term %d"
            .formatted(old.since().other(), entries(old.end()), old.args().term(), leader, term),
        List.of(old.step(), leads));
  }

  private static Miscount tooMuch(Answer answer, int index) {
    Moment hears = answer.since();
    String said =
        answer.reply().ok() ? "acknowledged only " + entries(answer.end()) : "was a rejection";
    return new Miscount(
        "The last reply of that term that it had received from %s %s"
            .formatted(hears.other(), said),
        List.of(
            hears
                .sent()
                .step("{p} sends {other} its log up to entry %d", answer.end())
                .label("sends up to entry %d", answer.end()),
            hears.cause("{p} gets {other}'s reply, which doesn't acknowledge entry %d", index)));
  }

  private static List<Answer> where(List<Answer> all, Predicate<Answer> test) {
    return all.stream().filter(test).toList();
  }

  /** The latest of these replies, if they come from enough servers to complete a majority. */
  private static Optional<Answer> latestIfEnough(List<Answer> misread, int missing) {
    long servers = misread.stream().map(its -> its.since().other()).distinct().count();
    return missing > 0 && servers >= missing
        ? Optional.of(misread.get(misread.size() - 1))
        : Optional.empty();
  }
}
