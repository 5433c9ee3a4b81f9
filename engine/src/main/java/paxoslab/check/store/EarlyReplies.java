package paxoslab.check.store;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.trace.TraceEvent.StatusIs;

/**
 * Finds writes that a server acknowledged too early: before an instance had chosen them, or while
 * an earlier instance was undecided. Only a later read exposes this, and that read isn't the bug.
 */
final class EarlyReplies {
  private static final int MAX_EARLIER_INSTANCES = 100;

  private final Header header;
  private final PaxosCallLog log;

  EarlyReplies(Header header, PaxosCallLog log) {
    this.header = header;
    this.log = log;
  }

  /**
   * Attributes the violation to a reply to a write, if that reply came too early.
   *
   * @param write the write's description, such as {@code put(k, "x")}
   * @param operation the fields that identify the write in a server's own record of it
   * @param chosen the first decision on it, or null if there is none yet
   */
  Optional<Finding> explain(
      Finding finding,
      String write,
      Reply reply,
      List<Object> operation,
      @Nullable StatusIs chosen) {
    String name = name(reply.from());
    Start start = log.lastStartBefore(reply, operation);
    if (chosen == null && start == null) {
      return Optional.empty(); // The server's record of the write can't be recognized.
    }
    int seq = chosen != null ? chosen.seq() : Objects.requireNonNull(start).seq();
    if (log.isUndecided(seq, reply.t())) {
      String text = "%s replied DONE to %s before instance %d was decided";
      text = text.formatted(name, write, seq);
      return WrongReadExplainer.withReason(finding, reply, text, Cause.ANSWERED_EARLY);
    }
    for (int before = Math.max(0, seq - MAX_EARLIER_INSTANCES); before < seq; before++) {
      if (log.isUndecided(before, reply.t())) {
        String text = "%s replied DONE to %s in instance %d, while instance %d was still undecided";
        text = text.formatted(name, write, seq, before);
        return WrongReadExplainer.withReason(finding, reply, text, Cause.ANSWERED_EARLY);
      }
    }
    return Optional.empty();
  }

  private String name(int server) {
    return header.nodes().get(server).name();
  }
}
