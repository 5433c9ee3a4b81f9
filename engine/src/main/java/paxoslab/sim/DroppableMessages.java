package paxoslab.sim;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.trace.Choice;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;

/**
 * Lists, for each message of a recorded run, the key of the {@linkplain Choices choice} that would
 * drop it in a replay. The shrinker and the visualizer use these keys to vary the run.
 */
public final class DroppableMessages {
  private DroppableMessages() {}

  /**
   * A message that a replay could drop.
   *
   * @param event the id of the event that sent it
   * @param key the key of the choice that drops it
   * @param from the sender
   */
  public record Loss(int event, String key, int from) {
    /** The key of the choice that sets this message's latency. */
    public String latencyKey() {
      return Choices.TAKES + key.substring(Choices.LOST.length());
    }

    /** The key of the choice that duplicates this message, if it is a request. */
    public String duplicateKey() {
      return Choices.TWICE + key.substring(Choices.LOST.length());
    }
  }

  /** All messages between different peers, in order. */
  public static List<Loss> list(List<TraceEvent> events) {
    Occurrences occurrences = new Occurrences();
    RunIndex run = new RunIndex(events);
    List<Loss> losses = new ArrayList<>();
    for (TraceEvent event : events) {
      Message message = null;
      if (event instanceof TraceEvent.Send send) {
        message = Message.of(false, send.from(), send.to(), send.msg());
      } else if (event instanceof TraceEvent.Reply reply) {
        message =
            run.request(reply)
                .map(send -> Message.of(true, reply.from(), reply.to(), send.msg()))
                .orElse(null);
      }
      if (message != null && message.from() != message.to()) {
        String key = Choices.key(Choices.LOST, occurrences.number(message));
        losses.add(new Loss(event.id(), key, message.from()));
      }
    }
    return losses;
  }

  /** The number of messages that these choices dropped regardless of the network's own faults. */
  public static int countForcedDrops(List<TraceEvent> events, List<Choice> choices) {
    Map<String, Long> values = new HashMap<>();
    choices.forEach(choice -> values.put(choice.key(), choice.value()));
    Choices recorded = Choices.recorded(values);
    if (!recorded.isPartial()) {
      return 0;
    }
    Map<Integer, Long> droppedAt = new HashMap<>();
    RunIndex.eventsOfType(events, TraceEvent.Drop.class)
        .filter(drop -> drop.why() == TraceEvent.Why.LOSS)
        .forEach(drop -> droppedAt.put(drop.send(), drop.t()));
    int forced = 0;
    for (Loss loss : list(events)) {
      Long time = droppedAt.get(loss.event());
      if (time != null
          && (values.containsKey(loss.key()) || time >= recorded.silentFrom(loss.from()))) {
        forced++;
      }
    }
    return forced;
  }
}
