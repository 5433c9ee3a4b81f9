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
import paxoslab.trace.TraceEvent.Deaf;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.Done;
import paxoslab.trace.TraceEvent.Drop;
import paxoslab.trace.TraceEvent.Duplicate;
import paxoslab.trace.TraceEvent.Heal;
import paxoslab.trace.TraceEvent.Invoke;
import paxoslab.trace.TraceEvent.Kill;
import paxoslab.trace.TraceEvent.Log;
import paxoslab.trace.TraceEvent.MaxIs;
import paxoslab.trace.TraceEvent.MinIs;
import paxoslab.trace.TraceEvent.Note;
import paxoslab.trace.TraceEvent.Partition;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Restart;
import paxoslab.trace.TraceEvent.Return;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.trace.TraceEvent.StatusIs;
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

  /** Returns the event with local indices, or null if the group's checks don't need it. */
  private @Nullable TraceEvent toLocalNumbering(TraceEvent event) {
    if (!concernsGroup(event)) {
      return null;
    }
    int id = event.id();
    long t = event.t();
    int peer = event.peer() == TraceEvent.NONE ? TraceEvent.NONE : localIndex(event.peer());
    return switch (event) {
      case Send e -> new Send(id, t, e.rpc(), peer, localIndex(e.to()), e.msg(), e.cause(), e.at());
      case Reply e ->
          new Reply(id, t, e.rpc(), peer, localIndex(e.to()), e.msg(), e.cause(), e.at());
      case Deliver e -> new Deliver(id, t, e.rpc(), localIndex(e.from()), peer, e.send());
      case DeliverReply e -> new DeliverReply(id, t, e.rpc(), localIndex(e.from()), peer, e.send());
      case Start e -> new Start(id, t, peer, e.seq(), e.value(), e.cause(), e.at());
      case Done e -> new Done(id, t, peer, e.seq(), e.cause(), e.at());
      case StatusIs e -> new StatusIs(id, t, peer, e.seq(), e.fate(), e.value(), e.cause(), e.at());
      case MinIs e -> new MinIs(id, t, peer, e.number(), e.cause(), e.at());
      case MaxIs e -> new MaxIs(id, t, peer, e.number(), e.cause(), e.at());
      case Timeout e -> new Timeout(id, t, e.rpc(), peer, e.send());
      case Timer e -> new Timer(id, t, peer, e.cause());
      case Kill _ -> new Kill(id, t, peer);
      case Restart e -> new Restart(id, t, peer, e.memory());
      case Disk e -> new Disk(id, t, peer, e.op(), e.name(), e.value(), e.cause(), e.at());
      case Drop _, Duplicate _, Partition _, Heal _ -> event;
      case Note _ -> peer == TraceEvent.NONE ? event : null;
      // A group has no clients, and neither deafness nor output can violate a rule.
      case Invoke _, Return _, Deaf _, Log _ -> null;
    };
  }

  private boolean concernsGroup(TraceEvent event) {
    return switch (event) {
      case Send e -> isMember(e.from()) || isMember(e.to());
      case Reply e -> isMember(e.from()) || isMember(e.to());
      case Deliver e -> isMember(e.from()) || isMember(e.to());
      case DeliverReply e -> isMember(e.from()) || isMember(e.to());
      default -> event.peer() == TraceEvent.NONE || isMember(event.peer());
    };
  }
}
