package paxoslab.host;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.HostRules;
import paxoslab.rules.RuleEntry;
import paxoslab.wire.Messages;

/**
 * Limits on a peer's work while no time passes, and on the text that it may produce in one run: far
 * beyond honest work. They rest on counts alone, so that a peer reaches a limit at the same line
 * wherever it runs. Only memory can't be counted: {@link HeapWatch} looks at it now and then.
 */
public final class Limits {
  /** Loop iterations and calls while no time passes: over within a second. */
  static final long FUEL = 20_000_000;

  /** Characters of a log line that are kept. */
  public static final int LONGEST_LINE = 10_000;

  /**
   * Characters that a peer may log and print in one run; of each line at most {@link #LONGEST_LINE}
   * count.
   */
  public static final int MOST_TOLD = 20_000_000;

  /** Characters that a peer may send in one run, and as many that it may write to its disk. */
  public static final int MOST_SENT = 1_000_000_000;

  /** The same while no time passes: as much as a child process can send at once. */
  private static final int MOST_SENT_AT_ONCE = 30_000_000;

  /** Tasks, or messages, timers and log lines, while no time passes. */
  static final int MOST = 100_000;

  /** After {@link Stimulus.LowerLimits}, the limits on a turn's work are this many times lower. */
  public static final int LOWERED = 50;

  private long fuel = FUEL;
  private int most = MOST;
  private int spawned;
  private long sentAtOnce;
  private long sent;
  private long written;
  private long told;

  /** The length of the line that is being printed. */
  private int printed;

  /** A limit that was exceeded, and the rule that this breaks. */
  record Excess(RuleEntry rule, String text) {}

  void lower() {
    fuel = FUEL / LOWERED;
    most = MOST / LOWERED;
  }

  long fuel() {
    return fuel;
  }

  void newTurn() {
    spawned = 0;
    sentAtOnce = 0;
  }

  @Nullable Excess spawned() {
    spawned++;
    return spawned > most ? new Excess(HostRules.BUSY_LOOP, tooMany("tasks were spawned")) : null;
  }

  private String tooMany(String what) {
    return String.format(Locale.ROOT, "more than %,d %s while no time passed", most, what);
  }

  /** Counts one more effect, after the given number in this turn. */
  @Nullable Excess effect(Effect effect, int before) {
    if (before >= most) {
      return new Excess(HostRules.BUSY_LOOP, tooMany("messages, timers and log lines"));
    } else if (effect instanceof Effect.LogLine line) {
      return told(line.text().length());
    } else if (effect instanceof Effect.SendRequest send) {
      return sent((Record) send.request());
    } else if (effect instanceof Effect.SendReply send) {
      return sent(send.reply());
    } else if (effect instanceof Effect.DiskWrite write && write.value() != null) {
      return written(write.name().length() + write.value().letters());
    }
    return null;
  }

  private @Nullable Excess sent(Record message) {
    long letters = Messages.letters(message);
    sent += letters;
    sentAtOnce += letters;
    if (sentAtOnce > MOST_SENT_AT_ONCE) {
      return tooMuch("sent", MOST_SENT_AT_ONCE, "while no time passed; send fewer values at once");
    }
    return sent > MOST_SENT
        ? tooMuch("sent", MOST_SENT, "in one run; send a value only to peers that lack it")
        : null;
  }

  private @Nullable Excess written(long letters) {
    written += letters;
    sentAtOnce += letters;
    if (sentAtOnce > MOST_SENT_AT_ONCE) {
      return tooMuch("written", MOST_SENT_AT_ONCE, "while no time passed; write only what changed");
    }
    return written > MOST_SENT
        ? tooMuch("written", MOST_SENT, "in one run; write only what changed")
        : null;
  }

  @Nullable Excess printed(String text) {
    int end = text.lastIndexOf('\n');
    int before = printed;
    printed = end < 0 ? printed + text.length() : text.length() - end - 1;
    return told(
        end < 0 ? Math.min(text.length(), Math.max(0, LONGEST_LINE - before)) : text.length());
  }

  private @Nullable Excess told(int letters) {
    told += letters;
    return told > MOST_TOLD
        ? tooMuch("logged and printed", MOST_TOLD, "in one run; log only what changed")
        : null;
  }

  private static Excess tooMuch(String done, int limit, String when) {
    String text = "the peer has %s more than %,d characters %s";
    return new Excess(HostRules.RUN_LIMITS, String.format(Locale.ROOT, text, done, limit, when));
  }

  /** A sentence on peers that have filled the memory of this Java. */
  public static String fullMemory() {
    return tooMuchMemory(Runtime.getRuntime().maxMemory());
  }

  static String tooMuchMemory(long bytes) {
    return String.format(Locale.ROOT, "the peers take up more than %,d MB of memory", bytes >> 20);
  }

  /** A log line as the lab keeps it: a long one is cut, and its length added. */
  static String cut(String line) {
    return line.length() <= LONGEST_LINE
        ? line
        : String.format(
            Locale.ROOT, "%s… (%,d characters)", line.substring(0, LONGEST_LINE), line.length());
  }
}
