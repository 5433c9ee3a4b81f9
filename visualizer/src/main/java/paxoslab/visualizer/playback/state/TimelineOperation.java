package paxoslab.visualizer.playback.state;

import java.util.List;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.wire.Brief;
import paxoslab.wire.Value;

/**
 * One operation of a client, from its call to its result. Events are given by id.
 *
 * @param client the client's node number
 * @param op the operation's name, such as {@code get}, {@code put} or {@code append}
 * @param key the first of the objects
 * @param objects the objects that it touches: its key, or several
 * @param written the value put or appended; "" for a get
 * @param read the value that a get returned; "" for other operations and while pending
 * @param call the event at which it was invoked
 * @param result the event at which it completed, or -1 if the run ended first
 * @param label the label of an operation in a lab other than Paxos, such as {@code add(5)}; else ""
 * @param verb the name in the operation's label. It may differ from {@code op}: a lab may label
 *     {@code deposit(0)} as a read
 */
public record TimelineOperation(
    int client,
    String op,
    String key,
    List<String> objects,
    String written,
    String read,
    int call,
    int result,
    String label,
    String verb) {
  public boolean isPending() {
    return result < 0;
  }

  /** True if it has been called, and hasn't returned, right after an event. */
  public boolean isWaitingAfter(int event) {
    return call <= event && (isPending() || result > event);
  }

  /** True if a violation says that its result is wrong. */
  public boolean isWrong(Timeline run) {
    return !isPending()
        && run.trace().findings().stream()
            .anyMatch(finding -> Findings.blamesResult(finding, result, run));
  }

  public boolean isRead() {
    return op.equals("get");
  }

  /** A copy with a different kind of write or a different written value. */
  TimelineOperation withWrite(String kind, String text) {
    return new TimelineOperation(
        client, kind, key, objects, text, read, call, result, label, label.isEmpty() ? kind : verb);
  }

  /** The value that a put or an append leaves at its key. */
  String applyTo(String before) {
    return (op.equals("put") ? "" : before) + written;
  }

  /** A label such as {@code append(k, "a")}, with strings cut after {@code limit} characters. */
  public String text(int limit) {
    if (label.isEmpty()) {
      return Wording.operation(op, key, isRead() ? null : written, limit);
    }
    return Brief.fit(label, (int) Math.min(Integer.MAX_VALUE, op.length() + 2L * limit));
  }

  /** The label of a completed operation, such as {@code get(k) → "a"}. */
  public String textWithResult(Timeline run) {
    String text = text(Wording.LABEL_VALUE);
    return switch (((TraceEvent.Return) run.event(result)).value()) {
      case null -> text;
      case Value.Text(String string) ->
          text + " → " + Wording.quotedEnd(string, Wording.LABEL_VALUE);
      case Value other -> text + " → " + Wording.value(other, Wording.LABEL_VALUE);
    };
  }
}
