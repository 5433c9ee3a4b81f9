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
 * Checks the invariants of Paxos for one replica group, in a run that has other nodes too. {@link
 * PaxosChecks} expects the peers to be nodes 0 to n - 1. So this class renumbers the nodes of each
 * event with <em>local</em> indices, in which the group's members come first, and translates
 * violations back.
 */
final class GroupChecks {
  /**
   * The role of a node outside the group: neither a peer, nor a client whose results are checked.
   */
  private static final String OUTSIDER = "outsider";

  private final int size;
  private final BallotBook book;
  private final PaxosChecks checks;

  private final List<Integer> runIndexByLocal;
  private final int[] localIndexByRun;

  GroupChecks(Header runHeader, Header.Group group, Consumer<Finding> findings) {
    this.size = group.nodes().size();
    this.localIndexByRun = new int[runHeader.nodes().size()];
    Set<Integer> membersFirst = new LinkedHashSet<>(group.nodes());
    IntStream.range(0, localIndexByRun.length).forEach(membersFirst::add);
    this.runIndexByLocal = List.copyOf(membersFirst);
    List<Header.Node> nodes = new ArrayList<>();
    for (int node : runIndexByLocal) {
      Header.Node runNode = runHeader.nodes().get(node);
      localIndexByRun[node] = nodes.size();
      nodes.add(nodes.size() < size ? runNode : new Header.Node(runNode.name(), OUTSIDER));
    }
    Header header =
        new Header(
            runHeader.scenario(),
            runHeader.title(),
            runHeader.seed(),
            Map.of(),
            nodes,
            runHeader.solution(),
            runHeader.solutionSha256(),
            runHeader.rpcTimeoutMicros());
    this.book = new BallotBook(header);
    CrashExplainer crashExplainer = new CrashExplainer(header, book.events, book.run);
    this.checks =
        new PaxosChecks(
            book, finding -> findings.accept(toRunNumbering(crashExplainer.addCause(finding))));
  }

  void on(TraceEvent event) {
    TraceEvent localEvent = toLocalNumbering(event);
    if (localEvent != null) {
      book.see(localEvent);
      checks.on(localEvent);
    }
  }

  void settled() {
    checks.settled();
  }

  void end() {
    checks.end();
  }

  private Finding toRunNumbering(Finding finding) {
    return finding.peer() < 0
        ? finding
        : finding.at(finding.at(), runIndexByLocal.get(finding.peer()));
  }

  private int localIndex(int node) {
    return localIndexByRun[node];
  }

  private boolean isMember(int node) {
    return localIndexByRun[node] < size;
  }

  private boolean involvesMember(int from, int to) {
    return isMember(from) || isMember(to);
  }

  /** Returns the event with local indices, or null if the group's checks don't need it. */
  private @Nullable TraceEvent toLocalNumbering(TraceEvent event) {
    if (event instanceof Send e && involvesMember(e.from(), e.to())) {
      return new Send(
          e.id(),
          e.t(),
          e.rpc(),
          localIndex(e.from()),
          localIndex(e.to()),
          e.msg(),
          e.cause(),
          e.at());
    } else if (event instanceof Reply e && involvesMember(e.from(), e.to())) {
      return new Reply(
          e.id(),
          e.t(),
          e.rpc(),
          localIndex(e.from()),
          localIndex(e.to()),
          e.msg(),
          e.cause(),
          e.at());
    } else if (event instanceof Deliver e && involvesMember(e.from(), e.to())) {
      return new Deliver(
          e.id(), e.t(), e.rpc(), localIndex(e.from()), localIndex(e.to()), e.send());
    } else if (event instanceof DeliverReply e && involvesMember(e.from(), e.to())) {
      return new DeliverReply(
          e.id(), e.t(), e.rpc(), localIndex(e.from()), localIndex(e.to()), e.send());
    } else if (event.peer() == TraceEvent.NONE) {
      return event;
    }
    return isMember(event.peer()) ? withPeer(event, localIndex(event.peer())) : null;
  }

  private static @Nullable TraceEvent withPeer(TraceEvent event, int peer) {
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
