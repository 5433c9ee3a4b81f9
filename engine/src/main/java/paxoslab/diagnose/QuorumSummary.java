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
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.wire.Brief;
import paxoslab.wire.Messages;

/**
 * Describes the votes in a violation's instance, up to the violating event: the quorums, and the
 * acceptors that two of them share ("Paxos Made Simple", section 2.2: any two majorities have a
 * member in common).
 */
record QuorumSummary(EventText eventText, int majority) {
  private static final Set<String> WHERE_QUORUMS_MATTER =
      Set.of(
          Rules.QUORUM_BEFORE_ACCEPT.id(),
          Rules.VALUE_ADOPTED.id(),
          Rules.ONE_CHOICE.id(),
          Rules.CHOOSE_EARNED.id(),
          Rules.AGREEMENT.id(),
          Rules.STABLE.id());
  private static final int MAX_BALLOTS = 5;
  private static final int MAX_SHARED = 2;

  /**
   * The votes for one proposer's ballot, as a map from each acceptor to its reply. Another proposer
   * may have used the same ballot number.
   */
  private record Votes(
      int ballot, Round round, Map<Integer, Reply> promised, Map<Integer, Reply> accepted) {
    /** The acceptors whose promises reached the proposer. */
    Set<Integer> heard() {
      Set<Integer> heard = new TreeSet<>(promised.keySet());
      heard.retainAll(round.promisers());
      return heard;
    }
  }

  /**
   * Returns a line per ballot, then lines on the shared acceptors; empty if the rule isn't about
   * quorums.
   */
  static List<String> of(Finding finding, Trace trace, EventText eventText) {
    TraceIndex index = eventText.index;
    Optional<TraceEvent> at = index.event(finding.at());
    if (!WHERE_QUORUMS_MATTER.contains(finding.rule()) || at.isEmpty()) {
      return List.of();
    }
    BallotBook book = new BallotBook(trace.header());
    trace.events().stream().filter(event -> event.id() <= finding.at()).forEach(book::see);
    InstanceRecord instance = book.instance(instance(at.get(), index));
    return instance == null
        ? List.of()
        : new QuorumSummary(eventText, book.majority())
            .lines(instance.ballots(), trace.header().peers());
  }

  private static int instance(TraceEvent event, TraceIndex index) {
    if (event instanceof TraceEvent.Result r) {
      return r.seq();
    }
    return index.request(event).map(s -> Messages.seq(s.msg())).orElse(TraceEvent.NONE);
  }

  private static Votes votes(int ballot, Round round) {
    Map<Integer, Reply> promised = new TreeMap<>();
    Map<Integer, Reply> accepted = new TreeMap<>();

    for (Reply reply : round.replies()) {
      if (reply.msg() instanceof AcceptReply a && a.ok()) {
        accepted.putIfAbsent(reply.from(), reply);
      } else if (reply.msg() instanceof PrepareReply p && p.ok()) {
        promised.putIfAbsent(reply.from(), reply);
      }
    }
    return new Votes(ballot, round, promised, accepted);
  }

  private List<String> lines(Collection<Ballot> ballots, int peers) {
    List<Votes> all =
        ballots.stream()
            .flatMap(ballot -> ballot.rounds().stream().map(round -> votes(ballot.number, round)))
            .filter(votes -> !votes.heard().isEmpty() || !votes.accepted.isEmpty())
            .sorted(Comparator.comparingInt(Votes::ballot))
            .toList();
    List<Votes> shown = all.subList(Math.max(0, all.size() - MAX_BALLOTS), all.size());
    List<String> lines = new ArrayList<>();
    LookalikeValues values =
        new LookalikeValues(
            shown.stream().flatMap(votes -> Stream.ofNullable(votes.round.value())));
    shown.forEach(
        votes ->
            lines.add(values.distinguish(line(votes), Stream.ofNullable(votes.round.value()))));
    if (!lines.isEmpty()) {
      lines.add("a majority is %d of %d".formatted(majority, peers));
      lines.addAll(shared(shown));
    }
    return lines;
  }

  private String line(Votes votes) {
    Round round = votes.round;
    String proposer = name(round.proposer);
    // If a proposer calls its own handler directly, the trace doesn't show that reply.
    boolean unseen = !round.asksItself();
    String promised =
        "%s's ballot %d: %s promised"
            .formatted(
                proposer,
                votes.ballot,
                unseen && votes.promised.isEmpty()
                    ? "no other peer"
                    : names(votes.promised.keySet()));
    Set<Integer> unheard = new TreeSet<>(votes.promised.keySet());
    unheard.removeAll(votes.heard());
    promised +=
        unheard.isEmpty()
            ? ""
            : " (%s has no promise from %s yet)".formatted(proposer, names(unheard));
    String accepted =
        "; %s accepted %s".formatted(names(votes.accepted.keySet()), Brief.of(round.value()));
    String own = "; " + proposer + "'s reply to itself is unknown";
    return promised + (votes.accepted.isEmpty() ? "" : accepted) + (unseen ? own : "");
  }

  /**
   * Describes the overlap of the last two ballots with majorities, and those acceptors' replies.
   */
  private List<String> shared(List<Votes> shown) {
    for (int high = shown.size() - 1; high > 0; high--) {
      for (int low = high - 1; low >= 0; low--) {
        List<String> lines = shared(shown.get(low), shown.get(high));
        if (!lines.isEmpty()) {
          return lines;
        }
      }
    }
    return List.of();
  }

  private List<String> shared(Votes earlier, Votes later) {
    Set<Integer> first = earlier.accepted.keySet();
    boolean accepts = later.accepted.size() >= majority;
    Set<Integer> second = accepts ? later.accepted.keySet() : later.heard();
    if (first.size() < majority || second.size() < majority) {
      return List.of();
    }
    Set<Integer> both = new TreeSet<>(second);
    both.retainAll(first);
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
    both.stream().limit(MAX_SHARED).forEach(a -> lines.add(describeReplies(a, earlier, later)));
    return lines;
  }

  private String describeReplies(int acceptor, Votes earlier, Votes later) {
    return Stream.of(earlier.accepted, later.promised, later.accepted)
        .flatMap(votes -> Stream.ofNullable(votes.get(acceptor)))
        .sorted(Comparator.comparingInt(Reply::id))
        .map(reply -> "at event %d %s".formatted(reply.id(), eventText.sentence(reply)))
        .collect(Collectors.joining("; "));
  }

  private String names(Set<Integer> votes) {
    return votes.isEmpty() ? "nobody" : Names.listed(votes.stream().map(this::name).toList());
  }

  private String name(int peer) {
    return eventText.index.name(peer);
  }
}
