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

/** A run that is over, and what it broke. Each of its nodes can be played again, alone. */
final class FailedRun {
  private final ReplayableTest test;
  final Trace trace;
  final TraceIndex index;
  final Finding finding;

  /** The rule that an answer or a request broke: perhaps the cause of what came too late. */
  final String rule;

  /** The event at which the mistake shows. */
  final TraceEvent shows;

  private final RepairSearch repairs;
  private final Map<Integer, PeerReplay> played = new HashMap<>();
  private @Nullable Optional<WrongGet> get;

  /**
   * A run to be explained.
   *
   * @param finding with an event and a node at which it shows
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

  /** A finding of this run, with a change that would make the test pass. */
  Optional<Finding> repaired(Finding found) {
    return repairs.explain(test, trace, found);
  }

  /** The node that the finding accuses. */
  PeerReplay peer() {
    return play(finding.peer());
  }

  PeerReplay play(int node) {
    return played.computeIfAbsent(node, one -> new PeerReplay(test.recorded(trace), one));
  }

  /** The get that returned what it should not; empty if the finding is about something else. */
  Optional<WrongGet> get() {
    if (get == null) {
      get = WrongGet.of(finding, trace);
    }
    return get;
  }

  /** The line at which the peer began to handle what it then sent; empty for an answer. */
  Optional<String> entry() {
    int turn = shows instanceof TraceEvent.Result ? -1 : peer().turn(shows.cause());
    return turn < 0 ? Optional.empty() : Optional.ofNullable(peer().firstLine(turn));
  }

  /** Some of the run's events with one more, in their order. */
  static List<Integer> with(List<Integer> events, int event) {
    return Stream.concat(events.stream(), Stream.of(event)).sorted().distinct().toList();
  }

  /** The finding with the line that led to it. */
  Finding at(String line) {
    return finding.shownBy(finding.evidence(), PeerReplay.placeOf(line));
  }

  /** The same for a line that a replay has changed, with the right result. */
  Finding provedAt(String line) {
    return at(line).proved();
  }
}
