package paxoslab.visualizer.playback.state;

import java.util.List;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.wire.Brief;

/**
 * One operation that a client of a store was asked for. Events are given by index.
 *
 * @param op {@code get}, {@code put} or {@code append}
 * @param objects all that it touches: its key, or several
 * @param written what is put or appended; "" for a get
 * @param read what a get returned; "" for others, and while it is pending
 * @param call the event at which it was asked for
 * @param result the event at which it was complete, or -1 if the run ended first
 * @param words an operation of another lab than Paxos, such as {@code add(5)}; else ""
 */
public record ClientOperation(
    int client,
    String op,
    String key,
    List<String> objects,
    String written,
    String read,
    int call,
    int result,
    String words) {
  public boolean isPending() {
    return result < 0;
  }

  /** True if a violation says that its result is wrong. */
  public boolean isWrong(Timeline run) {
    return !isPending()
        && run.trace().findings().stream()
            .anyMatch(found -> Findings.accusesResult(found, result, run));
  }

  public boolean isRead() {
    return op.equals("get");
  }

  /** The same with another kind of write, or another text. */
  ClientOperation writing(String kind, String text) {
    return new ClientOperation(client, kind, key, objects, text, read, call, result, words);
  }

  /** The value that a put or an append leaves at its key. */
  String after(String before) {
    return (op.equals("put") ? "" : before) + written;
  }

  /** The lab's own name for it: a deposit of nothing may be a {@code read}. */
  public String verb() {
    return words.contains("(") ? words.substring(0, words.indexOf('(')) : op;
  }

  /** Such as {@code append(k, "a")}; texts are cut after {@code limit} characters. */
  public String text(int limit) {
    return !words.isEmpty()
        ? Brief.fit(words, (int) Math.min(Integer.MAX_VALUE, op.length() + 2L * limit))
        : Wording.operation(op, key, isRead() ? null : written, limit);
  }
}
