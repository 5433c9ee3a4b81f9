package paxoslab.diagnose;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.rules.HostRules;
import paxoslab.topology.ActiveFaults;
import paxoslab.topology.FaultHistory;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Invoke;
import paxoslab.trace.TraceEvent.Return;
import paxoslab.util.Phrases;

/**
 * Selects the events that a failure report lists when the whole run is too long to print. It starts
 * from the violation's <i>evidence</i>, the events that prove the violation, and adds the latest
 * crashes, restarts and delays of the nodes involved, and the changes of the network meanwhile.
 */
final class KeyEventSelector {
  private static final int MAX_EVIDENCE = 12;
  private static final int MAX_CRASHES = 4;
  private static final int MAX_DELAYS = 2;
  private static final int MAX_NETWORK_CHANGES = 4;

  private KeyEventSelector() {}

  /**
   * Returns the selected events in the order of the run. Each selected result comes with the call
   * that it answers.
   */
  static List<TraceEvent> select(Finding finding, List<TraceEvent> evidence, Trace trace) {
    List<TraceEvent> events = new ArrayList<>(selectAtNodes(finding, evidence, trace));
    networkChanges(finding, events, trace).stream().limit(MAX_NETWORK_CHANGES).forEach(events::add);
    events.sort(Comparator.comparingInt(TraceEvent::id));
    return events;
  }

  /**
   * The changes of the network that the selected events lack, from the first of them to the
   * violation. Partitions and heals come before single links, and later changes before earlier
   * ones.
   */
  private static List<TraceEvent> networkChanges(
      Finding finding, List<TraceEvent> selected, Trace trace) {
    if (selected.isEmpty()) {
      return List.of();
    }
    FaultHistory faults = new FaultHistory(trace.events(), trace.header().peers());
    int first = selected.getFirst().id();
    int last = Math.max(finding.at(), selected.getLast().id());
    return trace.events().stream()
        .filter(event -> first < event.id() && event.id() <= last)
        .filter(event -> ActiveFaults.isNetworkEvent(event) && faults.isChange(event))
        .filter(event -> !selected.contains(event))
        .sorted(
            Comparator.comparing(ActiveFaults::concernsWholeNetwork)
                .thenComparing(TraceEvent::id)
                .reversed())
        .toList();
  }

  private static List<TraceEvent> selectAtNodes(
      Finding finding, List<TraceEvent> evidence, Trace trace) {
    return Stream.of(
            limitEvidence(finding, evidence),
            latestCrashes(finding, evidence, trace),
            latestDelays(finding, evidence, trace))
        .flatMap(events -> events)
        .flatMap(event -> Stream.concat(callOf(event, trace).stream(), Stream.of(event)))
        .distinct()
        .sorted(Comparator.comparingInt(TraceEvent::id))
        .toList();
  }

  /** Finds a result's call, because the result's row shows neither arguments nor start time. */
  private static Optional<Invoke> callOf(TraceEvent event, Trace trace) {
    return event instanceof Return result
        ? RunIndex.eventsOfType(trace.events(), Invoke.class)
            .filter(call -> call.id() < result.id() && call.peer() == result.peer())
            .filter(call -> call.seq() == result.seq() && call.op().equals(result.op()))
            .reduce((_, later) -> later)
        : Optional.empty();
  }

  /**
   * Limits the evidence to {@link #MAX_EVIDENCE} events. The events that the violation's sentence
   * is about stay. Of the others, sends are dropped first, then events in the middle, because the
   * two ends show how the problem began and what went wrong.
   */
  private static Stream<TraceEvent> limitEvidence(Finding finding, List<TraceEvent> evidence) {
    int last = evidence.size() - 1;
    return evidence.stream()
        .sorted(
            Comparator.comparing((TraceEvent event) ->
                    event.id() != finding.at() && !finding.marks().contains(event.id()))
                .thenComparing(event -> !isCited(event, finding))
                .thenComparing(event -> event instanceof TraceEvent.Send)
                .thenComparing(
                    event -> Math.min(evidence.indexOf(event), last - evidence.indexOf(event))))
        .limit(MAX_EVIDENCE);
  }

  /**
   * True if the violation's description mentions this evidence. It mentions every crash and disk
   * event in the evidence.
   */
  private static boolean isCited(TraceEvent event, Finding finding) {
    return event instanceof TraceEvent.Kill
        || event instanceof TraceEvent.Disk
        || finding.steps().stream().anyMatch(step -> step.event() == event.id());
  }

  /** Returns the table's heading, which counts the omitted evidence and faults. */
  static String heading(Finding finding, List<TraceEvent> evidence, Trace trace) {
    List<TraceEvent> shown = select(finding, evidence, trace);
    int omittedChanges = networkChanges(finding, shown, trace).size();
    long omittedEvidence =
        evidence.stream().filter(event -> !shown.contains(event)).distinct().count();
    long omittedCrashes =
        allCrashes(finding, evidence, trace).stream()
            .filter(event -> event instanceof TraceEvent.Kill && !concernsSingleStep(finding))
            .filter(event -> !shown.contains(event) && !evidence.contains(event))
            .count();
    List<String> omitted = new ArrayList<>();
    if (omittedEvidence > 0) {
      omitted.add("%d other%s".formatted(omittedEvidence, omittedEvidence == 1 ? "" : "s"));
    }
    if (omittedCrashes > 0) {
      omitted.add(
          "at least %d more crash%s".formatted(omittedCrashes, omittedCrashes == 1 ? "" : "es"));
    }
    if (omittedChanges > 0) {
      omitted.add(
          "%d more network change%s".formatted(omittedChanges, omittedChanges == 1 ? "" : "s"));
    }
    return "Key events"
        + (omitted.isEmpty() ? "" : " (without " + Phrases.joinWithAnd(omitted) + ")");
  }

  /**
   * True for a failed assertion or an uncaught exception. For these, only the latest crash or
   * restart is relevant.
   */
  private static boolean concernsSingleStep(Finding finding) {
    return finding.kind() == Finding.Kind.EXPECTATION
        || finding.violates(HostRules.EXCEPTION_ESCAPED);
  }

  private static Stream<TraceEvent> latestCrashes(
      Finding finding, List<TraceEvent> evidence, Trace trace) {
    List<TraceEvent> crashes = allCrashes(finding, evidence, trace);
    return crashes.stream()
        .skip(Math.max(0, crashes.size() - (concernsSingleStep(finding) ? 1 : MAX_CRASHES)));
  }

  /**
   * The latest pauses and slow disk syncs at the nodes of the evidence. A trace records each as a
   * note.
   */
  private static Stream<TraceEvent> latestDelays(
      Finding finding, List<TraceEvent> evidence, Trace trace) {
    List<TraceEvent.Note> delays =
        RunIndex.eventsOfType(trace.events(), TraceEvent.Note.class)
            .filter(note -> note.peer() != TraceEvent.NONE && note.id() < finding.at())
            .filter(note -> evidence.stream().anyMatch(event -> delayAffects(note, event, trace)))
            .toList();
    return delays.stream().skip(Math.max(0, delays.size() - MAX_DELAYS)).map(note -> note);
  }

  /**
   * True if the delay is at the same node as the evidence, and either comes later or is a disk sync
   * that is still in progress at the evidence.
   */
  private static boolean delayAffects(TraceEvent note, TraceEvent evidence, Trace trace) {
    if (note.peer() != evidence.peer()) {
      return false;
    } else if (note.id() > evidence.id()) {
      return true;
    }
    boolean syncing = false;
    for (TraceEvent event : trace.events()) {
      if (event.peer() != note.peer() || event.id() >= evidence.id()) {
        continue;
      }
      if (event instanceof TraceEvent.Disk && event.id() == note.id() - 1) {
        syncing = true; // The note of a slow sync directly follows that sync.
      } else if (event instanceof TraceEvent.Kill
          || (event instanceof TraceEvent.Disk end && end.cause() == note.id() - 1)) {
        syncing = false;
      }
    }
    return syncing;
  }

  /**
   * The crashes and restarts of the nodes in the evidence that may have contributed to the
   * violation.
   */
  private static List<TraceEvent> allCrashes(
      Finding finding, List<TraceEvent> evidence, Trace trace) {
    Set<Integer> nodes = new HashSet<>();
    evidence.forEach(event -> nodes.add(event.peer()));

    int first =
        concernsSingleStep(finding) || evidence.size() <= 1
            ? TraceEvent.NONE
            : evidence.getFirst().id();
    return trace.events().stream()
        .filter(e -> e instanceof TraceEvent.Kill || e instanceof TraceEvent.Restart)
        .filter(e -> nodes.contains(e.peer()) && e.id() > first && e.id() < finding.at())
        .toList();
  }
}
