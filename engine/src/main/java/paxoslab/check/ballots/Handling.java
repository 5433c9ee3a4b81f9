package paxoslab.check.ballots;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Messages;

/**
 * A request and its answer, with what was certain when the request was delivered.
 *
 * <p>A handler may wait, so others can be answered in between. What was answered before the
 * delivery binds this handler whatever it does; what was answered since binds it only by the
 * pairwise law: if an acceptor promises m and accepts n below m, in whichever order, the promise
 * reports n or higher.
 */
public final class Handling {
  public final Send send;
  public final int deliver;

  /** The instance, or null if all peers have forgotten it, or if the request concerns none. */
  public final @Nullable InstanceRecord instance;

  /** min() of the handling peer as last seen before the delivery. */
  public final int min;

  public final Promised promised;

  /** The least that a promise has to report. */
  public Accepted accepted;

  /** For an accept: what was promised in between without reporting that accept. */
  public Promised overtaken = Promised.NOTHING;

  /**
   * The peer gave this request the same answer before. That is right, whatever it has promised or
   * accepted since: a peer may remember its answers, so that a request takes effect once.
   */
  public boolean repeatsAnswer;

  /** The peer refused, and nothing shows why. */
  public boolean groundless;

  private @Nullable Reply reply;

  Handling(Send send, int deliver, @Nullable InstanceRecord instance, int min) {
    this.send = send;
    this.deliver = deliver;
    this.instance = instance;
    this.min = min;
    Handling first = instance == null ? null : acceptor().handling(send);
    if (first != null) {
      // Both copies may get the answer that the peer found for the first.
      this.promised = first.promised;
      this.accepted = first.accepted;
      this.overtaken = first.overtaken;
    } else {
      this.promised = instance == null ? Promised.NOTHING : acceptor().promised();
      this.accepted = instance == null ? Accepted.NOTHING : acceptor().highest();
    }
  }

  void answered(Reply answer) {
    reply = answer;
  }

  /** The answer, of a handler that has returned. */
  public Reply reply() {
    return Objects.requireNonNull(reply, "the handler has not returned");
  }

  /** True if the answer is a promise or an acceptance. */
  public boolean isYes() {
    return Messages.isYes(reply().msg());
  }

  /** True if the answer refuses a prepare or an accept. */
  public boolean isRefusal() {
    return (isPrepare() || isAccept()) && !isYes();
  }

  /** For an accept: true if storing its proposal breaks no promise that a reply has shown. */
  boolean keepsPromises() {
    return ballot() >= promised.ballot() && overtaken.ballot() < 0;
  }

  public int peer() {
    return send.to();
  }

  /** The instance that the request is about. */
  public int seq() {
    return Messages.seq(send.msg());
  }

  /** The ballot of a prepare or an accept. */
  public int ballot() {
    return Messages.ballot(send.msg());
  }

  /** The acceptor that handles it, of an instance that some peer still knows. */
  public AcceptorRecord acceptor() {
    return known().acceptor(send.to());
  }

  /** The instance, of a request whose instance some peer still knows. */
  public InstanceRecord known() {
    return Objects.requireNonNull(instance, "all peers have forgotten the instance");
  }

  public boolean isPrepare() {
    return send.msg() instanceof PrepareArgs;
  }

  public boolean isAccept() {
    return send.msg() instanceof AcceptArgs;
  }

  /** The peer had forgotten the instance before the request came: any refusal is right. */
  public boolean forgotten() {
    return seq() < min;
  }
}
