package paxoslab.trace;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An index of only some of a run's events, such as those of one replica group. */
public final class PartialRunIndex extends RunIndex {
  private final List<TraceEvent> selected;

  /** Has null for each event that isn't selected. It is filled lazily. */
  private final List<@Nullable TraceEvent> eventsById = new ArrayList<>();

  private int enteredEvents;

  /** Indexes these events, which are in the order of the run; more may be appended later. */
  public PartialRunIndex(List<TraceEvent> selected) {
    super(selected);
    this.selected = selected;
  }

  /** The event with this id, if it is among the selected ones. */
  @Override
  public Optional<TraceEvent> event(int id) {
    for (; enteredEvents < selected.size(); enteredEvents++) {
      TraceEvent event = selected.get(enteredEvents);
      while (eventsById.size() < event.id()) {
        eventsById.add(null);
      }
      eventsById.add(event);
    }
    return id >= 0 && id < eventsById.size()
        ? Optional.ofNullable(eventsById.get(id))
        : Optional.empty();
  }
}
