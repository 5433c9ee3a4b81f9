package paxoslab.junit;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;
import paxoslab.rules.LabRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Severity;
import paxoslab.scenario.ScriptPlayer;
import paxoslab.scenario.Supervisor;
import paxoslab.sim.World;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.Messages;

/**
 * Checks how many messages a {@link Service}'s servers send, and whether they release old values.
 * Each check has a variant that fails the test and one that only warns.
 */
final class ResourceChecks {
  private static final RuleEntry MANY_MESSAGES =
      warning(LabRules.MESSAGE_BUDGET, "Servers should send no more requests than they need.");

  private static final RuleEntry MEMORY_KEPT =
      warning(
          LabRules.MEMORY_RELEASED,
          "A server should release values that it no longer needs, or its memory grows forever.");

  private final World world;
  private final Supervisor supervisor;
  private final ScriptPlayer player;
  private boolean isTrackingValues;

  ResourceChecks(World world, Supervisor supervisor, ScriptPlayer player) {
    this.world = world;
    this.supervisor = supervisor;
    this.player = player;
  }

  private static RuleEntry warning(RuleEntry rule, String sentence) {
    return new RuleEntry(
        rule.id(), rule.title(), Severity.ADVICE, sentence, rule.source(), "", rule.question());
  }

  /** The requests and replies so far from one node to another. */
  Stream<Object> networkMessages() {
    List<TraceEvent> events = supervisor.events();
    return Stream.concat(
        RunIndex.eventsOfType(events, Send.class)
            .filter(send -> send.from() != send.to())
            .map(Send::msg),
        RunIndex.eventsOfType(events, Reply.class)
            .filter(reply -> reply.from() != reply.to())
            .map(Reply::msg));
  }

  void expectCalls(long since, long atMost) {
    excessCalls(since, atMost).ifPresent(supervisor::fail);
  }

  void warnOfCalls(long since, long atMost) {
    excessCalls(since, atMost).ifPresent(finding -> warn(finding, MANY_MESSAGES));
  }

  void trackValues(List<String> values) {
    if (values.isEmpty() || values.contains("")) {
      throw new IllegalArgumentException("followValues needs strings that aren't empty: " + values);
    }
    isTrackingValues = true;
    player.runUnconditionally(() -> world.tellAll(new Stimulus.FollowTexts(values)));
  }

  void expectReleased() {
    findRetainedValue(new Stimulus.AuditTexts(/* inTasks= */ true)).ifPresent(supervisor::fail);
  }

  void warnUnlessReleased() {
    findRetainedValue(new Stimulus.AuditTexts(/* inTasks= */ false))
        .ifPresent(finding -> warn(finding, MEMORY_KEPT));
  }

  private void warn(Finding finding, RuleEntry warning) {
    supervisor.findings().add(finding.asAdvice().by(warning));
  }

  /** Returns a violation if the count of remote calls has grown from {@code since} by too much. */
  private Optional<Finding> excessCalls(long since, long atMost) {
    long used = world.remoteCalls() - since;
    if (used <= atMost || player.isPartial()) {
      return Optional.empty();
    }
    List<Send> serverRequests =
        supervisor.events().stream()
            .filter(Send.class::isInstance)
            .map(Send.class::cast)
            .filter(send -> send.from() != send.to() && send.from() < world.peers())
            .toList();
    // In a busy loop the simulator skips calls, and estimates their number.
    boolean exact = world.loops.skippedEvents() == 0;
    List<Send> sent =
        serverRequests.subList(
            (int) Math.max(0, serverRequests.size() - used), serverRequests.size());
    Map<String, List<Send>> byType =
        sent.stream()
            .collect(
                Collectors.groupingBy(
                    send -> Messages.name(send.msg()), TreeMap::new, Collectors.toList()));
    List<Send> commonest = List.of();
    for (List<Send> ofType : byType.values()) {
      if (ofType.size() > commonest.size()) {
        commonest = ofType;
      }
    }
    Send last = commonest.get(commonest.size() - 1);
    String text =
        String.format(
            Locale.ROOT,
            "Servers sent each other %s%,d requests%s; the limit is %,d. %s %s.",
            exact ? "" : "about ",
            used,
            exact ? " in " + VirtualTime.format(world.now() - sent.get(0).t()) : "",
            atMost,
            byType.size() == 1 ? "All are" : "The most frequent type is",
            Messages.name(last.msg()));
    return Optional.of(
        supervisor
            .finding(LabRules.MESSAGE_BUDGET.id(), text)
            .at(last.id(), last.from())
            .shownBy(List.of(last.id()), RunIndex.mostCommonLine(commonest)));
  }

  private Optional<Finding> findRetainedValue(Stimulus.AuditTexts audit) {
    if (!isTrackingValues) {
      throw new IllegalStateException("call followValues before you check that they are released");
    } else if (player.isPartial()) {
      return Optional.empty(); // Without some of the steps, a server may still need the values.
    }
    player.runUnconditionally(() -> world.tellAll(audit));
    SortedMap<Integer, Effect.Holds> retainedByServer = world.knowledge().takeHeld();
    return retainedByServer.entrySet().stream()
        .findFirst()
        .map(entry -> retentionViolation(entry.getKey(), entry.getValue()));
  }

  private Finding retentionViolation(int server, Effect.Holds retained) {
    String text = supervisor.name(server) + " still holds " + retained.what();
    return supervisor
        .finding(LabRules.MEMORY_RELEASED.id(), text, server)
        .shownBy(List.of(), retained.at());
  }
}
