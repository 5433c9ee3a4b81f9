package paxoslab.visualizer.playback;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import paxoslab.api.SeqArgs;
import paxoslab.trace.TraceEvent;

/** Which instances a peer has to keep, and for whom. */
public final class Forgetting {

  private final Timeline timeline;

  /** The index of the first event at which an application is done with an instance. */
  private int begins = Integer.MAX_VALUE;

  /** By lane, the last answer to min(). */
  private final Map<Integer, ChangingValue<Integer>> min = new HashMap<>();

  /** By a peer and another one, up to which instance the first knows the second to be done. */
  private final Map<List<Integer>, ChangingValue<Integer>> done = new HashMap<>();

  Forgetting(Timeline timeline) {
    this.timeline = timeline;
    for (int i = 0; i < timeline.size(); i++) {
      TraceEvent event = timeline.event(i);
      if (event instanceof TraceEvent.Call call && call.op().equals("done")) {
        begins = Math.min(begins, i);
        tell(i, call.peer(), call.peer(), call.seq());
      } else if (event instanceof TraceEvent.Deliver heard
          && timeline.carries(timeline.indexOf(heard.send())) instanceof SeqArgs says) {
        tell(i, heard.to(), heard.from(), says.seq());
      } else if (event instanceof TraceEvent.Result result && result.op().equals("min")) {
        min.computeIfAbsent(result.peer(), any -> new ChangingValue<>(0)).add(i, result.number());
      }
    }
  }

  private void tell(int index, int knows, int peer, int seq) {
    ChangingValue<Integer> known = known(knows, peer);
    known.add(index, Math.max(seq, known.at(index)));
  }

  /**
   * What a peer says of it after an event, such as {@code min 0, no done from p2}; empty before
   * anybody is done, and where clients' operations matter more.
   */
  public String at(int present, int lane) {
    if (present < begins || timeline.hasClients() || timeline.killedAt(lane) <= present) {
      return "";
    }
    int keeps = min.containsKey(lane) ? min.get(lane).at(present) : 0;
    String silent =
        timeline.peerLanes().stream()
            .filter(peer -> known(lane, peer).at(present) < keeps)
            .map(timeline::laneName)
            .collect(Collectors.joining(" and "));
    // Above 0, all have said that they are done with lower ones.
    String missing = keeps > 0 ? "done " + keeps : "done";
    return "min %d%s"
        .formatted(keeps, silent.isEmpty() ? "" : ", no %s from %s".formatted(missing, silent));
  }

  private ChangingValue<Integer> known(int lane, int peer) {
    return done.computeIfAbsent(List.of(lane, peer), any -> new ChangingValue<>(TraceEvent.NONE));
  }
}
