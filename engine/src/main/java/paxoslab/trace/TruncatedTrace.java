package paxoslab.trace;

import java.util.List;
import paxoslab.rules.HostRules;
import paxoslab.wire.Messages;

/**
 * The beginning of a run that reached a limit: enough to see what fills it, while the whole run
 * would fill memory and disk.
 */
public final class TruncatedTrace {
  private static final int MOST_EVENTS = 10_000;
  private static final int MOST_LETTERS = 200_000;

  private TruncatedTrace() {}

  /** The trace itself, or its beginning if its run was too long. */
  public static Trace of(Trace trace) {
    if (!reachedLimit(trace)) {
      return trace;
    }
    List<TraceEvent> events = trace.events().subList(0, length(trace.events()));
    int last = events.isEmpty() ? TraceEvent.NONE : events.get(events.size() - 1).id();
    List<Finding> findings = trace.findings().stream().map(f -> upTo(last, f)).toList();
    return new Trace(trace.header(), trace.choices(), List.copyOf(events), findings);
  }

  /** True for a trace that holds as much of a run at its limit as is ever stored. */
  public static boolean isTruncated(Trace trace) {
    List<TraceEvent> events = trace.events();
    return reachedLimit(trace)
        && (events.size() == MOST_EVENTS
            || events.stream().mapToLong(TruncatedTrace::letters).sum() > MOST_LETTERS);
  }

  private static boolean reachedLimit(Trace trace) {
    return trace.failure().filter(f -> f.rule().equals(HostRules.RUN_LIMITS.id())).isPresent();
  }

  private static int length(List<TraceEvent> events) {
    long letters = 0;
    int length = 0;
    while (length < Math.min(events.size(), MOST_EVENTS) && letters <= MOST_LETTERS) {
      letters += letters(events.get(length));
      length++;
    }
    return length;
  }

  private static long letters(TraceEvent event) {
    if (event instanceof TraceEvent.Log log) {
      return log.text().length();
    } else if (event instanceof TraceEvent.Send send) {
      return Messages.letters(send.msg());
    }
    return event instanceof TraceEvent.Reply reply ? Messages.letters(reply.msg()) : 0;
  }

  private static Finding upTo(int last, Finding finding) {
    return finding
        .at(Math.min(finding.at(), last), finding.peer())
        .shownBy(finding.evidence().stream().filter(id -> id <= last).toList(), finding.where());
  }
}
