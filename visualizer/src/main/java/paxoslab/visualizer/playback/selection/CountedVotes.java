package paxoslab.visualizer.playback.selection;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.ChooseArgs;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.EventMessages;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.wire.Messages;

/**
 * Links a node's action to the votes that allowed it: an accept to its promises, a decision to its
 * acceptances, and a new leader to its election. The causes in a trace don't always show this,
 * because a node may sleep before it acts, and a server that the test scripts records no causes.
 */
public final class CountedVotes {
  private final Timeline run;

  /** By the index of an action, the votes that had arrived. */
  private final Map<Integer, List<Arrow>> votesByAction = new HashMap<>();

  /** The indexes at which those votes arrive. */
  private final BitSet arrivals = new BitSet();

  /**
   * One round of voting. A leader election counts as phase 1 of instance -1, with its term as the
   * ballot.
   */
  private record Poll(int candidate, Phase phase, int instance, int ballot) {}

  public static CountedVotes of(Timeline run) {
    return run.cached(CountedVotes.class, () -> new CountedVotes(run));
  }

  private CountedVotes(Timeline run) {
    this.run = run;
    Map<Poll, List<Arrow>> votes = new HashMap<>();
    // By lane and instance, the latest phase 2. A decision names no ballot, so it is credited to
    // that.
    Map<List<Integer>, Poll> lastAccepted = new HashMap<>();
    Set<List<Integer>> decided = new HashSet<>();
    BitSet leaderChanges = new BitSet();
    Roles.of(run).leadershipStarts(run).forEach(leaderChanges::set);
    for (int index = 0; index < run.size(); index++) {
      int lane = run.lane(index);
      Poll answered = answeredPoll(index);
      if (answered != null) {
        run.arrows()
            .leaving(run.sent(index))
            .findFirst()
            .ifPresent(votes.computeIfAbsent(answered, any -> new ArrayList<>())::add);
        if (answered.phase == Phase.ACCEPT) {
          lastAccepted.put(List.of(lane, answered.instance), answered);
        }
      }
      Poll won = null;
      if (leaderChanges.get(index)) {
        won = new Poll(lane, Phase.PREPARE, -1, Roles.of(run).at(index, lane).epoch());
      } else if (run.carries(index) instanceof AcceptArgs accept) {
        won = new Poll(lane, Phase.PREPARE, accept.seq(), accept.n());
      } else if (decides(index)) {
        List<Integer> decision = List.of(lane, run.matter().instance(index));
        won = decided.add(decision) ? lastAccepted.get(decision) : null;
      }
      List<Arrow> counted = votes.get(won);
      if (counted != null && !followsAnnouncedDecision(index)) {
        votesByAction.put(index, List.copyOf(counted));
        counted.forEach(vote -> arrivals.set(vote.end()));
      }
    }
  }

  /** The poll for which a vote arrives at an event; null if none arrives. */
  private @Nullable Poll answeredPoll(int index) {
    if (!(run.event(index) instanceof TraceEvent.DeliverReply) || run.sent(index) < 0) {
      return null;
    }
    int reply = run.sent(index);
    EventMessages messages = run.matter();
    if (Messages.isYes(run.carries(reply))) {
      Phase phase = Objects.requireNonNull(run.phase(reply));
      return new Poll(run.lane(index), phase, messages.instance(index), messages.ballot(index));
    } else if (run.phase(reply) == Phase.OTHER && ServerTable.ofReplication(run).isVote(reply)) {
      int term = Roles.of(run).epochOfMessage(messages.requestIndex(reply), run);
      return new Poll(run.lane(index), Phase.PREPARE, -1, term);
    }
    return null;
  }

  private boolean decides(int index) {
    return run.carries(index) instanceof ChooseArgs
        || (run.event(index) instanceof TraceEvent.Result result && result.isChosen());
  }

  /** True if a node only passes on, or learns, a decision that another node announces. */
  private boolean followsAnnouncedDecision(int index) {
    int trigger = Origins.trigger(run, index);
    return trigger >= 0 && run.phase(trigger) == Phase.DECIDE;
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
