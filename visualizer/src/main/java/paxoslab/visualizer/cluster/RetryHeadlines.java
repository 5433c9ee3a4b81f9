package paxoslab.visualizer.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.state.ValueLabel;

/** Reports when a client or a Paxos proposer retries, and when a proposer adopts a value. */
final class RetryHeadlines {
  private final Timeline run;

  /** The key is (proposer, instance). */
  private final Map<List<Integer>, Attempt> attempts = new HashMap<>();

  /** A proposer's own value, and the ballots of its last requests. */
  private static final class Attempt {
    final @Nullable Object ownValue;
    int lastPrepareBallot = -1;
    int lastAcceptBallot = -1;

    Attempt(@Nullable Object ownValue) {
      this.ownValue = ownValue;
    }
  }

  RetryHeadlines(Timeline run) {
    this.run = run;
  }

  /** The headline of an event, if it has one. Call it for all events, in order. */
  Optional<String> headlineAt(int index) {
    int lane = run.lane(index);
    if (run.event(index) instanceof TraceEvent.Call call && call.op().equals("start")) {
      attempts.put(List.of(lane, call.seq()), new Attempt(call.value()));
    } else if (run.carries(index) instanceof PrepareArgs prepare) {
      Attempt attempt = attempts.get(List.of(lane, prepare.seq()));
      if (attempt != null && prepare.n() > attempt.lastPrepareBallot) {
        boolean retries = attempt.lastPrepareBallot >= 0;
        attempt.lastPrepareBallot = prepare.n();
        return retries
            ? Optional.of(run.laneName(lane) + " retries with ballot " + prepare.n())
            : Optional.empty();
      }
    } else if (run.carries(index) instanceof AcceptArgs accept) {
      Attempt attempt = attempts.get(List.of(lane, accept.seq()));
      if (attempt != null && accept.n() > attempt.lastAcceptBallot) {
        attempt.lastAcceptBallot = accept.n();
        return Objects.equals(accept.v(), attempt.ownValue)
            ? Optional.empty()
            : Optional.of(describeAdoption(lane, accept, attempt));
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

  private String describeAdoption(int lane, AcceptArgs accept, Attempt attempt) {
    return "%s adopts %s instead of its own %s"
        .formatted(run.laneName(lane), label(accept.v()), label(attempt.ownValue));
  }

  private String label(@Nullable Object value) {
    return ValueLabel.format(value, Wording.LABEL_VALUE, run);
  }
}
