package paxoslab.diagnose.service;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import paxoslab.diagnose.CallOutcome;
import paxoslab.diagnose.StalledTask;
import paxoslab.diagnose.StalledTaskRanker;
import paxoslab.diagnose.TraceIndex;
import paxoslab.host.TaskSnapshot;
import paxoslab.topology.ActiveFaults;
import paxoslab.topology.InjectedFault;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Messages;

/** The links and tasks of a run's nodes at the moment when the test stopped waiting. */
public final class StalledNodes {
  final Header header;
  final TraceIndex index;
  final ActiveFaults faults;
  private final IntPredicate isScripted;
  private final IntFunction<List<TaskSnapshot>> snapshots;

  /** A cache, because the snapshots may come from another process. */
  private final Map<Integer, List<TaskSnapshot>> tasksByNode = new HashMap<>();

  public StalledNodes(
      Header header,
      List<TraceEvent> events,
      IntPredicate isScripted,
      IntFunction<List<TaskSnapshot>> snapshots) {
    this.header = header;
    this.isScripted = isScripted;
    this.snapshots = snapshots;
    index = new TraceIndex(new Trace(header, List.of(), events, List.of()));
    faults = index.faults().atEnd();
  }

  String name(int node) {
    return index.name(node);
  }

  /** True for the key-value store of the built-in Paxos lab, whose traces have no lab name. */
  boolean isPaxosStore() {
    return header.lab().isEmpty();
  }

  boolean runsStudentsCode(int node) {
    return !faults.isDown(node) && !isScripted.test(node);
  }

  boolean reaches(int caller, int server) {
    return faults.canCall(caller, server);
  }

  List<Integer> groupOf(int server) {
    return header.groups().stream()
        .map(Header.Group::nodes)
        .filter(nodes -> nodes.contains(server))
        .findFirst()
        .orElse(IntStream.range(0, header.peers()).boxed().toList());
  }

  /** The network's fault that cuts a server off from a majority of its group, if one does. */
  Optional<InjectedFault> isolationOf(int server) {
    List<Integer> group = groupOf(server);
    return faults.reachesMajority(server, group)
        ? Optional.empty()
        : group.stream()
            .flatMap(member -> faults.obstacleToCall(server, member).stream())
            .filter(InjectedFault.OfNetwork.class::isInstance)
            .findFirst();
  }

  /** True unless the network isolates the server. Some protocols outlive a crashed majority. */
  boolean hasMajority(int server) {
    return isolationOf(server).isEmpty();
  }

  Optional<Deliver> arrival(CallOutcome call) {
    return index.eventsOfRequest(call.request(), Deliver.class).findFirst();
  }

  /** A node's tasks that wait, or last waited, in the student's code. */
  List<TaskSnapshot> tasks(int node) {
    if (!runsStudentsCode(node)) {
      return List.of();
    }
    return tasksByNode.computeIfAbsent(
        node, _ -> snapshots.apply(node).stream().filter(task -> !task.stack().isEmpty()).toList());
  }

  /** The task that handles a request. An ended one is known only if it was the last at its line. */
  Optional<TaskSnapshot> handlerOf(CallOutcome call) {
    Deliver arrival = arrival(call).orElse(null);
    String type = Messages.name(call.request().msg());
    return tasks(call.request().to()).stream()
        .filter(
            task -> arrival != null && task.began() == arrival.t() && type.equals(task.handles()))
        .findFirst();
  }

  /** Some tasks of a node with their latest calls. Those that made a selected call come first. */
  List<StalledTask> withCalls(int node, List<TaskSnapshot> tasks, Predicate<Send> selected) {
    return new StalledTaskRanker(node, index, selected, Long.MAX_VALUE).rank(tasks);
  }
}
