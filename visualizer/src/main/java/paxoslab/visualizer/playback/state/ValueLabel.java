package paxoslab.visualizer.playback.state;

import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.util.Phrases;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.wire.Brief;
import paxoslab.wire.Value;

/**
 * Labels a Paxos value. A value that encodes a client's operation is shown as that operation, such
 * as {@code c0's put(k, "a")}, or {@code c0 k = a} if room is short. A batch is named by its first
 * operation and its size.
 */
public final class ValueLabel {
  /**
   * The room that the long form needs for the client's name, the operation's name and punctuation.
   */
  private static final int LONG_FORM_OVERHEAD = 20;

  /** An operation's arguments get at least this many characters. */
  private static final int MIN_ARGUMENT_LENGTH = 8;

  private ValueLabel() {}

  /** The value at the length that a label has room for. */
  public static String of(@Nullable Object value, Timeline timeline) {
    return format(value, Wording.LABEL_VALUE, timeline);
  }

  /**
   * Labels a value of the given run.
   *
   * @param limit the approximate maximum number of characters
   */
  public static String format(@Nullable Object value, int limit, Timeline timeline) {
    List<RequestedOperation> operations = Operations.of(timeline).encodedIn(value);
    if (operations.isEmpty()) {
      return value instanceof Value.Text text && text.text().length() > limit
          ? Wording.quoted(ServerStores.of(timeline).abbreviate(text.text()), limit)
          : Wording.value(value, limit);
    }
    TimelineOperation first = operations.getFirst().asProposedIn(value);
    String client = timeline.laneName(first.client());
    int others = operations.size() - 1;
    if (!first.label().isEmpty() || limit < LONG_FORM_OVERHEAD) {
      return client + " " + brief(first) + (others == 0 ? "" : " +" + others);
    }
    String text = first.text(Math.max(MIN_ARGUMENT_LENGTH, limit - LONG_FORM_OVERHEAD));
    boolean isAsRequested = first.equals(operations.getFirst().operation());
    List<String> clients =
        operations.stream()
            .skip(1)
            .map(other -> timeline.laneName(other.operation().client()) + "'s")
            .distinct()
            .toList();
    return (isAsRequested ? client + "'s " + text : text + " for " + client)
        + (others == 0
            ? ""
            : " in a batch with "
                + Phrases.joinWithAnd(clients)
                + (others == 1 ? " operation" : " operations"));
  }

  /** An operation as in a log's cell: {@code get k}, {@code k = a} or {@code k += a}. */
  public static String brief(TimelineOperation operation) {
    if (!operation.label().isEmpty()) {
      return operation.label();
    }
    String key = operation.key().isEmpty() ? "\"\"" : operation.key();
    if (operation.isRead()) {
      return "get " + key;
    }
    String written = operation.written();
    return key
        + (operation.op().equals("put") ? " = " : " += ")
        + (written.isEmpty() ? "\"\"" : Brief.fit(written, MIN_ARGUMENT_LENGTH));
  }
}
