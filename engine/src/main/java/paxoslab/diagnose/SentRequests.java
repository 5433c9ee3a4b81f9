package paxoslab.diagnose;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Optional;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Brief;
import paxoslab.wire.Messages;

/**
 * Describes the client requests behind a wrong result of unknown cause, with all their fields and
 * source lines. The violation points to a server's line, but a correct server may have received a
 * wrong request.
 */
final class SentRequests {
  /** Two operations are shown: the one with the wrong result, and the one before it. */
  private static final int MAX_OPERATIONS = 2;

  private SentRequests() {}

  /** Returns a sentence on each operation's last request; empty for other kinds of violation. */
  static List<String> describe(Finding finding, TraceIndex index) {
    if (finding.kind() != Finding.Kind.WRONG_ANSWER || finding.cause() != null) {
      return List.of();
    }
    List<Result> results =
        TraceIndex.eventsOfType(
                finding.evidence().stream().flatMap(id -> index.event(id).stream()).toList(),
                Result.class)
            .filter(Result::isStores)
            .toList();
    return results.stream()
        .skip(Math.max(0, results.size() - MAX_OPERATIONS))
        .flatMap(result -> lastRequest(result, index).stream())
        .map(send -> sentence(send, index))
        .toList();
  }

  private static Optional<Send> lastRequest(Result result, TraceIndex index) {
    return index
        .eventsBefore(result.id(), TraceEvent.class)
        .filter(event -> event instanceof Send || event instanceof Call)
        .filter(event -> event.peer() == result.peer())
        .reduce((earlier, later) -> later)
        .filter(event -> event instanceof Send && !TraceEvent.PLAYED.equals(event.at()))
        .map(Send.class::cast);
  }

  private static String sentence(Send send, TraceIndex index) {
    String fields =
        Messages.body(send.msg()).fields().stream()
            .map(field -> field.name() + "=" + Brief.ofField(field.value()))
            .collect(joining(", "));
    return "%s sent %s(%s)%s (event %d)."
        .formatted(
            index.name(send.from()),
            Messages.name(send.msg()),
            fields,
            send.at() == null ? "" : " at " + send.at(),
            send.id());
  }
}
