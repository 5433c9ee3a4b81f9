package paxoslab.junit;

import paxoslab.api.Request;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;
import paxoslab.host.local.UnitTestHost;

/**
 * A call that the tested code has made through its {@link TestEnv}. It is open until the test
 * replies, it times out, or the node crashes.
 *
 * @param <Q> the type of the request
 * @param <R> the type of the reply
 */
public final class RecordedCall<Q extends Request<R>, R> {
  private final UnitTestNode node;
  private final Effect.SendRequest sent;
  private final Q request;
  private final UnitTestNode.Due timeout;

  RecordedCall(UnitTestNode node, Effect.SendRequest sent, Q request, UnitTestNode.Due timeout) {
    this.node = node;
    this.sent = sent;
    this.request = request;
    this.timeout = timeout;
  }

  /** The receiver's address. */
  public String to() {
    return node.peers.get(sent.to());
  }

  /** A copy of the request, as its receiver would get it. */
  public Q request() {
    return request;
  }

  /** True while the caller can still get a reply. */
  public boolean isOpen() {
    return node.isPending(timeout);
  }

  /**
   * Delivers a copy of this reply, and runs the tasks until all of them wait. No time passes.
   *
   * @throws IllegalStateException if the call isn't open
   */
  public void reply(R reply) {
    if (!(reply instanceof Record message)) {
      throw new IllegalArgumentException(
          "the reply " + reply + " is no record; for no reply, use timeOut()");
    }
    end(UnitTestHost.replyTo(sent, message));
  }

  /**
   * Ends only this call without a reply, and runs the tasks until all of them wait. No time passes.
   *
   * @throws IllegalStateException if the call isn't open
   */
  public void timeOut() {
    end(new Stimulus.NoReply(sent.call()));
  }

  private void end(Stimulus stimulus) {
    node.runReadyTasks();
    if (!isOpen()) {
      throw new IllegalStateException(
          this + " has already ended, with a reply, a timeout or a crash");
    }
    node.endCall(timeout, stimulus);
  }

  @Override
  public String toString() {
    return request + " to " + to();
  }
}
