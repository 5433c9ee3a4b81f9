package paxoslab.host.local;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import paxoslab.api.NoReplyException;
import paxoslab.api.Request;
import paxoslab.guard.TaskFuture;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;
import paxoslab.host.node.StudentObjects;
import paxoslab.rules.Cause;
import paxoslab.solution.Solution;
import paxoslab.wire.Encoder;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Messages;

/** Delivers messages to the student's code, and turns the messages that it sends into effects. */
final class Messenger {
  private final NodeExecutor node;
  private final Solution.LoadedPeer loaded;
  private final HostRuntime runtime;
  private final ValueAudit audit;
  private final TextAudit texts;
  private final Supplier<StudentObjects> resident;
  private final LoopbackCalls loopback = new LoopbackCalls();
  private final Map<Integer, OpenCall> calls = new HashMap<>();
  private int nextCall;

  /**
   * A call of this peer that has neither got a reply nor failed.
   *
   * @param at the student's line that made it
   */
  private record OpenCall(
      TaskFuture<Object> future, int to, Request<?> request, @Nullable String at) {}

  Messenger(
      NodeExecutor node,
      HostRuntime runtime,
      Solution.LoadedPeer loaded,
      ValueAudit audit,
      TextAudit texts,
      Supplier<StudentObjects> resident) {
    this.node = node;
    this.runtime = runtime;
    this.loaded = loaded;
    this.audit = audit;
    this.texts = texts;
    this.resident = resident;
  }

  TaskFuture<Object> call(int to, Request<?> request, @Nullable String at) {
    TaskFuture<Object> future = new TaskFuture<>(runtime, true);
    if (to == node.me) {
      loopback.called(node.current, request);
    }
    int call = nextCall++;
    if (node.current != null) {
      node.current.history.called(call);
    }
    calls.put(call, new OpenCall(future, to, request, at));
    node.effects.add(new Effect.SendRequest(call, to, request, at));
    return future;
  }

  /** Forgets all open calls. */
  void cancel() {
    calls.clear();
  }

  void replyArrived(Stimulus.ReplyArrived arrived) {
    OpenCall call = end(arrived.call());
    if (hasReleased(call.request)) {
      String what = "reply to " + requestName(call.request);
      audit.late(Messages.seq(call.request), what, call.at);
    }
    node.callback(call.request, () -> call.future.deliver(decoded(arrived.reply(), call.request)));
  }

  void noReply(Stimulus.NoReply none) {
    OpenCall call = end(none.call());
    String what = Messages.name(call.request) + " to " + node.cast.names().get(call.to);
    node.callback(
        call.request, () -> call.future.fail(new NoReplyException("no reply to " + what)));
  }

  private OpenCall end(int number) {
    OpenCall call = Objects.requireNonNull(calls.remove(number), "a call ends once");
    node.watches.touch(Messages.seq(call.request));
    return call;
  }

  private Object decoded(Record reply, Request<?> request) {
    Object copy = node.marshal.decode(reply);
    audit.handedIn(copy, Messages.seq(request));
    texts.received(copy);
    return copy;
  }

  void deliver(Stimulus.Deliver d) {
    node.watches.touch(Messages.seq(d.request()));
    LocalTask task = node.schedule(d.request(), () -> handle(d));
    task.neverWaits =
        loaded.neverWaits(
            d.request() instanceof LabRequest other
                ? other.body().type()
                : d.request().getClass().getName());
    loopback.delivered(task, d.request());
  }

  private void handle(Stimulus.Deliver d) {
    Object request = node.marshal.decode(d.request());
    boolean letGo = hasReleased(d.request());
    audit.handed(request);
    texts.received(request);
    node.guard.takeReturnLine();
    Record reply = resident.get().handle(request);
    if (node.over()) {
      return;
    }
    node.watches.touch(Messages.seq(d.request()));
    String at = node.guard.takeReturnLine();
    if (letGo) {
      audit.late(Messages.seq(d.request()), requestName(d.request()), at);
    }
    if (reply == null) {
      String text = "the handler for " + Messages.name(d.request()) + " requests returned null";
      node.effects.misuse(Cause.NULL_REPLY, text, at);
      return;
    }
    try {
      node.effects.add(
          new Effect.SendReply(d.delivery(), Marshal.encodeReply(reply, d.request()), at));
    } catch (Encoder.UnsendableException e) {
      node.effects.unsendable(e, at);
    }
  }

  /** True if the peer has forgotten the message's instance, and released its value. */
  private boolean hasReleased(Request<?> request) {
    return audit.hasLetGo(request, () -> resident.get().peer(), node.watches.min());
  }

  /** Names a request as reports do: "accept". */
  private static String requestName(Request<?> request) {
    return Messages.name(request).replace("Args", "").toLowerCase(Locale.ROOT);
  }
}
