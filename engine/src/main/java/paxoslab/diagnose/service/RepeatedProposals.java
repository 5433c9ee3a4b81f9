package paxoslab.diagnose.service;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.check.store.OperationMatcher;
import paxoslab.diagnose.Diagnosis;
import paxoslab.diagnose.StoreText;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Messages;

/**
 * Detects a client operation that servers propose in more and more instances. Each instance costs a
 * round of messages, so the run fills with requests although the Paxos peers are correct.
 */
public final class RepeatedProposals {
  /** Instances for one operation that count as a bug. Each lost race legitimately adds one. */
  private static final int MIN_INSTANCES = 21;

  private RepeatedProposals() {}

  /** Diagnoses the operation that was proposed in the most instances. */
  public static Optional<Diagnosis> detect(List<TraceEvent> events, Header header) {
    int servers = header.peers();
    return RunIndex.eventsOfType(events, Call.class)
        .filter(call -> call.op().equals("start") && call.peer() < servers && call.value() != null)
        .collect(Collectors.groupingBy(Call::value))
        .values()
        .stream()
        .max(
            Comparator.comparingLong(RepeatedProposals::countInstances)
                .thenComparing(starts -> -last(starts).id()))
        .filter(starts -> countInstances(starts) >= MIN_INSTANCES)
        .flatMap(starts -> diagnosis(events, starts, header));
  }

  private static Optional<Diagnosis> diagnosis(
      List<TraceEvent> events, List<Call> starts, Header header) {
    Call last = last(starts);
    @Nullable Send clientRequest =
        RunIndex.eventsOfType(events, Send.class)
            .filter(send -> send.from() >= header.peers() && Messages.isOfStore(send.msg()))
            .filter(
                send ->
                    OperationMatcher.contains(last.value(), OperationMatcher.idFields(send.msg())))
            .findFirst()
            .orElse(null);
    if (clientRequest == null) {
      return Optional.empty();
    }
    long timesChosen =
        RunIndex.eventsOfType(events, Result.class)
            .filter(result -> result.isChosen() && Objects.equals(result.value(), last.value()))
            .filter(result -> result.id() < last.id())
            .mapToInt(Result::seq)
            .distinct()
            .count();
    String text =
        ("the servers have proposed %s's %s in at least %,d instances; %s%s proposed it once"
                + " more in instance %d")
            .formatted(
                header.nodes().get(clientRequest.from()).name(),
                StoreText.request(clientRequest.msg()),
                countInstances(starts),
                timesChosen == 0 ? "" : "at least %,d had chosen it when ".formatted(timesChosen),
                header.nodes().get(last.peer()).name(),
                last.seq());
    return Optional.of(
        Diagnosis.of(
                Cause.PROPOSED_IN_MANY,
                text,
                last.peer(),
                last.at(),
                Stream.of(clientRequest, starts.get(0), last))
            .withSteps(
                new Step(starts.get(0).id(), "The operation is proposed", "proposed it"),
                new Step(
                    last.id(),
                    "It is proposed once more, in instance " + last.seq(),
                    "proposed it again")));
  }

  private static long countInstances(List<Call> starts) {
    return starts.stream().mapToInt(Call::seq).distinct().count();
  }

  private static Call last(List<Call> starts) {
    return starts.get(starts.size() - 1);
  }
}
