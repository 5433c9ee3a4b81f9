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

/**
 * Counts a node's work and output against the {@link Limits}. Sent, written and printed data is
 * measured in characters. The counting methods return the limit that was exceeded, or null if there
 * is none.
 */
final class UsageMeter {
  /** The kinds of this {@linkplain paxoslab.host.Host turn}'s effects, in words. */
  private final Set<String> kinds = new LinkedHashSet<>();

  private int spawned;
  private long sentInTurn;
  private long writtenInTurn;
  private long sentInRun;
  private long writtenInRun;
  private long printedInTurn;
  private long reads;

  /** A limit that was exceeded, and the rule that this breaks. */
  record Excess(RuleEntry rule, String text) {}

  void newTurn() {
    kinds.clear();
    spawned = 0;
    reads = 0;
    printedInTurn = 0;
    sentInTurn = 0;
    writtenInTurn = 0;
  }

  /** Counts reads of the disk's records, which have no limit. */
  void read(int records) {
    reads += records;
  }

  /** Reports a turn that took this many loop iterations and calls. */
  void endTurn(long steps, WorkMeter work) {
    work.addTurn(steps, reads, sentInTurn + writtenInTurn);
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
  @Nullable Excess effect(Effect effect, int earlierEffects) {
    kinds.add(kind(effect));
    if (earlierEffects >= Limits.MOST_EFFECTS) {
      return new Excess(HostRules.BUSY_LOOP, tooMany(String.join(" and ", kinds)));
    } else if (effect instanceof Effect.SendRequest send) {
      return countSent((Record) send.request());
    } else if (effect instanceof Effect.SendReply send) {
      return countSent(send.reply());
    } else if (effect instanceof Effect.DiskWrite write && write.value() != null) {
      return countWritten(write.name().length() + write.value().letters());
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

  private @Nullable Excess countSent(Record message) {
    long characters = Messages.letters(message);
    sentInRun += characters;
    sentInTurn += characters;
    if (sentInTurn + writtenInTurn > Limits.MOST_SENT_AT_ONCE) {
      return turnLimitExceeded();
    }
    return sentInRun > Limits.MOST_SENT
        ? limitExceeded("sent", Limits.MOST_SENT, "in one run; does it resend large values?")
        : null;
  }

  private @Nullable Excess countWritten(long characters) {
    writtenInRun += characters;
    writtenInTurn += characters;
    if (sentInTurn + writtenInTurn > Limits.MOST_SENT_AT_ONCE) {
      return turnLimitExceeded();
    }
    return writtenInRun > Limits.MOST_SENT
        ? limitExceeded("written", Limits.MOST_SENT, "in one run; write only what changed")
        : null;
  }

  private Excess turnLimitExceeded() {
    String verb = "sent and written";
    if (writtenInTurn == 0) {
      verb = "sent";
    } else if (sentInTurn == 0) {
      verb = "written";
    }
    String advice =
        sentInTurn > writtenInTurn ? "send fewer values at once" : "write only what changed";
    return limitExceeded(verb, Limits.MOST_SENT_AT_ONCE, "while no time passed; " + advice);
  }

  @Nullable Excess printed(int characters) {
    printedInTurn += characters;
    return printedInTurn > Limits.MOST_TOLD
        ? limitExceeded(
            "logged and printed", Limits.MOST_TOLD, "while no time passed; does a loop never end?")
        : null;
  }

  private static Excess limitExceeded(String verb, int limit, String when) {
    String text = "the node has %s more than %,d characters %s";
    return new Excess(HostRules.RUN_LIMITS, String.format(Locale.ROOT, text, verb, limit, when));
  }
}
