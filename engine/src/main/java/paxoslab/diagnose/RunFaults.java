package paxoslab.diagnose;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import paxoslab.trace.NetworkCut;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Drop;
import paxoslab.trace.TraceEvent.Kill;
import paxoslab.trace.TraceEvent.Note;

/**
 * Summarizes the faults that a test injected into a run: crashes, partitions, pauses, and lost or
 * duplicated messages. A report needs this when its table shows only a few of the run's events.
 */
public final class RunFaults {
  /** With more faults of one kind, only their number is given. */
  private static final int MAX_NAMED = 3;

  private RunFaults() {}

  /**
   * Describes the faults of the explained run, or returns "" if the explanation already lists the
   * whole run.
   */
  public static String describeUnlessListed(Explanation explanation) {
    return explanation.whole ? "" : describe(explanation.trace);
  }

  /** Describes all faults, as in {@code the crash of s1 (event 12) and 3 lost messages}. */
  static String describe(Trace trace) {
    List<TraceEvent> events = trace.events();
    Function<TraceEvent, String> nodeName =
        event -> trace.header().nodes().get(event.peer()).name();
    List<String> faults = new ArrayList<>();

    List<Kill> crashes = RunIndex.eventsOfType(events, Kill.class).toList();
    faults.addAll(
        nameOrCount(crashes, crash -> "the crash of " + nodeName.apply(crash), "crashes"));
    List<TraceEvent> cuts = events.stream().filter(RunFaults::cutsLinks).toList();
    faults.addAll(nameOrCount(cuts, cut -> "a partition", "partitions"));

    List<String> delayed =
        RunIndex.eventsOfType(events, Note.class)
            .filter(note -> note.peer() != TraceEvent.NONE)
            .map(nodeName)
            .distinct()
            .sorted()
            .toList();
    if (!delayed.isEmpty()) {
      faults.add("pauses or slow syncs (" + String.join(", ", delayed) + ")");
    }
    faults.addAll(describeMessageFaults(events));
    return Names.joinWithAnd(faults);
  }

  /**
   * Describes the crashes and network cuts that are still in force at the end of a run, and counts
   * the lost and duplicated messages.
   */
  public static String describeActive(Trace trace) {
    List<TraceEvent> active = new ArrayList<>();
    for (TraceEvent event : trace.events()) {
      active.removeIf(fault -> ends(event, fault));
      if (cutsLinks(event) || event instanceof Kill) {
        active.add(event);
      }
    }
    EventText eventText = new EventText(new TraceIndex(trace));
    List<String> faults =
        new ArrayList<>(active.stream().limit(MAX_NAMED).map(eventText::sentence).toList());
    faults.addAll(countUnlessZero(active.size() - faults.size(), "more fault"));
    describeMessageFaults(trace.events()).forEach(count -> faults.add(count + " so far"));
    return faults.isEmpty() ? "none" : String.join("; ", faults);
  }

  private static boolean ends(TraceEvent event, TraceEvent fault) {
    if (fault instanceof Kill) {
      return event instanceof TraceEvent.Restart && event.peer() == fault.peer();
    } else if (event instanceof TraceEvent.Partition next) {
      return fault instanceof TraceEvent.Partition && !(next.cut() instanceof NetworkCut.OneWay);
    }
    return event instanceof TraceEvent.Heal
        || (event instanceof TraceEvent.Deaf && event.peer() == fault.peer());
  }

  private static List<String> describeMessageFaults(List<TraceEvent> events) {
    long lost =
        RunIndex.eventsOfType(events, Drop.class)
            .filter(drop -> drop.why() == TraceEvent.Why.LOSS)
            .count();
    List<String> faults = new ArrayList<>(countUnlessZero(lost, "lost message"));
    faults.addAll(
        countUnlessZero(
            RunIndex.eventsOfType(events, TraceEvent.Duplicate.class).count(), "duplicate"));
    return faults;
  }

  private static boolean cutsLinks(TraceEvent event) {
    return event instanceof TraceEvent.Partition
        || (event instanceof TraceEvent.Deaf deaf && deaf.deaf());
  }

  private static List<String> nameOrCount(
      List<? extends TraceEvent> faults, Function<TraceEvent, String> describe, String plural) {
    return faults.size() > MAX_NAMED
        ? List.of(faults.size() + " " + plural)
        : faults.stream()
            .map(fault -> describe.apply(fault) + " (event " + fault.id() + ")")
            .toList();
  }

  private static List<String> countUnlessZero(long number, String noun) {
    return number == 0 ? List.of() : List.of(number + " " + noun + (number == 1 ? "" : "s"));
  }
}
