package paxoslab.junit;

import static java.util.concurrent.TimeUnit.MICROSECONDS;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.diagnose.resources.Spending;
import paxoslab.diagnose.resources.TaskLeak;
import paxoslab.diagnose.resources.ValueLeak;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;
import paxoslab.host.WaitingTask;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.rules.LabRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.RuleWordings;
import paxoslab.rules.Rules;
import paxoslab.scenario.ScriptPlayer;
import paxoslab.scenario.Supervisor;
import paxoslab.sim.World;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;

/** Checks the calls, tasks and memory that the nodes of any lab use, and explains an excess. */
final class ResourceChecks {

  private final World world;
  private final Supervisor supervisor;
  private final ScriptPlayer player;
  private boolean isTrackingValues;

  /**
   * The nodes' tasks when the test last got each count, to tell leaked tasks from permanent ones.
   */
  private final Map<Integer, List<List<WaitingTask>>> tasksByCount = new HashMap<>();

  ResourceChecks(World world, Supervisor supervisor, ScriptPlayer player) {
    this.world = world;
    this.supervisor = supervisor;
    this.player = player;
  }

  /** The requests and replies so far from one node to another. */
  Stream<TraceEvent> networkMessages() {
    return supervisor.events().stream()
        .filter(event ->
            (event instanceof Send send && send.from() != send.to())
                || (event instanceof Reply reply && reply.from() != reply.to()));
  }

  /**
   * Expects at most this many calls between Paxos peers since an earlier count.
   *
   * @param units the instances or operations that the limit is for; 0 if the test doesn't say
   * @param free the ids of calls that repeat a done number and don't count
   * @param reason a sentence on where the limit comes from, or empty
   */
  void expectPeerCalls(long since, long atMost, int units, Set<Integer> free, String reason) {
    long used = world.remoteCalls() - since - free.size();
    if (used > atMost && !player.isPartial()) {
      Finding violation = supervisor.finding(Rules.RPC_BUDGET, reason).because(Cause.FLOOD);
      supervisor.expectationFailed(
          callsSince(since).withFreeDoneNumbers(free).explain(violation, used, atMost, units));
    }
  }

  int countTasks() {
    int count = supervisor.tasksAlive();
    tasksByCount.put(count, supervisor.waitingTasks());
    return count;
  }

  /** Fails the test because there are too many more tasks than in an earlier count. */
  void reportTaskLeak(int before, String sentence) {
    if (!player.isPartial()) {
      supervisor.expectationFailed(
          new TaskLeak(supervisor.header(), supervisor.events())
              .explain(
                  supervisor.finding(HostRules.TASK_LEAK, sentence),
                  tasksByCount.getOrDefault(before, List.of()),
                  supervisor.waitingTasks()));
    }
  }

  /**
   * Lets the rest of the peers' time for cleaning up pass. This is no step of the test, so a
   * shortened run can't omit it. A late report of a done number starts the time again.
   */
  void awaitCleanup() {
    for (long end = endOfCleanup(); world.now() < end; end = endOfCleanup()) {
      world.run(end - world.now());
      supervisor.check();
    }
  }

  private long endOfCleanup() {
    long latestCause =
        supervisor.events().stream()
            .filter(event -> event instanceof TraceEvent.MinIs || event instanceof TraceEvent.Start)
            .mapToLong(TraceEvent::t)
            .max()
            .orElse(0);
    return latestCause + MICROSECONDS.convert(Cluster.CLEANUP_TIME);
  }

  void expectForgottenReleased() {
    findRetained(Rules.VALUES_RELEASED, new Stimulus.AuditValues(/* first= */ false))
        .ifPresent(supervisor::fail);
  }

  /**
   * Warns if these steps leave a peer or server with one more object for each unit of their work.
   *
   * @param unit what the steps do, in the plural
   */
  void warnIfMemoryGrows(int count, String unit, Runnable steps) {
    List<Optional<Effect.MemorySize>> before = measureMemory();
    steps.run();
    List<Optional<Effect.MemorySize>> after = measureMemory();
    for (int server = 0; server < world.peers() && !player.isPartial(); server++) {
      Effect.MemorySize earlier = before.get(server).orElse(null);
      Effect.MemorySize now = after.get(server).orElse(null);
      if (earlier != null && now != null && now.size() - earlier.size() >= count) {
        String growth =
            "%s holds %d more objects and elements after %d more %s."
                .formatted(supervisor.name(server), now.size() - earlier.size(), count, unit);
        supervisor.findings().add(memoryWarning(server, growth, now));
        return;
      }
    }
  }

  private List<Optional<Effect.MemorySize>> measureMemory() {
    player.runDeferredStarts();
    return IntStream.range(0, world.peers()).mapToObj(world::measureMemory).toList();
  }

  private Finding memoryWarning(int server, String growth, Effect.MemorySize memory) {
    Finding warning = supervisor.finding(Rules.MEMORY_BOUNDED, growth, server);
    Effect.Holder largest = memory.largest();
    if (largest == null || largest.field().isEmpty()) {
      return warning;
    }
    return warning
        .followedBy(
            "Its largest collection is in %s, with %d elements"
                .formatted(largest.field(), memory.largestLength()))
        .shownBy(List.of(), largest.line());
  }

  void expectCalls(long since, long atMost) {
    excessServerCalls(since, atMost).ifPresent(supervisor::fail);
  }

  void warnOfCalls(long since, long atMost) {
    excessServerCalls(since, atMost)
        .ifPresent(finding -> warn(finding, RuleWordings.MANY_MESSAGES));
  }

  void trackValues(List<String> values) {
    if (values.isEmpty() || values.contains("")) {
      throw new IllegalArgumentException("followValues needs strings that aren't empty: " + values);
    }
    isTrackingValues = true;
    player.runUnconditionally(() -> world.tellAll(new Stimulus.FollowTexts(values)));
  }

  void expectReleased() {
    findRetainedText(new Stimulus.AuditTexts(/* inTasks= */ true)).ifPresent(supervisor::fail);
  }

  void warnUnlessReleased() {
    findRetainedText(new Stimulus.AuditTexts(/* inTasks= */ false))
        .ifPresent(finding -> warn(finding, RuleWordings.MEMORY_KEPT));
  }

  private void warn(Finding finding, RuleEntry warning) {
    supervisor.findings().add(finding.asAdvice().by(warning));
  }

  /** Returns a violation if the count of remote calls has grown from {@code since} by too much. */
  private Optional<Finding> excessServerCalls(long since, long atMost) {
    long used = world.remoteCalls() - since;
    if (used <= atMost || player.isPartial()) {
      return Optional.empty();
    }
    Finding violation = supervisor.finding(LabRules.MESSAGE_BUDGET, "");
    return Optional.of(callsSince(since).explain(violation, used, atMost, /* limitUnits= */ 0));
  }

  private Spending callsSince(long since) {
    List<Send> calls =
        RunIndex.eventsOfType(supervisor.events(), Send.class).filter(world::isRemoteCall).toList();
    // Both counts may include calls of a busy loop that the simulator skipped, and that have no
    // event.
    long first = since < calls.size() ? since : calls.size() - (world.remoteCalls() - since);
    return new Spending(
        supervisor.header(),
        supervisor.events(),
        Spending.Resource.CALLS,
        calls.stream().skip(Math.max(0, first)).toList());
  }

  private Optional<Finding> findRetainedText(Stimulus.AuditTexts audit) {
    if (!isTrackingValues) {
      throw new IllegalStateException("call followValues before you check that they are released");
    } else if (player.isPartial()) {
      return Optional.empty(); // Without some of the steps, a server may still need the values.
    }
    return findRetained(LabRules.MEMORY_RELEASED, audit);
  }

  /** Stops at the first server that holds a value, because each costs a full collection. */
  private Optional<Finding> findRetained(RuleEntry rule, Stimulus audit) {
    player.runDeferredStarts();
    for (int server = 0; server < world.peers(); server++) {
      Optional<Effect.Holds> held = world.audit(server, audit);
      supervisor.check();
      if (held.isPresent()) {
        Finding violation = supervisor.finding(rule, "", server);
        return Optional.of(
            new ValueLeak(supervisor.header(), supervisor.events(), violation, held.get())
                .explain(supervisor.waitingTasks().get(server), world.now()));
      }
    }
    return Optional.empty();
  }
}
