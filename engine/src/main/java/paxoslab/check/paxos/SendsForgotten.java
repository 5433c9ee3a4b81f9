package paxoslab.check.paxos;

import paxoslab.rules.Rules;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Messages;

/** A peer sends no accept and no choose for an instance below its own min(). */
final class SendsForgotten extends Monitor {
  SendsForgotten(Run run) {
    super(Rules.SENDS_FORGOTTEN, run);
  }

  void sent(Send send, String what) {
    int seq = Messages.seq(send.msg());
    int min = book.min(send.from());
    if (seq < min) {
      String text =
          "%s sends %s for instance %d, which is below its min() of %d."
              .formatted(name(send.from()), what, seq, min);
      report(
          seq,
          send,
          text,
          new Step(
              book.minAt(send.from()),
              name(send.from()) + " forgets instance " + seq,
              "min() rose to " + min),
          new Step(send.id(), name(send.from()) + " still sends " + what, "still sends " + what));
    }
  }
}
