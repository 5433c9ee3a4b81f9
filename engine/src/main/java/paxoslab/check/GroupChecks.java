package paxoslab.check;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.check.ballots.BallotBook;
import paxoslab.check.paxos.PaxosChecks;
import paxoslab.check.restart.CrashExplainer;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.Kill;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Restart;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Timeout;
import paxoslab.trace.TraceEvent.Timer;

/**
 * Checks the invariants of Paxos for one of a run's groups. The checks see the group's peers as the
 * only peers, and all other nodes as non-voters.
 */
final class GroupChecks {
  /**
   * The role of a node outside the group: neither a peer, nor a client whose results are checked.
   */
  private static final String OUTSIDER = "outsider";

  private final int size;
  private final BallotBook book;
  private final PaxosChecks checks;

  /** All nodes in the order in which these checks count them: first those of the group. */
  private final List<Integer> order;

  /** By node: its index in that order. */
  private final int[] places;

  GroupChecks(Header run, Header.Group group, Consumer<Finding> findings) {
    this.size = group.nodes().size();
    this.places = new int[run.nodes().size()];
    Set<Integer> all = new LinkedHashSet<>(group.nodes());
    IntStream.range(0, places.length).forEach(all::add);
    this.order = List.copyOf(all);
    List<Header.Node> nodes = new ArrayList<>();
    for (int node : order) {
      Header.Node here = run.nodes().get(node);
      places[node] = nodes.size();
      nodes.add(nodes.size() < size ? here : new Header.Node(here.name(), OUTSIDER));
    }
    Header header =
        new Header(
            run.scenario(),
            run.title(),
            run.seed(),
            Map.of(),
            nodes,
            run.solution(),
            run.solutionSha256(),
            run.rpcTimeoutMicros());
    this.book = new BallotBook(header);
    CrashExplainer lives = new CrashExplainer(header, book.events, book.run);
    this.checks = new PaxosChecks(book, found -> findings.accept(inRun(lives.explained(found))));
  }

  void on(TraceEvent event) {
    TraceEvent seen = inGroup(event);
    if (seen != null) {
      book.see(seen);
      checks.on(seen);
    }
  }

  void settled() {
    checks.settled();
  }

  void end() {
    checks.end();
  }

  private Finding inRun(Finding finding) {
    return finding.peer() < 0 ? finding : finding.at(finding.at(), order.get(finding.peer()));
  }

  private int place(int node) {
    return places[node];
  }

  private boolean isInside(int node) {
    return places[node] < size;
  }

  private boolean concerns(int from, int to) {
    return isInside(from) || isInside(to);
  }

  /** The event with the group's own numbers; null if it happens elsewhere. */
  private @Nullable TraceEvent inGroup(TraceEvent event) {
    if (event instanceof Send e && concerns(e.from(), e.to())) {
      return new Send(
          e.id(), e.t(), e.rpc(), place(e.from()), place(e.to()), e.msg(), e.cause(), e.at());
    } else if (event instanceof Reply e && concerns(e.from(), e.to())) {
      return new Reply(
          e.id(), e.t(), e.rpc(), place(e.from()), place(e.to()), e.msg(), e.cause(), e.at());
    } else if (event instanceof Deliver e && concerns(e.from(), e.to())) {
      return new Deliver(e.id(), e.t(), e.rpc(), place(e.from()), place(e.to()), e.send());
    } else if (event instanceof DeliverReply e && concerns(e.from(), e.to())) {
      return new DeliverReply(e.id(), e.t(), e.rpc(), place(e.from()), place(e.to()), e.send());
    } else if (event.peer() == TraceEvent.NONE) {
      return event;
    }
    return isInside(event.peer()) ? ofPeer(event, place(event.peer())) : null;
  }

  private static @Nullable TraceEvent ofPeer(TraceEvent event, int peer) {
    if (event instanceof Call e) {
      return new Call(e.id(), e.t(), peer, e.op(), e.seq(), e.value(), e.key(), e.cause(), e.at());
    } else if (event instanceof Result e) {
      return new Result(
          e.id(), e.t(), peer, e.op(), e.seq(), e.fate(), e.value(), e.number(), e.cause(), e.at());
    } else if (event instanceof Timeout e) {
      return new Timeout(e.id(), e.t(), e.rpc(), peer, e.send());
    } else if (event instanceof Timer e) {
      return new Timer(e.id(), e.t(), peer, e.cause());
    } else if (event instanceof Kill e) {
      return new Kill(e.id(), e.t(), peer);
    } else if (event instanceof Restart e) {
      return new Restart(e.id(), e.t(), peer, e.memory());
    } else if (event instanceof Disk e) {
      return new Disk(e.id(), e.t(), peer, e.op(), e.name(), e.value(), e.cause(), e.at());
    }
    return null; // A peer's log output can't violate a rule.
  }
}
