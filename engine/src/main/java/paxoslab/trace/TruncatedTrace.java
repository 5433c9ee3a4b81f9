package paxoslab.trace;

import java.util.Comparator;
import java.util.List;
import paxoslab.rules.HostRules;
import paxoslab.wire.Messages;

/**
 * The beginning of a run that reached a limit: enough to see what fills it, while the whole run
 * would fill memory and disk.
 */
public final class TruncatedTrace {
  private static final int MOST_EVENTS = 10_000;

  /** The last step is stored to its end, unless it needs more events than this. */
  private static final int MOST_OF_A_STEP = 100;

  private static final int MOST_LETTERS = 200_000;

  private TruncatedTrace() {}

  /** The trace itself, or its beginning if its run was too long. */
  public static Trace of(Trace trace) {
    if (!reachedLimit(trace)) {
      return trace;
    }
    List<TraceEvent> events = trace.events().subList(0, length(trace.events()));
    RunIndex whole = new RunIndex(trace.events());
    List<Finding> findings = trace.findings().stream().map(f -> within(events, whole, f)).toList();
    return new Trace(trace.header(), trace.choices(), List.copyOf(events), findings);
  }

  /** True for a trace that holds as much of a run at its limit as is ever stored. */
  public static boolean isTruncated(Trace trace) {
    List<TraceEvent> events = trace.events();
    return reachedLimit(trace)
        && (events.size() >= MOST_EVENTS
            || events.stream().mapToLong(TruncatedTrace::letters).sum() > MOST_LETTERS);
  }

  private static boolean reachedLimit(Trace trace) {
    return trace.failure().filter(f -> f.rule().equals(HostRules.RUN_LIMITS.id())).isPresent();
  }

  private static int length(List<TraceEvent> events) {
    long letters = 0;
    int length = 0;
    while (length < Math.min(events.size(), MOST_EVENTS + MOST_OF_A_STEP)
        && (length < MOST_EVENTS || continuesStep(events.get(length)))
        && letters <= MOST_LETTERS) {
      letters += letters(events.get(length));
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

  /** A finding beyond the stored events moves to the last of those that are most like its own. */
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
