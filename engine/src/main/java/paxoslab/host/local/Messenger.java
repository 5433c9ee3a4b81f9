package paxoslab.host.local;

import java.util.HashMap;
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
import paxoslab.wire.Encoder;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;

/**
 * Delivers requests and replies to the student's code on one node, and turns the messages that it
 * sends into {@link Effect}s.
 *
 * <p>Each incoming message is also shown to two audits, which later check that the node has
 * released old values. Its Paxos instance is marked in {@link Watches}, so that the host polls that
 * instance's status afterwards.
 */
final class Messenger {
  private final NodeExecutor node;
  private final HostRuntime runtime;
  private final ValueAudit valueAudit;
  private final RetainedStringAudit textAudit;
  private final Supplier<StudentObjects> studentObjects;
  private final LoopbackCalls loopback = new LoopbackCalls();
  private final Map<Integer, OpenCall> openCalls = new HashMap<>();
  private int nextCall;

  /** A call of this peer that has neither got a reply nor failed. */
  private record OpenCall(TaskFuture<Object> future, int to, Request<?> request) {}

  Messenger(
      NodeExecutor node,
      HostRuntime runtime,
      ValueAudit valueAudit,
      RetainedStringAudit textAudit,
      Supplier<StudentObjects> studentObjects) {
    this.node = node;
    this.runtime = runtime;
    this.valueAudit = valueAudit;
    this.textAudit = textAudit;
    this.studentObjects = studentObjects;
  }

  /** Sends a request from the student's line {@code at}, and returns the future of its reply. */
  TaskFuture<Object> call(int to, Request<?> request, @Nullable Location at) {
    TaskFuture<Object> future = new TaskFuture<>(runtime, true);
    if (to == node.me) {
      loopback.called(node.currentTask, request);
    }
    int call = nextCall++;
    if (node.currentTask != null) {
      node.currentTask.history.recordCall(call);
    }
    openCalls.put(call, new OpenCall(future, to, request));
    node.effects.add(new Effect.SendRequest(call, to, request, at));
    return future;
  }

  /** Forgets all open calls. */
  void cancel() {
    openCalls.clear();
  }

  void replyArrived(Stimulus.ReplyArrived arrived) {
    OpenCall call = closeCall(arrived.call());
    if (hasReleased(call.request)) {
      valueAudit.late(Messages.seq(call.request), node.input);
    }
    node.runCallback(
        call.request, () -> call.future.deliver(decodeReply(arrived.reply(), call.request)));
  }

  void noReply(Stimulus.NoReply noReply) {
    OpenCall call = closeCall(noReply.call());
    String description = Messages.name(call.request) + " to " + node.nodes.names().get(call.to);
    node.runCallback(
        call.request, () -> call.future.fail(new NoReplyException("no reply to " + description)));
  }

  private OpenCall closeCall(int number) {
    OpenCall call = Objects.requireNonNull(openCalls.remove(number), "a call ends once");
    node.watches.touch(Messages.seq(call.request));
    return call;
  }

  private Object decodeReply(Record reply, Request<?> request) {
    Object copy = node.marshal.decode(reply);
    valueAudit.handedIn(copy, Messages.seq(request));
    textAudit.received(copy);
    return copy;
  }

  /** Queues a task that runs the request's handler. */
  void deliver(Stimulus.Deliver delivery) {
    node.watches.touch(Messages.seq(delivery.request()));
    LocalTask task = node.schedule(delivery.request(), () -> handle(delivery));
    task.delivery = delivery.delivery();
    loopback.delivered(task, delivery.request());
  }

  private void handle(Stimulus.Deliver delivery) {
    Object request = node.marshal.decode(delivery.request());
    int input = node.input;
    boolean wasReleased = hasReleased(delivery.request());
    valueAudit.handed(request);
    textAudit.received(request);
    node.guard.takeReturnLine(); // Discards the line of an earlier handler.
    Record reply = studentObjects.get().handle(request);
    if (node.isHalted()) {
      return;
    }
    node.watches.touch(Messages.seq(delivery.request()));
    Location at = AnnouncedLines.decode(node.guard.takeReturnLine());
    if (wasReleased) {
      valueAudit.late(Messages.seq(delivery.request()), input);
    }
    if (reply == null) {
      String text =
          "the handler for " + Messages.name(delivery.request()) + " requests returned null";
      node.effects.misuse(Cause.NULL_REPLY, text, at);
      return;
    }
    try {
      node.effects.add(
          new Effect.SendReply(
              delivery.delivery(), Marshal.encodeReply(reply, delivery.request()), at));
    } catch (Encoder.UnsendableException e) {
      node.effects.unsendable(e, at);
    }
  }

  /** True if the peer has forgotten the message's instance, and released its value. */
  private boolean hasReleased(Request<?> request) {
    return valueAudit.hasLetGo(request, () -> studentObjects.get().peer(), node.watches.min());
  }
}
