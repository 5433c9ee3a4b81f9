package paxoslab.check.paxos;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.check.ballots.BallotBook;
import paxoslab.check.ballots.Handling;
import paxoslab.check.ballots.Promised;
import paxoslab.check.ballots.Round;
import paxoslab.rules.Cause;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.ViolatedRule;
import paxoslab.trace.Finding;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.wire.Brief;
import paxoslab.wire.Location;
import paxoslab.wire.Value;

/**
 * The check of one rule; {@link paxoslab.check.Checks} shows it the events that it needs. It
 * reports an instance once: the first finding is what the student needs, and the rest follow from
 * it.
 */
abstract class Monitor {
  /** The things that the checks of one run share; each check adds its rule to the list. */
  record Run(BallotBook book, Consumer<Finding> sink, List<RuleEntry> rules) {}

  final BallotBook book;

  /** The pieces of evidence that a reader has to see beside the event at which the rule breaks. */
  private static final int MOST_MARKS = 2;

  private final RuleEntry rule;
  private final Consumer<Finding> sink;
  private final Set<Integer> reported = new HashSet<>();

  Monitor(RuleEntry rule, Run run) {
    this.rule = rule;
    this.book = run.book;
    this.sink = run.sink;
    run.rules.add(rule);
  }

  /** True if this instance was reported already. */
  final boolean silenced(int seq) {
    return reported.contains(seq);
  }

  /** Reports what an event shows, at its peer and its line. */
  final void report(int seq, TraceEvent shows, String text, Integer... evidence) {
    report(seq, shows, text, List.of(evidence), null);
  }

  /** The same for an event that contradicts an earlier one, with words for both. */
  final void report(int seq, TraceEvent shows, String text, Step earlier, Step now) {
    report(seq, shows, text, List.of(earlier.event()), null, earlier, now);
  }

  /** A step of a proof, whose words go on after the name of a peer. */
  final Step step(int event, int peer, String words, Object... values) {
    return new Step(event, name(peer) + " " + words.formatted(values));
  }

  /** The same for the peer of an event. */
  final Step step(TraceEvent event, String words, Object... values) {
    return step(event.id(), event.peer(), words, values);
  }

  /** Reports a promise or an acceptance that is wrong; the text goes on after its ballot. */
  final void reportYes(Handling yes, String text, List<Integer> evidence, Step... steps) {
    String did =
        "%s %s ballot %d for instance %d"
            .formatted(name(yes.peer()), did(yes.isAccept()), yes.ballot(), yes.seq());
    report(yes.seq(), yes.reply(), did + text, evidence, /* cause= */ null, steps);
  }

  /** Reports a yes below a ballot that the acceptor had promised or accepted before. */
  final void reportLower(Handling yes) {
    Promised before = yes.promised;
    String text =
        "%s %s ballot %d for instance %d, then %s ballot %d."
            .formatted(
                name(yes.peer()),
                did(before.byAccept()),
                before.ballot(),
                yes.seq(),
                did(yes.isAccept()),
                yes.ballot());
    Finding lower =
        violation(
            yes.reply(),
            text,
            List.of(before.at()),
            null,
            step(before.at(), yes.peer(), "%s ballot %d", did(before.byAccept()), before.ballot()),
            step(yes.reply(), "then %s ballot %d", did(yes.isAccept()), yes.ballot()));
    // The rule's own headline speaks of a promise.
    String headline =
        "%s %s a ballot that was too low".formatted(name(yes.peer()), did(yes.isAccept()));
    report(yes.seq(), before.byAccept() ? lower.headed(headline) : lower);
  }

  static String did(boolean accept) {
    return accept ? "accepted" : "promised";
  }

  /** The same as {@link #report}, with the cause if there is one that a run shows. */
  final void report(
      int seq,
      TraceEvent shows,
      String text,
      List<Integer> evidence,
      @Nullable Cause cause,
      Step... steps) {
    report(seq, shows.id(), shows.peer(), shows.at(), text, evidence, cause, steps);
  }

  /**
   * Reports a finding, unless this instance was reported.
   *
   * @param seq the instance, or what else it is to be reported once for
   * @param shows the event at which it shows
   * @param where the student's line, or null
   * @param text one sentence
   * @param evidence ids of events, with NONE for what is unknown; first what the breach contradicts
   */
  final void report(
      int seq,
      int shows,
      int peer,
      @Nullable Location where,
      String text,
      List<Integer> evidence,
      @Nullable Cause cause,
      Step... steps) {
    report(seq, violation(shows, peer, where, text, evidence, cause, steps));
  }

  /** Reports a finding, unless this instance was reported. */
  final void report(int seq, Finding finding) {
    if (!book.isPlayed(finding.peer()) && reported.add(seq)) {
      sink.accept(finding);
    }
  }

  /** The finding that {@link #report} would pass on, for a rule that has more to add. */
  final Finding violation(
      TraceEvent shows, String text, List<Integer> evidence, @Nullable Cause cause, Step... steps) {
    return violation(shows.id(), shows.peer(), shows.at(), text, evidence, cause, steps);
  }

  final Finding violation(
      int shows,
      int peer,
      @Nullable Location where,
      String text,
      List<Integer> evidence,
      @Nullable Cause cause,
      Step... steps) {

    Stream<Integer> first = evidence.stream().filter(id -> id != TraceEvent.NONE).limit(MOST_MARKS);
    return new Finding(
            new ViolatedRule.BuiltIn(rule),
            rule.severity(),
            shows,
            peer,
            text,
            rising(evidence.stream(), shows),
            where)
        .saying(text, List.of(steps))
        .because(cause)
        .marking(rising(first, shows));
  }

  private static List<Integer> rising(Stream<Integer> evidence, int shows) {
    return Stream.concat(evidence, Stream.of(shows))
        .filter(id -> id != TraceEvent.NONE)
        .sorted()
        .distinct()
        .toList();
  }

  /**
   * Reports an answer that contradicts a decision: with the vote that changed it, if that is what a
   * peer did in the same turn.
   */
  final void reportAnswer(StatusIs result, String text, Integer... evidence) {
    Handling vote = book.changedBy(result);
    if (vote == null) {
      report(result.seq(), result, text + '.', evidence);
      return;
    }
    String what =
        vote.send.msg() instanceof AcceptArgs accept
            ? "accept " + Brief.proposal(accept.n(), Brief.of((Value) accept.v()))
            : "prepare " + vote.ballot();
    List<Integer> all = new ArrayList<>(List.of(evidence));
    all.add(vote.reply().id());
    report(
        result.seq(),
        result.id(),
        result.peer(),
        vote.reply().at(),
        "%s: that changed when it handled %s from %s."
            .formatted(text, what, name(vote.send.from())),
        all,
        Cause.DECISION_OVERWRITTEN);
  }

  /**
   * Tells that a proposer's requests for two ballots of an instance are interleaved, as a sentence
   * without its full stop; "" if it doesn't.
   */
  final String twoTasks(Round round) {
    for (Round rival : round.instance.rounds(round.proposer)) {
      if (rival != round && rival.overlaps(round)) {
        boolean first = round.began < rival.began;
        return "%s still used ballot %d after it had begun ballot %d"
            .formatted(
                name(round.proposer),
                (first ? round : rival).ballot,
                (first ? rival : round).ballot);
      }
    }
    return "";
  }

  /**
   * The id of the latest call of start with this value at a round's proposer, since that round
   * began; NONE if there was none. It shows where a value came from that the round didn't have.
   */
  final int startDuring(Round round, Value value) {
    for (int i = book.events.size() - 1; i >= 0 && book.events.get(i).id() > round.began; i--) {
      if (book.events.get(i) instanceof TraceEvent.Start call
          && call.peer() == round.proposer
          && call.seq() == round.instance.seq
          && value.equals(call.value())) {
        return call.id();
      }
    }
    return TraceEvent.NONE;
  }

  /** True for half of the peers, rounded down: the usual slip where a majority is computed. */
  final boolean isHalf(int votes) {
    return votes > 0 && votes == book.peers() / 2;
  }

  final String name(int peer) {
    return book.name(peer);
  }
}
