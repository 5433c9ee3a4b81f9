package paxoslab.diagnose.paxos;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.diagnose.Diagnosis;
import paxoslab.diagnose.TraceIndex;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Messages;

/**
 * Finds the peer that floods a run with requests, and its most frequent request type. If that peer
 * runs several proposers for one instance, reports those instead.
 */
public final class FloodDetector {
  private FloodDetector() {}

  /**
   * Diagnoses the sender of the most requests of one type.
   *
   * @param since the index of the first event to count
   * @param isCounted selects the requests to count
   * @param names maps a node's index to its name
   */
  public static Optional<Diagnosis> detect(
      List<TraceEvent> events, int since, Predicate<Send> isCounted, IntFunction<String> names) {
    List<TraceEvent> counted = events.subList(Math.min(since, events.size()), events.size());
    return TraceIndex.eventsOfType(counted, Send.class)
        .filter(isCounted)
        .collect(Collectors.groupingBy(send -> List.of(send.from(), Messages.name(send.msg()))))
        .values()
        .stream()
        .max(
            Comparator.<List<Send>>comparingInt(List::size).thenComparing(sent -> -last(sent).id()))
        .map(sent ->
            diagnoseRivalProposers(events, last(sent), names)
                .orElseGet(() -> diagnosis(events, sent, since > 0, names)));
  }

  private static Send last(List<Send> sent) {
    return sent.getLast();
  }

  private static Optional<Diagnosis> diagnoseRivalProposers(
      List<TraceEvent> events, Send request, IntFunction<String> names) {
    return Messages.ballot(request.msg()) < 0
        ? Optional.empty()
        : RivalProposers.detect(events, request.from(), names);
  }

  private static Diagnosis diagnosis(
      List<TraceEvent> events,
      List<Send> sent,
      boolean skipsEarlyEvents,
      IntFunction<String> names) {
    Send last = last(sent);
    Set<List<?>> seen =
        TraceIndex.eventsOfType(events, Send.class)
            .filter(send -> send.from() == last.from() && send.id() < sent.getFirst().id())
            .map(send -> List.of(send.to(), send.msg()))
            .collect(Collectors.toCollection(HashSet::new));
    long repeats = sent.stream().filter(send -> !seen.add(List.of(send.to(), send.msg()))).count();
    String repeatClause =
        repeats == 0
            ? "none of which it had sent to the same peer before"
            : "%,d of which it had sent to the same peer before".formatted(repeats);
    String name = names.apply(last.from());
    String kind = Messages.name(last.msg());
    String span = skipsEarlyEvents ? " from event %d on".formatted(sent.getFirst().id()) : "";
    String text =
        "%s sent %,d %s requests%s, %s".formatted(name, sent.size(), kind, span, repeatClause);
    return Diagnosis.of(Cause.FLOOD, text, last.from(), last.at(), Stream.of(last))
        .withSteps(
            new Step(last.id(), name + " sends the last of these requests", "sent one more"));
  }
}
