package paxoslab.visualizer.playback.selection;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Proposers;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;

/**
 * Links a node's action to the votes that allowed it: an accept to its promises, a decision to its
 * acceptances, and a new leader to its election. The causes in a trace don't always show this,
 * because a node may sleep before it acts, and a server that the test scripts records no causes.
 */
public final class CountedVotes {

  /** By the index of an action, the votes that had arrived. */
  private final Map<Integer, List<Arrow>> votesByAction = new HashMap<>();

  /** The indexes at which those votes arrive. */
  private final BitSet arrivals = new BitSet();

  private record Election(int candidate, int term) {}

  public static CountedVotes of(Timeline run) {
    return run.cached(CountedVotes.class, () -> new CountedVotes(run));
  }

  private CountedVotes(Timeline run) {
    votesByAction.putAll(Proposers.of(run).votesByAction());
    Map<Election, List<Arrow>> votes = new HashMap<>();
    BitSet leaderChanges = new BitSet();
    Roles roles = Roles.of(run);
    roles.leadershipStarts(run).forEach(leaderChanges::set);
    for (int index = 0; index < run.size(); index++) {
      int lane = run.lane(index);
      int reply = run.event(index) instanceof TraceEvent.DeliverReply ? run.sent(index) : -1;
      if (reply >= 0
          && run.phase(reply) == Phase.OTHER
          && ServerTable.ofReplication(run).isVote(reply)) {
        Election election =
            new Election(lane, roles.epochOfMessage(run.matter().requestIndex(reply), run));
        run.arrows()
            .leaving(reply)
            .findFirst()
            .ifPresent(votes.computeIfAbsent(election, _ -> new ArrayList<>())::add);
      }
      if (leaderChanges.get(index)) {
        Election election = new Election(lane, roles.at(index, lane).epoch());
        votesByAction.put(index, List.copyOf(votes.getOrDefault(election, List.of())));
      }
    }
    votesByAction.values().forEach(counted -> counted.forEach(vote -> arrivals.set(vote.end())));
  }

  /** The votes that allowed the action at an event, in order of arrival; empty for other events. */
  public List<Arrow> votesFor(int action) {
    return votesByAction.getOrDefault(action, List.of());
  }

  /** True if a reply is among the votes of some action. */
  public boolean isCounted(Arrow reply) {
    return reply.isHeard() && arrivals.get(reply.end());
  }
}
