package paxoslab.diagnose;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.rules.HostRules;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;

/** Selects the events that a report lists when the whole run is too long. */
final class KeyEvents {
  private static final int MOST_EVIDENCE = 12;
  private static final int MAX_CRASHES = 4;
  private static final int MAX_DELAYS = 2;

  private KeyEvents() {}

  /**
   * Returns up to {@link #MOST_EVIDENCE} evidence events, plus the calls of the results among them
   * and the crashes and restarts of the nodes involved, in event order.
   */
  static List<TraceEvent> of(Finding finding, List<TraceEvent> evidence, Trace trace) {
    return Stream.of(
            fitting(finding, evidence),
            crashes(finding, evidence, trace),
            delays(finding, evidence, trace))
        .flatMap(events -> events)
        .flatMap(event -> Stream.concat(call(event, trace).stream(), Stream.of(event)))
        .distinct()
        .sorted(Comparator.comparingInt(TraceEvent::id))
        .toList();
  }

  /** Finds a result's call, because the result's row shows neither arguments nor start time. */
  private static Optional<Call> call(TraceEvent event, Trace trace) {
    return event instanceof TraceEvent.Result result
        ? RunIndex.all(trace.events(), Call.class)
            .filter(call -> call.id() < result.id() && call.peer() == result.peer())
            .filter(call -> call.seq() == result.seq() && call.op().equals(result.op()))
            .reduce((earlier, later) -> later)
        : Optional.empty();
  }

  /**
   * Limits the evidence to {@link #MOST_EVIDENCE} events. The events that the violation's sentence
   * is about stay. Of the others, sends are dropped first, then events in the middle, because the
   * two ends show how the problem began and what went wrong.
   */
  private static Stream<TraceEvent> fitting(Finding finding, List<TraceEvent> evidence) {
    int last = evidence.size() - 1;
    return evidence.stream()
        .sorted(
            Comparator.comparing(
                    (TraceEvent event) ->
                        event.id() != finding.at() && !finding.marks().contains(event.id()))
                .thenComparing(event -> !isCited(event, finding))
                .thenComparing(event -> event instanceof TraceEvent.Send)
                .thenComparing(
                    event -> Math.min(evidence.indexOf(event), last - evidence.indexOf(event))))
        .limit(MOST_EVIDENCE);
  }

  /** A crash or a disk write is evidence only if the sentence mentions it. */
  private static boolean isCited(TraceEvent event, Finding finding) {
    return event instanceof TraceEvent.Kill
        || event instanceof TraceEvent.Disk
        || finding.steps().stream().anyMatch(step -> step.event() == event.id());
  }

  /** Returns the table's heading, which counts the omitted evidence and crashes. */
  static String heading(Finding finding, List<TraceEvent> evidence, Trace trace) {
    List<TraceEvent> shown = of(finding, evidence, trace);
    long others = evidence.stream().filter(event -> !shown.contains(event)).distinct().count();
    long crashes =
        allCrashes(finding, evidence, trace).stream()
            .filter(event -> event instanceof TraceEvent.Kill && !isOneStep(finding))
            .filter(event -> !shown.contains(event) && !evidence.contains(event))
            .count();
    List<String> omitted = new ArrayList<>();
    if (others > 0) {
      omitted.add("%d other%s".formatted(others, others == 1 ? "" : "s"));
    }
    if (crashes > 0) {
      omitted.add("at least %d more crash%s".formatted(crashes, crashes == 1 ? "" : "es"));
    }
    return "Key events" + (omitted.isEmpty() ? "" : " (without " + Names.listed(omitted) + ")");
  }

  /** True if the evidence is a single step, so only its node's last restart is relevant. */
  private static boolean isOneStep(Finding finding) {
    return finding.kind() == Finding.Kind.EXPECTATION
        || finding.rule().equals(HostRules.EXCEPTION_ESCAPED.id());
  }

  private static Stream<TraceEvent> crashes(
      Finding finding, List<TraceEvent> evidence, Trace trace) {
    List<TraceEvent> all = allCrashes(finding, evidence, trace);
    return all.stream().skip(Math.max(0, all.size() - (isOneStep(finding) ? 1 : MAX_CRASHES)));
  }

  /** The latest pauses and slow syncs at the nodes of the evidence. */
  private static Stream<TraceEvent> delays(
      Finding finding, List<TraceEvent> evidence, Trace trace) {
    List<TraceEvent.Note> all =
        RunIndex.all(trace.events(), TraceEvent.Note.class)
            .filter(note -> note.peer() != TraceEvent.NONE && note.id() < finding.at())
            .filter(note -> evidence.stream().anyMatch(one -> isRelevant(note, one, trace)))
            .toList();
    return all.stream().skip(Math.max(0, all.size() - MAX_DELAYS)).map(note -> note);
  }

  /** True if the note follows this evidence at its node, or is about a sync that lasts until it. */
  private static boolean isRelevant(TraceEvent note, TraceEvent evidence, Trace trace) {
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

  private static List<TraceEvent> allCrashes(
      Finding finding, List<TraceEvent> evidence, Trace trace) {
    Set<Integer> nodes = new HashSet<>();
    evidence.forEach(event -> nodes.add(event.peer()));

    int first = isOneStep(finding) || evidence.isEmpty() ? TraceEvent.NONE : evidence.get(0).id();
    return trace.events().stream()
        .filter(e -> e instanceof TraceEvent.Kill || e instanceof TraceEvent.Restart)
        .filter(e -> nodes.contains(e.peer()) && e.id() > first && e.id() < finding.at())
        .toList();
  }
}
