package paxoslab.trace;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Collects the header, choices, events and violations that it receives into a {@link Trace}. */
public class TraceCollector implements TraceSink {
  private @Nullable Header header;
  private StoredIds storedIds = new StoredIds();
  private final List<Choice> choices = new ArrayList<>();
  private final List<TraceEvent> events = new ArrayList<>();
  private final List<Finding> findings = new ArrayList<>();

  @Override
  public void header(Header header) {
    this.header = header;
  }

  @Override
  public void storedIds(StoredIds ids) {
    storedIds = ids;
  }

  /** The ids that the events have in the file from which they were read. */
  public StoredIds storedIds() {
    return storedIds;
  }

  @Override
  public void choice(Choice choice) {
    choices.add(choice);
  }

  @Override
  public void event(TraceEvent event) {
    events.add(event);
  }

  @Override
  public void finding(Finding finding) {
    findings.add(finding);
  }

  /** True once the header has arrived, which {@link #trace} requires. */
  public boolean hasHeader() {
    return header != null;
  }

  List<TraceEvent> events() {
    return events;
  }

  public int size() {
    return events.size();
  }

  /** The trace so far; it must have a header. */
  public Trace trace() {
    // The header precedes the events, so the reader couldn't renumber it.
    Header renumbered = new Renumbering(storedIds).renumbered(Objects.requireNonNull(header));
    return new Trace(renumbered, choices, events, findings);
  }
}
