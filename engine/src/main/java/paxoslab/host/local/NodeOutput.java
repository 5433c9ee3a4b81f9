package paxoslab.host.local;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Effect;
import paxoslab.host.Limits;
import paxoslab.wire.Brief;
import paxoslab.wire.Encoder;
import paxoslab.wire.Value;

/**
 * Turns what a node logs and prints into lines of the trace. Output beyond the trace's limits is
 * dropped with a notice, because printing must not fail a test.
 */
final class NodeOutput {
  /** A claim that something is null; in a trace, a whole value never is. */
  private static final Value NULL = new Value.Constant("null", "null");

  /** The characters of a claimed value that its line of output shows. */
  private static final int LONGEST_CLAIMED = 300;

  /**
   * The student's code still builds each discarded line. So many cost a search as much as one
   * event.
   */
  private static final int LINES_PER_EVENT = 4;

  private final NodeExecutor node;

  /** The printed line that has no line feed yet, as far as it is kept, and its whole length. */
  private final StringBuilder open = new StringBuilder();

  private long openLength;
  private @Nullable String openAt;
  private int lines;
  private long letters;
  private boolean full;

  /** True during a poll of status, min or max. There are several for each event of a run. */
  boolean polled;

  private long discarded;

  NodeOutput(NodeExecutor node) {
    this.node = node;
  }

  /**
   * True if the running code's output is dropped. Says so once, in place of a poll's first line.
   */
  boolean discards() {
    if (!polled) {
      return false;
    } else if (discarded++ == 0) {
      log("(output of polled methods is left out; handout §8.4)", node.code.here());
    } else if (discarded % LINES_PER_EVENT == 0) {
      node.stage.work().add(1);
    }
    return true;
  }

  /** A line of {@code env.log}. */
  void log(String text, @Nullable String at) {
    flush();
    node.effects.printed(Math.min(text.length(), Limits.LONGEST_LINE));
    add(text, text.length(), at);
  }

  /** A call of {@code env.claim}. It never fails, whatever the value is. */
  void claim(String what, @Nullable Object claimed, @Nullable String at) {
    if (full) {
      return;
    }
    // A copy, because the trace must not keep a string alive that the node has to release.
    String name = new String(what);
    String subject = Brief.fit(name, Limits.LONGEST_LINE / 2);
    Value value;
    try {
      value = claimed == null ? NULL : Encoder.encode(claimed);
    } catch (RuntimeException e) {
      String why = e instanceof Encoder.UnsendableException ? e.getMessage() : e.toString();
      String text =
          "makes a claim about %s that can't be checked, because %s".formatted(subject, why);
      keep(new Effect.LogLine(text, name, null, at), text.length() + name.length());
      return;
    }
    String text =
        "claims that " + subject + " is " + Brief.fit(Brief.plain(value), LONGEST_CLAIMED);
    keep(
        new Effect.LogLine(text, name, value, at), text.length() + name.length() + value.letters());
  }

  /** Text of {@code System.out} or {@code System.err}: any number of lines, or a part of one. */
  void print(String text) {
    int from = 0;
    while (from < text.length()) {
      int feed = text.indexOf('\n', from);
      int end = feed < 0 ? text.length() : feed;
      if (openLength == 0) {
        openAt = full ? null : node.code.here();
      }
      int kept = Math.min(end - from, Limits.LONGEST_LINE - open.length());
      open.append(text, from, from + kept);
      openLength += end - from;
      node.effects.printed(feed < 0 ? kept : kept + 1);
      if (feed >= 0) {
        endLine();
      }
      from = end + 1;
    }
  }

  /** Ends an open line, because the next text may come at another time. */
  void flush() {
    if (openLength > 0) {
      endLine();
    }
  }

  private void endLine() {
    // A trace is the same on Windows.
    if (openLength > 0 && open.charAt(open.length() - 1) == '\r') {
      open.setLength(open.length() - 1);
      openLength--;
    }
    add(open.toString(), openLength, openAt);
    open.setLength(0);
    openLength = 0;
  }

  private void add(String text, long length, @Nullable String at) {
    String line = length <= Limits.LONGEST_LINE ? text : cut(text, length);
    node.stage.print(PeerPrint.console(), node.now, node.name(), line);
    if (!full) {
      keep(new Effect.LogLine(line, at), line.length());
    }
  }

  private void keep(Effect.LogLine line, long size) {
    letters += size;
    full = ++lines > Limits.MOST_LINES || letters > Limits.MOST_KEPT;
    node.effects.logged(full ? new Effect.LogLine(notice(), line.at()) : line);
  }

  private static String cut(String text, long length) {
    String kept = text.substring(0, Math.min(text.length(), Limits.LONGEST_LINE));
    return String.format(Locale.ROOT, "%s… (%,d characters)", kept, length);
  }

  private static String notice() {
    return String.format(
        Locale.ROOT,
        "(output cut off after %,d lines or %,d characters)",
        Limits.MOST_LINES,
        Limits.MOST_KEPT);
  }
}
