package paxoslab.diagnose;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import paxoslab.topology.FaultHistory;
import paxoslab.topology.InjectedFault;
import paxoslab.topology.InjectedFault.Clog;
import paxoslab.topology.InjectedFault.Crash;
import paxoslab.topology.InjectedFault.CutLinks;
import paxoslab.topology.InjectedFault.Deafness;
import paxoslab.topology.InjectedFault.Pause;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Drop;
import paxoslab.util.Phrases;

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
    TraceIndex index = new TraceIndex(trace);
    FaultHistory history = index.faults();
    Function<InjectedFault, String> node = fault -> index.name(fault.start().peer());
    Map<Boolean, List<CutLinks>> cuts =
        history.all(CutLinks.class).stream().collect(Collectors.partitioningBy(CutLinks::isOneWay));
    List<String> faults = new ArrayList<>();
    faults.addAll(
        nameOrCount(
            history.all(Crash.class), crash -> "the crash of " + node.apply(crash), "crashes"));
    faults.addAll(
        nameOrCount(cuts.getOrDefault(false, List.of()), _ -> "a partition", "partitions"));
    faults.addAll(nameOrCount(cuts.getOrDefault(true, List.of()), _ -> "a cut link", "cut links"));
    faults.addAll(nameOrCount(history.all(Clog.class), _ -> "a clogged link", "clogged links"));
    faults.addAll(
        nameOrCount(
            history.all(Deafness.class),
            deaf -> "the deafness of " + node.apply(deaf),
            "periods of deafness"));
    faults.addAll(
        nameOrCount(
            history.all(Pause.class), pause -> "a pause of " + node.apply(pause), "pauses"));
    long slowSyncs = trace.events().stream().filter(TraceEvent.SlowSync.class::isInstance).count();
    faults.addAll(countUnlessZero(slowSyncs, "slow sync"));
    faults.addAll(describeMessageFaults(trace.events()));
    return Phrases.joinWithAnd(faults);
  }

  /**
   * Describes the faults that are still in force at the end of a run, and counts the lost and
   * duplicated messages.
   */
  public static String describeActive(Trace trace) {
    TraceIndex index = new TraceIndex(trace);
    List<InjectedFault> active = index.faults().atEnd().all();
    EventText eventText = new EventText(index);
    List<String> faults = new ArrayList<>();
    active.stream()
        .limit(MAX_NAMED)
        .forEach(fault -> faults.add(eventText.sentence(fault.start())));
    faults.addAll(countUnlessZero(active.size() - faults.size(), "more fault"));
    describeMessageFaults(trace.events()).forEach(count -> faults.add(count + " so far"));
    return faults.isEmpty() ? "none" : String.join("; ", faults);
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

  private static List<String> nameOrCount(
      List<? extends InjectedFault> faults,
      Function<InjectedFault, String> describe,
      String plural) {
    return faults.size() > MAX_NAMED
        ? List.of(faults.size() + " " + plural)
        : faults.stream()
            .map(fault -> describe.apply(fault) + " (event " + fault.start().id() + ")")
            .toList();
  }

  private static List<String> countUnlessZero(long number, String noun) {
    return number == 0 ? List.of() : List.of(number + " " + noun + (number == 1 ? "" : "s"));
  }
}
