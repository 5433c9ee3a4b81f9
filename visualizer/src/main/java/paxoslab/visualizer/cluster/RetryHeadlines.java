package paxoslab.visualizer.cluster;

import java.util.List;
import java.util.Optional;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.trace.TraceEvent;
import paxoslab.util.Phrases;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Proposers;
import paxoslab.visualizer.playback.state.Campaigns;
import paxoslab.visualizer.playback.state.ValueLabel;

/** Reports when a client or a Paxos proposer retries, and when a proposer adopts a value. */
record RetryHeadlines(Timeline run) {

  /** The headline of an event, if it has one. */
  Optional<String> headlineAt(int index) {
    int lane = run.lane(index);
    Proposers proposers = Proposers.of(run);
    if (run.carries(index) instanceof PrepareArgs prepare) {
      if (proposers.beginsRetry(index) && !proposers.ownValues(index).isEmpty()) {
        return Optional.of(describeRetry(index, prepare));
      }
    } else if (run.carries(index) instanceof AcceptArgs accept) {
      if (proposers.firstAccept(index) == index && proposers.adopts(index)) {
        return Optional.of(describeAdoption(lane, accept, proposers.ownValues(index)));
      }
    } else if (run.isClient(lane) && run.event(index) instanceof TraceEvent.Send request) {
      int trigger = Origins.trigger(run, index);
      if (trigger >= 0 && run.event(trigger) instanceof TraceEvent.Timeout) {
        return Optional.of(
            "%s has no reply, and retries at %s"
                .formatted(run.laneName(lane), run.laneName(request.to())));
      }
    }
    return Optional.empty();
  }

  private String describeRetry(int index, PrepareArgs prepare) {
    Campaigns campaigns = Campaigns.of(run);
    String reason =
        campaigns
            .latest(prepare.seq(), run.lane(index), index - 1)
            .flatMap(failed -> campaigns.victor(failed, index))
            .map(rival -> ", preempted by " + run.laneName(rival) + ",")
            .orElse("");
    return run.laneName(run.lane(index)) + reason + " retries with ballot " + prepare.n();
  }

  private String describeAdoption(int lane, AcceptArgs accept, List<Object> ownValues) {
    return "%s adopts %s instead of its own %s"
        .formatted(
            run.laneName(lane),
            ValueLabel.of(accept.v(), run),
            Phrases.joinWithAnd(ownValues.stream().map(own -> ValueLabel.of(own, run)).toList()));
  }
}
