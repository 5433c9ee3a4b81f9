package paxoslab.trace;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import paxoslab.rules.HostRules;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/**
 * Truncates a trace that would fill the memory or the disk, because its run reached a limit or its
 * file would. The choices are always kept, so the whole run can be replayed.
 */
public final class TruncatedTrace {
  private static final int MAX_EVENTS = 10_000;

  /** The last step is stored to its end, unless it needs more events than this. */
  private static final int MAX_OF_A_STEP = 100;

  private static final int MAX_LETTERS = 200_000;

  /** The most bytes of events in the beginning of a run whose file would be too large. */
  private static final long MAX_BYTES = 10_000_000;

  /** A placeholder is shorter than this, so it is never replaced again. */
  private static final int LONGEST_DISK_VALUE = 200;

  private TruncatedTrace() {}

  /** The trace itself, or its beginning if its run was too long. */
  public static Trace of(Trace trace) {
    if (!reachedLimit(trace)) {
      return trace;
    }
    int length = length(trace.events(), TruncatedTrace::letters, MAX_LETTERS);
    List<TraceEvent> events = trace.events().subList(0, length);
    RunIndex whole = new RunIndex(trace.events());
    List<Finding> findings = trace.findings().stream().map(f -> within(events, whole, f)).toList();
    return new Trace(trace.header(), trace.choices(), List.copyOf(events), findings);
  }

  /**
   * The first of these that fits: the trace itself, the trace without long disk values, and the
   * beginning of that. Disk values go first, because the run is readable without them.
   *
   * @param limit the bytes that the file may have
   */
  static Optional<Trace> fitting(Trace trace, long limit, Predicate<Trace> fits) {
    if (fits.test(trace)) {
      return Optional.of(trace);
    }
    List<TraceEvent> events = trace.events().stream().map(TruncatedTrace::abbreviated).toList();
    Trace allEvents = withEvents(trace, events, limit);
    if (!events.equals(trace.events()) && fits.test(allEvents)) {
      return Optional.of(allEvents);
    }
    return Optional.of(withEvents(trace, beginning(events, limit), limit)).filter(fits);
  }

  /** The event itself, or a disk event with a placeholder for its long value. */
  static TraceEvent abbreviated(TraceEvent event) {
    if (!(event instanceof TraceEvent.Disk disk)) {
      return event;
    }
    Value value = disk.value();
    if (value == null || value.letters() <= LONGEST_DISK_VALUE) {
      return event;
    }
    // With the hash, a replay still notices if it writes another value.
    String text = "(omitted: length %d, hash %08x)";
    Value placeholder =
        new Value.Text(
            String.format(Locale.ROOT, text, value.letters(), value.unqualified().hashCode()));
    return new TraceEvent.Disk(
        disk.id(),
        disk.t(),
        disk.peer(),
        disk.op(),
        disk.name(),
        placeholder,
        disk.cause(),
        disk.at());
  }

  private static List<TraceEvent> beginning(List<TraceEvent> events, long limit) {
    LineEncoder encoder = LineEncoder.full();
    ToLongFunction<TraceEvent> size =
        event -> Objects.requireNonNull(encoder.event(event)).length();
    // A character takes up to three bytes, and the choices and findings need room too.
    long most = Math.min(MAX_BYTES, limit / 4);
    List<TraceEvent> first = events.subList(0, length(events, size, most));
    // The event that crosses the bound may be of any size.
    return first.stream().mapToLong(size).sum() > most ? first.subList(0, first.size() - 1) : first;
  }

  private static Trace withEvents(Trace whole, List<TraceEvent> stored, long limit) {
    Header.Omitted before = whole.header().omitted();
    Header.Omitted omitted =
        new Header.Omitted(
            limit,
            before.diskValues() || !stored.equals(whole.events().subList(0, stored.size())),
            before.events() + whole.events().size() - stored.size());
    int last = stored.isEmpty() ? TraceEvent.NONE : stored.get(stored.size() - 1).id();
    List<Finding> findings = whole.findings().stream().map(one -> upTo(last, one)).toList();
    return new Trace(whole.header().with(omitted), whole.choices(), stored, findings);
  }

  /**
   * A finding that needs a later event keeps only its text and line. Unlike in a flood of equal
   * messages, no earlier event can represent the missing one.
   */
  private static Finding upTo(int last, Finding finding) {
    Stream<Integer> steps =
        Stream.concat(finding.steps().stream(), finding.summary().captions().stream())
            .map(Finding.Step::event);
    Stream<Integer> others =
        Stream.of(
                List.of(finding.at(), finding.origin().event()),
                finding.evidence(),
                finding.marks())
            .flatMap(List::stream);
    if (Stream.concat(steps, others).allMatch(id -> id <= last)) {
      return finding;
    }
    Summary summary = finding.summary();
    return new Finding(
        finding.rule(),
        finding.severity(),
        TraceEvent.NONE,
        finding.peer(),
        finding.text(),
        List.of(),
        finding.line(),
        finding.cause(),
        List.of(),
        finding.law(),
        List.of(),
        finding.facts(),
        new Summary(
            summary.headline(), summary.brief(), summary.symptom(), summary.asides(), List.of()),
        new Origin(finding.origin().proved(), TraceEvent.NONE, finding.origin().source()));
  }

  /** True if the trace has a violation, but the size limit has removed its events. */
  public static boolean omitsViolation(Trace trace) {
    return trace.header().omitted().events() > 0
        && trace.failure().filter(failure -> failure.at() == TraceEvent.NONE).isPresent();
  }

  /** True for a trace that holds only the beginning of its run. */
  public static boolean isTruncated(Trace trace) {
    if (trace.header().omitted().events() > 0) {
      return true;
    }
    List<TraceEvent> events = trace.events();
    return reachedLimit(trace)
        && (events.size() >= MAX_EVENTS
            || events.stream().mapToLong(TruncatedTrace::letters).sum() > MAX_LETTERS);
  }

  private static boolean reachedLimit(Trace trace) {
    return trace.failure().filter(f -> f.rule().equals(HostRules.RUN_LIMITS.id())).isPresent();
  }

  private static int length(List<TraceEvent> events, ToLongFunction<TraceEvent> size, long most) {
    long total = 0;
    int length = 0;
    while (length < Math.min(events.size(), MAX_EVENTS + MAX_OF_A_STEP)
        && (length < MAX_EVENTS || continuesStep(events.get(length)))
        && total <= most) {
      total += size.applyAsLong(events.get(length));
      length++;
    }
    return length;
  }

  /** Without its drop, a message would seem to be in flight. */
  private static boolean continuesStep(TraceEvent event) {
    return event instanceof TraceEvent.Drop
        || event instanceof TraceEvent.Duplicate
        || event instanceof TraceEvent.Send
        || event instanceof TraceEvent.Reply
        || event instanceof TraceEvent.Log
        || (event instanceof TraceEvent.Disk disk && disk.op() != TraceEvent.DiskOp.SYNCED);
  }

  private static long letters(TraceEvent event) {
    if (event instanceof TraceEvent.Log log) {
      return log.text().length();
    } else if (event instanceof TraceEvent.Send send) {
      return Messages.letters(send.msg());
    }
    return event instanceof TraceEvent.Reply reply ? Messages.letters(reply.msg()) : 0;
  }

  /**
   * Moves a violation beyond the stored events to the last stored event most similar to its own.
   */
  private static Finding within(List<TraceEvent> stored, RunIndex whole, Finding finding) {
    int last = stored.isEmpty() ? TraceEvent.NONE : stored.get(stored.size() - 1).id();
    int at =
        whole
            .event(finding.at())
            .filter(own -> own.id() > last)
            .flatMap(
                own ->
                    stored.stream()
                        .max(
                            Comparator.comparingInt((TraceEvent other) -> likeness(own, other))
                                .thenComparingInt(TraceEvent::id)))
            .map(TraceEvent::id)
            .orElse(Math.min(finding.at(), last));
    return finding
        .at(at, finding.peer())
        .shownBy(finding.evidence().stream().filter(id -> id <= last).toList(), finding.where());
  }

  private static int likeness(TraceEvent own, TraceEvent other) {
    if (own.getClass() != other.getClass() || own.peer() != other.peer()) {
      return 0;
    } else if (own instanceof TraceEvent.Send one
        && other instanceof TraceEvent.Send two
        && one.to() == two.to()) {
      return one.msg().equals(two.msg()) ? 3 : 2;
    }
    return 1;
  }
}
