package paxoslab.localize.replay;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import paxoslab.diagnose.TraceIndex;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.ViolatedRule;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Location;

/**
 * A finished run and its violation, as the input of the searches for the responsible line. It
 * provides a replay of each node, which it creates on first use.
 */
public final class FailedRun {
  private final Supplier<ReplayableRun> runFactory;
  public final Trace trace;
  public final TraceIndex index;
  public final Finding finding;

  /** The violated rule, or for a missed deadline the rule whose violation caused it. */
  private final ViolatedRule rule;

  /** The event at which the violation appears. */
  public final TraceEvent violatingEvent;

  private final Function<Finding, Optional<Finding>> repair;
  private final Map<Integer, PeerReplay> replays = new HashMap<>();

  /**
   * Wraps a run for analysis.
   *
   * @param runFactory creates a fresh copy of the run, because each copy can be executed only once
   * @param finding the violation, which must have an event and a node
   * @param repair the search that {@link #searchForRepair} delegates to
   */
  public FailedRun(
      Supplier<ReplayableRun> runFactory,
      Trace trace,
      Finding finding,
      Function<Finding, Optional<Finding>> repair) {
    this.runFactory = runFactory;
    this.repair = repair;
    this.trace = trace;
    this.index = new TraceIndex(trace);
    this.finding = finding;
    this.rule =
        finding.causingRule().<ViolatedRule>map(ViolatedRule.BuiltIn::new).orElse(finding.rule());
    this.violatingEvent = index.event(finding.at()).orElseThrow();
  }

  /** True if the violated rule, or the one that caused a missed deadline, is this one. */
  public boolean isAbout(RuleEntry builtIn) {
    return rule.id().equals(builtIn.id());
  }

  /** Adds to a violation the line at which a mutation makes the test pass, if there is one. */
  public Optional<Finding> searchForRepair(Finding violation) {
    return repair.apply(violation);
  }

  /** The replay of the node that the violation blames. */
  public PeerReplay blamedNodeReplay() {
    return replay(finding.peer());
  }

  public PeerReplay replay(int node) {
    return replays.computeIfAbsent(node, key -> new PeerReplay(runFactory.get(), key));
  }

  /**
   * The first line that the blamed node ran for the input that made it send the violating message;
   * empty if the violation is a method's result.
   */
  public Optional<Location> entryLine() {
    int turn =
        violatingEvent instanceof TraceEvent.Result
            ? -1
            : blamedNodeReplay().turnStartedBy(violatingEvent.cause());
    return turn < 0 ? Optional.empty() : Optional.ofNullable(blamedNodeReplay().firstLine(turn));
  }

  /** Returns the event ids with more added, in order. */
  public static List<Integer> mergeEventIds(List<Integer> events, Integer... more) {
    return Stream.concat(events.stream(), Stream.of(more)).sorted().distinct().toList();
  }

  /** Returns the violation with a line, and the reason for naming that line. */
  public Finding withRelatedLine(Location line, String reason) {
    Location place = line.withoutMethod();
    return finding.shownBy(finding.evidence(), place).withNote(place, reason);
  }

  /** Like {@link #withRelatedLine}, for a line whose change gave the correct result in a replay. */
  public Finding withProvedLine(Location line) {
    return finding.shownBy(finding.evidence(), line.withoutMethod()).proved();
  }
}
