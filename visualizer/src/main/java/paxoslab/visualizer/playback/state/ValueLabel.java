package paxoslab.visualizer.playback.state;

import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.wire.Brief;
import paxoslab.wire.Value;

/** The label of a value in a run. */
public final class ValueLabel {
  private ValueLabel() {}

  /**
   * A short label for a value: the operation that it stands for, or the value itself.
   *
   * @param limit the maximum number of characters
   */
  public static String of(@Nullable Object value, int limit, Timeline timeline) {

    List<RequestedOperation> asked = Operations.of(timeline).ofValue(value);
    if (asked.isEmpty()) {
      return value instanceof Value.Text text && text.text().length() > limit
          ? Wording.quoted(ServerStores.of(timeline).abbreviate(text.text()), limit)
          : Wording.value(value, limit);
    }
    ClientOperation first = asked.get(0).asProposedIn(value);
    String client = timeline.laneName(first.client());
    String more = asked.size() == 1 ? "" : " +" + (asked.size() - 1);
    if (limit < 20 || !first.label().isEmpty()) {
      String brief = first.isRead() ? "get" : '"' + Brief.fit(first.written(), 8) + '"';
      return client + " " + (first.label().isEmpty() ? brief : first.label()) + more;
    }
    String text = first.text(Math.max(8, limit - 20));
    boolean own = first.equals(asked.get(0).operation());
    return (own ? client + "'s " + text : text + " for " + client) + more;
  }
}
