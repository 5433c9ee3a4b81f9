package paxoslab.child;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.api.Fate;
import paxoslab.api.Request;
import paxoslab.host.Effect;
import paxoslab.host.NodeLimits;
import paxoslab.host.NodeList;
import paxoslab.host.Stimulus;
import paxoslab.rules.HostRules;
import paxoslab.rules.LabRules;
import paxoslab.rules.RuleEntry;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Messages;

/**
 * Rejects effects from a child JVM that no genuine host could produce. The simulator assumes valid
 * effects, which only a host in its own JVM guarantees.
 */
final class EffectValidator {
  /** The rules whose violation a host may report. */
  static final Set<RuleEntry> REPORTABLE_RULES =
      Set.of(
          HostRules.BUSY_LOOP,
          HostRules.DEEP_RECURSION,
          HostRules.EXCEPTION_ESCAPED,
          HostRules.HANDLER_DEADLOCK,
          HostRules.LOCK_HELD_WHILE_WAITING,
          HostRules.NOT_IMPLEMENTED,
          HostRules.REFUSED,
          HostRules.RUN_LIMITS,
          HostRules.START_RETURNS,
          HostRules.STATUS_LOCAL,
          HostRules.TASK_LEAK,
          HostRules.UNSENDABLE_VALUE,
          LabRules.SAVE_RESTORE,
          HostRules.WAIT_REFUSED);

  private final NodeList nodes;
  private final boolean isClient;
  private final Set<Integer> pendingOperations = new HashSet<>();
  private final Map<Integer, Request<?>> unansweredRequests = new HashMap<>();
  private int nextCall;
  private int nextTimer;
  private int logLines;
  private boolean dead;

  EffectValidator(NodeList nodes, int node) {
    this.nodes = nodes;
    this.isClient = nodes.isClient(node);
  }

  /** Records a stimulus that the peer is about to get. */
  void onStimulus(Stimulus stimulus) {
    if (stimulus instanceof Stimulus.Deliver d) {
      unansweredRequests.put(d.delivery(), d.request());
    } else if (stimulus instanceof Stimulus.Invoke i) {
      pendingOperations.add(i.call());
    } else if (stimulus instanceof Stimulus.Kill || stimulus instanceof Stimulus.Crash) {
      dead = true;
    } else if (stimulus instanceof Stimulus.Restart) {
      unansweredRequests.clear();
      nextCall = 0;
      nextTimer = 0;
      logLines = 0;
      dead = false;
    }
  }

  /** Checks the effects of one stimulus, and throws if no genuine host could produce them. */
  void check(List<Effect> effects, long nowMicros) throws BrokenFrameException {
    for (Effect effect : effects) {
      check(effect, nowMicros);
    }
  }

  private void check(Effect effect, long nowMicros) throws BrokenFrameException {
    if (effect instanceof Effect.Fault f) {
      require(
          REPORTABLE_RULES.contains(f.rule()), "it reported a violation that no host can detect");
      return;
    } else if (effect instanceof Effect.LogLine) {
      // A host may exceed the limit by one line, which says that the output was truncated.
      require(logLines++ <= NodeLimits.MAX_OUTPUT_LINES, "it sent too many lines of output");
      return;
    }
    require(!dead, "a dead node acted");
    if (effect instanceof Effect.SendRequest s) {
      require(s.call() == nextCall++, "it numbered its calls out of order");
      require(s.to() >= 0 && s.to() < nodes.names().size(), "it called a node that doesn't exist");
      require(!isClient || Messages.isOfStore(s.request()), "a client sent a peer's request");
    } else if (effect instanceof Effect.SendReply r) {
      Request<?> request = unansweredRequests.remove(r.delivery());
      require(request != null, "it replied to an unknown request");
      require(
          request != null && hasReplyType(r.reply(), request), "it sent a reply of the wrong type");
    } else if (effect instanceof Effect.SetTimer t) {
      require(t.timer() == nextTimer++, "it numbered its timers out of order");
      require(
          t.micros() >= 0 && t.micros() <= Long.MAX_VALUE - nowMicros,
          "it set a timer for an impossible time");
    } else if (effect instanceof Effect.DiskSync s) {
      require(s.timer() == nextTimer++, "it numbered its timers out of order");
    } else if (effect instanceof Effect.PeerCalled) {
      require(nodes.isStore() && !isClient, "a node that isn't a server called start or done");

    } else if (effect instanceof Effect.Completed c) {
      require(pendingOperations.remove(c.call()), "it completed an operation that wasn't pending");
    } else if (effect instanceof Effect.StatusIs s) {
      require(!isClient, "a client reported an instance's status");
      require(s.seq() >= 0, "it reported the status of a negative instance");
      require(
          (s.value() != null) == (s.fate() == Fate.CHOSEN),
          "it reported CHOSEN without a value, or a value without CHOSEN");
    }
  }

  /** True if a reply is of the type that answers the request. */
  private static boolean hasReplyType(Record reply, Request<?> request) {
    if (request instanceof LabRequest labRequest) {
      return reply instanceof LabReply labReply && labReply.own() == labRequest.own();
    }
    return Messages.name(reply).equals(Messages.name(request).replace("Args", "Reply"));
  }

  private static void require(boolean condition, String message) throws BrokenFrameException {
    if (!condition) {
      throw new BrokenFrameException(message);
    }
  }
}
