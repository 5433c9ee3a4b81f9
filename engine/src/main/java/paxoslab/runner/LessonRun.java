package paxoslab.runner;

import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.explore.RunResult;
import paxoslab.host.CarrierPool;
import paxoslab.host.ClassCopy;
import paxoslab.host.Effect;
import paxoslab.host.Host;
import paxoslab.host.HostFactory;
import paxoslab.host.IsolatedPeer;
import paxoslab.host.LostHostException;
import paxoslab.host.NodeLimits;
import paxoslab.host.NodeList;
import paxoslab.host.Stage;
import paxoslab.host.Stimulus;
import paxoslab.host.StuckTaskException;
import paxoslab.host.ThreadRefusedException;
import paxoslab.junit.LessonInvocation;
import paxoslab.localize.replay.ReplayableRun;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.scenario.HostViolations;
import paxoslab.scenario.LessonFailed;
import paxoslab.scenario.RunAbandoned;
import paxoslab.scenario.ScriptPlayer;
import paxoslab.scenario.Supervisor;
import paxoslab.sim.Choices;
import paxoslab.sim.PeerSeeds;
import paxoslab.sim.RecordedStimulus;
import paxoslab.sim.World;
import paxoslab.solution.Solution;
import paxoslab.trace.Facts;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Header.ScenarioSpan;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TruncatedTrace;
import paxoslab.wire.Location;

/**
 * One run of a graded test (a "lesson") against a solution, with one seed.
 *
 * <p>{@link #execute()} creates a {@link Host} for each node, connects the hosts in a simulated
 * {@link World}, and invokes the test method, while a {@link Supervisor} checks every event. An
 * exception that ends the test is converted to a violation (a {@link Finding}). The result holds
 * the trace with all violations and warnings.
 *
 * <p>The other entry points serve the search for a bug's source line. They record the inputs
 * (stimuli) of one node, replay that node alone, or run with mutated code.
 */
final class LessonRun implements ReplayableRun {
  private final Solution solution;

  /** The threads on which the student's code runs. */
  private final CarrierPool pool;

  private final HostFactory factory;

  /** Throws if the run has been cancelled. */
  private final Runnable checkpoint;

  private final LessonMethod lesson;
  private final Header header;

  /** The source of the run's random decisions, which are drawn from a seed or replayed. */
  private final Choices choices;

  private final int maxEvents;
  private final ClassCopy classCopy;

  // Options, which are set before the run.
  private @Nullable ObjIntConsumer<RecordedStimulus> listener;
  private final List<Stimulus> mutations = new ArrayList<>();
  private LongConsumer effortMeter = _ -> {};
  private boolean skipsLongStalls;

  // Observations, which are available after the run.
  private @Nullable LessonInvocation invocation;
  private List<String> steps = List.of();
  private List<List<String>> parts = List.of();
  private List<ScenarioSpan> scenarioSpans = List.of();
  private boolean randomized;
  private FailureStack stack = FailureStack.NONE;

  /**
   * Prepares a run.
   *
   * @param maxEvents the number of events at which the run is abandoned
   * @param classCopy which loaded copy of the solution's classes the nodes use
   */
  LessonRun(
      LessonRunFactory runs,
      LessonMethod lesson,
      long seed,
      Choices choices,
      int maxEvents,
      ClassCopy classCopy) {
    this.solution = runs.solution();
    this.pool = runs.pool();
    this.factory = runs.factory();
    this.checkpoint = runs.checkpoint();
    this.lesson = lesson.under(seed); // The seed selects one of the test's cluster sizes.
    this.header = RunHeaders.create(solution, this.lesson, seed);
    this.choices = choices;
    this.maxEvents = maxEvents;
    this.classCopy = classCopy;
  }

  /**
   * True if the run showed that a lab's service does something, such as completing an operation.
   */
  boolean hasWorked() {
    return invocation != null && invocation.hasWorked();
  }

  /**
   * Executes the run for the shrinker, which shortens a failing run. The result lists what it may
   * omit: the test's steps, and larger parts such as fault cycles.
   */
  RunResult executeForShrinking() {
    Trace trace = execute().trace();
    return new RunResult(trace, steps, parts, /* coverage= */ null);
  }

  /** True if the test generates a different scenario for each seed. */
  boolean isRandomized() {
    return randomized;
  }

  /** Makes this run report the {@link Effort} of each execution to the consumer. */
  LessonRun withEffortMeter(LongConsumer meter) {
    effortMeter = meter;
    return this;
  }

  /** As {@link Supervisor#skipLongStalls}. */
  void skipLongStalls() {
    skipsLongStalls = true;
  }

  @Override
  public List<RecordedStimulus> record(int node) {
    List<RecordedStimulus> received = new ArrayList<>();
    execute((stimulus, _) -> {
      if (stimulus.node() == node) {
        received.add(stimulus);
      }
    });
    return received;
  }

  /** Executes the run; the listener gets each stimulus, with the id of the next event. */
  SeedRun execute(ObjIntConsumer<RecordedStimulus> stimulusListener) {
    listener = stimulusListener;
    return execute();
  }

  /** Executes the run with one mutation of the student's code, such as an inverted condition. */
  SeedRun runMutated(Stimulus mutation) {
    mutations.add(mutation);
    return execute();
  }

  @Override
  public List<List<Effect>> replayAlone(
      int node, Function<List<List<Effect>>, Iterator<IsolatedPeer.Turn>> turnSource) {
    checkpoint.run();
    Stage stage = new Stage(pool);
    // STOPPING is the copy of the classes whose code a replay can stop at a chosen point.
    List<Host> hosts = createHosts(stage, ClassCopy.STOPPING);
    try {
      List<List<Effect>> turns = IsolatedPeer.replay(stage, hosts.get(node), turnSource);
      effortMeter.accept(Effort.runCost(lesson, turns.size()));
      return turns;
    } finally {
      stage.stop(hosts);
      hosts.forEach(Host::release);
    }
  }

  private List<Host> createHosts(Stage stage, ClassCopy classes) {
    NodeList nodes = lesson.cast();
    List<Long> seeds =
        IntStream.range(0, nodes.size())
            .mapToObj(peer -> PeerSeeds.derive(header.seed(), peer))
            .toList();
    factory.newRun(lesson.id(), header.seed());
    return factory.hosts(stage, nodes, seeds, classes);
  }

  /** The result of a run that is skipped for this reason. */
  SeedRun skippedResult(Finding reason) {
    Trace trace =
        new Trace(header, /* choices= */ List.of(), /* events= */ List.of(), List.of(reason));
    return new SeedRun(trace, /* events= */ 0, /* remoteCalls= */ 0);
  }

  /** Executes the run, or fails it immediately if the solution can't run this test. */
  SeedRun execute() {
    Finding reasonToSkip = reasonToSkip();
    if (reasonToSkip != null) {
      return skippedResult(reasonToSkip);
    }
    Stage stage = new Stage(pool);
    List<Host> hosts = createHosts(stage, classCopy);
    var rulesThatOnlyWarn = lesson.noted();
    Supervisor supervisor =
        new Supervisor(
            header, hosts, maxEvents, factory.keepsPeersApart(), rulesThatOnlyWarn, lesson.lab());
    int serverCount = lesson.cast().names().size();
    // Each host gets the mutations at time 0, before its node is constructed.
    for (Stimulus mutation : mutations) {
      hosts.forEach(
          host -> IsolatedPeer.replay(stage, host, List.of(new IsolatedPeer.Turn(0, mutation))));
    }
    try (World world =
        new World(stage, hosts, serverCount, choices, supervisor, /* picker= */ null)) {
      supervisor.watch(world);
      if (skipsLongStalls) {
        supervisor.skipLongStalls();
      }
      if (lesson.points() == 0) {
        // Conflicting env.claim calls are the student's own check, so they must never cost points.
        supervisor.failOnClaims();
      }
      ObjIntConsumer<RecordedStimulus> stimulusListener = listener;
      if (stimulusListener != null) {
        world.listen(received -> stimulusListener.accept(received, world.nextEvent()));
      }
      Finding failure = runAndCatchFailure(world, supervisor, hosts);
      SeedRun run = buildResult(world, supervisor, collectFindings(supervisor, failure));
      effortMeter.accept(Effort.runCost(lesson, run));
      pool.work().addChecks(supervisor.configurations());
      return run;
    } finally {
      hosts.forEach(Host::release);
    }
  }

  /** The violation if the solution is for another lab, lacks classes or uses forbidden code. */
  private @Nullable Finding reasonToSkip() {
    if (!solution.kit().lab().equals(labOf(lesson))) {
      return Finding.of(
          HostRules.NOT_IMPLEMENTED,
          "not implemented yet: %s is no solution of this lab".formatted(solution.name()));
    }
    boolean needsServerAndClient = lesson.isStore();
    if (needsServerAndClient && !solution.hasStore()) {
      String missing = String.join(", and no class ", solution.missing());
      return Finding.of(
          HostRules.NOT_IMPLEMENTED, "not implemented yet: there is no class " + missing);
    }
    if (!solution.refusals().isEmpty()) {
      List<String> reasons = solution.refusals().stream().map(Object::toString).toList();
      Location firstForbiddenLine = solution.refusals().getFirst().at();
      return Finding.of(HostRules.REFUSED, String.join("; ", reasons))
          .with(Facts.NONE.withValues(reasons, /* newExpected= */ List.of()))
          .shownBy(/* events= */ List.of(), firstForbiddenLine);
    }
    return null;
  }

  /** Merges the supervisor's findings with the failure that ended the test, and explains them. */
  private static List<Finding> collectFindings(Supervisor supervisor, @Nullable Finding failure) {
    List<Finding> findings = new ArrayList<>(supervisor.findings());
    if (failure != null && !findings.contains(failure)) {
      findings.remove(failure.asAdvice()); // It may have been recorded as a warning at first.
      findings.add(failure);
    }
    return supervisor.stages().afterRun(findings);
  }

  private SeedRun buildResult(World world, Supervisor supervisor, List<Finding> findings) {
    Trace trace =
        new Trace(
            header.withScenarios(scenarioSpans), choices.made(), supervisor.events(), findings);
    boolean hasOutput = world.nextEvent() != world.length(); // length() doesn't count output.
    int printed = hasOutput ? printedLines(supervisor.events()) : 0;
    return new SeedRun(
        ReplayExplainer.withSources(TruncatedTrace.truncateIfRunTooLong(trace), solution),
        world.length(),
        world.polling.slowWakeUps(),
        printed,
        world.remoteCalls(),
        stack,
        List.copyOf(supervisor.measurements()),
        supervisor.notedViolations(),
        /* keptEvents= */ List.of());
  }

  private static int printedLines(List<TraceEvent> run) {
    return (int)
        RunIndex.eventsOfType(run, TraceEvent.Log.class).filter(log -> !log.isClaim()).count();
  }

  /** Runs the test to its end, and keeps the stack of whatever stops it. */
  private void runTest(World world, Supervisor supervisor) {
    ScriptPlayer player = new ScriptPlayer(world, supervisor, lesson.bounds(), lesson.isOwn());
    TestLoopLimit loopLimit = new TestLoopLimit(lesson, world, checkpoint);
    pool.testLoops().set(loopLimit);
    boolean hasRunAllSteps = false;
    try {
      world.begin();
      supervisor.check();
      invocation = new LessonInvocation(world, supervisor, player);
      invocation.invoke(lesson.method(), lesson.lab(), solution);
      hasRunAllSteps = true;
      // A replay may have to outlast the test, so that a delayed message still arrives.
      long remainingMicros = choices.lastsUntil() - world.now();
      if (remainingMicros > 0) {
        player.step("run", () -> world.run(remainingMicros));
      }
      supervisor.end();
    } catch (RuntimeException | AssertionError e) {
      stack = FailureStack.of(e, lesson.method(), world.fault());
      if (!hasRunAllSteps) {
        player.excludeFailureFromEndedScenarios();
      }
      if (e instanceof LessonFailed failed) {
        supervisor.fail(supervisor.stages().afterTest(failed.finding()));
      }
      throw e;
    } finally {
      pool.testLoops().set(null);
      Reference.reachabilityFence(loopLimit);
      steps = player.omitKeys();
      parts = player.parts();
      scenarioSpans = player.scenarioSpans();
      randomized = player.isRandomized();
    }
  }

  /**
   * Runs the test, and returns the violation that ended it, or null. Problems of this machine or of
   * a built-in Paxos test are thrown instead, because the solution isn't to blame for them.
   */
  private @Nullable Finding runAndCatchFailure(
      World world, Supervisor supervisor, List<Host> hosts) {
    TestExceptions exceptions = new TestExceptions(lesson);
    try {
      runTest(world, supervisor);
      return null;
    } catch (LessonFailed e) {
      return e.finding();
    } catch (StuckTaskException e) {
      return HostViolations.ofStuckTask(e, hosts, world);
    } catch (OutOfMemoryError e) {
      if (ThreadRefusedException.isRefusal(e)) {
        throw new ThreadRefusedException();
      }
      return supervisor
          .finding(HostRules.RUN_LIMITS, NodeLimits.fullHeapMessage())
          .because(Cause.MEMORY_FILLED);
    } catch (TestLoopLimit.Exceeded e) {
      return supervisor.finding(HostRules.RUN_LIMITS, e.getMessage() + exceptions.lineOfTest(e));
    } catch (LostHostException e) {
      return HostViolations.ofLostProcess(e, world);
    } catch (RunAbandoned _) {
      return null;
    } catch (AssertionError e) {
      // A partial run omits steps or messages, so the test's own expectations need not hold.
      return choices.isPartial()
          ? null
          : supervisor.expectationFailed(exceptions.describeAssertion(e));
    } catch (RuntimeException | Error e) {
      checkpoint.run(); // A cancelled test has not failed.
      if (choices.isPartial() && exceptions.mayFollowFromOmission(e)) {
        return null;
      } else if (!exceptions.isWrittenByUser()
          || (choices.isPartial() && exceptions.isSimulatorBug(e))) {
        throw e; // As a violation it would go unseen, because the shrinker discards such a run.
      }
      return supervisor.expectationFailed(exceptions.describeException(e));
    }
  }

  /** The name of the test's lab as a {@link Header} stores it, which is empty for Paxos. */
  private static String labOf(LessonMethod lesson) {
    return lesson.lab() == null ? "" : lesson.lab().name();
  }
}
