package paxoslab.localize;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.StuckTasks;
import paxoslab.host.Host;
import paxoslab.host.WaitingTask;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.sim.World;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Messages;

/** A paused run: its events and violations so far, and its nodes. */
record RunState(
    Header header, List<TraceEvent> events, List<Finding> findings, List<Host> hosts, World world) {
  String name(int node) {
    return header.nodes().get(node).name();
  }

  /** Creates a violation for a node, at the latest event. */
  Finding finding(RuleEntry rule, String text, int node, @Nullable String line) {
    return Finding.of(rule, text).at(world.latestEvent(), node).shownBy(List.of(), line);
  }

  StuckTasks tasks() {
    boolean hasClients = world.nodes() > world.peers();
    return new StuckTasks(
        hasClients ? List.of() : hosts.stream().map(Host::waiting).toList(),
        world.isIdle(),
        world.now());
  }

  /** Detects a task that waits for something that its own peer will never complete. */
  Optional<Finding> stuck() {
    return tasks()
        .certain()
        .map(
            stuck ->
                finding(
                    Rules.find(stuck.rule()).orElseThrow(),
                    stuck.text(),
                    stuck.peer(),
                    stuck.where()));
  }

  /** A line at which a node waits, or null. */
  @Nullable String waitsAt(int peer) {
    return hosts.get(peer).waiting().stream()
        .map(WaitingTask::at)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  /** Points a busy node's violation to the request that it repeats without a pause, if any. */
  Finding withLoop(Finding finding, BusiestNode busiest) {
    return world
        .loops
        .running(busiest.node)
        .filter(send -> busiest.sends())
        .map(send -> repeating(finding, send))
        .orElse(finding);
  }

  private Finding repeating(Finding finding, TraceEvent.Send send) {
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
