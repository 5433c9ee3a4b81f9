package paxoslab.host.local;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.Disk;
import paxoslab.api.Env;
import paxoslab.api.PrepareArgs;
import paxoslab.api.Request;
import paxoslab.api.RpcFuture;
import paxoslab.guard.GuardRuntime;
import paxoslab.guard.TaskFuture;
import paxoslab.host.NodeLimits;
import paxoslab.host.node.MachineHistory;
import paxoslab.host.node.NodeEnv;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.wire.Encoder;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;

/** The lab's implementation of a peer's {@link Env}. */
final class PeerEnv implements NodeEnv {
  private final NodeExecutor node;
  private final HostRuntime runtime;
  private final Messenger messenger;
  private final Random random;
  private final PeerDisk disk;

  PeerEnv(
      NodeExecutor node, HostRuntime runtime, Messenger messenger, Random random, PeerDisk disk) {
    this.node = node;
    this.runtime = runtime;
    this.messenger = messenger;
    this.random = random;
    this.disk = disk;
  }

  @Override
  public PeerEnv withFolder(String name) {
    return new PeerEnv(node, runtime, messenger, random, disk.folder(name));
  }

  @Override
  public <T> T runDeterministic(String what, Supplier<T> method) {
    return node.runDeterministic(what, method);
  }

  @Override
  public <T> T runMuted(String what, Supplier<T> method) {
    node.checkRunning();
    // Each call gets the fuel of a turn, as it had on the server itself.
    node.guard.refuel(node.stage.memoryExcess() != null ? 0 : NodeLimits.MAX_STEPS_PER_TURN);
    node.muted = true;
    try {
      return node.runDeterministic(what, method);
    } finally {
      node.muted = false;
    }
  }

  @Override
  @SuppressWarnings("unchecked")
  public <R> RpcFuture<R> unansweredCall() {
    return (RpcFuture<R>) new TaskFuture<>(runtime, true);
  }

  @Override
  public MachineHistory history() {
    return node.history;
  }

  @Override
  public long encodedSize(Object value) {
    try {
      return Encoder.encode(value).letters();
    } catch (Encoder.UnsendableException e) {
      throw node.effects.unsendable(e, node.code.here());
    }
  }

  private void refuseAlone(String wanted) {
    if (node.deterministicMethod != null) {
      throw new IllegalStateException(
          ("%s uses %s, so it would behave differently on each server; put the data that it"
                  + " needs in the command")
              .formatted(node.deterministicMethod, wanted));
    }
  }

  @Override
  public <R> RpcFuture<R> call(String peer, Request<R> request) {
    node.checkRunning();
    refuseAlone("env.call");
    Location at = node.lineOrSearchStack(AnnouncedLines.decode(node.guard.takeLineOf(request)));
    runtime.checkMaySend(at);
    List<String> peers = node.nodes.names();
    int to = peer == null ? -1 : peers.indexOf(peer);
    if (to < 0) {
      String text = "there is no peer \"" + peer + "\"; the peers are " + peers;
      throw node.effects.misuse(Cause.UNKNOWN_ADDRESS, text, at);
    } else if (request == null) {
      throw node.effects.fault(HostRules.UNSENDABLE_VALUE, "the request of a call is null", at);
    }
    requireSensible(to, request, at);
    try {
      @SuppressWarnings("unchecked")
      RpcFuture<R> future = (RpcFuture<R>) messenger.call(to, Marshal.encode(request), at);
      return future;
    } catch (Encoder.NullValueException e) {
      throw Messages.isOfStore(request)
          ? node.effects.unsendable(e, at)
          : withoutValue(request, at);
    } catch (Encoder.UnsendableException e) {
      throw node.effects.unsendable(e, at);
    }
  }

  private void requireSensible(int to, Request<?> request, @Nullable Location at) {
    boolean isVote = request instanceof PrepareArgs || request instanceof AcceptArgs;
    if (isVote && Messages.ballot(request) < 0) {
      // A sum that overflows is far below 0; one from "no ballot yet" is just below.
      String why = Messages.ballot(request) < -1_000 ? "did it overflow?" : "ballots begin at 0";
      String text = "ballot %d of %s is below 0: " + why;
      throw node.effects.misuse(
          Cause.NEGATIVE_BALLOT,
          text.formatted(Messages.ballot(request), Messages.name(request)),
          at);
    } else if (node.nodes.isClient(node.me) && !Messages.isOfStore(request)) {
      String text =
          "a client sends " + Messages.name(request) + "; it may send gets, puts and appends";
      throw node.effects.fault(HostRules.REFUSED, text, at);
    } else if (to == node.me && LoopbackCalls.waitsForItself(node.currentTask, request)) {
      String text =
          "the handler for %s requests calls itself with the same request and so waits for itself";
      throw node.effects.fault(
          HostRules.HANDLER_DEADLOCK, text.formatted(Messages.name(request)), at);
    } else if (to == node.me && LoopbackCalls.hasNoEnd(node.currentTask)) {
      String text = "handlers of this peer call each other, each waiting for the next";
      throw node.effects.fault(HostRules.HANDLER_DEADLOCK, text, at);
    }
  }

  /** The value of a forgotten instance is missing for another reason than any other. */
  private Error withoutValue(Request<?> request, @Nullable Location at) {
    int seq = Messages.seq(request);
    int min = node.watches.min();
    String text =
        "%s for instance %d has no value: null can't be accepted or chosen"
            .formatted(Messages.name(request), seq);
    return seq < min
        ? node.effects.unsendable(
            Cause.FORGOTTEN_VALUE,
            text + "; its peer has forgotten that instance: min() is " + min,
            at)
        : node.effects.unsendable(Cause.NULL_VALUE, text, at);
  }

  @Override
  public <T> T await(CompletionStage<T> stage) {
    node.checkRunning();
    CompletableFuture<T> future = stage.toCompletableFuture();
    runtime.await(future);
    return future.join();
  }

  @Override
  public void spawn(Runnable task) {
    node.checkRunning();
    Objects.requireNonNull(task, "the task to spawn");
    // Other code announces no lines, so the guard would still have that of an earlier call.
    runtime.spawn(
        task,
        node.code.isStudents(task.getClass().getName())
            ? AnnouncedLines.decode(node.guard.peekLine())
            : null);
  }

  @Override
  public void sleep(Duration d) {
    node.checkRunning();
    if (d.isNegative()) {
      throw new IllegalArgumentException("a sleep of " + d + " is negative");
    }
    sleep(d, line());
  }

  @Override
  public void sleep(Duration d, @Nullable Location at) {
    long nanos = TimeUnit.NANOSECONDS.convert(d);
    runtime.sleep(GuardRuntime.micros(nanos, TimeUnit.NANOSECONDS), at);
  }

  @Override
  public @Nullable Location line() {
    return node.callingLine();
  }

  @Override
  public Duration now() {
    node.checkRunning();
    refuseAlone("env.now");
    return Duration.ofNanos(Math.multiplyExact(node.now, 1_000L));
  }

  @Override
  public Random random() {
    node.checkRunning();
    refuseAlone("env.random");
    return random;
  }

  @Override
  public Disk disk() {
    node.checkRunning();
    refuseAlone("env.disk");
    node.guard.takeLine();
    return disk;
  }

  @Override
  public void log(String format, Object... args) {
    node.checkRunning();
    // Take the line first, because an argument's toString may call the Env too.
    Location line = AnnouncedLines.decode(node.guard.takeLine());
    String text = LogFormat.format(String.valueOf(format), args);
    if (!node.output.discardIfPolled()) {
      node.output.log(text, node.lineOrSearchStack(line));
    }
  }

  @Override
  public void claim(String what, Object value) {
    node.checkRunning();
    node.output.claim(String.valueOf(what), value, node.callingLine());
  }
}
