package paxoslab.trace;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import paxoslab.rules.HostRules;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/**
 * Shortens a trace that would fill the memory or the disk. There are two separate cases:
 *
 * <ul>
 *   <li>The simulator stopped the run for exceeding its limits, typically because a solution sent
 *       messages endlessly. {@link #truncateIfRunTooLong} keeps only the beginning of such a run.
 *   <li>The trace's file would exceed a size limit. {@link #shortenToFit} first replaces long disk
 *       values by placeholders, and then drops events from the end. It records both in the header.
 * </ul>
 *
 * <p>In both cases, violations ({@link Finding}) that refer to dropped events are adjusted. The
 * simulator's random choices are always kept, so the whole run can still be replayed.
 */
public final class TruncatedTrace {
  /** The number of events after which a trace is cut. */
  private static final int MAX_EVENTS = 10_000;

  /**
   * How many events beyond {@link #MAX_EVENTS} may be kept, so that the trace doesn't end while a
   * node is handling a message or timer.
   */
  private static final int MAX_EXTRA_EVENTS = 100;

  /**
   * A run that exceeded its limits is also cut once its messages and log lines have this total
   * size.
   */
  private static final int MAX_PAYLOAD_SIZE = 200_000;

  /**
   * A trace that is too large for its file is also cut once its events need this many characters of
   * JSON.
   */
  private static final long MAX_JSON_LENGTH = 10_000_000;

  /**
   * Disk values with more characters ({@link Value#letters}) are replaced. A placeholder is shorter
   * than this, so it is never replaced again.
   */
  private static final int MAX_DISK_VALUE_SIZE = 200;

  /** How closely two events resemble each other, from least to most. */
  private enum Similarity {
    NONE,
    SAME_TYPE_AND_NODE,
    SAME_RECEIVER,
    SAME_REQUEST
  }

  private TruncatedTrace() {}

  /**
   * Returns the beginning of a trace if its run exceeded the simulator's limits, and otherwise the
   * trace itself.
   */
  public static Trace truncateIfRunTooLong(Trace trace) {
    if (!exceededRunLimits(trace)) {
      return trace;
    }
    List<TraceEvent> kept = prefix(trace.events(), TruncatedTrace::payloadSize, MAX_PAYLOAD_SIZE);
    RunIndex wholeRun = new RunIndex(trace.events());
    List<Finding> findings =
        trace.findings().stream().map(finding -> moveToKeptEvent(finding, kept, wholeRun)).toList();
    return new Trace(trace.header(), trace.choices(), List.copyOf(kept), findings);
  }

  private static boolean exceededRunLimits(Trace trace) {
    return trace.failure().filter(failure -> failure.violates(HostRules.RUN_LIMITS)).isPresent();
  }

  /** Returns roughly the number of characters in an event's message or log line. */
  private static long payloadSize(TraceEvent event) {
    if (event instanceof TraceEvent.Log log) {
      return log.text().length();
    } else if (event instanceof TraceEvent.Send send) {
      return Messages.letters(send.msg());
    }
    return event instanceof TraceEvent.Reply reply ? Messages.letters(reply.msg()) : 0;
  }

  /**
   * Moves a violation whose event was dropped to the most similar kept event, and removes dropped
   * events from its evidence. A run that exceeds its limits usually repeats itself, so an earlier
   * event shows the same problem.
   */
  private static Finding moveToKeptEvent(
      Finding finding, List<TraceEvent> kept, RunIndex wholeRun) {
    int lastKeptId = kept.size() - 1;
    Optional<TraceEvent> droppedEvent =
        wholeRun.event(finding.at()).filter(event -> event.id() > lastKeptId);
    int eventId =
        droppedEvent
            .flatMap(event -> mostSimilar(event, kept))
            .map(TraceEvent::id)
            .orElse(Math.min(finding.at(), lastKeptId));
    List<Integer> keptEvidence =
        finding.evidence().stream().filter(id -> id <= lastKeptId).toList();
    Location sourceLine = finding.where();
    return finding.at(eventId, finding.peer()).shownBy(keptEvidence, sourceLine);
  }

  /** Returns the candidate that is most similar to an event. In a tie, the latest one wins. */
  private static Optional<TraceEvent> mostSimilar(TraceEvent event, List<TraceEvent> candidates) {
    Comparator<TraceEvent> bySimilarity = Comparator.comparing(other -> similarity(event, other));
    return candidates.stream().max(bySimilarity.thenComparingInt(TraceEvent::id));
  }

  private static Similarity similarity(TraceEvent event, TraceEvent other) {
    if (event.getClass() != other.getClass() || event.peer() != other.peer()) {
      return Similarity.NONE;
    } else if (event instanceof TraceEvent.Send send
        && other instanceof TraceEvent.Send otherSend
        && send.to() == otherSend.to()) {
      return send.msg().equals(otherSend.msg())
          ? Similarity.SAME_REQUEST
          : Similarity.SAME_RECEIVER;
    }
    return Similarity.SAME_TYPE_AND_NODE;
  }

  /**
   * Shortens a trace until it fits into its file. Long disk values are given up before any event,
   * because the run is still readable without them.
   *
   * @param maxBytes the file's size limit
   * @param fits tests whether a trace stays within that limit
   * @return empty if even the beginning of the trace is too large
   */
  static Optional<Trace> shortenToFit(Trace trace, long maxBytes, Predicate<Trace> fits) {
    if (fits.test(trace)) {
      return Optional.of(trace);
    }
    List<TraceEvent> events =
        trace.events().stream().map(TruncatedTrace::abbreviateDiskValue).toList();
    Trace withPlaceholders = withEvents(trace, events, maxBytes);
    if (!events.equals(trace.events()) && fits.test(withPlaceholders)) {
      return Optional.of(withPlaceholders);
    }
    Trace beginning = withEvents(trace, prefixForFile(events, maxBytes), maxBytes);
    return Optional.of(beginning).filter(fits);
  }

  /** Replaces a disk event's long value by a placeholder, and returns any other event unchanged. */
  static TraceEvent abbreviateDiskValue(TraceEvent event) {
    if (!(event instanceof TraceEvent.Disk disk)) {
      return event;
    }
    Value value = disk.value();
    if (value == null || value.letters() <= MAX_DISK_VALUE_SIZE) {
      return event;
    }
    // The hash lets a replay notice that it writes a different value.
    String format = "(omitted: length %d, hash %08x)";
    Value placeholder =
        new Value.Text(
            String.format(Locale.ROOT, format, value.letters(), value.unqualified().hashCode()));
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

  private static List<TraceEvent> prefixForFile(List<TraceEvent> events, long maxBytes) {
    LineEncoder encoder = LineEncoder.full();
    ToLongFunction<TraceEvent> jsonLength =
        event -> Objects.requireNonNull(encoder.event(event)).length();
    // A character takes up to three bytes, and the choices and violations need room too.
    long maxLength = Math.min(MAX_JSON_LENGTH, maxBytes / 4);
    List<TraceEvent> kept = prefix(events, jsonLength, maxLength);
    // The event that crosses the limit is dropped too, because it may be arbitrarily large.
    boolean crossesLimit = kept.stream().mapToLong(jsonLength).sum() > maxLength;
    return crossesLimit ? kept.subList(0, kept.size() - 1) : kept;
  }

  /** Returns a trace that has only the kept events, and whose header says what was omitted. */
  private static Trace withEvents(Trace trace, List<TraceEvent> kept, long maxBytes) {
    // The trace may have been read from a file that was already shortened.
    Header.Omitted omittedEarlier = trace.header().omitted();
    boolean hasPlaceholders =
        omittedEarlier.diskValues() || !kept.equals(trace.events().subList(0, kept.size()));
    int droppedEvents = omittedEarlier.events() + trace.events().size() - kept.size();
    Header header =
        trace.header().with(new Header.Omitted(maxBytes, hasPlaceholders, droppedEvents));
    List<Finding> findings = new ArrayList<>();
    for (Finding finding : trace.findings()) {
      // This run need not repeat itself, so no kept event can stand in for a dropped one.
      boolean needsDroppedEvent = eventIds(finding).stream().anyMatch(id -> id >= kept.size());
      findings.add(needsDroppedEvent ? withoutEventIds(finding) : finding);
    }
    return new Trace(header, trace.choices(), kept, findings);
  }

  /** Returns the ids of all events to which a violation refers. */
  private static List<Integer> eventIds(Finding finding) {
    List<Integer> ids = new ArrayList<>(List.of(finding.at(), finding.origin().event()));
    ids.addAll(finding.evidence());
    ids.addAll(finding.marks());
    finding.steps().forEach(step -> ids.add(step.event()));
    finding.summary().captions().forEach(caption -> ids.add(caption.event()));
    return ids;
  }

  /** Returns a copy of a violation that keeps its text and source line, but refers to no event. */
  private static Finding withoutEventIds(Finding finding) {
    return new Finding(
        finding.rule(),
        finding.severity(),
        /* at= */ TraceEvent.NONE,
        finding.peer(),
        finding.text(),
        /* evidence= */ List.of(),
        finding.line(),
        finding.cause(),
        /* marks= */ List.of(),

        /* steps= */ List.of(),
        finding.facts(),
        finding.summary().withoutCaptions(),
        finding.origin().withoutEvent());
  }

  /**
   * True if the trace has a violation, but its events were dropped to meet the file's size limit.
   */
  public static boolean omitsViolation(Trace trace) {
    return trace.header().omitted().events() > 0
        && trace.failure().filter(failure -> failure.at() == TraceEvent.NONE).isPresent();
  }

  /** True if a trace holds only the beginning of its run, for either reason. */
  public static boolean isTruncated(Trace trace) {
    if (trace.header().omitted().events() > 0) {
      return true;
    }
    List<TraceEvent> events = trace.events();
    return exceededRunLimits(trace)
        && (events.size() >= MAX_EVENTS
            || events.stream().mapToLong(TruncatedTrace::payloadSize).sum() > MAX_PAYLOAD_SIZE);
  }

  /**
   * Returns the first events of a list. They end after about {@link #MAX_EVENTS}, or with the event
   * that takes their total size above {@code maxSize}.
   */
  private static List<TraceEvent> prefix(
      List<TraceEvent> events, ToLongFunction<TraceEvent> size, long maxSize) {
    int maxCount = Math.min(events.size(), MAX_EVENTS + MAX_EXTRA_EVENTS);
    long totalSize = 0;
    int count = 0;
    while (count < maxCount && totalSize <= maxSize) {
      TraceEvent event = events.get(count);
      if (count >= MAX_EVENTS && !isImmediateEffect(event)) {
        break;
      }
      totalSize += size.applyAsLong(event);
      count++;
    }
    return events.subList(0, count);
  }

  /**
   * True for an event that belongs with the preceding ones, because it is a node's output or the
   * network's treatment of it. For example, a lost message would seem to be in flight without its
   * Drop.
   */
  private static boolean isImmediateEffect(TraceEvent event) {
    return event instanceof TraceEvent.Drop
        || event instanceof TraceEvent.Duplicate
        || event instanceof TraceEvent.Send
        || event instanceof TraceEvent.Reply
        || event instanceof TraceEvent.Log
        || (event instanceof TraceEvent.Disk disk && disk.op() != TraceEvent.DiskOp.SYNCED);
  }
}
