package paxoslab.diagnose.paxos;

import java.util.ArrayList;
import java.util.Comparator;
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

/** One proposer's round with one ballot in one instance, reconstructed from its messages. */
final class BallotAttempt {
  final int proposer;
  final int ballot;
  final Phase prepare = new Phase("prepare", "promised");
  final Phase accept = new Phase("accept", "accepted");

  /** The acceptors that were sent a prepare. A buggy peer may send each one thousands. */
  private final Set<Integer> prepared = new HashSet<>();

  /** Maps an acceptor that rejected a prepare to the event at which the proposer first heard so. */
  private final Map<Integer, Integer> rejected = new HashMap<>();

  BallotAttempt(int proposer, int ballot) {
    this.proposer = proposer;
    this.ballot = ballot;
  }

  /** True if another prepare to this acceptor begins a new round, though the ballot is the same. */
  boolean isOver(Send next) {
    return rejected.getOrDefault(next.to(), next.id()) < next.id()
        || (!accept.asked.isEmpty() && prepared.contains(next.to()));
  }

  /** Records a request that the proposer sent with this ballot. */
  void ask(Exchange one) {
    if (one.send.msg() instanceof PrepareArgs) {
      prepare.asked.add(one);
      prepared.add(one.send.to());
      if (one.heard != null && !isYes(one.reply)) {
        rejected.merge(one.send.to(), one.heard.id(), Math::min);
      }
    } else {
      accept.asked.add(one);
    }
  }

  /** The furthest phase that the round reached. */
  Phase latest() {
    return accept.asked.isEmpty() ? prepare : accept;
  }

  /** The round's last request, which may be a prepare to one more acceptor after the accepts. */
  Send last() {
    Send last = latest().last();
    return prepare.asked.isEmpty() || prepare.last().id() < last.id() ? last : prepare.last();
  }

  Send first() {
    return (prepare.asked.isEmpty() ? accept : prepare).asked.get(0).send;
  }

  /** Creates a diagnosis whose evidence is the latest phase's messages up to the given request. */
  Diagnosis diagnosis(Cause cause, String text, Send shows) {
    Stream<TraceEvent> asked =
        latest().asked.stream().map(one -> one.reply() == null ? one.send() : one.reply());
    return Diagnosis.of(
        cause,
        text,
        proposer,
        shows.at(),
        Stream.concat(asked.filter(event -> event.id() <= shows.id()), Stream.of(shows)));
  }

  /**
   * Creates a diagnosis for an unused majority, ending at the reply that completed the majority.
   */
  Diagnosis unusedMajority(Cause cause, String text, int majority) {
    Phase phase = latest();
    return Diagnosis.of(cause, text, proposer, phase.last().at(), phase.arrivals().limit(majority));
  }

  /** The rejections that reached the proposer. */
  List<Exchange> rejections() {
    return Stream.of(prepare, accept)
        .flatMap(phase -> phase.asked.stream())
        .filter(one -> one.heard != null && !isYes(one.reply))
        .toList();
  }

  /** True for a promise or an acceptance. */
  static boolean isYes(@Nullable Reply reply) {
    return reply != null && Messages.isYes(reply.msg());
  }

  /**
   * A request and its reply.
   *
   * @param reply the reply that arrived, or else the last one that was sent
   * @param heard the reply's arrival, or null if none arrived
   */
  record Exchange(Send send, @Nullable Reply reply, @Nullable DeliverReply heard) {
    static Exchange of(Send send, RunIndex run) {
      DeliverReply heard = run.about(send, DeliverReply.class).findFirst().orElse(null);
      return new Exchange(
          send,
          run.about(send, Reply.class)
              .filter(reply -> heard == null || reply.id() == heard.send())
              .reduce((earlier, later) -> later)
              .orElse(null),
          heard);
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

    final List<Exchange> asked = new ArrayList<>();
    private final String name;
    private final String done;

    private Phase(String name, String done) {
      this.name = name;
      this.done = done;
    }

    Send last() {
      return asked.get(asked.size() - 1).send;
    }

    /** The acceptors whose ok reply reached the proposer. */
    Set<Integer> yes() {
      return firstYes().keySet();
    }

    /** The arrival of the ok reply that completed a majority. */
    DeliverReply won(int majority) {
      return arrivals().toList().get(majority - 1);
    }

    private Stream<DeliverReply> arrivals() {
      return firstYes().values().stream().sorted(BY_ID);
    }

    private Map<Integer, DeliverReply> firstYes() {
      Map<Integer, DeliverReply> yes = new TreeMap<>();
      for (Exchange one : asked) {
        if (one.heard != null && isYes(one.reply)) {
          yes.merge(one.send.to(), one.heard, BinaryOperator.minBy(BY_ID));
        }
      }
      return yes;
    }

    /** Summarizes the replies, such as {@code p0 promised, p1 rejected, no reply from p2}. */
    String outcome(InstanceLog log) {
      Map<Integer, String> answers = new TreeMap<>();
      for (Exchange one : asked) {
        String answer = "";
        if (one.heard != null) {
          answer = isYes(one.reply) ? done : "rejected";
        }
        // An acceptor may reply differently to a retry, but can't take back its vote.
        answers.merge(
            one.send.to(),
            answer,
            (before, now) -> now.isEmpty() || before.equals(done) ? before : now);
      }
      return Stream.of(done, "rejected", "")
          .filter(answers::containsValue)
          .map(answer -> outcome(answers, answer, log))
          .collect(Collectors.joining(", "));
    }

    private static String outcome(Map<Integer, String> answers, String answer, InstanceLog log) {
      String peers =
          log.names(answers.keySet().stream().filter(p -> answer.equals(answers.get(p))).toList());
      return answer.isEmpty() ? "no reply from " + peers : peers + " " + answer;
    }

    @Override
    public String toString() {
      return name;
    }
  }
}
