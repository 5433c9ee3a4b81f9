package paxoslab.child;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.api.Fate;
import paxoslab.api.Request;
import paxoslab.host.Effect;
import paxoslab.host.Limits;
import paxoslab.host.NodeList;
import paxoslab.host.Stimulus;
import paxoslab.rules.HostRules;
import paxoslab.rules.LabRules;
import paxoslab.rules.Rules;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Messages;

/**
 * Rejects effects from a child JVM that no genuine host could produce. The simulator assumes valid
 * effects, which only a host in its own JVM guarantees.
 */
final class EffectValidator {
  /** The rules whose violation a host may report. */
  static final Set<String> FAULTS =
      Set.of(
          HostRules.BUSY_LOOP.id(),
          HostRules.DEEP_RECURSION.id(),
          HostRules.EXCEPTION_ESCAPED.id(),
          HostRules.HANDLER_DEADLOCK.id(),
          HostRules.LOCK_HELD_WHILE_WAITING.id(),
          HostRules.NOT_IMPLEMENTED.id(),
          HostRules.REFUSED.id(),
          HostRules.RUN_LIMITS.id(),
          HostRules.START_RETURNS.id(),
          HostRules.STATUS_LOCAL.id(),
          HostRules.TASK_LEAK.id(),
          HostRules.UNSENDABLE_VALUE.id(),
          Rules.VALUES_RELEASED.id(),
          LabRules.SAVE_RESTORE.id(),
          HostRules.WAIT_REFUSED.id());

  private final NodeList cast;
  private final boolean client;
  private final Set<Integer> operations = new HashSet<>();
  private final Map<Integer, Request<?>> deliveries = new HashMap<>();
  private int nextCall;
  private int nextTimer;
  private int lines;
  private boolean dead;

  EffectValidator(NodeList cast, int node) {
    this.cast = cast;
    this.client = cast.isClient(node);
  }

  /** Records a stimulus that the peer is about to get. */
  void onStimulus(Stimulus stimulus) {
    if (stimulus instanceof Stimulus.Deliver d) {
      deliveries.put(d.delivery(), d.request());
    } else if (stimulus instanceof Stimulus.Invoke i) {
      operations.add(i.call());
    } else if (stimulus instanceof Stimulus.Kill || stimulus instanceof Stimulus.Crash) {
      dead = true;
    } else if (stimulus instanceof Stimulus.Restart) {
      deliveries.clear();
      nextCall = 0;
      nextTimer = 0;
      lines = 0;
      dead = false;
    }
  }

  /**
   * Checks the effects of the {@linkplain paxoslab.host.Host turn}; throws if a host can't have
   * them.
   */
  void check(List<Effect> effects, long nowMicros) throws BrokenFrameException {
    for (Effect effect : effects) {
      check(effect, nowMicros);
    }
  }

  private void check(Effect effect, long nowMicros) throws BrokenFrameException {
    if (effect instanceof Effect.Fault f) {
      require(FAULTS.contains(f.rule()), "a fault by an unknown rule");
      return;
    } else if (effect instanceof Effect.LogLine) {
      // One more says that the output is cut off.
      require(lines++ <= Limits.MOST_LINES, "more output than a host keeps");
      return;
    }
    require(!dead, "a dead peer speaks");
    if (effect instanceof Effect.SendRequest s) {
      require(s.call() == nextCall++, "calls out of order");
      require(s.to() >= 0 && s.to() < cast.names().size(), "a call of a peer that isn't there");
      require(!client || Messages.isOfStore(s.request()), "a client speaks as a peer");
    } else if (effect instanceof Effect.SendReply r) {
      Request<?> request = deliveries.remove(r.delivery());
      require(request != null, "a reply to no request");
      require(request != null && answers(r.reply(), request), "a reply of wrong type");
    } else if (effect instanceof Effect.SetTimer t) {
      require(t.timer() == nextTimer++, "timers out of order");
      require(t.micros() >= 0 && t.micros() <= Long.MAX_VALUE - nowMicros, "a timer out of range");
    } else if (effect instanceof Effect.DiskSync s) {
      require(s.timer() == nextTimer++, "timers out of order");
    } else if (effect instanceof Effect.PeerCalled c) {
      require(cast.isStore() && !client, "a call of a peer by nobody");
      require(c.op().equals("done") == (c.value() == null), "a call of a peer with a wrong value");
    } else if (effect instanceof Effect.Completed c) {
      require(operations.remove(c.call()), "the end of no operation");
    } else if (effect instanceof Effect.StatusIs s) {
      require(!client, "a client answers as a peer");
      require(s.seq() >= 0, "the status of an instance below 0");
      require((s.value() != null) == (s.fate() == Fate.CHOSEN), "a status with a wrong value");
    }
  }

  /** True if a reply is of the type that answers the request. */
  private static boolean answers(Record reply, Request<?> request) {
    if (request instanceof LabRequest asked) {
      return reply instanceof LabReply answer && answer.own() == asked.own();
    }
    return Messages.name(reply).equals(Messages.name(request).replace("Args", "Reply"));
  }

  private static void require(boolean holds, String otherwise) throws BrokenFrameException {
    if (!holds) {
      throw new BrokenFrameException(otherwise);
    }
  }
}
