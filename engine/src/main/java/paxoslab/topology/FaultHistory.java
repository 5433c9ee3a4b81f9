package paxoslab.topology;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import paxoslab.trace.TraceEvent;

/** The {@link ActiveFaults} at every event of a run, and how long each fault lasted. */
public final class FaultHistory {
  private final ActiveFaults initial;

  /** By the id of each event that changes them: the faults right after it. */
  private final NavigableMap<Integer, ActiveFaults> changes = new TreeMap<>();

  private final List<InjectedFault> faults = new ArrayList<>();

  /** By the id of the event that began a fault: the event that ended it. */
  private final Map<Integer, TraceEvent> ends = new HashMap<>();

  /**
   * Reads a run.
   *
   * @param peers the number of servers; the nodes after them are clients
   */
  public FaultHistory(List<TraceEvent> events, int peers) {
    initial = ActiveFaults.none(peers);
    ActiveFaults before = initial;
    for (TraceEvent event : events) {
      ActiveFaults after = before.after(event);
      if (after != before) {
        recordChange(event, before.all(), after.all());
        changes.put(event.id(), after);
        before = after;
      }
    }
  }

  /** Both lists are in order of age, so the survivors are a prefix of the second. */
  private void recordChange(
      TraceEvent event, List<InjectedFault> before, List<InjectedFault> after) {
    int survivors = 0;
    for (InjectedFault fault : before) {
      if (survivors < after.size() && after.get(survivors) == fault) {
        survivors++;
      } else {
        ends.put(fault.start().id(), event);
      }
    }
    faults.addAll(after.subList(survivors, after.size()));
  }

  /** The faults right after the event with this id. */
  public ActiveFaults after(int eventId) {
    Map.Entry<Integer, ActiveFaults> latest = changes.floorEntry(eventId);
    return latest == null ? initial : latest.getValue();
  }

  public ActiveFaults atEnd() {
    return after(Integer.MAX_VALUE);
  }

  /** True if the event begins or ends a fault, unlike a heal of a healthy network. */
  public boolean isChange(TraceEvent event) {
    return changes.containsKey(event.id());
  }

  /** The run's faults of one kind, in the order in which they began. */
  public <T extends InjectedFault> List<T> all(Class<T> kind) {
    return faults.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  /** The event that ended a fault; empty if it lasts to the end of the run. */
  public Optional<TraceEvent> end(InjectedFault fault) {
    return Optional.ofNullable(ends.get(fault.start().id()));
  }

  /** True if a message waited at a clogged link, and arrived as soon as that opened. */
  public boolean wasHeldBack(TraceEvent send, TraceEvent arrival) {
    for (Map.Entry<Integer, ActiveFaults> change :
        changes.subMap(send.id(), false, arrival.id(), false).descendingMap().entrySet()) {
      for (InjectedFault fault : after(change.getKey() - 1).all()) {
        if (fault instanceof InjectedFault.Clog clog
            && clog.blocks(send.peer(), arrival.peer(), send instanceof TraceEvent.Send)
            && !change.getValue().all().contains(clog)) {
          return end(clog).orElseThrow().t() == arrival.t();
        }
      }
    }
    return false;
  }
}
