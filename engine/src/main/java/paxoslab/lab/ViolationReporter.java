package paxoslab.lab;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.check.restart.CrashExplainer;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Disk;

/**
 * Receives the violations that a run's invariants claim through a {@link Moment}, and decides which
 * are reported, and with which cause. Only the first violation of each invariant is passed to the
 * sink, because later ones follow from it.
 */
final class ViolationReporter {
  /** The folder on the disk in which a replicated service keeps its own records. */
  private static final String SERVICE_RECORDS = "server/";

  private final Header header;
  private final boolean isReplicated;
  private final List<TraceEvent> run;
  private final NodeStates nodes;
  private final CandidateCauses candidateCauses;
  private final LawViolations violations;
  private final Consumer<Finding> sink;

  /** By the id of its event: the violation to report for an impossible message. */
  private final Map<Integer, Supplier<Finding>> impossibleMessages = new HashMap<>();

  private final Set<Law> violatedLaws = new HashSet<>();

  /** True once the test has injected a timing fault, such as a pause or a slow disk sync. */
  private boolean hadTimingFault;

  /** The invariant that last read the clock during the current event, if any. */
  private @Nullable Law clockReader;

  ViolationReporter(
      Header header,
      boolean isReplicated,
      List<TraceEvent> run,
      RunIndex index,
      NodeStates nodes,
      CandidateCauses candidateCauses,
      Consumer<Finding> sink) {
    this.header = header;
    this.isReplicated = isReplicated;
    this.run = run;
    this.nodes = nodes;
    this.candidateCauses = candidateCauses;
    this.violations = new LawViolations(header, index);
    this.sink = sink;
  }

  /** Call this before the event's checks run. */
  void beginEvent(TraceEvent event) {
    clockReader = null;
    hadTimingFault |= event instanceof TraceEvent.Note note && note.affectsTiming();
  }

  /** Call this before the stall checks run. */
  void beginStallChecks() {
    hadTimingFault = false; // A test waits for progress longer than any pause lasts.
    // An invariant that has only warned so far may still name the cause.
    violatedLaws.removeIf(law -> law.rule().severity() == Severity.ADVICE);
  }

  void recordClockRead(Law law) {
    clockReader = law;
  }

  /** Passes a violation to the sink, unless it is excused or isn't the invariant's first. */
  void reportViolation(Law law, Moment violating, ViolationMessage message, List<Moment> evidence) {
    if (isExcused(law, violating) || !violatedLaws.add(law)) {
      return;
    }
    Finding violation = violations.prepare(law, violating, message, evidence).get();
    // If an earlier suspicious action has led to this violation, report that action instead.
    Finding cause =
        impossibleEvidence(violation).orElseGet(() -> candidateCauses.causeOf(violation));
    sink.accept(canLostWritesMatter() ? CrashExplainer.explain(cause, header, run) : cause);
  }

  /** See {@link Moment#isImpossible}. */
  void addImpossibleMessage(Law law, Moment message, ViolationMessage text) {
    if (!isExcused(law, message)) {
      impossibleMessages.put(
          message.event().id(), violations.prepare(law, message, text, List.of()));
    }
  }

  /** The violation of the first impossible message on which another one rests. */
  private Optional<Finding> impossibleEvidence(Finding violation) {
    return violation.evidence().stream()
        .flatMap(id -> Stream.ofNullable(impossibleMessages.get(id)))
        .findFirst()
        .map(Supplier::get)
        .filter(impossible -> impossible.severity() == violation.severity())
        .map(impossible ->
            impossible.followedByAside(
                "A check that relied on this message failed at event " + violation.at()));
  }

  /**
   * Stores a suspicious action, which becomes a violation only if {@code reply} later turns out to
   * be harmful. See {@link Moment#explains}.
   */
  void addCandidateCause(
      Law law,
      Moment action,
      int otherNode,
      Moment reply,
      ViolationMessage message,
      List<Moment> evidence) {
    if (isExcused(law, action)) {
      return;
    }
    Supplier<Finding> lazyViolation = violations.prepare(law, action, message, evidence);
    Optional<Finding.Step> replyStep = reply.asStep();
    candidateCauses.add(
        reply.event(),
        action.event().peer(),
        otherNode,
        () -> {
          Finding violation = lazyViolation.get();
          return replyStep.map(violation::withSteps).orElse(violation);
        });
  }

  /**
   * Whether a violation doesn't count. A scripted node is controlled by the test, and not by the
   * student's code. And after a timing fault, even a correct server may miss a deadline that an
   * invariant sets.
   */
  private boolean isExcused(Law law, Moment violating) {
    return nodes.isScripted(violating.event().peer()) || (hadTimingFault && law == clockReader);
  }

  /**
   * Whether writes that were lost in a crash could explain a violation. They can't if a replicated
   * service leaves the disk to its consensus protocol.
   */
  private boolean canLostWritesMatter() {
    return !isReplicated
        || run.stream()
            .anyMatch(event ->
                event instanceof Disk disk
                    && String.valueOf(disk.name()).startsWith(SERVICE_RECORDS));
  }
}
