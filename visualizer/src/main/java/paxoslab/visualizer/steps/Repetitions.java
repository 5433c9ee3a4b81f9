package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.selection.Attempt;
import paxoslab.visualizer.playback.selection.CountedVotes;
import paxoslab.visualizer.playback.selection.Round;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.ServerTable;

/**
 * Finds the only messages that a replay leaves out: heartbeats that change nothing, and the middle
 * of a series of like retries. An {@link Attempt} is a repetition if it has no effect and its
 * messages fare as earlier ones of its series did. A fault begins the series anew. Raising a
 * promise or a term doesn't count as an effect, because every futile ballot does that.
 */
final class Repetitions {
  private final Timeline run;
  private final BitSet faults;

  private final List<Action> nodeActions;

  /** The indexes at which the requests that have an effect are sent, once a series needs them. */
  private final BitSet effective = new BitSet();

  private boolean knowsEffects;

  /** The calls and requests that have led to a request. Only the first counts, as in a flood. */
  private final Set<Integer> answered = new HashSet<>();

  /** The fate of a message, reduced to what a viewer would notice. */
  private record Outcome(
      int from,
      int to,
      Phase phase,
      Arrow.Outcome end,
      boolean rejected,
      boolean late,
      @Nullable Object content) {}

  Repetitions(Timeline run, List<Action> nodeActions) {
    this.run = run;
    this.faults = run.where(NodeActions::isFault);
    this.nodeActions = nodeActions;
  }

  private void findEffects() {
    knowsEffects = true;
    nodeActions.forEach(action -> markCauses(action.index()));
    ForgettingTracker.of(run).changes().stream().forEach(this::markRequest);
    if (run.isPaxosAlone()) {
      Votes.of(run).choices().keySet().forEach(this::markCauses);
    }
    ServerTable table = ServerTable.ofReplication(run);
    for (int change : table.changes().stream().toArray()) {
      int trigger = Origins.trigger(run, change);
      if (!table.belongsToElection(change) && (trigger < 0 || !table.belongsToElection(trigger))) {
        markCauses(change);
      }
    }
    for (Arrow arrow : run.arrows()) {
      markEffects(arrow);
    }
  }

  private void markEffects(Arrow arrow) {
    int start = arrow.start();
    int stimulus = Origins.stimulus(run, start);
    if (arrow.kind() == Arrow.Kind.REPLY) {
      if (run.event(stimulus) instanceof TraceEvent.DeliverReply) {
        markRequest(stimulus);
      }
      if (arrow.phase() == Phase.ACCEPT && changesAcceptedValue(arrow)) {
        markRequest(start);
      }
    } else if (run.event(stimulus) instanceof TraceEvent.Call && answered.add(stimulus)) {
      markRequest(start);
    } else if (run.event(stimulus) instanceof TraceEvent.Deliver && answered.add(stimulus)) {
      markCauses(start);
    } else if (run.event(stimulus) instanceof TraceEvent.DeliverReply
        && belongsToHeartbeat(stimulus)
        && !belongsToHeartbeat(start)) {
      markRequest(stimulus);
    }
  }

  private boolean belongsToHeartbeat(int index) {
    return run.matter().requestMessage(index) instanceof Record request
        && ServerTable.ofReplication(run).isHeartbeat(request);
  }

  private boolean changesAcceptedValue(Arrow reply) {
    Vote vote = Votes.of(run).at(reply.start());
    if (vote == null || !vote.granted() || vote.isCopy()) {
      return false;
    }
    int before = Votes.of(run).castAt(vote) - 1;
    return !Objects.equals(
        Acceptors.of(run).at(before, vote.instance(), vote.acceptor()).va(), vote.value());
  }

  private void markCauses(int index) {
    markRequest(index);
    markRequest(Origins.stimulus(run, index));
    markRequest(Math.max(0, Origins.trigger(run, index)));
    CountedVotes.of(run).votesFor(index).forEach(vote -> markRequest(vote.start()));
  }

  private void markRequest(int index) {
    int send = run.matter().requestIndex(index);
    if (send >= 0) {
      effective.set(send);
    }
  }

  /** Returns the attempts to leave out of some rounds, by the index of their first event. */
  NavigableMap<Integer, Attempt> among(List<Round> rounds) {
    NavigableMap<Integer, Attempt> omitted = new TreeMap<>();
    for (List<Attempt> series : Attempt.series(rounds, run)) {
      // Of retries, the first and the last always stay.
      if (series.size() >= Attempt.MIN_OMITTED + 2
          || series.getFirst().kind() == Attempt.Kind.HEARTBEAT) {
        inSeries(series).forEach(attempt -> omitted.put(attempt.start(), attempt));
      }
    }
    // A gap is marked before a drawn event, so the last heartbeat stays.
    if (!rounds.isEmpty()) {
      omitted.remove(rounds.getLast().start());
    }
    return omitted;
  }

  private List<Attempt> inSeries(List<Attempt> series) {
    if (!knowsEffects) {
      findEffects();
    }
    List<Attempt> omitted = new ArrayList<>();
    List<Attempt> middle = new ArrayList<>();
    Set<Outcome> seen = new HashSet<>();
    for (int i = 0; i < series.size(); i++) {
      Attempt attempt = series.get(i);
      int nextFault = faults.nextSetBit(attempt.start());
      boolean isLast =
          i == series.size() - 1 || (nextFault >= 0 && nextFault < series.get(i + 1).start());
      boolean isNew = seen.addAll(outcomes(attempt));
      boolean repeats =
          !isNew
              && attempt.requests().stream().noneMatch(request -> effective.get(request.start()));
      if (repeats && attempt.kind() == Attempt.Kind.HEARTBEAT) {
        omitted.add(attempt);
      } else if (repeats && !isLast) {
        middle.add(attempt);
      } else {
        if (middle.size() >= Attempt.MIN_OMITTED) {
          omitted.addAll(middle);
        }
        middle.clear();
      }
      if (isLast) {
        seen.clear();
      }
    }
    return omitted;
  }

  private List<Outcome> outcomes(Attempt attempt) {
    List<Outcome> outcomes = new ArrayList<>();
    for (Arrow message : attempt.messages()) {
      Object content = null;
      if (message.phase() != Phase.OTHER) {
        content = run.matter().value(message.start());
      } else if (attempt.kind() != Attempt.Kind.HEARTBEAT
          && message.kind() == Arrow.Kind.REPLY
          && !ServerTable.ofReplication(run).belongsToElection(message.start())) {
        content = run.carries(message.start());
      }
      outcomes.add(
          new Outcome(
              message.from(),
              message.to(),
              message.phase(),
              message.outcome(),
              message.rejected(),
              MessageActions.isLate(message, run),
              content));
    }
    return outcomes;
  }
}
