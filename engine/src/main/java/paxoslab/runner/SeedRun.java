package paxoslab.runner;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import paxoslab.rules.Severity;
import paxoslab.scenario.Measurement;
import paxoslab.scenario.Supervisor;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

/**
 * One run of a lesson.
 *
 * @param trace its events and findings
 * @param events the number of events without output, kept or not
 * @param slowWakeUps those of them in which a loop that polls slowly only slept again
 * @param printed the number of lines that the nodes logged or printed
 * @param remoteCalls requests sent to other peers
 * @param stack where it failed
 * @param measurements the costs that the test measured
 * @param notedViolations the first violation of each hard rule that the test only notes. The trace
 *     has them as warnings
 * @param keptEvents if a parallel job has dropped the events from the trace, those that the {@link
 *     RunPlan} keeps; otherwise empty
 */
public record SeedRun(
    Trace trace,
    int events,
    int slowWakeUps,
    int printed,
    long remoteCalls,
    FailureStack stack,
    List<Measurement> measurements,
    List<Finding> notedViolations,
    List<TraceEvent> keptEvents) {
  /** A run that passed, or whose stack is unknown. */
  public SeedRun(Trace trace, int events, long remoteCalls) {
    this(
        trace,
        events,
        /* slowWakeUps= */ 0,
        /* printed= */ 0,
        remoteCalls,
        FailureStack.NONE,
        /* measurements= */ List.of(),
        /* notedViolations= */ List.of(),
        /* keptEvents= */ List.of());
  }

  /** The seed of the run. */
  public long seed() {
    return trace.header().seed();
  }

  /** The reason why it failed: the first finding that is not advice. */
  public Optional<Finding> failure() {
    return trace.failure();
  }

  public boolean passed() {
    return failure().isEmpty();
  }

  /** True if it failed by a stall whose run and explanation take long. */
  boolean isLongStall() {
    return events > Supervisor.MAX_SHORT_STALL_EVENTS
        && failure().filter(Finding::isStall).isPresent();
  }

  /** Findings that don't fail the run. */
  public List<Finding> advice() {
    return trace.findings().stream().filter(f -> f.severity() == Severity.ADVICE).toList();
  }

  /** The same run with a finding before all others, which follow from it. */
  SeedRun with(Finding finding) {
    List<Finding> findings = new ArrayList<>(trace.findings());
    findings.add(0, finding);
    return with(new Trace(trace.header(), trace.choices(), trace.events(), findings));
  }

  /** The same run with more, or less, of what is known about it. */
  SeedRun with(Trace told) {
    return new SeedRun(
        told,
        events,
        slowWakeUps,
        printed,
        remoteCalls,
        stack,
        measurements,
        notedViolations,
        keptEvents);
  }

  /** The same run with a trace that has no events, and with those that are still needed. */
  SeedRun withKeptEvents(Trace withoutEvents, List<TraceEvent> kept) {
    return new SeedRun(
        withoutEvents,
        events,
        slowWakeUps,
        printed,
        remoteCalls,
        stack,
        measurements,
        notedViolations,
        kept);
  }

  /** The same run without its events, which take memory and are in no report. */
  public SeedRun withoutEvents() {
    return trace.events().isEmpty() && trace.choices().isEmpty() && keptEvents.isEmpty()
        ? this
        : withKeptEvents(
            new Trace(trace.header(), List.of(), List.of(), trace.findings()), List.of());
  }
}
