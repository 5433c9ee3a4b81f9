package paxoslab.diagnose.service;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import paxoslab.check.store.StoreChecks;
import paxoslab.diagnose.Diagnosis;
import paxoslab.diagnose.Reachability;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.VirtualTime;

/**
 * Explains a client operation that doesn't complete, in any service. It reports what happened to
 * the client's requests, and doesn't guess what a server was doing meanwhile.
 */
public final class StalledOperation {
  final List<TraceEvent> events;
  final Header header;
  final Call call;
  final RunIndex run;
  final int client;
  final Reachability network;

  private StalledOperation(List<TraceEvent> events, Call call, Header header) {
    this.events = events;
    this.header = header;
    this.run = new RunIndex(events);
    this.call = call;
    this.client = call.peer();
    this.network = Reachability.after(events, header.peers());
  }

  /**
   * Finds the node at which a client's open operation is stuck; empty if the messages don't show
   * one.
   *
   * @param client the client's node index
   */
  public static Optional<Diagnosis> in(List<TraceEvent> events, int client, Header header) {
    return callOf(events, client)
        .flatMap(call -> new StalledOperation(events, call, header).diagnosis());
  }

  /** Checks the client first, because servers may be right to reject a buggy client. */
  private Optional<Diagnosis> diagnosis() {
    return new ClientRequests(this)
        .diagnosis()
        .or(() -> new ServerReplies(this).diagnosis().map(this::withProposals));
  }

  private Diagnosis withProposals(Diagnosis why) {
    return isOfPartB() ? RepeatedProposals.count(this).map(why::and).orElse(why) : why;
  }

  /** Returns the call of the client's open operation, if it has one. */
  static Optional<Call> callOf(List<TraceEvent> events, int client) {
    return events.stream()
        .filter(e -> e.peer() == client && (e instanceof Call || e instanceof Result))
        .reduce((earlier, later) -> later)
        .filter(Call.class::isInstance)
        .map(Call.class::cast);
  }

  /** Part B's store has no leader, so every server that reaches a majority must serve a client. */
  boolean isOfPartB() {
    return header.lab().isEmpty() && StoreChecks.isFor(header);
  }

  <T extends TraceEvent> Stream<T> sinceTheCall(Class<T> type) {
    return RunIndex.all(events, type).filter(event -> event.id() > call.id());
  }

  /** As {@link Reachability#alone}, within the server's group if it has one. */
  String alone(int server) {
    return header.groups().stream()
        .filter(group -> group.nodes().contains(server))
        .findFirst()
        .map(group -> network.alone(server, group.nodes()))
        .orElseGet(() -> network.alone(server));
  }

  boolean isOld(TraceEvent event) {
    return VirtualTime.isLongAgo(event.t(), now());
  }

  long now() {
    return events.get(events.size() - 1).t();
  }

  String name(int node) {
    return header.nodes().get(node).name();
  }
}
