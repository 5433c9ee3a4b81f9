package paxoslab.check.ballots;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareReply;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Location;
import paxoslab.wire.Value;

/** One proposer's use of one ballot in one instance. */
public final class Round {
  public final InstanceRecord instance;
  public final int proposer;
  public final int ballot;

  /** The id of the first Send of this round. */
  public final int began;

  /** The line that sent it. */
  public final @Nullable Location beganAt;

  /** The acceptors' promises, as they reached the proposer. */
  public final ReceivedVotes promised = new ReceivedVotes();

  /** The same of their yes to the accept of this ballot. */
  public final ReceivedVotes accepted = new ReceivedVotes();

  /** The promises with their reports; one acceptor may have answered several times. */
  public final List<PromiseGot> promises = new ArrayList<>(3);

  /** The refusals that told the proposer of an accepted value. */
  public final List<PromiseGot> refusals = new ArrayList<>(0);

  /** By acceptor: the id of the DeliverReply that brought its first refusal. */
  public final Map<Integer, Integer> refusedAt = new HashMap<>(2);

  /** The ids of its prepares to the first that it asked: two or more, if it asked again. */
  public final List<Integer> prepares = new ArrayList<>(1);

  /** The acceptors' answers, each answer once. */
  private final List<Handling> answers = new ArrayList<>(6);

  private final int firstAsked;

  /** The answer of the proposer's own acceptor to its prepare. */
  public final OwnVote ownPromise;

  /** The same to its accept. */
  public final OwnVote ownAccept;

  /** The id of the first accept request, or NONE. */
  public int firstAccept = TraceEvent.NONE;

  /** The line that sent it, or null. */
  public @Nullable Location acceptedAt;

  /** True if a majority had promised before the first accept: so the proposer knows how many. */
  public boolean awaitedMajority;

  private int latest;
  private @Nullable Value value;

  /**
   * The answer of the proposer's own acceptor, as messages show it. A proposer may call its own
   * handler as a method, which nobody sees, and then ask itself by a message as well, because it
   * asks everybody.
   */
  public final class OwnVote {
    private boolean asked;
    private boolean answered;
    private boolean refused;

    /** The highest promise that the acceptor had shown when the proposer first asked anybody. */
    private int promisedBefore = promisedByItself();

    /** True if the proposer has sent its own acceptor no message. */
    public boolean isUnasked() {
      return !asked;
    }

    /**
     * True if there may be a yes that no message carried: none asked for it, the answer is not
     * there yet, or it is a no for which there was no reason before; then the reason may be that
     * very yes.
     */
    public boolean isUnknown() {
      return isUnasked() || !answered || (refused && promisedBefore < ballot);
    }
  }

  /**
   * The answer to a prepare, as it reached its proposer.
   *
   * @param na the ballot that it reported as accepted, or -1
   * @param va the value that it reported, or null
   * @param at the id of the DeliverReply
   */
  public record PromiseGot(Round round, int acceptor, int na, @Nullable Value va, int at) {
    boolean saysTheSame(PromiseGot other) {
      return acceptor == other.acceptor && na == other.na && Objects.equals(va, other.va);
    }
  }

  Round(InstanceRecord instance, Send first, int ballot) {
    this.instance = instance;
    this.proposer = first.from();
    this.ballot = ballot;
    this.began = first.id();
    this.beganAt = first.at();
    this.firstAsked = first.to();
    this.ownPromise = new OwnVote();
    this.ownAccept = new OwnVote();
  }

  private int promisedByItself() {
    return instance.acceptor(proposer).promised().ballot();
  }

  void sent(Send send) {
    latest = send.id();
    ownVote(send).asked |= send.to() == proposer;
    if (send.msg() instanceof AcceptArgs accept) {
      if (value == null) {
        value = (Value) accept.v();
        firstAccept = send.id();
        acceptedAt = send.at();
        ownAccept.promisedBefore = promisedByItself();
      }
    } else if (send.to() == firstAsked) {
      prepares.add(send.id());
    }
  }

  private OwnVote ownVote(Send request) {
    return request.msg() instanceof AcceptArgs ? ownAccept : ownPromise;
  }

  /**
   * An acceptor answers a request of this round.
   *
   * @return true if it gave the same answer to the same request before
   */
  boolean answered(Handling now) {
    for (Handling before : answers) {
      if (before.peer() == now.peer()
          && before.reply().msg().equals(now.reply().msg())
          && before.send.msg().equals(now.send.msg())) {
        return true;
      }
    }
    answers.add(now);
    if (now.peer() == proposer) {
      OwnVote own = ownVote(now.send);
      own.answered = true;
      own.refused |= !now.isYes();
    }
    return false;
  }

  /** The answer to a request of this round reaches the proposer. */
  void heard(Handling answer, int got) {
    if (answer.isYes()) {
      (answer.isPrepare() ? promised : accepted).add(answer, got);
    }
    // A refused prepare may tell what was accepted, too: no promise, but news to learn from.
    if (answer.reply().msg() instanceof PrepareReply p && (p.ok() || p.na() >= 0)) {
      PromiseGot now =
          new PromiseGot(this, answer.peer(), Accepted.ballotIn(p), (Value) p.va(), got);
      List<PromiseGot> same = p.ok() ? promises : refusals;
      if (same.stream().noneMatch(now::saysTheSame)) {
        same.add(now);
      }
    }
  }

  /** The acceptors' answers, each answer once. */
  public List<Reply> replies() {
    return answers.stream().map(Handling::reply).toList();
  }

  /** True if one of two rounds went on when the other had begun: then two tasks work on them. */
  public boolean overlaps(Round other) {
    return began < other.began ? latest > other.began : other.latest > began;
  }

  /** The acceptors that promised this ballot, as far as the proposer knows. */
  public Set<Integer> promisers() {
    return promised.acceptors();
  }

  /**
   * How many acceptors have promised, as far as the proposer may know: its own one as well, where
   * that can't be told.
   */
  public int mostPromisers() {
    boolean own = ownPromise.isUnknown() && !promisers().contains(proposer);
    return promisers().size() + (own ? 1 : 0);
  }

  /** The proposer asks its own acceptor as it asks the others, by messages. */
  public boolean asksItself() {
    return ownPromise.asked || ownAccept.asked;
  }

  /** The value of the first accept request, or null. */
  public @Nullable Value value() {
    return value;
  }
}
