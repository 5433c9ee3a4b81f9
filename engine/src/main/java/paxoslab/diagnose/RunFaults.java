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

/** Lists the faults of a run, because its key events show only those at a few nodes. */
public final class RunFaults {
  /** With more faults of one kind, only their number is given. */
  private static final int MAX_NAMED = 3;

  private RunFaults() {}

  /** Such as {@code the crash of s1 (event 12) and 3 lost messages}; "" if the rows show all. */
  public static String besideTheRowsOf(Explanation explanation) {
    return explanation.whole ? "" : of(explanation.trace);
  }

  static String of(Trace trace) {
    List<TraceEvent> events = trace.events();
    Function<TraceEvent, String> node = event -> trace.header().nodes().get(event.peer()).name();
    List<String> faults = new ArrayList<>();

    List<Kill> crashes = RunIndex.all(events, Kill.class).toList();
    faults.addAll(named(crashes, crash -> "the crash of " + node.apply(crash), "crashes"));
    List<TraceEvent> cuts = events.stream().filter(RunFaults::cutsLinks).toList();
    faults.addAll(named(cuts, cut -> "a partition", "partitions"));

    List<String> delayed =
        RunIndex.all(events, Note.class)
            .filter(note -> note.peer() != TraceEvent.NONE)
            .map(node)
            .distinct()
            .sorted()
            .toList();
    if (!delayed.isEmpty()) {
      faults.add("pauses or slow syncs (" + String.join(", ", delayed) + ")");
    }
    faults.addAll(ofMessages(events));
    return Names.listed(faults);
  }

  /** The faults that a run has not ended. A network rule shows only in the messages that it hit. */
  public static String inForce(Trace trace) {
    List<TraceEvent> open = new ArrayList<>();
    for (TraceEvent event : trace.events()) {
      open.removeIf(fault -> ends(event, fault));
      if (cutsLinks(event) || event instanceof Kill) {
        open.add(event);
      }
    }
    EventText words = new EventText(new TraceIndex(trace));
    List<String> faults =
        new ArrayList<>(open.stream().limit(MAX_NAMED).map(words::sentence).toList());
    faults.addAll(counted(open.size() - faults.size(), "more fault"));
    ofMessages(trace.events()).forEach(count -> faults.add(count + " so far"));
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

  private static List<String> ofMessages(List<TraceEvent> events) {
    long lost =
        RunIndex.all(events, Drop.class).filter(drop -> drop.why() == TraceEvent.Why.LOSS).count();
    List<String> faults = new ArrayList<>(counted(lost, "lost message"));
    faults.addAll(counted(RunIndex.all(events, TraceEvent.Duplicate.class).count(), "duplicate"));
    return faults;
  }

  private static boolean cutsLinks(TraceEvent event) {
    return event instanceof TraceEvent.Partition
        || (event instanceof TraceEvent.Deaf deaf && deaf.deaf());
  }

  private static List<String> named(
      List<? extends TraceEvent> faults, Function<TraceEvent, String> words, String plural) {
    return faults.size() > MAX_NAMED
        ? List.of(faults.size() + " " + plural)
        : faults.stream().map(one -> words.apply(one) + " (event " + one.id() + ")").toList();
  }

  private static List<String> counted(long number, String noun) {
    return number == 0 ? List.of() : List.of(number + " " + noun + (number == 1 ? "" : "s"));
  }
}
