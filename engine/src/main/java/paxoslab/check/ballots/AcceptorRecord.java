package paxoslab.check.ballots;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareReply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Value;

/** One acceptor in one instance, as its answers show it. */
public final class AcceptorRecord {
  private Promised promised = Promised.NOTHING;
  private Accepted highest = Accepted.NOTHING;

  /** By the accepted ballot that its promises reported: the highest of those promises. */
  private final Map<Integer, Integer> reported = new TreeMap<>();

  /** Prepare and accept requests that were delivered and not answered yet. */
  public final List<Handling> open = new ArrayList<>(1);

  /** The accepts that it rejected, but may have stored before it promised a higher ballot. */
  private final List<Handling> unacknowledged = new ArrayList<>(0);

  /** The highest ballot that it promised or accepted. */
  public Promised promised() {
    return promised;
  }

  /** Its acceptance at the highest ballot. */
  public Accepted highest() {
    return highest;
  }

  /** The first open handling of the same request by the same sender, or null. */
  @Nullable Handling handling(Send request) {
    for (Handling h : open) {
      if (h.send.from() == request.from() && h.send.msg().equals(request.msg())) {
        return h;
      }
    }
    return null;
  }

  /** True if it may have stored some proposal without replying ok. */
  public boolean mayHaveStoredAny() {
    return !unacknowledged.isEmpty() || open.stream().anyMatch(Handling::isAccept);
  }

  /** True if it may have stored this proposal without replying ok. */
  boolean mayHaveStored(int ballot, Value value) {
    return proposes(open, ballot, value) || proposes(unacknowledged, ballot, value);
  }

  private static boolean proposes(List<Handling> requests, int ballot, Value value) {
    for (Handling h : requests) {
      if (h.send.msg() instanceof AcceptArgs a && a.n() == ballot && value.equals(a.v())) {
        return true;
      }
    }
    return false;
  }

  /** Takes in an answer. An old one that is given again says nothing about the state now. */
  void end(Handling handling) {
    open.remove(handling);
    if (handling.repeatsAnswer) {
      return;
    }
    if (!handling.isYes()) {
      // To store a proposal and then reject it is as safe as a lost reply.
      if (handling.isAccept() && handling.keepsPromises()) {
        unacknowledged.add(handling);
      }
      return;
    }
    int at = handling.reply().id();
    Promised now = new Promised(handling.ballot(), handling.send.from(), handling.isAccept(), at);
    boolean higher = now.ballot() > promised.ballot();
    promised = higher ? now : promised;
    if (handling.reply().msg() instanceof PrepareReply answer) {
      int na = Accepted.ballotIn(answer);
      reported.merge(na, now.ballot(), Math::max);
      promises(now, na);
    } else if (handling.send.msg() instanceof AcceptArgs args) {
      accepts(new Accepted(args.n(), (Value) args.v(), at));
    }
  }

  private void promises(Promised now, int na) {
    for (Handling other : open) {
      if (other.isAccept() && other.ballot() < now.ballot() && na < other.ballot()) {
        other.overtaken = now;
      }
    }
  }

  private void accepts(Accepted now) {
    highest = now.ballot() > highest.ballot() ? now : highest;
    for (Handling other : open) {
      if (other.isPrepare()
          && now.ballot() < other.ballot()
          && now.ballot() > other.accepted.ballot()) {
        other.accepted = now;
      }
    }
  }

  /**
   * True if it can't have accepted this ballot, even where nobody would have seen it: it promised a
   * higher one, and reported a lower one.
   */
  public boolean passedOver(int ballot) {
    for (Map.Entry<Integer, Integer> promise : reported.entrySet()) {
      if (promise.getKey() < ballot && ballot < promise.getValue()) {
        return true;
      }
    }
    return false;
  }
}
