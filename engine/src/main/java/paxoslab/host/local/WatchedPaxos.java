package paxoslab.host.local;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AcceptReply;
import paxoslab.api.ChooseArgs;
import paxoslab.api.ChooseReply;
import paxoslab.api.Fate;
import paxoslab.api.Paxos;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.SeqArgs;
import paxoslab.api.SeqReply;
import paxoslab.api.Status;
import paxoslab.host.Effect;
import paxoslab.host.NodeLimits;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.wire.Brief;
import paxoslab.wire.Encoder;
import paxoslab.wire.Location;

/** Wraps a server's Paxos peer, so that the server's calls appear in the trace. */
final class WatchedPaxos implements Paxos {
  private final NodeExecutor node;
  private final Paxos peer;

  WatchedPaxos(NodeExecutor node, Paxos peer) {
    this.node = node;
    this.peer = peer;
  }

  @Override
  public void start(int seq, Object value) {
    node.checkRunning();
    Location at = AnnouncedLines.decode(node.guard.takeLine());
    node.watches.watch(seq);
    try {
      Effect.StartCalled start = new Effect.StartCalled(seq, Encoder.proposal(value), at);
      // At the limit on a turn's effects, name this call if it makes up more than half of them.
      long repeats = node.effects.isFull() ? countInTurn(start) : 0;
      if (2 * repeats > NodeLimits.MAX_EFFECTS_PER_TURN) {
        throw node.effects.fault(busyLoopFault(start, repeats));
      }
      node.effects.add(start);
    } catch (Encoder.UnsendableException e) {
      throw node.effects.unsendable(e, node.code.here());
    }
    node.runPeerCall("start", () -> peer.start(seq, value));
  }

  private long countInTurn(Effect start) {
    return node.effects.soFar().stream().filter(start::equals).count();
  }

  private Effect.Fault busyLoopFault(Effect.StartCalled start, long times) {
    int min = min();
    boolean forgotten = start.seq() < min;
    String text =
        String.format(
            Locale.ROOT,
            "the server called start(%d, %s) %,d times while no time passed%s",
            start.seq(),
            Brief.of(start.value()),
            times,
            forgotten ? "; its peer has forgotten that instance, because min() is " + min : "");
    Cause cause = forgotten ? Cause.SERVER_FORGOT : null;
    return new Effect.Fault(HostRules.BUSY_LOOP, text, start.at(), List.of(), cause);
  }

  @Override
  public Status status(int seq) {
    node.checkRunning();
    node.watches.touch(seq);
    Status status = query(() -> peer.status(seq));
    if (node.probes.follows(seq)) {
      Fate fate = Objects.requireNonNull(status.fate(), "the fate that status returns");
      node.effects.add(new Effect.StatusCalled(seq, fate, node.code.here()));
    }
    return status;
  }

  @Override
  public void done(int seq) {
    node.checkRunning();
    node.effects.add(new Effect.DoneCalled(seq, AnnouncedLines.decode(node.guard.takeLine())));
    node.runPeerCall("done", () -> peer.done(seq));
  }

  @Override
  public int max() {
    return query(peer::max);
  }

  @Override
  public int min() {
    return query(peer::min);
  }

  @Override
  public void kill() {
    throw forbiddenCall("kill");
  }

  @Override
  public PrepareReply prepare(PrepareArgs args) {
    throw forbiddenCall("prepare");
  }

  @Override
  public AcceptReply accept(AcceptArgs args) {
    throw forbiddenCall("accept");
  }

  @Override
  public ChooseReply choose(ChooseArgs args) {
    throw forbiddenCall("choose");
  }

  @Override
  public SeqReply updateDoneSeqs(SeqArgs args) {
    throw forbiddenCall("updateDoneSeqs");
  }

  /**
   * Calls a read-only method of the peer. Its output is dropped, and {@link Probes} skip its
   * conditions.
   */
  private <T> T query(Supplier<T> method) {
    node.guard.count(false);
    node.output.polled = true;
    try {
      return method.get();
    } finally {
      node.output.polled = false;
      node.guard.count(true);
    }
  }

  private Error forbiddenCall(String method) {
    String text =
        "a server calls its peer's %s; it may call start, status, done, max and min; the other"
            + " methods are message handlers";
    return node.effects.fault(HostRules.REFUSED, text.formatted(method), node.code.here());
  }
}
