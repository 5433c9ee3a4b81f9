package paxoslab.diagnose.paxos;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptReply;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.diagnose.Diagnosis;
import paxoslab.rules.Cause;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Messages;

/**
 * One Paxos round: a proposer's attempt to decide one instance with one ballot. It is reconstructed
 * from a trace, to explain why the instance stays undecided.
 *
 * <p>A round has a prepare {@link Phase} and an accept phase. Each lists its requests with their
 * replies. A <i>vote</i> is an ok reply in either phase, and counts only if it reached the
 * proposer.
 */
final class BallotAttempt {
  final int proposer;
  final int ballot;
  final Phase prepare = new Phase("prepare", "promised");
  final Phase accept = new Phase("accept", "accepted");

  /**
   * The acceptors that were sent a prepare. This set avoids scanning the requests, of which a buggy
   * peer may send thousands.
   */
  private final Set<Integer> preparedAcceptors = new HashSet<>();

  /**
   * For each acceptor that rejected a prepare, the id of the event at which its first rejection
   * reached the proposer.
   */
  private final Map<Integer, Integer> firstRejectionByAcceptor = new HashMap<>();

  BallotAttempt(int proposer, int ballot) {
    this.proposer = proposer;
    this.ballot = ballot;
  }

  /**
   * True if this prepare begins a new round although it has the same ballot. That is so if its
   * acceptor has already rejected the ballot, or is asked again after the accept phase began.
   */
  boolean isEndedBy(Send next) {
    Integer rejectionId = firstRejectionByAcceptor.get(next.to());
    boolean alreadyRejected = rejectionId != null && rejectionId < next.id();
    return alreadyRejected
        || (!accept.exchanges.isEmpty() && preparedAcceptors.contains(next.to()));
  }

  /** Records a request that the proposer sent with this ballot. */
  void addRequest(Exchange exchange) {
    if (exchange.send.msg() instanceof PrepareArgs) {
      prepare.exchanges.add(exchange);
      preparedAcceptors.add(exchange.send.to());
      if (exchange.replyArrival != null && !isVote(exchange.reply)) {
        firstRejectionByAcceptor.merge(exchange.send.to(), exchange.replyArrival.id(), Math::min);
      }
    } else {
      accept.exchanges.add(exchange);
    }
  }

  /** The furthest phase that the round reached. */
  Phase latestPhase() {
    return accept.exchanges.isEmpty() ? prepare : accept;
  }

  /** The round's last request, which may be a prepare to one more acceptor after the accepts. */
  Send lastRequest() {
    Send last = latestPhase().lastRequest();
    return prepare.exchanges.isEmpty() || prepare.lastRequest().id() < last.id()
        ? last
        : prepare.lastRequest();
  }

  Send firstRequest() {
    return (prepare.exchanges.isEmpty() ? accept : prepare).exchanges.getFirst().send;
  }

  /** Creates a diagnosis whose evidence is the latest phase's messages up to the given request. */
  Diagnosis diagnosis(Cause cause, String text, Send lastRequest) {
    Stream<TraceEvent> messages =
        latestPhase().exchanges.stream()
            .map(exchange -> exchange.reply() == null ? exchange.send() : exchange.reply());
    return Diagnosis.of(
        cause,
        text,
        proposer,
        lastRequest.at(),
        Stream.concat(
            messages.filter(event -> event.id() <= lastRequest.id()), Stream.of(lastRequest)));
  }

  /**
   * Creates a diagnosis for a proposer that didn't act on a majority in its latest phase. The
   * evidence is the arrivals of the votes that formed the majority.
   */
  Diagnosis diagnoseUnusedMajority(Cause cause, String text, int majority) {
    Phase phase = latestPhase();
    return Diagnosis.of(
        cause, text, proposer, phase.lastRequest().at(), phase.voteArrivals().limit(majority));
  }

  /** The rejections that reached the proposer. */
  List<Exchange> rejections() {
    return Stream.of(prepare, accept)
        .flatMap(phase -> phase.exchanges.stream())
        .filter(exchange -> exchange.replyArrival != null && !isVote(exchange.reply))
        .toList();
  }

  /** True for a promise or an acceptance. */
  static boolean isVote(@Nullable Reply reply) {
    return reply != null && Messages.isYes(reply.msg());
  }

  /**
   * A request and its reply.
   *
   * @param reply the reply that arrived, or else the last one that was sent
   * @param replyArrival the reply's arrival, or null if none arrived
   */
  record Exchange(Send send, @Nullable Reply reply, @Nullable DeliverReply replyArrival) {
    static Exchange of(Send send, RunIndex run) {
      DeliverReply arrival = run.eventsOfRequest(send, DeliverReply.class).findFirst().orElse(null);
      return new Exchange(
          send,
          run.eventsOfRequest(send, Reply.class)
              .filter(reply -> arrival == null || reply.id() == arrival.send())
              .reduce((_, later) -> later)
              .orElse(null),
          arrival);
    }

    int ballot() {
      return Messages.ballot(send.msg());
    }

    /** The id of the reply, or {@code Integer.MAX_VALUE} if there is none. */
    int answeredAt() {
      return reply == null ? Integer.MAX_VALUE : reply.id();
    }

    /** The ballot that the reply reports, or -1. */
    int reportedBallot() {
      Record msg = reply == null ? null : reply.msg();
      if (msg instanceof PrepareReply p) {
        return p.n();
      }
      return msg instanceof AcceptReply a ? a.n() : -1;
    }
  }

  /** The prepare requests or the accept requests of a round. */
  static final class Phase {
    private static final Comparator<DeliverReply> BY_ID = Comparator.comparingInt(DeliverReply::id);

    /** What the proposer knows about an acceptor, in the order in which a summary lists them. */
    private enum Response {
      VOTED,
      REJECTED,
      NONE
    }

    /** The phase's requests with their replies, in the order in which they were sent. */
    final List<Exchange> exchanges = new ArrayList<>();

    private final String name;

    /** The verb for a vote in this phase: "promised" or "accepted". */
    private final String voteVerb;

    private Phase(String name, String voteVerb) {
      this.name = name;
      this.voteVerb = voteVerb;
    }

    Send lastRequest() {
      return exchanges.getLast().send;
    }

    /** The acceptors whose ok reply reached the proposer. */
    Set<Integer> voters() {
      return firstVoteByAcceptor().keySet();
    }

    /** The arrival of the ok reply that completed a majority. */
    DeliverReply decidingVote(int majority) {
      return voteArrivals().toList().get(majority - 1);
    }

    private Stream<DeliverReply> voteArrivals() {
      return firstVoteByAcceptor().values().stream().sorted(BY_ID);
    }

    private Map<Integer, DeliverReply> firstVoteByAcceptor() {
      Map<Integer, DeliverReply> votes = new TreeMap<>();
      for (Exchange exchange : exchanges) {
        if (exchange.replyArrival != null && isVote(exchange.reply)) {
          votes.merge(exchange.send.to(), exchange.replyArrival, BinaryOperator.minBy(BY_ID));
        }
      }
      return votes;
    }

    /** Summarizes the replies, such as {@code p0 promised, p1 rejected, no reply from p2}. */
    String describeReplies(InstanceLog log) {
      Map<Response, List<Integer>> acceptorsByResponse = new EnumMap<>(Response.class);
      responseByAcceptor()
          .forEach((acceptor, response) ->
              acceptorsByResponse.computeIfAbsent(response, _ -> new ArrayList<>()).add(acceptor));
      return acceptorsByResponse.entrySet().stream()
          .map(group -> describe(group.getKey(), log.names(group.getValue())))
          .collect(Collectors.joining(", "));
    }

    private Map<Integer, Response> responseByAcceptor() {
      Map<Integer, Response> responses = new TreeMap<>();
      for (Exchange exchange : exchanges) {
        int acceptor = exchange.send.to();
        if (exchange.replyArrival == null) {
          responses.putIfAbsent(acceptor, Response.NONE);
        } else if (responses.get(acceptor) != Response.VOTED) {
          // An acceptor may reply differently to a retry, but can't take back its vote.
          responses.put(acceptor, isVote(exchange.reply) ? Response.VOTED : Response.REJECTED);
        }
      }
      return responses;
    }

    private String describe(Response response, String acceptors) {
      return switch (response) {
        case VOTED -> acceptors + " " + voteVerb;
        case REJECTED -> acceptors + " rejected";
        case NONE -> "no reply from " + acceptors;
      };
    }

    @Override
    public String toString() {
      return name;
    }
  }
}
