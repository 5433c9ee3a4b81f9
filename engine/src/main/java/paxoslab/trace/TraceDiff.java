package paxoslab.trace;

import java.util.Iterator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares two traces in the comparable form ({@link LineEncoder}). The header is compared first,
 * then events, then choices: when runs part ways the event says where, and the choices after it
 * differ as a consequence.
 */
public final class TraceDiff {
  /** The line of a difference for a trace that has no such line. */
  public static final String NOTHING = "(nothing: the trace ends)";

  private TraceDiff() {}

  /** The part of a trace that differs. */
  public enum Part {
    HEADER,
    EVENT,
    CHOICE
  }

  /**
   * The first difference of two traces.
   *
   * @param index counts headers, events or choices from 0; log events do not count
   * @param leftId the id of the left trace's event, or {@link TraceEvent#NONE}
   * @param left the left trace's line in comparable form, or {@link #NOTHING}
   */
  public record Difference(
      Part part, int index, int leftId, int rightId, String left, String right) {}

  /** A line in comparable form, and the id of its event. */
  record Line(int id, String text, String abbreviated) {
    Line(int id, String text) {
      this(id, text, text);
    }
  }

  /**
   * The first difference, or empty if the traces are the same. A placeholder in the left trace
   * equals the disk value that it replaces.
   */
  public static Optional<Difference> first(Trace left, Trace right) {
    for (Part part : Part.values()) {
      // Most runs that are compared are the same, and then there is no line to write.
      boolean same = part == Part.EVENT && left.events().equals(right.events());
      Optional<Difference> difference =
          same ? Optional.empty() : compare(part, lines(part, left), lines(part, right));
      if (difference.isPresent()) {
        return difference;
      }
    }
    return Optional.empty();
  }

  private static Optional<Difference> compare(
      Part part, Iterator<Line> left, Iterator<Line> right) {
    Line none = new Line(TraceEvent.NONE, NOTHING);
    for (int i = 0; left.hasNext() || right.hasNext(); i++) {
      Line a = left.hasNext() ? left.next() : none;
      Line b = right.hasNext() ? right.next() : none;
      if (!a.text.equals(b.text) && !a.text.equals(b.abbreviated)) {
        return Optional.of(new Difference(part, i, a.id, b.id, a.text, b.text));
      }
    }
    return Optional.empty();
  }

  /** Encodes each line on demand, because all together may be far larger than the run in memory. */
  static Iterator<Line> lines(Part part, Trace trace) {
    LineEncoder encoder = LineEncoder.comparable();
    Stream<Line> lines =
        switch (part) {
          case HEADER ->
              Stream.of(new Line(TraceEvent.NONE, encoder.header(trace.header()).toString()));
          case EVENT -> trace.events().stream().flatMap(event -> line(encoder, event).stream());
          case CHOICE ->
              trace.choices().stream()
                  .filter(c -> !c.isUnused())
                  .map(c -> new Line(TraceEvent.NONE, encoder.choice(c).toString()));
        };
    return lines.iterator();
  }

  private static Optional<Line> line(LineEncoder encoder, TraceEvent event) {
    StringBuilder encoded = encoder.event(event);
    if (encoded == null) {
      return Optional.empty();
    }
    String text = encoded.toString();
    TraceEvent shorter = TruncatedTrace.abbreviateDiskValue(event);
    String abbreviated = shorter.equals(event) ? text : String.valueOf(encoder.event(shorter));
    return Optional.of(new Line(event.id(), text, abbreviated));
  }
}
