package paxoslab.visualizer.playback.selection;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.MissedDeadline;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ForgettingTracker;

/**
 * Selects the events of a violation's diagram: its evidence with the causes, majorities and faults
 * on which that depends. The selection is the same on every screen, because the steps of a failing
 * run reveal exactly these events.
 */
final class ViolationPicture {
  /** More columns are too narrow for their labels on a slide. */
  private static final int MAX_COLUMNS = 28;

  /** A randomized test may cut the network dozens of times. The last ones explain the most. */
  private static final int MAX_PARTITIONS = 3;

  /** Enough for a round of calls and their outcomes. */
  private static final int MAX_STALL_EVENTS = 10;

  private final Timeline run;
  private final Finding violation;
  private final Set<Integer> evidence;

  /** The last event in the column in which the violation is detected. */
  private final int end;

  ViolationPicture(Finding violation, Timeline run) {
    this.run = run;
    this.violation = violation;
    this.evidence = Evidence.of(violation, run).numbers().keySet();
    this.end = run.lastOfStep(evidence.stream().reduce(run.indexOf(violation), Math::max));
  }

  /** Completes the first of some candidates that has room, or else the last. */
  BitSet select(List<BitSet> candidates) {
    BitSet events = new BitSet();
    for (BitSet candidate : candidates) {
      events = complete(candidate);
      if (events.stream().map(run::column).distinct().count() <= MAX_COLUMNS) {
        break;
      }
    }
    return events;
  }

  private BitSet complete(BitSet candidate) {
    BitSet events = candidate.get(0, end + 1);
    removeOtherInstances(events);
    addMajorities(events);
    if (!violation.facts().tasks().isEmpty()) {
      addAwaitedCalls(events);
    }
    if (isAboutForgetting()) {
      addLastDone(events);
    }
    ProofEvents.withRequests(events, run);
    addProposals(events);
    removeOwnVotes(events);
    if (!MissedDeadline.endsAt(run.indexOf(violation), run)) {
      events.or(Selection.of(run).at(run.indexOf(violation)));
    }
    addNetworkFaults(events);
    return events;
  }

  private boolean isAboutForgetting() {
    return ForgettingTracker.of(run).isTopic(end);
  }

  /** Instances are independent, except below a service, which applies them in order. */
  private void removeOtherInstances(BitSet events) {
    Acceptors acceptors = Acceptors.of(run);
    // A deadline expires at whichever event comes last.
    boolean endsAtDeadline = MissedDeadline.endsAt(end, run) && isAboutForgetting();
    Set<Integer> instances =
        evidence.stream()
            .filter(index -> !endsAtDeadline || index < run.firstOfStep(end))
            .map(acceptors::instance)
            .filter(seq -> seq >= 0)
            .collect(Collectors.toSet());
    if (run.hasClients() || (instances.isEmpty() && !isAboutForgetting())) {
      return;
    }
    for (int index : events.stream().toArray()) {
      int instance = acceptors.instance(index);
      if (instance >= 0 && !instances.contains(instance) && !mayBlock(index)) {
        events.clear(index);
      }
    }
  }

  /**
   * True if a stalled peer keeps working on another undecided instance, which it may be waiting
   * for.
   */
  private boolean mayBlock(int index) {
    return MissedDeadline.endsAt(end, run)
        && violation.peer() >= 0
        && !isAboutForgetting()
        && evidence.stream().allMatch(cited -> run.time(cited) < run.time(index))
        && Acceptors.of(run).at(end, Acceptors.of(run).instance(index), violation.peer()).chosen()
            == null;
  }

  /**
   * Adds the call of start from which a drawn request leaves, because it names the proposed value.
   */
  private void addProposals(BitSet events) {
    for (int index : events.stream().toArray()) {
      int cause = Origins.trigger(run, index);
      if (cause >= 0
          && run.phase(index) == Phase.PREPARE
          && run.event(cause) instanceof TraceEvent.Call) {
        events.set(cause);
      }
    }
  }

  /** The last evidence of a stall: the calls for which its tasks wait, and their outcomes. */
  private void addAwaitedCalls(BitSet events) {
    List<Integer> cited =
        violation.evidence().stream()
            .map(run::indexOf)
            .filter(index -> index >= 0 && index <= end)
            .sorted()
            .toList();
    for (int index : cited.subList(Math.max(0, cited.size() - MAX_STALL_EVENTS), cited.size())) {
      events.set(index);
      run.arrows()
          .leaving(run.sent(index) < 0 ? index : run.sent(index))
          .filter(arrow -> !arrow.copy() && arrow.end() <= end)
          .forEach(arrow -> arrow.addTo(events));
    }
  }

  private void addMajorities(BitSet events) {
    for (int index : evidence) {
      for (int action = run.firstOfStep(index); action <= index; action++) {
        for (Arrow vote : CountedVotes.of(run).before(action)) {
          if (!Protocol.of(run).relevance().isFolded(vote)) {
            vote.addTo(events);
          }
        }
      }
    }
  }

  /** Each peer's last call of done, and the last rise of min() at the violation's peer. */
  private void addLastDone(BitSet events) {
    ForgettingTracker.of(run).lastDoneCalls(end).forEach(events::set);
    run.last(
            end,
            violation.peer(),
            event -> event instanceof TraceEvent.Result result && ForgettingTracker.isRise(result))
        .ifPresent(rise -> events.set(run.indexOf(rise.id())));
  }

  /** A reader assumes that a peer votes for itself, unless it rejects, waits or is alone. */
  private void removeOwnVotes(BitSet events) {
    for (Arrow request : events.stream().boxed().flatMap(run.arrows()::leaving).toList()) {
      if (!request.loopback() || !request.isHeard() || run.peerLanes().size() == 1) {
        continue;
      }
      TraceEvent.Reply reply = run.answer(request.end()).orElse(null);
      if (reply == null || !Replies.isOk(reply.msg()) || reply.t() > run.time(request.start())) {
        continue;
      }
      BitSet roundTrip = new BitSet();
      request.addTo(roundTrip);
      run.arrows().leaving(run.indexOf(reply.id())).forEach(arrow -> arrow.addTo(roundTrip));
      if (evidence.stream().noneMatch(roundTrip::get)) {
        events.andNot(roundTrip);
      }
    }
  }

  /** Adds the partitions, deafness and pauses that affect the drawn nodes between their events. */
  private void addNetworkFaults(BitSet events) {
    int first = events.nextSetBit(0);
    int last = events.length() - 1;
    Set<Integer> lanes = events.stream().map(run::lane).boxed().collect(Collectors.toSet());
    List<Cut> cuts = new ArrayList<>();
    for (Cut cut : run.cuts()) {
      List<Integer> named = cut.named(run, any -> true);
      if (cut.start() < last
          && cut.end() > first
          && (named.isEmpty() || !Collections.disjoint(named, lanes))) {
        cuts.add(cut);
      }
    }
    for (Cut cut : cuts.subList(Math.max(0, cuts.size() - MAX_PARTITIONS), cuts.size())) {
      IntStream.of(cut.start(), cut.end())
          .filter(index -> first < index && index < last)
          .forEach(events::set);
    }
    lanes.remove(TraceEvent.NONE);
    for (int lane : lanes) {
      run.last(
              last,
              lane,
              event -> event instanceof TraceEvent.Deaf || event instanceof TraceEvent.Note)
          .map(fault -> run.indexOf(fault.id()))
          .filter(index -> index > first)
          .ifPresent(events::set);
    }
  }
}
