package paxoslab.explore;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import paxoslab.check.Checks;
import paxoslab.rules.Severity;
import paxoslab.sim.Choices;
import paxoslab.sim.World;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

/** Records a run's events, passes them to the checks, and stops the run at the first violation. */
final class CheckingRecorder implements Consumer<TraceEvent> {
  final List<TraceEvent> events = new ArrayList<>();
  private final List<Finding> findings = new ArrayList<>();
  private final Header header;
  private final Checks checks;
  private final Predicate<String> isRuleEnabled;
  private final int maxEvents;
  private @Nullable World world;
  private boolean hasViolation;
  private @Nullable RunCoverage coverage;
  private @Nullable String warningOnlyRule;

  /**
   * Creates a recorder for the run that the header describes.
   *
   * @param isRuleEnabled selects the rules that count; violations of others are ignored
   * @param maxEvents the number of events at which the run is abandoned
   */
  CheckingRecorder(Header header, Predicate<String> isRuleEnabled, int maxEvents) {
    this.header = header;
    this.checks = new Checks(header, this::onFinding);
    this.isRuleEnabled = isRuleEnabled;
    this.maxEvents = maxEvents;
  }

  /** From now on, a violation of this rule is only a warning. */
  void downgradeToWarning(String rule) {
    warningOnlyRule = rule;
  }

  /** Collects the coverage of a run with this strategy from now on. */
  RunCoverage startCoverage(Strategy strategy) {
    coverage = new RunCoverage(strategy, checks.book());
    return coverage;
  }

  /** Sets the world that this recorder stops at a violation. */
  void attachTo(World watched) {
    world = watched;
    // Querying all peers is cheap here, because there are few instances and it needs no thread
    // switch.
    watched.askEverythingAtEnds();
  }

  @Override
  public void accept(TraceEvent event) {
    events.add(event);
    checks.on(event);
    if (coverage != null) {
      coverage.on(event);
    }
    if (isTooLong()) {
      stop();
    }
  }

  private void onFinding(Finding finding) {
    if (finding.ruleId().equals(warningOnlyRule)) {
      findings.add(finding.asAdvice());
      return;
    }
    if (!isEnabled(finding.ruleId())) {
      return;
    }
    findings.add(finding);
    if (finding.severity() != Severity.ADVICE) {
      hasViolation = true;
      stop();
    }
  }

  /** False if violations of this rule are ignored. */
  boolean isEnabled(String rule) {
    return isRuleEnabled.test(rule);
  }

  /** True if the run was abandoned at the limit on events. */
  boolean isTooLong() {
    return world != null && world.length() >= maxEvents;
  }

  private void stop() {
    if (world != null) {
      world.stop();
    }
  }

  /** True if a rule is violated, a peer's code failed, or there were too many events. */
  boolean isOver() {
    return hasViolation || isTooLong() || (world != null && world.fault() != null);
  }

  /** Reports a violation that the checks don't detect. */
  void reportViolation(Finding violation) {
    findings.add(violation);
    hasViolation = true;
  }

  /** Ends the run, so that the checks of a whole run report their results. */
  void end() {
    checks.end();
  }

  /** The run so far, with the choices that made it. */
  Trace trace(Choices choices) {
    return new Trace(header, choices.made(), events, findings);
  }

  /**
   * Given the id of a Send or Reply, returns the id of the Send or Reply whose arrival caused it,
   * or a negative number if there is none.
   */
  int causeOf(int messageEventId) {
    int cause = events.get(messageEventId).cause();
    TraceEvent arrival = events.get(cause < 0 ? messageEventId : cause);
    return arrival instanceof TraceEvent.Deliver || arrival instanceof TraceEvent.DeliverReply
        ? arrival.send()
        : TraceEvent.NONE;
  }
}
