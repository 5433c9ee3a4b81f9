package paxoslab.sim;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.trace.Choice;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;

/** Lists, for each message of a run, the {@linkplain Choices choice} that would drop it. */
public final class Losses {
  private Losses() {}

  /**
   * A message that a replay could drop.
   *
   * @param key the choice that drops it
   */
  public record Loss(int event, String key, int from) {
    /** The key of the choice that sets this message's latency. */
    public String timeKey() {
      return Choices.TAKES + key.substring(Choices.LOST.length());
    }

    /** The key of the choice that duplicates this message, if it is a request. */
    public String twiceKey() {
      return Choices.TWICE + key.substring(Choices.LOST.length());
    }
  }

  /** All messages between different peers, in order. */
  public static List<Loss> of(List<TraceEvent> events) {
    Occurrences occurrences = new Occurrences();
    RunIndex run = new RunIndex(events);
    List<Loss> losses = new ArrayList<>();
    for (TraceEvent event : events) {
      Message m = null;
      if (event instanceof TraceEvent.Send s) {
        m = Message.of(false, s.from(), s.to(), s.msg());
      } else if (event instanceof TraceEvent.Reply r) {
        m = run.request(r).map(s -> Message.of(true, r.from(), r.to(), s.msg())).orElse(null);
      }
      if (m != null && m.from() != m.to()) {
        String key = Choices.key(Choices.LOST, occurrences.number(m));
        losses.add(new Loss(event.id(), key, m.from()));
      }
    }
    return losses;
  }

  /** The number of messages that these choices dropped regardless of the network's own faults. */
  public static int forced(List<TraceEvent> events, List<Choice> choices) {
    Map<String, Long> values = new HashMap<>();
    choices.forEach(choice -> values.put(choice.key(), choice.value()));
    Choices recorded = Choices.recorded(values);
    if (!recorded.isPartial()) {
      return 0;
    }
    Map<Integer, Long> droppedAt = new HashMap<>();
    RunIndex.all(events, TraceEvent.Drop.class)
        .filter(drop -> drop.why() == TraceEvent.Why.LOSS)
        .forEach(drop -> droppedAt.put(drop.send(), drop.t()));
    int forced = 0;
    for (Loss loss : of(events)) {
      Long time = droppedAt.get(loss.event());
      if (time != null
          && (values.containsKey(loss.key()) || time >= recorded.silentFrom(loss.from()))) {
        forced++;
      }
    }
    return forced;
  }
}
