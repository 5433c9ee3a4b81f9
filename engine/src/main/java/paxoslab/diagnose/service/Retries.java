package paxoslab.diagnose.service;

import java.util.List;
import java.util.Optional;
import paxoslab.api.KvResult;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.wire.Messages;

/**
 * A server's answers RETRY to one operation's requests.
 *
 * @param times their number, at least 1
 * @param atOnce true if no virtual time passed between any of them and its request
 * @param last the latest one
 */
record Retries(int times, boolean atOnce, Reply last) {
  /**
   * Counts the answers to requests that came after an event.
   *
   * @return empty if there are none
   */
  static Optional<Retries> since(TraceEvent event, int server, StalledOperation operation) {
    List<Reply> all =
        operation
            .arrivals(server)
            .filter(request -> request.id() > event.id())
            .flatMap(request -> operation.run.answer(request.id()).stream())
            .filter(reply -> Messages.result(reply.msg()) == KvResult.RETRY)
            .toList();
    return all.stream()
        .reduce((earlier, later) -> later)
        .map(
            last ->
                new Retries(
                    all.size(), all.stream().allMatch(r -> isAtOnce(r, operation.run)), last));
  }

  private static boolean isAtOnce(Reply reply, RunIndex run) {
    return run.event(reply.cause()).filter(request -> request.t() == reply.t()).isPresent();
  }

  /**
   * Such as {@code has replied RETRY 7 times, without delay}.
   *
   * @param which which ones, such as {@code " to later requests"}; or empty
   */
  String words(String which) {
    return "has replied RETRY %s%s%s"
        .formatted(times == 1 ? "once" : times + " times", which, atOnce ? ", without delay" : "");
  }
}
