package paxoslab.localize;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.service.StalledOperation;
import paxoslab.host.Host;
import paxoslab.host.WaitingTask;
import paxoslab.rules.HostRules;
import paxoslab.rules.RuleEntry;
import paxoslab.sim.World;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;

/** A paused run: its events and violations so far, and its nodes. */
record RunState(
    Header header, List<TraceEvent> events, List<Finding> findings, List<Host> hosts, World world) {
  String name(int node) {
    return header.nodes().get(node).name();
  }

  Optional<StalledOperation> operationOf(int node) {
    return StalledOperation.find(events, node, header, world.now());
  }

  /** The events from one on, without the idle polling that no limit counts. */
  List<TraceEvent> countedEventsFrom(int first) {
    return events.subList(first, events.size()).stream()
        .filter(event -> !world.polling.isExempt(event.id()))
        .toList();
  }

  /** The client whose operation has been pending for the longest time, if that is long; or NONE. */
  int longestWaitingClient() {
    return IntStream.range(world.peers(), world.nodes())
        .mapToObj(this::operationOf)
        .flatMap(Optional::stream)
        .map(StalledOperation::call)
        .filter(call -> VirtualTime.isLongAgo(call.t(), world.now()))
        .min(Comparator.comparingLong(TraceEvent::t))
        .map(TraceEvent::peer)
        .orElse(TraceEvent.NONE);
  }

  /** Creates a violation for a node, at the latest event. */
  Finding finding(RuleEntry rule, String text, int node, @Nullable Location line) {
    return Finding.of(rule, text).at(world.latestEvent(), node).shownBy(List.of(), line);
  }

  /**
   * Detects a Paxos handler that has long been waiting for a future that only its own peer can
   * complete. Otherwise, detects any task that waits although no message or timer is left to wake
   * it.
   */
  Optional<Finding> findStuckTask() {
    if (world.nodes() > world.peers()) {
      return Optional.empty(); // The run has clients, so it is normal for servers to wait.
    }
    Finding firstStuck = null;
    for (int peer = 0; peer < hosts.size(); peer++) {
      for (WaitingTask task : hosts.get(peer).waiting()) {
        if (task.handler()
            && task.plain()
            && VirtualTime.isLongAgo(task.sinceMicros(), world.now())) {
          return Optional.of(describeStuckTask(peer, task));
        } else if (firstStuck == null && world.isIdle()) {
          firstStuck = describeStuckTask(peer, task);
        }
      }
    }
    return Optional.ofNullable(firstStuck);
  }

  private Finding describeStuckTask(int peer, WaitingTask task) {
    String subject = (task.handler() ? "A handler of " : "A task of ") + name(peer);
    String where = task.at() == null ? "" : " at " + task.at();
    String text =
        world.isIdle()
            ? subject + " waits" + where + " for a future that will never complete"
            : subject
                + " has been waiting"
                + where
                + " for "
                + VirtualTime.format(world.now() - task.sinceMicros());
    return finding(
        task.handler() ? HostRules.HANDLER_DEADLOCK : HostRules.STUCK, text + ".", peer, task.at());
  }

  /** Points a busy node's violation to the request that it repeats without a pause, if any. */
  Finding withLoop(Finding finding, BusiestNode busiest) {
    return world
        .loops
        .loopingRequest(busiest.node)
        .filter(_ -> busiest.mostlySends())
        .map(send -> blameRepeatedRequest(finding, send))
        .orElse(finding);
  }

  private Finding blameRepeatedRequest(Finding finding, TraceEvent.Send send) {
    String repeats =
        "repeats the same %s although %s has replied"
            .formatted(Messages.name(send.msg()), name(send.to()));
    return finding
        .saying(finding.text() + "; it " + repeats)
        .headed(name(send.from()) + " " + repeats)
        .at(send.id(), send.from())
        .shownBy(List.of(), send.at());
  }
}
