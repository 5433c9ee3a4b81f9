package paxoslab.host.local;

import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Effect;
import paxoslab.host.NodeLimits;
import paxoslab.host.WorkMeter;
import paxoslab.rules.HostRules;
import paxoslab.rules.RuleEntry;
import paxoslab.wire.Messages;

/**
 * Counts a node's work and output against the {@link NodeLimits}. Sent, written and printed data is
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
  void countReads(int records) {
    reads += records;
  }

  /** Reports a turn that took this many loop iterations and calls. */
  void endTurn(long steps, WorkMeter work) {
    work.addTurn(steps, reads, sentInTurn + writtenInTurn);
  }

  @Nullable Excess countSpawn() {
    spawned++;
    return spawned > NodeLimits.MAX_EFFECTS_PER_TURN
        ? new Excess(HostRules.BUSY_LOOP, tooMany("tasks were spawned"))
        : null;
  }

  private String tooMany(String activity) {
    return String.format(
        Locale.ROOT,
        "more than %,d %s while no time passed",
        NodeLimits.MAX_EFFECTS_PER_TURN,
        activity);
  }

  /** Counts one more effect, after the given number in this turn. */
  @Nullable Excess countEffect(Effect effect, int earlierEffects) {
    kinds.add(kind(effect));
    if (earlierEffects >= NodeLimits.MAX_EFFECTS_PER_TURN) {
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
    } else if (effect instanceof Effect.PeerCalled call) {
      return switch (call) {
        case Effect.StartCalled _ -> "calls of start";
        case Effect.DoneCalled _ -> "calls of done";
        case Effect.StatusCalled _ -> "calls of status";
      };
    }
    return "other steps";
  }

  private @Nullable Excess countSent(Record message) {
    long characters = Messages.letters(message);
    sentInRun += characters;
    sentInTurn += characters;
    if (sentInTurn + writtenInTurn > NodeLimits.MAX_SENT_PER_TURN) {
      return turnLimitExceeded();
    }
    return sentInRun > NodeLimits.MAX_SENT_PER_RUN
        ? limitExceeded(
            "sent", NodeLimits.MAX_SENT_PER_RUN, "in one run; does it resend large values?")
        : null;
  }

  private @Nullable Excess countWritten(long characters) {
    writtenInRun += characters;
    writtenInTurn += characters;
    if (sentInTurn + writtenInTurn > NodeLimits.MAX_SENT_PER_TURN) {
      return turnLimitExceeded();
    }
    return writtenInRun > NodeLimits.MAX_SENT_PER_RUN
        ? limitExceeded(
            "written", NodeLimits.MAX_SENT_PER_RUN, "in one run; write only what changed")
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
    return limitExceeded(verb, NodeLimits.MAX_SENT_PER_TURN, "while no time passed; " + advice);
  }

  @Nullable Excess countPrinted(int characters) {
    printedInTurn += characters;
    return printedInTurn > NodeLimits.MAX_PRINTED_PER_TURN
        ? limitExceeded(
            "logged and printed",
            NodeLimits.MAX_PRINTED_PER_TURN,
            "while no time passed; does a loop never end?")
        : null;
  }

  private static Excess limitExceeded(String verb, int limit, String when) {
    String text = "the node has %s more than %,d characters %s";
    return new Excess(HostRules.RUN_LIMITS, String.format(Locale.ROOT, text, verb, limit, when));
  }
}
