package paxoslab.host.local;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Effect;
import paxoslab.host.NodeLimits;
import paxoslab.rules.RuleEntry;
import paxoslab.wire.Brief;
import paxoslab.wire.Encoder;
import paxoslab.wire.Location;
import paxoslab.wire.Value;

/**
 * Turns what a node logs and prints into lines of the trace. Output beyond the trace's limits is
 * dropped with a notice, because printing must not fail a test.
 */
final class NodeOutput {
  /** Stands for null in a claim, because a trace has no top-level null values. */
  private static final Value NULL = new Value.Constant("null", "null");

  /** The characters of a claimed value that its line of output shows. */
  private static final int MAX_CLAIM_LENGTH = 300;

  /**
   * The number of discarded lines that count as one event's work in the {@link
   * paxoslab.host.WorkMeter}, because the student's code still builds them.
   */
  private static final int LINES_PER_EVENT = 4;

  private final NodeExecutor node;

  /** The printed text that has no line feed yet, truncated to the maximum length of a line. */
  private final StringBuilder partialLine = new StringBuilder();

  /** The length of that text before truncation. */
  private long partialLength;

  private @Nullable Location partialSourceLine;
  private int lines;
  private long characters;

  /** True once the output has exceeded the trace's limits. */
  private boolean full;

  /**
   * True while a Paxos peer's status, min or max is polled, which happens several times per event.
   */
  boolean polled;

  private long discarded;

  NodeOutput(NodeExecutor node) {
    this.node = node;
  }

  /**
   * Call this before each output. While the peer is being polled, it counts the output as discarded
   * and returns true, and the caller must then drop it. The first time, it logs a notice instead.
   */
  boolean discardIfPolled() {
    if (!polled) {
      return false;
    }
    node.guard.takePrintLine();
    if (discarded++ == 0) {
      log(
          "(output of polled methods is left out; " + RuleEntry.LIMITS_PAGE + ")",
          node.code.here());
    } else if (discarded % LINES_PER_EVENT == 0) {
      node.stage.work().add(1);
    }
    return true;
  }

  /** A line of {@code env.log}. */
  void log(String text, @Nullable Location sourceLine) {
    flush();
    node.effects.countPrinted(Math.min(text.length(), NodeLimits.MAX_LINE_LENGTH));
    add(text, text.length(), sourceLine);
  }

  /**
   * Records a call of {@code env.claim}, by which a node states a value that others must agree
   * with. A bad value never fails the test.
   */
  void claim(String key, @Nullable Object claimed, @Nullable Location sourceLine) {
    if (full) {
      return;
    }
    // A copy, because the trace must not keep a string alive that the node has to release.
    String name = new String(key);
    String subject = Brief.fit(name, NodeLimits.MAX_LINE_LENGTH / 2);
    Value value;
    try {
      value = claimed == null ? NULL : Encoder.encode(claimed);
    } catch (RuntimeException e) {
      String reason = e instanceof Encoder.UnsendableException ? e.getMessage() : e.toString();
      String text =
          "makes a claim about %s that can't be checked, because %s".formatted(subject, reason);
      addToTrace(new Effect.LogLine(text, name, null, sourceLine), text.length() + name.length());
      return;
    }
    String text =
        "claims that " + subject + " is " + Brief.fit(Brief.plain(value), MAX_CLAIM_LENGTH);
    addToTrace(
        new Effect.LogLine(text, name, value, sourceLine),
        text.length() + name.length() + value.letters());
  }

  /** Text of {@code System.out} or {@code System.err}: any number of lines, or a part of one. */
  void print(String text) {
    Location sourceLine = AnnouncedLines.decode(node.guard.takePrintLine());
    int from = 0;
    while (from < text.length()) {
      int lineFeed = text.indexOf('\n', from);
      int end = lineFeed < 0 ? text.length() : lineFeed;
      if (partialLength == 0) {
        partialSourceLine = full ? null : node.lineOrSearchStack(sourceLine);
      }
      int kept = Math.min(end - from, NodeLimits.MAX_LINE_LENGTH - partialLine.length());
      partialLine.append(text, from, from + kept);
      partialLength += end - from;
      node.effects.countPrinted(lineFeed < 0 ? kept : kept + 1);
      if (lineFeed >= 0) {
        endLine();
      }
      from = end + 1;
    }
  }

  /** Ends an open line, because the next text may come at another time. */
  void flush() {
    if (partialLength > 0) {
      endLine();
    }
  }

  private void endLine() {
    // Drop a carriage return, so that the trace is the same on Windows.
    if (partialLength > 0 && partialLine.charAt(partialLine.length() - 1) == '\r') {
      partialLine.setLength(partialLine.length() - 1);
      partialLength--;
    }
    add(partialLine.toString(), partialLength, partialSourceLine);
    partialLine.setLength(0);
    partialLength = 0;
  }

  private void add(String text, long length, @Nullable Location sourceLine) {
    String line = length <= NodeLimits.MAX_LINE_LENGTH ? text : truncate(text, length);
    node.stage.print(PeerPrint.processOutput(), node.now, node.name(), line);
    if (!full) {
      addToTrace(new Effect.LogLine(line, sourceLine), line.length());
    }
  }

  private void addToTrace(Effect.LogLine line, long size) {
    characters += size;
    full = ++lines > NodeLimits.MAX_OUTPUT_LINES || characters > NodeLimits.MAX_OUTPUT_CHARACTERS;
    node.effects.addLogLine(full ? new Effect.LogLine(notice(), line.at()) : line);
  }

  private static String truncate(String text, long length) {
    String kept = text.substring(0, Math.min(text.length(), NodeLimits.MAX_LINE_LENGTH));
    return String.format(Locale.ROOT, "%s… (%,d characters)", kept, length);
  }

  private static String notice() {
    return String.format(
        Locale.ROOT,
        "(output cut off after %,d lines or %,d characters)",
        NodeLimits.MAX_OUTPUT_LINES,
        NodeLimits.MAX_OUTPUT_CHARACTERS);
  }
}
