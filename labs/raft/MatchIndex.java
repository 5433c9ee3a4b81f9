package raft;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import raft.api.EntriesArgs;
import raft.api.EntriesReply;
import raft.api.VoteArgs;

/**
 * A leader's picture of its followers' logs. Nobody sees its match indexes, but if it commits too
 * early, or uses an index that its log lacks, the answers that it got show which one it misread.
 */
final class MatchIndex {
  /** A misread answer, in words that begin a sentence. */
  record Miscount(String words, List<Moment> proof) {}

  /**
   * An answer to a leader's request.
   *
   * @param leads the latest term in which that leader had stood when the answer came
   */
  private record Answer(EntriesArgs args, EntriesReply reply, int leads, Moment since) {
    int end() {
      return args.prevLogIndex() + args.entries().size();
    }

    String words() {
      return reply.ok()
          ? "{other} confirmed %s in term %d".formatted(entries(end()), args.term())
          : "{other} refused a request";
    }

    Moment step() {
      return since.step(words());
    }

    boolean confirms(int term, int index) {
      return reply.ok() && args.term() == term && end() >= index;
    }
  }

  /** By leader: the answers of others in its present life. */
  private final Map<String, List<Answer>> answers = new HashMap<>();

  /** By leader and follower: the yes that confirms most in the latest term. */
  private final Map<String, Map<String, Answer>> most = new HashMap<>();

  /** By server: its latest request for votes. */
  private final Map<String, VoteArgs> stood = new HashMap<>();

  /** The leaders and followers between which an entry was just confirmed for the second time. */
  private final Set<List<String>> repeated = new HashSet<>();

  /** True once a leader has shown that it counts such an entry once; all run the same code. */
  private boolean countsOnce;

  Law law() {
    return Law.of(
            "match-index",
            "An answer confirms the entries of its own request, in its own term, and no more.")
        .from("Raft, figure 2, Leaders 3, and Volatile state on leaders")
        .asks("What do {p}'s next index and match index say after each answer, and when it wins?")
        .sends(VoteArgs.class, this::stands)
        .sends(
            EntriesArgs.class,
            (now, args) -> {
              Answer before = most(now).get(now.other());
              countsOnce |=
                  repeated.remove(List.of(now.node(), now.other()))
                      && before != null
                      && before.confirms(args.term(), args.prevLogIndex());
            })
        .receivesAnswer(EntriesArgs.class, this::hears)
        .restarts(
            now -> {
              answers.remove(now.node());
              most.remove(now.node());
            });
  }

  private Map<String, Answer> most(Moment now) {
    return most.computeIfAbsent(now.node(), any -> new HashMap<>());
  }

  private void stands(Moment now, VoteArgs vote) {
    stood.put(now.node(), vote);
    Answer old = most(now).get(now.other());
    if (old != null && old.end() > vote.lastLogIndex()) {
      now.step("{p} stood for term %d with only %s", vote.term(), entries(vote.lastLogIndex()))
          .explains(
              now,
              "%s kept its indexes of term %d when it won term %d: %s had confirmed %s, but %1$s's log has only %s now."
                  .formatted(
                      now.node(),
                      old.args().term(),
                      vote.term(),
                      now.other(),
                      entries(old.end()),
                      entries(vote.lastLogIndex())),
              old.step());
    }
  }

  static String entries(int count) {
    return count == 1 ? "1 entry" : count + " entries";
  }

  private void hears(Moment now, EntriesArgs args, EntriesReply reply) {
    VoteArgs vote = stood.get(now.node());
    if (vote == null || now.isPlayed() || now.other().equals(now.node())) {
      return;
    }
    Answer answer = new Answer(args, reply, vote.term(), now);
    answers.computeIfAbsent(now.node(), any -> new ArrayList<>()).add(answer);
    Answer before = most(now).get(now.other());
    if (!reply.ok()) {
      return;
    } else if (args.term() < vote.term()) {
      if (answer.end() > vote.lastLogIndex()) {
        now.asks("Which term does {p} compare when an answer arrives: that of its request, too?")
            .step(
                "The answer arrived in term %d, when {p} had only %s",
                vote.term(), entries(vote.lastLogIndex()))
            .explains(
                now,
                late(answer) + ".",
                now.sent()
                    .step(
                        "{p} sent {other} its log up to entry %d in term %d",
                        answer.end(), args.term()));
      }
      return;
    }
    boolean again = before != null && before.confirms(args.term(), args.prevLogIndex() + 1);
    if (again && !args.entries().isEmpty() && !countsOnce) {
      repeated.add(List.of(now.node(), now.other()));
      now.step("{other} confirmed entry %d again", args.prevLogIndex() + 1)
          .explains(now, twice(answer) + ".", before.step());
    }
    if (before == null || !before.confirms(args.term(), answer.end())) {
      most(now).put(now.other(), answer);
    }
  }

  private static String late(Answer answer) {
    return "%s counted an answer of term %d when it led term %d, although %s had only confirmed its earlier log"
        .formatted(
            answer.since().node(), answer.args().term(), answer.leads(), answer.since().other());
  }

  private static String twice(Answer answer) {
    return "%s took %s to have more entries than it had sent it: two answers confirmed entry %d, and %1$s counted both"
        .formatted(answer.since().node(), answer.since().other(), answer.args().prevLogIndex() + 1);
  }

  /** True if a leader has got any answer to a request of this term. */
  boolean hasAnswers(Moment now, int term) {
    return answers.getOrDefault(now.node(), List.of()).stream()
        .anyMatch(answer -> answer.args().term() == term);
  }

  /** The other servers that have confirmed an entry to a leader in its term. */
  List<String> having(Moment now, int term, int index) {
    return answers.getOrDefault(now.node(), List.of()).stream()
        .filter(answer -> answer.confirms(term, index))
        .map(answer -> answer.since().other())
        .distinct()
        .sorted()
        .toList();
  }

  /**
   * The answers that make a majority for an entry, if the leader misreads them all in one way.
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
    List<Answer> yes = where(all, its -> its.confirms(term, index));
    return enough(where(old, its -> its.leads() == term), missing, MatchIndex::late)
        .or(
            () ->
                enough(
                    old,
                    missing,
                    its ->
                        "%s led again in term %d, and still counted the %s that %s had confirmed in term %d"
                            .formatted(
                                leader,
                                term,
                                entries(its.end()),
                                its.since().other(),
                                its.args().term())))
        .or(() -> enough(fresh, missing, its -> tooMuch(its, index)))
        .or(
            () ->
                missing > 0 && yes.size() >= now.majority() - 1
                    ? Optional.of(
                        new Miscount(
                            "%s counted answers instead of servers, so that %s counted twice"
                                .formatted(leader, yes.get(yes.size() - 1).since().other()),
                            yes.stream().map(Answer::step).toList()))
                    : Optional.empty());
  }

  private static String tooMuch(Answer answer, int index) {
    return "%s took %s to have entry %d, although %2$s had %s"
        .formatted(
            answer.since().node(),
            answer.since().other(),
            index,
            answer.reply().ok()
                ? "only confirmed a request that ended with entry " + answer.end()
                : "refused its request");
  }

  private static List<Answer> where(List<Answer> all, Predicate<Answer> test) {
    return all.stream().filter(test).toList();
  }

  /** The latest of some answers in words, if they come from as many servers as are missing. */
  private Optional<Miscount> enough(
      List<Answer> misread, int missing, Function<Answer, String> words) {
    if (missing <= 0
        || misread.stream().map(its -> its.since().other()).distinct().count() < missing) {
      return Optional.empty();
    }
    Answer last = misread.get(misread.size() - 1);
    // An answer that came while an earlier term lasted was read rightly, and then kept too long.
    boolean kept = last.leads() < stood.get(last.since().node()).term();
    Moment step = kept ? last.step() : last.since().cause(last.words());
    return Optional.of(new Miscount(words.apply(last), List.of(step)));
  }
}
