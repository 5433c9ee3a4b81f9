package paxoslab.diagnose;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.api.AcceptReply;
import paxoslab.api.PrepareReply;
import paxoslab.check.ballots.Ballot;
import paxoslab.check.ballots.BallotBook;
import paxoslab.check.ballots.InstanceRecord;
import paxoslab.check.ballots.Round;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.util.Phrases;
import paxoslab.wire.Brief;
import paxoslab.wire.Messages;

/**
 * Formats the "Quorums" section of a Paxos failure report. It describes the promises and
 * acceptances in the violation's instance, up to the violating event: the quorum of each recent
 * ballot, and the acceptors that two of them share ("Paxos Made Simple", section 2.2: any two
 * majorities have a member in common).
 */
record QuorumSummary(EventText eventText, int majority) {
  private static final Set<RuleEntry> QUORUM_RULES =
      Set.of(
          Rules.QUORUM_BEFORE_ACCEPT,
          Rules.VALUE_ADOPTED,
          Rules.ONE_CHOICE,
          Rules.CHOOSE_EARNED,
          Rules.AGREEMENT,
          Rules.STABLE);
  private static final int MAX_BALLOTS = 5;
  private static final int MAX_SHARED_ACCEPTORS = 2;

  /**
   * The votes for one proposer's ballot, as a map from each acceptor to its reply. Another proposer
   * may have used the same ballot number.
   */
  private record Votes(
      int ballot, Round round, Map<Integer, Reply> promised, Map<Integer, Reply> accepted) {
    /** The acceptors whose promises reached the proposer. */
    Set<Integer> receivedPromises() {
      Set<Integer> acceptors = new TreeSet<>(promised.keySet());
      acceptors.retainAll(round.promisers());
      return acceptors;
    }
  }

  /**
   * Returns a line per ballot, then lines on the shared acceptors; empty if the rule isn't about
   * quorums.
   */
  static List<String> describe(Finding finding, Trace trace, EventText eventText) {
    TraceIndex index = eventText.index;
    Optional<TraceEvent> violatingEvent = index.event(finding.at());
    if (!finding.violatesAny(QUORUM_RULES) || violatingEvent.isEmpty()) {
      return List.of();
    }
    BallotBook book = new BallotBook(trace.header());
    trace.events().stream().filter(event -> event.id() <= finding.at()).forEach(book::see);
    InstanceRecord instance = book.instance(instance(violatingEvent.get(), index));
    return instance == null
        ? List.of()
        : new QuorumSummary(eventText, book.majority())
            .lines(instance.ballots(), trace.header().peers());
  }

  private static int instance(TraceEvent event, TraceIndex index) {
    if (event instanceof TraceEvent.StatusIs status) {
      return status.seq();
    }
    return index.request(event).map(send -> Messages.seq(send.msg())).orElse(TraceEvent.NONE);
  }

  private static Votes votes(int ballot, Round round) {
    Map<Integer, Reply> promised = new TreeMap<>();
    Map<Integer, Reply> accepted = new TreeMap<>();

    for (Reply reply : round.replies()) {
      if (reply.msg() instanceof AcceptReply acceptance && acceptance.ok()) {
        accepted.putIfAbsent(reply.from(), reply);
      } else if (reply.msg() instanceof PrepareReply promise && promise.ok()) {
        promised.putIfAbsent(reply.from(), reply);
      }
    }
    return new Votes(ballot, round, promised, accepted);
  }

  private List<String> lines(Collection<Ballot> ballots, int peers) {
    List<Votes> all =
        ballots.stream()
            .flatMap(ballot -> ballot.rounds().stream().map(round -> votes(ballot.number, round)))
            .filter(votes -> !votes.receivedPromises().isEmpty() || !votes.accepted.isEmpty())
            .sorted(Comparator.comparingInt(Votes::ballot))
            .toList();
    List<Votes> shown = all.subList(Math.max(0, all.size() - MAX_BALLOTS), all.size());
    List<String> lines = new ArrayList<>();
    if (shown.size() < all.size()) {
      lines.add("only the highest %d of %d ballots:".formatted(shown.size(), all.size()));
    }
    LookalikeValues values =
        new LookalikeValues(
            shown.stream().flatMap(votes -> Stream.ofNullable(votes.round.value())));
    shown.forEach(votes ->
        lines.add(
            values.distinguish(describeVotes(votes), Stream.ofNullable(votes.round.value()))));
    if (!lines.isEmpty()) {
      lines.add("a majority is %d of %d".formatted(majority, peers));
      lines.addAll(describeOverlap(shown));
    }
    return lines;
  }

  private String describeVotes(Votes votes) {
    Round round = votes.round;
    String proposer = name(round.proposer);
    // If a proposer calls its own handler directly, the trace doesn't show that reply.
    boolean ownReplyUnknown = !round.asksItself();
    String promised =
        "%s's ballot %d: %s promised"
            .formatted(
                proposer,
                votes.ballot,
                ownReplyUnknown && votes.promised.isEmpty()
                    ? "no other peer"
                    : names(votes.promised.keySet()));
    Set<Integer> undelivered = new TreeSet<>(votes.promised.keySet());
    undelivered.removeAll(votes.receivedPromises());
    promised +=
        undelivered.isEmpty()
            ? ""
            : " (%s has no promise from %s yet)".formatted(proposer, names(undelivered));
    String accepted =
        "; %s accepted %s".formatted(names(votes.accepted.keySet()), Brief.of(round.value()));
    String ownReplyNote = "; " + proposer + "'s reply to itself is unknown";
    return promised
        + (votes.accepted.isEmpty() ? "" : accepted)
        + (ownReplyUnknown ? ownReplyNote : "");
  }

  /**
   * Describes the overlap of the last two ballots with majorities, and those acceptors' replies.
   */
  private List<String> describeOverlap(List<Votes> shown) {
    for (int high = shown.size() - 1; high > 0; high--) {
      for (int low = high - 1; low >= 0; low--) {
        List<String> lines = describeOverlap(shown.get(low), shown.get(high));
        if (!lines.isEmpty()) {
          return lines;
        }
      }
    }
    return List.of();
  }

  private List<String> describeOverlap(Votes earlier, Votes later) {
    Set<Integer> earlierQuorum = earlier.accepted.keySet();
    boolean laterWasAccepted = later.accepted.size() >= majority;
    Set<Integer> laterQuorum =
        laterWasAccepted ? later.accepted.keySet() : later.receivedPromises();
    if (earlierQuorum.size() < majority || laterQuorum.size() < majority) {
      return List.of();
    }
    Set<Integer> both = new TreeSet<>(laterQuorum);
    both.retainAll(earlierQuorum);
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s %s in the majorities of both ballots, %d of %s and %d of %s"
            .formatted(
                names(both),
                both.size() == 1 ? "is" : "are",
                earlier.ballot,
                name(earlier.round.proposer),
                later.ballot,
                name(later.round.proposer)));
    both.stream()
        .limit(MAX_SHARED_ACCEPTORS)
        .forEach(acceptor -> lines.add(describeReplies(acceptor, earlier, later)));
    return lines;
  }

  private String describeReplies(int acceptor, Votes earlier, Votes later) {
    return Stream.of(earlier.accepted, later.promised, later.accepted)
        .flatMap(votes -> Stream.ofNullable(votes.get(acceptor)))
        .sorted(Comparator.comparingInt(Reply::id))
        .map(reply -> "at event %d %s".formatted(reply.id(), eventText.sentence(reply)))
        .collect(Collectors.joining("; "));
  }

  private String names(Set<Integer> peers) {
    return peers.isEmpty()
        ? "nobody"
        : Phrases.joinWithAnd(peers.stream().map(this::name).toList());
  }

  private String name(int peer) {
    return eventText.index.name(peer);
  }
}
