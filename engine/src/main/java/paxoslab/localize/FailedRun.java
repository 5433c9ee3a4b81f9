package paxoslab.localize;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.TraceIndex;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

/** A finished run and its violation, with a cached replay of each node. */
final class FailedRun {
  private final ReplayableTest test;
  final Trace trace;
  final TraceIndex index;
  final Finding finding;

  /** The violated rule, or for a missed deadline the rule whose violation caused it. */
  final String rule;

  /** The event at which the violation appears. */
  final TraceEvent shows;

  private final RepairSearch repairs;
  private final Map<Integer, PeerReplay> replays = new HashMap<>();
  private @Nullable Optional<WrongGet> get;

  /**
   * Wraps a run for analysis.
   *
   * @param finding the violation, which must have an event and a node
   */
  FailedRun(ReplayableTest test, Trace trace, Finding finding, RepairSearch repairs) {
    this.test = test;
    this.trace = trace;
    this.index = new TraceIndex(trace);
    this.finding = finding;
    this.rule =
        Optional.ofNullable(finding.cause())
            .flatMap(Rules::find)
            .map(RuleEntry::id)
            .orElse(finding.rule());
    this.shows = index.event(finding.at()).orElseThrow();
    this.repairs = repairs;
  }

  /** Adds to a violation the line at which a mutation makes the test pass, if there is one. */
  Optional<Finding> repaired(Finding found) {
    return repairs.explain(test, trace, found);
  }

  /** The replay of the node that the violation blames. */
  PeerReplay peer() {
    return replay(finding.peer());
  }

  PeerReplay replay(int node) {
    return replays.computeIfAbsent(node, one -> new PeerReplay(test.recorded(trace), one));
  }

  /** The get with the wrong result; empty if the violation is about something else. */
  Optional<WrongGet> get() {
    if (get == null) {
      get = WrongGet.of(finding, trace);
    }
    return get;
  }

  /**
   * The first line of the {@linkplain paxoslab.host.Host turn} that sent the violating message;
   * empty for a call's result.
   */
  Optional<String> entry() {
    int turn = shows instanceof TraceEvent.Result ? -1 : peer().turn(shows.cause());
    return turn < 0 ? Optional.empty() : Optional.ofNullable(peer().firstLine(turn));
  }

  /** Returns the event ids with one added, in order. */
  static List<Integer> with(List<Integer> events, int event) {
    return Stream.concat(events.stream(), Stream.of(event)).sorted().distinct().toList();
  }

  /** Returns the violation with the line that led to it. */
  Finding at(String line) {
    return finding.shownBy(finding.evidence(), PeerReplay.placeOf(line));
  }

  /** Like {@link #at}, for a line whose change gave the correct result in a replay. */
  Finding provedAt(String line) {
    return at(line).proved();
  }
}
