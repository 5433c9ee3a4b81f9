package paxoslab.host.local;

import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Effect;
import paxoslab.host.Limits;
import paxoslab.host.WorkMeter;
import paxoslab.rules.HostRules;
import paxoslab.rules.RuleEntry;
import paxoslab.wire.Messages;

/** Counts a node's work and output against the {@link Limits}. */
final class UsageMeter {
  /** The kinds of this {@linkplain paxoslab.host.Host turn}'s effects, in words. */
  private final Set<String> kinds = new LinkedHashSet<>();

  private int spawned;
  private long sentAtOnce;
  private long writtenAtOnce;
  private long sent;
  private long written;
  private long printedAtOnce;
  private long reads;

  /** A limit that was exceeded, and the rule that this breaks. */
  record Excess(RuleEntry rule, String text) {}

  void newTurn() {
    kinds.clear();
    spawned = 0;
    reads = 0;
    printedAtOnce = 0;
    sentAtOnce = 0;
    writtenAtOnce = 0;
  }

  /** Counts reads of the disk's records, which have no limit. */
  void read(int records) {
    reads += records;
  }

  /** Reports a turn that took this many loop iterations and calls. */
  void endTurn(long steps, WorkMeter work) {
    work.addTurn(steps, reads, sentAtOnce + writtenAtOnce);
  }

  @Nullable Excess spawned() {
    spawned++;
    return spawned > Limits.MOST_EFFECTS
        ? new Excess(HostRules.BUSY_LOOP, tooMany("tasks were spawned"))
        : null;
  }

  private String tooMany(String what) {
    return String.format(
        Locale.ROOT, "more than %,d %s while no time passed", Limits.MOST_EFFECTS, what);
  }

  /** Counts one more effect, after the given number in this turn. */
  @Nullable Excess effect(Effect effect, int before) {
    kinds.add(kind(effect));
    if (before >= Limits.MOST_EFFECTS) {
      return new Excess(HostRules.BUSY_LOOP, tooMany(String.join(" and ", kinds)));

    } else if (effect instanceof Effect.SendRequest send) {
      return sent((Record) send.request());
    } else if (effect instanceof Effect.SendReply send) {
      return sent(send.reply());
    } else if (effect instanceof Effect.DiskWrite write && write.value() != null) {
      return written(write.name().length() + write.value().letters());
    }
    return null;
  }

  private static String kind(Effect effect) {
    if (effect instanceof Effect.SendRequest || effect instanceof Effect.SendReply) {
      return "messages";
    } else if (effect instanceof Effect.SetTimer) {
      return "timers";
    } else if (effect instanceof Effect.DiskWrite || effect instanceof Effect.DiskSync) {
      return "disk operations";
    }
    return effect instanceof Effect.PeerCalled call ? "calls of " + call.op() : "other steps";
  }

  private @Nullable Excess sent(Record message) {
    long letters = Messages.letters(message);
    sent += letters;
    sentAtOnce += letters;
    if (sentAtOnce + writtenAtOnce > Limits.MOST_SENT_AT_ONCE) {
      return tooMuchAtOnce();
    }
    return sent > Limits.MOST_SENT
        ? tooMuch("sent", Limits.MOST_SENT, "in one run; does it resend large values?")
        : null;
  }

  private @Nullable Excess written(long letters) {
    written += letters;
    writtenAtOnce += letters;
    if (sentAtOnce + writtenAtOnce > Limits.MOST_SENT_AT_ONCE) {
      return tooMuchAtOnce();
    }
    return written > Limits.MOST_SENT
        ? tooMuch("written", Limits.MOST_SENT, "in one run; write only what changed")
        : null;
  }

  private Excess tooMuchAtOnce() {
    String done = "sent and written";
    if (writtenAtOnce == 0) {
      done = "sent";
    } else if (sentAtOnce == 0) {
      done = "written";
    }
    String advice =
        sentAtOnce > writtenAtOnce ? "send fewer values at once" : "write only what changed";
    return tooMuch(done, Limits.MOST_SENT_AT_ONCE, "while no time passed; " + advice);
  }

  @Nullable Excess printed(int letters) {
    printedAtOnce += letters;
    return printedAtOnce > Limits.MOST_TOLD
        ? tooMuch(
            "logged and printed", Limits.MOST_TOLD, "while no time passed; does a loop never end?")
        : null;
  }

  private static Excess tooMuch(String done, int limit, String when) {
    String text = "the node has %s more than %,d characters %s";
    return new Excess(HostRules.RUN_LIMITS, String.format(Locale.ROOT, text, done, limit, when));
  }
}
