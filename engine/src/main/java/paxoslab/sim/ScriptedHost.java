package paxoslab.sim;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Request;
import paxoslab.host.Effect;
import paxoslab.host.Host;
import paxoslab.host.Stimulus;
import paxoslab.host.Task;
import paxoslab.host.WaitingTask;
import paxoslab.wire.Location;

/** Hosts a node that the test scripts. It runs no student code, tasks or timers. */
final class ScriptedHost implements Host {
  private final List<Effect> effects = new ArrayList<>();

  /** By call number: the listener for the reply. */
  private final Map<Integer, Consumer<Record>> listeners = new HashMap<>();

  /** Returns the reply to a request, or null to send none. */
  private Function<Request<?>, @Nullable Record> handler;

  private int nextCall;

  ScriptedHost(Function<Request<?>, @Nullable Record> handler) {
    this.handler = handler;
  }

  void setHandler(Function<Request<?>, @Nullable Record> newHandler) {
    handler = newHandler;
  }

  /** Creates the effect that sends a request; the listener receives the reply, if one arrives. */
  Effect.SendRequest call(int to, Request<?> request, Consumer<Record> listener) {
    int call = nextCall++;
    listeners.put(call, listener);
    return new Effect.SendRequest(call, to, request, Location.Scripted.BY_TEST);
  }

  @Override
  public void begin(long nowMicros, Stimulus stimulus) {
    if (stimulus instanceof Stimulus.Deliver arrived) {
      Record reply = handler.apply(arrived.request());
      if (reply != null) {
        effects.add(new Effect.SendReply(arrived.delivery(), reply, Location.Scripted.BY_TEST));
      }
    } else if (stimulus instanceof Stimulus.ReplyArrived arrived) {
      Consumer<Record> listener = listeners.remove(arrived.call());
      if (listener != null) {
        listener.accept(arrived.reply());
      }
    } else if (stimulus instanceof Stimulus.NoReply timeout) {
      listeners.remove(timeout.call());
    }
  }

  @Override
  public @Nullable InThisJvm inThisJvm() {
    return null;
  }

  @Override
  public @Nullable Task nextTask() {
    return null;
  }

  @Override
  public List<Effect> end() {
    List<Effect> turnEffects = List.copyOf(effects);
    effects.clear();
    return turnEffects;
  }

  @Override
  public boolean beginStop() {
    return false;
  }

  @Override
  public List<WaitingTask> waiting() {
    return List.of();
  }

  @Override
  public int tasksAlive() {
    return 0;
  }

  @Override
  public void release() {
    // A scripted node loads no classes.
  }
}
