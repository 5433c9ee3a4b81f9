package paxoslab.check.paxos;

import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import paxoslab.api.SeqArgs;
import paxoslab.rules.Rules;
import paxoslab.trace.TraceEvent.Done;
import paxoslab.trace.TraceEvent.Send;

/**
 * A peer reports in its own name, and only what the application gave to its done (or -1, before the
 * first). An earlier done may be sent again after a later one: a retry need not stop for it.
 */
final class DoneHonest extends Monitor {
  /** By peer, its dones; those below the floor, which every peer has heard of, are left out. */
  private final List<TreeSet<Integer>> dones;

  DoneHonest(Run run) {
    super(Rules.DONE_HONEST, run);
    dones = Stream.generate(TreeSet<Integer>::new).limit(book.nodes()).toList();
  }

  void called(Done done) {
    TreeSet<Integer> own = dones.get(done.peer());
    own.headSet(book.floor()).clear();
    own.add(done.seq());
  }

  void sent(Send send, SeqArgs args) {
    int peer = send.from();
    if (args.sender() != peer) {
      String text =
          "%s sends updateDoneSeqs with sender %d; the sender must be its own index, %d."
              .formatted(name(peer), args.sender(), peer);
      report(0, send, text);
    } else if (args.seq() >= book.floor()
        && args.seq() != -1
        && !dones.get(peer).contains(args.seq())) {
      String called =
          book.done(peer) < 0
              ? "its application has not called done for any instance"
              : book.done(peer) > args.seq()
                  ? "its application's highest call is done(%d)".formatted(book.done(peer))
                  : "its application has called done only up to %d".formatted(book.done(peer));
      String text =
          "%s reports that it is done up to %d, but done(%2$d) was never called on it: %s."
              .formatted(name(peer), args.seq(), called);
      report(0, send, text, book.doneAt(peer));
    }
  }
}
