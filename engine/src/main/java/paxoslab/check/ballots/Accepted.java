package paxoslab.check.ballots;

import org.jspecify.annotations.Nullable;
import paxoslab.api.PrepareReply;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Value;

/** An acceptor's yes to an accept request: ballot, value, and the id of the Reply. */
public record Accepted(int ballot, @Nullable Value value, int at) {
  static final Accepted NOTHING = new Accepted(-1, null, TraceEvent.NONE);

  /**
   * The ballot of the vote that a reply reports, or -1 for none. A value without a ballot is no
   * vote, and nor is ballot 0 without a value, because neither can outrank a real one.
   */
  public static int ballotIn(PrepareReply reply) {
    return reply.na() < 0 || (reply.na() == 0 && reply.va() == null) ? -1 : reply.na();
  }
}
