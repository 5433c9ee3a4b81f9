package paxoslab.scenario;

import static java.util.concurrent.TimeUnit.MICROSECONDS;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import paxoslab.check.Checks;
import paxoslab.check.ballots.LivelockDetector;
import paxoslab.check.ballots.RoundFloodDetector;
import paxoslab.check.paxos.Causality;
import paxoslab.config.Nearest;
import paxoslab.host.Effect;
import paxoslab.host.Host;
import paxoslab.host.WaitingTask;
import paxoslab.lab.InstalledLab;
import paxoslab.localize.RunInspector;
import paxoslab.rules.HostRules;
import paxoslab.rules.LabRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.sim.Knowledge;
import paxoslab.sim.PeerFault;
import paxoslab.sim.PollingMeter;
import paxoslab.sim.World;
import paxoslab.trace.Facts;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Summary;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.Messages;

/** Watches a run: feeds the checks, stops the world at the first broken rule, and reports why. */
public final class Supervisor implements Consumer<TraceEvent> {
  /** A run with more events fails: the longest run of a correct peer has 300,000. */
  private static final int LONGEST_RUN = 1_000_000;

  /** The search for a stall's cause takes half as long as its run, which matters above this. */
  public static final int MAX_SHORT_STALL_EVENTS = 30_000;

  private final Header header;
  private final List<TraceEvent> events = new ArrayList<>();
  private final List<Finding> findings = new ArrayList<>();
  private final LastRead lastRead = new LastRead(events);
  private final Checks checks;
  private final @Nullable Consumer<TraceEvent> service;
  private final @Nullable Causality causality;
  private final LivelockDetector lost = new LivelockDetector();
  private final RoundFloodDetector hurried = new RoundFloodDetector();
  private final ReplicationAllowance base;
  private final List<Host> hosts;
  private final @Nullable InstalledLab lab;
  private @Nullable World world;
  private IntPredicate able = peer -> true;
  private final int mostEvents;
  private final Set<String> noted;
  private final List<Finding> brokenLaws = new ArrayList<>();
  private final List<Measurement> measurements = new ArrayList<>();
  private long configurations;
  private boolean faultReported;
  private boolean failsOnClaims;
  private boolean warnsIfUndecided;
  private boolean skipsLongStalls;

  /** The condition that the test waited for in vain, or null. */
  private @Nullable WaitCondition missed;

  /** The prepare that began one round too many, or null. */
  private TraceEvent.@Nullable Send multiplied;

  /** An instance for which a proposer has lost too many rounds, or NONE. */
  private int hopeless = TraceEvent.NONE;

  /**
   * Watches peers.
   *
   * @param mostEvents the run is abandoned when it has more
   * @param apart true if peers can share no memory
   * @param noted rules whose violation does not fail this test
   * @param lab its laws and its model judge the run; null for Paxos and its store
   */
  public Supervisor(
      Header header,
      List<Host> hosts,
      int mostEvents,
      boolean apart,
      Set<String> noted,
      @Nullable InstalledLab lab) {
    this.header = header;
    this.hosts = hosts;
    this.lab = lab;
    this.mostEvents = mostEvents;
    this.noted = noted;
    this.base = new ReplicationAllowance(header);
    this.checks = new Checks(header, this::found);
    this.service =
        lab == null ? null : lab.checks(header, this::found, more -> configurations += more);
    this.causality = apart || lab != null ? null : new Causality(checks.book(), this::found);
  }

  /** The run's header. */
  public Header header() {
    return header;
  }

  /** The events so far; the list grows with the run. */
  public List<TraceEvent> events() {
    return events;
  }

  /** The violations and warnings so far. */
  public List<Finding> findings() {
    return findings;
  }

  /** The first violation of each hard rule that this test only notes. */
  public List<Finding> notedViolations() {
    Map<String, Finding> byRule = new LinkedHashMap<>();
    for (Finding broken : brokenLaws) {
      if (broken.severity() == Severity.HARD) {
        byRule.putIfAbsent(broken.ruleId(), broken);
      }
    }
    return List.copyOf(byRule.values());
  }

  /** The configurations that the linearizability checks have examined so far. */
  public long configurations() {
    return configurations + checks.configurations();
  }

  /** The costs that the test has measured so far. */
  public List<Measurement> measurements() {
    return measurements;
  }

  /** From now on conflicting claims fail the run. Otherwise they are only a warning. */
  public void failOnClaims() {
    failsOnClaims = true;
  }

  /** From now on a history that is too hard to check is only a warning. */
  public void warnIfUndecided() {
    warnsIfUndecided = true;
  }

  /**
   * From now on a long run in which a client waits in vain fails without a search for the cause.
   * With clients, that search can't change the violated rule.
   */
  public void skipLongStalls() {
    skipsLongStalls = true;
  }

  boolean isStallSkipped() {
    return skipsLongStalls
        && missed != null
        && world().nodes() > world().peers()
        && world().length() > MAX_SHORT_STALL_EVENTS;
  }

  /** The condition that the test waited for in vain, or null. */
  @Nullable WaitCondition missedCondition() {
    return missed;
  }

  /** What the test looked at last. */
  public LastRead lastRead() {
    return lastRead;
  }

  /** Says which world produces the events. */
  public void watch(World watched) {
    world = watched;
    able = watched::reachesMajority;
  }

  /**
   * The number of events that count against the limits: no output, idle ticks or replication by a
   * base, but those that slowed loops would have had.
   */
  long load() {
    // A base's allowance already includes its servers' ticks.
    int excused = Math.max(base.exemptEvents(), world().polling.exemptWakeUps());
    return world().length() + world().loops.skippedEvents() - excused;
  }

  private World world() {
    return Objects.requireNonNull(world, "watch says which world");
  }

  @Override
  public void accept(TraceEvent event) {
    events.add(event);
    base.on(event);
    checks.on(event);
    if (service != null) {
      service.accept(event);
    }
    if (causality != null) {
      causality.on(event);
    }
    World playing = world;
    if (playing != null && lost.reachesLimit(event, checks.book(), able)) {
      hopeless = Objects.requireNonNull(checks.book().handling()).seq();
      playing.stop();
    }
    if (playing != null && hurried.exceedsLimit(event)) {
      multiplied = (TraceEvent.Send) event;
      playing.stop();
    }
    if (world != null && (world.length() >= mostEvents || load() > LONGEST_RUN)) {
      world.stop();
    }
  }

  private void found(Finding broken) {
    Finding finding = broken;
    if (noted.contains(broken.ruleId())) {
      finding = broken.asAdvice();
      brokenLaws.add(broken);
    } else if (failsOnClaims && broken.violates(LabRules.CLAIMS_AGREE)) {
      finding = broken.as(Severity.HARD);
    } else if (warnsIfUndecided && broken.violates(LabRules.UNDECIDED)) {
      finding = broken.asAdvice();
    }
    findings.add(finding);
    if (finding.severity() != Severity.ADVICE && world != null) {
      world.stop();
    }
  }

  /** Ends the lesson by a rule that it expected to hold, unless it is not about that rule. */
  public void expectationFailed(String rule, String text) {
    expectationFailed(finding(ruleWithId(rule), text));
  }

  public void expectationFailed(Finding failed) {
    Finding finding = stages().atExpectation(failed);
    found(finding);
    if (!noted.contains(failed.ruleId())) {
      throw new LessonFailed(finding);
    }
  }

  /** The violation to report for an assertion or exception with which the test itself ended. */
  public Finding expectationFailed(String text) {
    return ViolationStages.atAssertion(finding(Rules.LESSON, text), brokenLaws);
  }

  /** Ends the lesson if a rule was broken. */
  public void check() {
    PeerFault fault = world().fault();
    if (fault != null && !faultReported) {
      faultReported = true;
      findings.add(stages().atFault(HostViolations.ofFault(fault, events, hosts, world())));
    }
    for (Finding finding : findings) {
      if (finding.severity() != Severity.ADVICE) {
        throw new LessonFailed(finding);
      }
    }
    if (hopeless != TraceEvent.NONE) {
      fail(endless(hopeless));
    } else if (multiplied != null) {
      fail(multiplied(multiplied));
    } else if (world().length() >= mostEvents) {
      throw new RunAbandoned();
    } else if (load() > LONGEST_RUN) {
      throw new LessonFailed(inspector().eventLimitViolation());
    }
  }

  /** The rule that a test names by its id. */
  private static RuleEntry ruleWithId(String rule) {
    return Rules.find(rule)
        .orElseThrow(() -> {
          String near = Nearest.of(rule, Rules.ALL.stream().map(RuleEntry::id).toList());
          return new IllegalArgumentException("no rule %s; did you mean %s?".formatted(rule, near));
        });
  }

  private Finding multiplied(TraceEvent.Send prepare) {
    String text =
        ("%s began more than %,d rounds for instance %d in one second. Does it begin a new round"
                + " for each rejection?")
            .formatted(
                name(prepare.from()),
                RoundFloodDetector.MAX_ROUNDS_PER_SECOND,
                Messages.seq(prepare.msg()));
    return finding(HostRules.RUN_LIMITS, text, prepare.from())
        .at(prepare.id(), prepare.from())
        .shownBy(List.of(prepare.id()), prepare.at());
  }

  /** A proposer lost so many rounds that nobody has to wait for the bound. */
  private Finding endless(int seq) {
    FirstUndecided awaited = FirstUndecided.atAllPeers(world(), events, seq);
    Duration now = Duration.ofNanos(world().now() * 1_000);
    Finding late = late(Rules.DECIDES_AFTER_HEAL, now, awaited, 0, false);
    return late.followedByAside(
        "The simulator stopped the run early, because so many rounds were rejected");
  }

  /** Ends the run: checks that judge a whole run report now. */
  public void end() {
    world().askEverything();
    checks.settled();
    checks.end();
    check();
    settled();
    world().polling.fastLoop().ifPresent(this::warnOfPolling);
    world().knowledge().strayStatuses().forEach(this::warnOfStrayValue);
  }

  private void warnOfStrayValue(Knowledge.StrayStatus status) {
    Effect.StrayValue stray = status.answer();
    String text =
        "%s's status(%d) returned %s with a value instead of null."
            .formatted(name(status.peer()), stray.seq(), stray.fate());
    findings.add(
        finding(Rules.REPLY_FIELDS, text)
            .at(status.event(), status.peer())
            .shownBy(List.of(), stray.at()));
  }

  private void warnOfPolling(PollingMeter.FastLoop loop) {
    String text =
        String.format(
            Locale.ROOT,
            "%s woke %,d times in a row only to sleep again, last for %s. That slows down the"
                + " tests: sleep for 10 ms or more, or await a future.",
            name(loop.node()),
            PollingMeter.MIN_REPORTED_WAKE_UPS,
            VirtualTime.format(loop.sleepMicros()));
    findings.add(
        finding(HostRules.FAST_POLLING, text)
            .at(loop.event(), loop.node())
            .shownBy(List.of(loop.event()), loop.line()));
  }

  /** Ends a run that could continue, so only the results that clients already have are checked. */
  public void interrupt() {
    checks.endStore();
    check();
  }

  /**
   * A failed expectation of the test API, whose text and headline is a fact with the clause that
   * makes it wrong.
   *
   * @param key names the expectation, so that a report groups its failures
   */
  public Finding unexpected(String key, String fact, String clause) {
    String text = fact + ", " + clause;
    String brief = text.length() <= Summary.MAX_BRIEF_LENGTH ? text : fact;
    Finding failed = Finding.of(Rules.LESSON, text).at(world().latestEvent(), TraceEvent.NONE);
    return failed.headed(text, brief).with(Facts.NONE.withKey(key));
  }

  /** A finding of the scenario itself, at the latest event. */
  public Finding finding(RuleEntry rule, String text) {
    return finding(rule, text, TraceEvent.NONE);
  }

  /** A finding about a peer, at the latest event. */
  public Finding finding(RuleEntry rule, String text, int peer) {
    int at = world == null ? TraceEvent.NONE : world.latestEvent();
    Finding finding = Finding.of(rule, text).at(at, peer);
    return finding.kind() == Finding.Kind.EXPECTATION ? TestAssertions.describe(finding) : finding;
  }

  /**
   * A bound was missed: fails with it, or with the obstacle that holds the peers up, where that is
   * certain.
   *
   * @param began the event at which the waiting began
   * @param busy the run had too many events to wait longer
   */
  public void missed(
      RuleEntry rule, Duration bound, WaitCondition awaited, int began, boolean busy) {
    // A rule that a peer broke by staying silent names the cause better than its consequence does.
    checks.settled();
    check();
    fail(stages().atDeadline(late(rule, bound, awaited, began, busy)));
  }

  private Finding late(
      RuleEntry rule, Duration bound, WaitCondition awaited, int began, boolean busy) {
    long micros = MICROSECONDS.convert(bound);
    long since = awaited.since(); // A client may have completed other operations during the wait.
    long count = events.stream().skip(began).filter(event -> event.t() >= since).count();
    String text =
        "%s after %s of virtual time%s%s."
            .formatted(
                awaited.missing(),
                VirtualTime.format(micros),
                busy ? String.format(Locale.ROOT, " and %,d events", count) : "",
                // After a long partition, the times of events would seem to contradict the bound.
                world().now() > 2 * micros ? ", at " + VirtualTime.format(world().now()) : "");
    Finding late = finding(rule, text);
    if (rule.equals(Rules.DECIDES_AFTER_HEAL)) {
      late = late.headed(awaited.missing());
    }
    missed = awaited;
    late = late.with(late.facts().withWaited(micros));
    if (isStallSkipped()) {
      return late.followedByAside("Run this test alone to have the cause searched for");
    }
    return stages().atStall(late, awaited, busy ? began : TraceEvent.NONE);
  }

  /** The stages that explain this run's violations. */
  public ViolationStages stages() {
    return new ViolationStages(this, world(), inspector(), lab);
  }

  private RunInspector inspector() {
    return new RunInspector(header, events, findings, hosts, world());
  }

  /** Ends the test with this violation. */
  public void fail(Finding finding) {
    throw new LessonFailed(finding);
  }

  /** A node's name in reports. */
  public String name(int node) {
    return header.nodes().get(node).name();
  }

  /** Reports handlers that wait for a future that nobody will complete. */
  public void settled() {
    inspector().findDeadlock().ifPresent(this::fail);
  }

  /** Tasks of all live peers. */
  public int tasksAlive() {
    int alive = 0;
    for (int peer = 0; peer < hosts.size(); peer++) {
      alive += world().isDead(peer) ? 0 : hosts.get(peer).tasksAlive();
    }
    return alive;
  }

  /** Each node's waiting tasks; none for a dead node. */
  public List<List<WaitingTask>> waitingTasks() {
    List<List<WaitingTask>> tasks = new ArrayList<>();
    for (int node = 0; node < hosts.size(); node++) {
      tasks.add(world().isDead(node) ? List.of() : hosts.get(node).waiting());
    }
    return tasks;
  }
}
