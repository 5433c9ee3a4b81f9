package paxoslab.visualizer.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

  /** By a proposer's lane and instance. */
  private final Map<List<Integer>, Attempt> attempts = new HashMap<>();

  /** A proposer's own value, and the ballots of its last requests. */
  private static final class Attempt {
    final @Nullable Object own;
    int prepared = -1;
    int proposed = -1;

    Attempt(@Nullable Object own) {
      this.own = own;
    }
  }

  RetryHeadlines(Timeline run) {
    this.run = run;
  }

  /** The headline of an event, or "". Call it for all events, in order. */
  String next(int index) {
    int lane = run.lane(index);
    if (run.event(index) instanceof TraceEvent.Call call && call.op().equals("start")) {
      attempts.put(List.of(lane, call.seq()), new Attempt(call.value()));
    } else if (run.carries(index) instanceof PrepareArgs prepare) {
      Attempt attempt = attempts.get(List.of(lane, prepare.seq()));
      if (attempt != null && prepare.n() > attempt.prepared) {
        boolean retries = attempt.prepared >= 0;
        attempt.prepared = prepare.n();
        return retries ? run.laneName(lane) + " retries with ballot " + prepare.n() : "";
      }
    } else if (run.carries(index) instanceof AcceptArgs accept) {
      Attempt attempt = attempts.get(List.of(lane, accept.seq()));
      if (attempt != null && accept.n() > attempt.proposed) {
        attempt.proposed = accept.n();
        return Objects.equals(accept.v(), attempt.own) ? "" : adoption(lane, accept, attempt);
      }
    } else if (run.isClient(lane) && run.event(index) instanceof TraceEvent.Send request) {
      int trigger = Origins.trigger(run, index);
      if (trigger >= 0 && run.event(trigger) instanceof TraceEvent.Timeout) {
        return "%s has no reply, and retries at %s"
            .formatted(run.laneName(lane), run.laneName(request.to()));
      }
    }
    return "";
  }

  private String adoption(int lane, AcceptArgs accept, Attempt attempt) {
    return "%s adopts %s instead of its own %s"
        .formatted(run.laneName(lane), value(accept.v()), value(attempt.own));
  }

  private String value(@Nullable Object value) {
    return ValueLabel.of(value, Wording.LABEL_VALUE, run);
  }
}
