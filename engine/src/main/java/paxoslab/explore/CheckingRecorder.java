package paxoslab.explore;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import paxoslab.check.Checks;
import paxoslab.host.Effect;
import paxoslab.host.StuckTaskException;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.sim.Choices;
import paxoslab.sim.PeerFault;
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
  private final Predicate<String> rules;
  private final int mostEvents;
  private @Nullable World world;
  private boolean broken;
  private @Nullable RunCoverage coverage;
  private @Nullable String switchedOff;

  /**
   * Watches a run of this header.
   *
   * @param rules selects the rules that count; violations of others are ignored
   * @param mostEvents a run that has more is abandoned
   */
  CheckingRecorder(Header header, Predicate<String> rules, int mostEvents) {
    this.header = header;
    this.checks = new Checks(header, this::found);
    this.rules = rules;
    this.mostEvents = mostEvents;
  }

  /** From now on, a violation of this rule is only a warning. */
  void switchOff(String rule) {
    switchedOff = rule;
  }

  /** Collects the coverage of a run with this strategy from now on. */
  RunCoverage cover(Strategy strategy) {
    coverage = new RunCoverage(strategy, checks.book());
    return coverage;
  }

  void watch(World watched) {
    world = watched;
    // Few instances are watched, and queries within a step need no thread switch.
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

  private void found(Finding finding) {
    if (finding.rule().equals(switchedOff)) {
      findings.add(finding.asAdvice());
      return;
    }
    if (!rules.test(finding.rule())) {
      return;
    }
    findings.add(finding);
    if (finding.severity() != Severity.ADVICE) {
      broken = true;
      stop();
    }
  }

  /** True if the run was abandoned at the limit on events. */
  boolean isTooLong() {
    return world != null && world.length() >= mostEvents;
  }

  private void stop() {
    if (world != null) {
      world.stop();
    }
  }

  /** True if a rule is violated, a peer's code failed, or there were too many events. */
  boolean isOver() {
    return broken || isTooLong() || (world != null && world.fault() != null);
  }

  /** Reports a violation that the checks don't detect. */
  void reportViolation(String rule, String text) {
    add(rule, TraceEvent.NONE, events.size() - 1, text, null, null);
  }

  /** Reports a peer whose code violated a rule of the API. */
  void reportViolation(PeerFault fault) {
    Effect.Fault error = fault.fault();
    add(error.rule(), fault.peer(), fault.at(), error.text(), error.where(), error.cause());
  }

  /** Reports a peer whose code never waits. */
  void reportViolation(StuckTaskException stuck, int peer) {
    Effect.Fault why = stuck.why();
    add(why.rule(), peer, events.size() - 1, why.text(), why.where(), why.cause());
  }

  private void add(
      String rule, int peer, int at, String text, @Nullable String where, @Nullable String cause) {
    Severity severity = Rules.find(rule).orElseThrow().severity();
    List<Integer> evidence = at < 0 ? List.of() : List.of(at);
    findings.add(new Finding(rule, severity, at, peer, text, evidence, where).because(cause));
    broken = true;
  }

  /** Ends the run, so that the checks of a whole run report their results. */
  void end() {
    checks.end();
  }

  /** The run so far, with the choices that made it. */
  Trace trace(Choices choices) {
    return new Trace(header, choices.made(), events, findings);
  }

  /** The Send or Reply whose arrival caused this one; negative if there was none. */
  int causeOf(int message) {
    int cause = events.get(message).cause();
    TraceEvent arrival = events.get(cause < 0 ? message : cause);
    return arrival instanceof TraceEvent.Deliver || arrival instanceof TraceEvent.DeliverReply
        ? arrival.send()
        : TraceEvent.NONE;
  }
}
