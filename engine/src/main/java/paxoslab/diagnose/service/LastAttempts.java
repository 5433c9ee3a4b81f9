package paxoslab.diagnose.service;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import paxoslab.api.KvResult;
import paxoslab.diagnose.Names;
import paxoslab.diagnose.StoreText;
import paxoslab.trace.Header;
import paxoslab.trace.Sentence;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Drop;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Timeout;
import paxoslab.trace.TraceEvent.Why;
import paxoslab.wire.LabReply;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/** Summarizes the outcomes of the last requests that a client sent for a stalled operation. */
public final class LastAttempts {
  /** Enough requests to show a pattern. Earlier ones may have met different network faults. */
  private static final int MAX_REQUESTS = 50;

  private enum Outcome {
    ACKNOWLEDGED("answered in time with ok = true"),
    ANSWERED("answered in time"),
    REJECTED("rejected"),
    LATE("answered with a late reply"),
    REJECTED_LATE("rejected with a late reply"),
    REJECTION_LOST("rejected with a reply that didn't arrive"),
    REPLY_LOST("answered with a reply that didn't arrive"),
    UNANSWERED("delivered but not answered"),
    UNDELIVERED("not delivered");

    final String text;

    Outcome(String text) {
      this.text = text;
    }
  }

  private final Map<Integer, Send> requests = new HashMap<>();

  /** The outcome of each RPC. Among a request and its duplicates, the first in enum order wins. */
  private final Map<Integer, Outcome> outcomes = new LinkedHashMap<>();

  /** The replies to the client, by their ids. */
  private final Map<Integer, Reply> replies = new HashMap<>();

  /** The finished RPCs, in order. One still in flight has no outcome yet. */
  private final List<Integer> ended = new ArrayList<>();

  private LastAttempts() {}

  /**
   * Returns a sentence such as {@code Of c0's last 50 finished RPCs, all to s0, 30 GetArgs requests
   * were rejected and 20 GetArgs requests were not delivered.} Empty unless at least two RPCs have
   * finished.
   *
   * @param client the client's node index
   */
  public static Optional<Sentence> of(List<TraceEvent> events, int client, Header header) {
    return since(events, client).sentence(client, node -> header.nodes().get(node).name());
  }

  /**
   * True if the client's last {@link #MAX_REQUESTS} RPCs were all answered in time and not
   * rejected.
   */
  public static boolean allAnswered(List<TraceEvent> events, int client) {
    LastAttempts attempts = since(events, client);
    return attempts.ended.size() >= MAX_REQUESTS
        && attempts.last().stream()
            .map(attempts.outcomes::get)
            .allMatch(outcome -> outcome == Outcome.ACKNOWLEDGED || outcome == Outcome.ANSWERED);
  }

  private static LastAttempts since(List<TraceEvent> events, int client) {
    Call call = StalledOperation.callOf(events, client).orElse(null);
    LastAttempts attempts = new LastAttempts();
    for (TraceEvent event : events) {
      if (call != null && event.id() > call.id()) {
        attempts.see(event, client);
      }
    }
    return attempts;
  }

  private List<Integer> last() {
    return ended.subList(Math.max(0, ended.size() - MAX_REQUESTS), ended.size());
  }

  private void see(TraceEvent event, int client) {
    if (event instanceof Send send && send.from() == client) {
      requests.put(send.rpc(), send);
      outcomes.put(send.rpc(), Outcome.UNDELIVERED);
    } else if (event instanceof Deliver request) {
      reach(request.rpc(), Outcome.UNANSWERED);
    } else if (event instanceof Reply reply && requests.containsKey(reply.rpc())) {
      replies.put(reply.id(), reply);
      Outcome lost = rejects(reply) ? Outcome.REJECTION_LOST : Outcome.REPLY_LOST;
      reach(reply.rpc(), ended.contains(reply.rpc()) ? late(reply) : lost);
    } else if (event instanceof Drop drop && drop.why() == Why.LATE) {
      Optional.ofNullable(replies.get(drop.send())).ifPresent(it -> reach(it.rpc(), late(it)));
    } else if (event instanceof DeliverReply reply && requests.containsKey(reply.rpc())) {
      Reply sent = replies.get(reply.send());
      outcomes.put(reply.rpc(), sent == null ? Outcome.ANSWERED : inTime(sent));
      ended.add(reply.rpc());
    } else if (event instanceof Timeout timeout && requests.containsKey(timeout.rpc())) {
      ended.add(timeout.rpc());
    }
  }

  static boolean rejects(Reply reply) {
    return StoreText.isRefusal(reply.msg()) || Messages.result(reply.msg()) == KvResult.RETRY;
  }

  /** True for a successful reply. False for a lab's reply without a field {@code ok}. */
  static boolean isOk(Reply reply) {
    return reply.msg() instanceof LabReply lab
        ? lab.body().fields().contains(new Value.Field("ok", new Value.Scalar(true)))
        : Messages.result(reply.msg()) == KvResult.DONE;
  }

  private static Outcome inTime(Reply reply) {
    if (rejects(reply)) {
      return Outcome.REJECTED;
    }
    return reply.msg() instanceof LabReply && isOk(reply) ? Outcome.ACKNOWLEDGED : Outcome.ANSWERED;
  }

  private static Outcome late(Reply reply) {
    return rejects(reply) ? Outcome.REJECTED_LATE : Outcome.LATE;
  }

  private void reach(int rpc, Outcome outcome) {
    outcomes.computeIfPresent(rpc, (any, old) -> outcome.compareTo(old) < 0 ? outcome : old);
  }

  /**
   * Groups the outcomes by request type, because a client may also ask where to send its operation.
   */
  private Optional<Sentence> sentence(int client, IntFunction<String> name) {
    List<Integer> last = last();
    Map<String, Map<Outcome, Long>> counts =
        last.stream()
            .distinct()
            .collect(
                groupingBy(
                    rpc -> Messages.name(requireNonNull(requests.get(rpc)).msg()),
                    LinkedHashMap::new,
                    groupingBy(
                        rpc -> requireNonNull(outcomes.get(rpc)),
                        () -> new EnumMap<>(Outcome.class),
                        counting())));
    List<String> parts = new ArrayList<>();
    counts.forEach(
        (type, byOutcome) ->
            byOutcome.forEach(
                (outcome, count) ->
                    parts.add(
                        "%d %s %s %s"
                            .formatted(
                                count,
                                type,
                                count == 1 ? "request was" : "requests were",
                                outcome.text))));
    List<Integer> asked =
        last.stream().map(rpc -> requireNonNull(requests.get(rpc)).to()).distinct().toList();
    String only = asked.size() == 1 ? " all to %s,".formatted(name.apply(asked.get(0))) : "";
    if (last.size() < 2) {
      return Optional.empty();
    }
    String whose = "%s's last %d finished RPCs".formatted(name.apply(client), last.size());
    if (parts.size() > 1) {
      return Optional.of(new Sentence("Of %s,%s %s".formatted(whose, only, Names.listed(parts))));
    }
    String type = counts.keySet().iterator().next();
    String outcome = requireNonNull(outcomes.get(last.get(0))).text;
    String to = asked.size() == 1 ? " to " + name.apply(asked.get(0)) : "";
    return Optional.of(new Sentence("%s (%s%s) were %s".formatted(whose, type, to, outcome)));
  }
}
