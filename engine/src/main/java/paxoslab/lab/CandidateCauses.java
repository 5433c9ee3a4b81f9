package paxoslab.lab;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.Cause;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Brief;
import paxoslab.wire.LabReply;

/**
 * Keeps suspected violations for each client operation. One is reported only if the operation later
 * returns a wrong result or stalls, or if its server throws an index exception.
 */
final class CandidateCauses {
  private final RunIndex run;

  /** By client: its latest operation. */
  private final Map<Integer, Call> latest = new HashMap<>();

  /** By client, the event at which its last operation returned. */
  private final Map<Integer, Integer> returned = new HashMap<>();

  /** By the Send of a client's request: the operation that it belongs to. */
  private final Map<Integer, Call> operations = new HashMap<>();

  /** A suspected violation, and the reply that it explains; null if the moment was no reply. */
  private record Explained(@Nullable Reply reply, Supplier<Finding> breach) {}

  private final Map<Call, List<Explained>> breaches = new HashMap<>();

  /** A suspected cause of an index exception, kept until the node next sends to the other one. */
  private record WrongIndex(int node, int other, Supplier<Finding> breach) {}

  private final List<WrongIndex> indexes = new ArrayList<>();

  CandidateCauses(RunIndex run) {
    this.run = run;
  }

  void on(TraceEvent event) {
    if (event instanceof Call call && call.isStores()) {
      latest.put(call.peer(), call);
    } else if (event instanceof Result result && result.isStores()) {
      returned.put(result.peer(), result.id());
    } else if (event instanceof Send send && latest.containsKey(send.from())) {
      operations.put(send.id(), latest.get(send.from()));
    } else if (event instanceof Send send && !indexes.isEmpty()) {
      indexes.removeIf(its -> its.node() == send.from() && its.other() == send.to());
    }
  }

  Optional<Call> operation(TraceEvent message) {
    return run.request(message).map(send -> operations.get(send.id()));
  }

  boolean isPending(TraceEvent message) {
    return operation(message)
        .filter(call -> returned.getOrDefault(call.peer(), TraceEvent.NONE) < call.id())
        .isPresent();
  }

  /** Describes the operation of a client's request; "" for a message between servers. */
  String words(TraceEvent message) {
    return operation(message)
        .map(
            call ->
                call.arguments().stream()
                    .map(Brief::ofField)
                    .collect(joining(", ", call.op() + "(", ")")))
        .orElse("");
  }

  /** Keeps a suspected violation. It is built lazily, because few of thousands are reported. */
  void add(TraceEvent answer, int node, int other, Supplier<Finding> breach) {
    operation(answer)
        .ifPresentOrElse(
            call ->
                breaches
                    .computeIfAbsent(call, any -> new ArrayList<>())
                    .add(
                        new Explained(
                            run.reply(answer).orElse(null),
                            () -> breach.get().at(answer.id(), node))),
            () -> indexes.add(new WrongIndex(node, other, breach)));
  }

  /**
   * The suspected violation that explains a wrong result or a stalled operation; the given
   * violation itself if there is none.
   */
  Finding explained(Finding finding) {
    Finding deed =
        indexes.stream()
            .filter(its -> its.node() == finding.peer())
            .findFirst()
            .map(its -> its.breach().get())
            .orElse(null);
    if (deed != null && Cause.BAD_INDEX.id().equals(finding.cause())) {
      // The trace shows only that the exception came later, not that it came from that reply.
      int shown = Math.max(deed.at(), finding.at());
      Finding.Step escapes = new Finding.Step(shown, "Then an index is out of bounds");
      return deed.withSteps(escapes)
          .followedBy("Then " + finding.sentence().words())
          .at(shown, deed.peer())
          .shownBy(deed.evidence(), finding.where())
          .because(deed.rule());
    }
    if (Cause.MADE_UP.id().equals(finding.cause())) {
      return finding; // No reply had that result.
    }
    TraceEvent shows = run.event(finding.at()).orElse(null);
    Optional<Call> asked =
        shows instanceof Result result
            ? run.before(result.id(), Call.class)
                .filter(call -> call.peer() == result.peer() && call.seq() == result.seq())
                .reduce((earlier, later) -> later)
            : Optional.ofNullable(shows).flatMap(this::operation).or(() -> waiting(finding));
    int shown = shows instanceof Result ? finding.at() : -1;
    return asked.stream()
        .flatMap(call -> breaches.getOrDefault(call, List.of()).stream())
        .filter(its -> its.reply() == null || leadsTo(its.reply(), shows))
        .reduce((earlier, later) -> later)
        .map(its -> its.breach().get())
        .map(breach -> explained(breach, Math.max(shown, breach.at()), finding.severity()))
        .orElse(finding);
  }

  /** A result can come only from an ok reply, and a rejection explains only a stall. */
  private boolean leadsTo(Reply explained, @Nullable TraceEvent shows) {
    if (shows instanceof Result) {
      return !isRejection(explained)
          && run.before(shows.id(), DeliverReply.class)
              .filter(arrival -> arrival.to() == explained.to() && arrival.id() > explained.id())
              .flatMap(arrival -> run.reply(arrival).stream())
              .anyMatch(reply -> reply.msg().equals(explained.msg()));
    }
    return shows instanceof Reply reply && !isRejection(reply)
        ? reply.msg().equals(explained.msg())
        : isRejection(explained);
  }

  private static boolean isRejection(Reply reply) {
    return reply.msg() instanceof LabReply lab && lab.isRefusal();
  }

  /** The operation that is not complete when time is up. */
  private Optional<Call> waiting(Finding finding) {
    return finding.evidence().stream()
        .flatMap(id -> run.event(id).stream())
        .filter(Call.class::isInstance)
        .map(Call.class::cast)
        .findFirst();
  }

  private static Finding explained(Finding breach, int shown, Severity severity) {
    List<Integer> proof =
        Stream.concat(breach.evidence().stream(), Stream.of(shown)).sorted().distinct().toList();
    return breach
        .as(severity)
        .at(shown, breach.peer())
        .shownBy(proof, breach.where())
        .marking(proof);
  }
}
