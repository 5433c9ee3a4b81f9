package paxoslab.check.paxos;

import paxoslab.rules.Rules;
import paxoslab.trace.TraceEvent.MinIs;

/** min() is at most 1 + the lowest done over all peers, and never below 0. */
final class MinBound extends Monitor {
  MinBound(Run run) {
    super(Rules.MIN_BOUND, run);
  }

  void answered(MinIs min) {
    int slowest = book.slowest();
    int done = book.done(slowest);
    if (min.number() < 0) {
      report(0, min, text(min, "min() starts at 0"));
    } else if (min.number() > 1L + done) {
      String called =
          done < 0
              ? "has not called done for any instance"
              : "has called done only up to %d".formatted(done);
      String why = "the application at %s %s".formatted(name(slowest), called);
      report(0, min, text(min, why), book.doneAt(slowest));
    }
  }

  private String text(MinIs min, String why) {
    return "%s returns min() = %d, but %s.".formatted(name(min.peer()), min.number(), why);
  }
}
