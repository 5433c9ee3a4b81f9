package paxoslab.runner;

import java.lang.ref.Reference;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.explore.RunResult;
import paxoslab.host.CarrierPool;
import paxoslab.host.ClassCopy;
import paxoslab.host.Effect;
import paxoslab.host.Host;
import paxoslab.host.HostFactory;
import paxoslab.host.IsolatedPeer;
import paxoslab.host.Limits;
import paxoslab.host.LostHostException;
import paxoslab.host.NodeList;
import paxoslab.host.Stage;
import paxoslab.host.Stimulus;
import paxoslab.host.StuckTaskException;
import paxoslab.host.ThreadRefusedException;
import paxoslab.junit.LessonInvocation;
import paxoslab.localize.replay.ReplayableRun;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.scenario.LessonFailed;
import paxoslab.scenario.RunAbandoned;
import paxoslab.scenario.ScriptPlayer;
import paxoslab.scenario.Supervisor;
import paxoslab.scenario.TwinCheck;
import paxoslab.sim.Choices;
import paxoslab.sim.PeerSeeds;
import paxoslab.sim.RecordedStimulus;
import paxoslab.sim.World;
import paxoslab.solution.LabKit;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionException;
import paxoslab.trace.Facts;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TruncatedTrace;

/** Executes one run of a test: creates the nodes, runs the test method, and releases the nodes. */
final class LessonRun implements ReplayableRun {
  private final Solution solution;
  private final CarrierPool pool;
  private final HostFactory factory;
  private final Runnable checkpoint;
  private final LessonMethod lesson;
  private final Header header;
  private final Choices choices;
  private final int mostEvents;
  private final ClassCopy copy;

  private @Nullable ObjIntConsumer<RecordedStimulus> listener;
  private final List<Stimulus> changes = new ArrayList<>();
  private @Nullable LessonInvocation invocation;
  private List<String> steps = List.of();
  private List<List<String>> parts = List.of();
  private boolean randomized;
  private boolean longSleepNoticed;
  private FailureStack stack = FailureStack.NONE;
  private LongConsumer meter = cost -> {};

  /**
   * Prepares a run.
   *
   * @param mostEvents the run is abandoned when it has more
   * @param copy the classes that the peers get
   */
  LessonRun(
      LessonRuns runs,
      LessonMethod lesson,
      long seed,
      Choices choices,
      int mostEvents,
      ClassCopy copy) {
    this.solution = runs.solution();
    this.pool = runs.pool();
    this.factory = runs.factory();
    this.checkpoint = runs.checkpoint();
    this.lesson = lesson.under(seed);
    this.header = header(solution, this.lesson, seed);
    this.choices = choices;
    this.mostEvents = mostEvents;
    this.copy = copy;
  }

  /** As {@link LessonInvocation#hasWorked}. */
  boolean hasWorked() {
    return invocation != null && invocation.hasWorked();
  }

  /** Executes the run for the shrinker, which needs its steps and parts. */
  RunResult playToShrink() {
    Trace trace = play().trace();
    return new RunResult(trace, steps, parts, null);
  }

  /** As {@link ScriptPlayer#isRandomized}. */
  boolean isRandomized() {
    return randomized;
  }

  /** As {@link World#wasLongSleepNoticed}. */
  boolean wasLongSleepNoticed() {
    return longSleepNoticed;
  }

  /** Makes this run report the {@link Effort} of each execution to the consumer. */
  LessonRun counted(LongConsumer to) {
    meter = to;
    return this;
  }

  @Override
  public List<RecordedStimulus> record(int node) {
    List<RecordedStimulus> received = new ArrayList<>();
    play(
        (stimulus, nextEvent) ->
            Stream.of(stimulus).filter(t -> t.node() == node).forEach(received::add));
    return received;
  }

  /** Executes the run; the listener gets each stimulus, with the id of the next event. */
  SeedRun play(ObjIntConsumer<RecordedStimulus> to) {
    listener = to;
    return play();
  }

  /** Executes the run with one step of the peers' code mutated. */
  SeedRun runMutated(int step) {
    changes.add(new Stimulus.Change(step));
    return play();
  }

  @Override
  public List<List<Effect>> replayAlone(
      int node, Function<List<List<Effect>>, Iterator<IsolatedPeer.Turn>> world) {
    checkpoint.run();
    Stage stage = new Stage(pool);
    List<Host> hosts = hosts(stage, ClassCopy.STOPPING);
    try {
      List<List<Effect>> turns = IsolatedPeer.play(stage, hosts.get(node), world);
      meter.accept(Effort.of(lesson, turns.size()));
      return turns;
    } finally {
      stage.stop(hosts);
      hosts.forEach(Host::release);
    }
  }

  private List<Host> hosts(Stage stage, ClassCopy classes) {
    NodeList cast = lesson.cast();
    List<Long> seeds =
        IntStream.range(0, cast.size())
            .mapToObj(peer -> PeerSeeds.of(header.seed(), peer))
            .toList();
    factory.newRun(lesson.id(), header.seed());
    return factory.hosts(stage, cast, seeds, classes);
  }

  /** The result of a run that is skipped for this reason. */
  SeedRun without(Finding reason) {
    return new SeedRun(new Trace(header, List.of(), List.of(), List.of(reason)), 0, 0);
  }

  SeedRun play() {
    if (!solution.kit().lab().equals(labOf(lesson))) {
      return without(
          Finding.of(
              HostRules.NOT_IMPLEMENTED,
              "not implemented yet: %s is no solution of this lab".formatted(solution.name())));
    } else if (lesson.isStore() && !solution.hasStore()) {
      String missing = String.join(", and no class ", solution.missing());
      return without(
          Finding.of(
              HostRules.NOT_IMPLEMENTED, "not implemented yet: there is no class " + missing));
    } else if (!solution.refusals().isEmpty()) {
      List<String> each = solution.refusals().stream().map(Object::toString).toList();
      return without(
          Finding.of(HostRules.REFUSED, String.join("; ", each))
              .with(Facts.NONE.withValues(each, List.of()))
              .shownBy(List.of(), solution.refusals().get(0).at()));
    }
    Stage stage = new Stage(pool);
    List<Host> hosts = hosts(stage, copy);
    Supervisor supervisor =
        new Supervisor(
            header, hosts, mostEvents, factory.keepsPeersApart(), lesson.noted(), lesson.lab());
    int peers = lesson.cast().names().size();
    for (Stimulus change : changes) {
      hosts.forEach(
          host -> IsolatedPeer.play(stage, host, List.of(new IsolatedPeer.Turn(0, change))));
    }
    try (World world = new World(stage, hosts, peers, choices, supervisor, null)) {
      supervisor.watch(world);
      if (lesson.points() == 0) {
        supervisor.failOnClaims();
      }
      ObjIntConsumer<RecordedStimulus> to = listener;
      if (to != null) {
        world.listen(received -> to.accept(received, world.nextEvent()));
      }
      Finding failure = failure(world, supervisor, hosts);
      longSleepNoticed = world.wasLongSleepNoticed();
      List<Finding> findings = new ArrayList<>(supervisor.findings());
      if (failure != null && !findings.contains(failure)) {
        findings.remove(failure.asAdvice());
        findings.add(failure);
      }
      if (lesson.lab() != null) {
        findings = lesson.lab().explained(findings, header, supervisor.events());
      }
      // Add the evidence last, so that it can't affect which invariant explains a failure.
      findings =
          findings.stream()
              .map(one -> supervisor.lastRead().addedTo(one, world))
              .map(supervisor::withTasks)
              .toList();
      Trace trace = new Trace(header, choices.made(), supervisor.events(), findings);
      int printed = world.nextEvent() == world.length() ? 0 : printedLines(supervisor.events());
      SeedRun run =
          new SeedRun(
              Explainer.withSources(TruncatedTrace.of(trace), solution),
              world.length(),
              printed,
              world.remoteCalls(),
              stack,
              List.copyOf(supervisor.measurements()));
      meter.accept(Effort.of(lesson, run));
      pool.work().addChecks(supervisor.configurations());
      return run;
    } finally {
      hosts.forEach(Host::release);
    }
  }

  private static int printedLines(List<TraceEvent> run) {
    return (int) RunIndex.all(run, TraceEvent.Log.class).filter(log -> !log.isClaim()).count();
  }

  /** Runs the test to its end, and keeps the stack of whatever stops it. */
  private void runTest(World world, Supervisor supervisor) {
    ScriptPlayer player = new ScriptPlayer(world, supervisor, lesson.bounds(), lesson.isOwn());
    TestLoopLimit loops = new TestLoopLimit(lesson, world, checkpoint);
    pool.testLoops().set(loops);
    try {
      world.begin();
      supervisor.check();
      invocation = new LessonInvocation(world, supervisor, player);
      invocation.invoke(lesson.method(), lesson.lab(), solution);
      long more = choices.lastsUntil() - world.now();
      if (more > 0) {
        player.step("run", () -> world.run(more));
      }
      supervisor.end();
    } catch (RuntimeException | AssertionError e) {
      stack = FailureStack.of(e, lesson.method(), world.fault());
      if (e instanceof LessonFailed failed) {
        supervisor.fail(new TwinCheck(world, supervisor).causeOf(failed.finding()));
      }
      throw e;
    } finally {
      pool.testLoops().set(null);
      Reference.reachabilityFence(loops);
      steps = player.taken();
      parts = player.parts();
      randomized = player.isRandomized();
    }
  }

  private @Nullable Finding failure(World world, Supervisor supervisor, List<Host> hosts) {
    try {
      runTest(world, supervisor);
      return null;
    } catch (LessonFailed e) {
      return e.finding();
    } catch (StuckTaskException e) {
      Finding stuck = supervisor.finding(e.why().rule(), e.why().text(), hosts.indexOf(e.host()));
      return stuck.shownBy(List.of(), e.why().where()).because(e.why().cause());
    } catch (ThreadRefusedException e) {
      throw e.among(
          hosts.stream()
              .filter(host -> host.inThisJvm() != null)
              .flatMap(host -> host.waiting().stream())
              .toList());
    } catch (OutOfMemoryError e) {
      if (ThreadRefusedException.isRefusal(e)) {
        throw new ThreadRefusedException();
      }
      return supervisor
          .finding(HostRules.RUN_LIMITS.id(), Limits.fullMemory())
          .because(Cause.MEMORY_FILLED.id());
    } catch (TestLoopLimit.Exceeded e) {
      return supervisor.finding(HostRules.RUN_LIMITS.id(), e.getMessage() + lineOfTest(e));
    } catch (LostHostException e) {
      return supervisor.finding(
          HostRules.PEER_PROCESS.id(), String.valueOf(e.getMessage()), e.peer());
    } catch (AssertionError | RunAbandoned e) {
      return choices.isPartial() || e instanceof RunAbandoned
          ? null
          : supervisor.expectationFailed(failed(e, "it failed"));
    } catch (RuntimeException | Error e) {
      checkpoint.run(); // A cancelled test has not failed.
      // The test may expect an effect of a step that was left out.
      if (choices.isPartial() && e instanceof NoSuchElementException) {
        return null;
      } else if (!isWrittenByUser()) {
        throw e;
      }
      // The exception for an unusable model or class already describes the problem.
      return supervisor.expectationFailed(
          e instanceof SolutionException
              ? String.valueOf(e.getMessage())
              : "the test itself ended with " + failed(e, ""));
    }
  }

  /** The name of the test's lab, as a {@link Header} stores it. */
  private static String labOf(LessonMethod lesson) {
    return lesson.lab() == null ? "" : lesson.lab().name();
  }

  private boolean isWrittenByUser() {
    return lesson.isOwn() || lesson.lab() != null;
  }

  /** The test's failure message; for a test that the user wrote, also the line. */
  private String failed(Throwable thrown, String otherwise) {
    Throwable cause = thrown.getCause();
    Throwable e = thrown instanceof UndeclaredThrowableException && cause != null ? cause : thrown;
    String message = Objects.toString(e.getMessage(), otherwise).strip();
    String text = e instanceof AssertionError ? "" : e.getClass().getSimpleName();
    text += (text.isEmpty() || message.isEmpty() ? "" : ": ") + message;
    return text.replaceAll("\\s*\\R\\s*", "; ") + lineOfTest(e);
  }

  private String lineOfTest(Throwable e) {
    String type = lesson.method().getDeclaringClass().getName();
    Optional<StackTraceElement> line =
        Stream.of(e.getStackTrace())
            .filter(frame -> isWrittenByUser() && frame.getClassName().startsWith(type))
            .findFirst();
    return line.map(at -> " (%s:%d)".formatted(at.getFileName(), at.getLineNumber())).orElse("");
  }

  private static Header header(Solution solution, LessonMethod lesson, long seed) {
    List<Header.Node> nodes = new ArrayList<>();
    Map<String, String> params = new LinkedHashMap<>();
    NodeList cast = lesson.cast();
    String role = cast.isStore() ? Header.Node.SERVER : Header.Node.PEER;
    cast.names().forEach(name -> nodes.add(new Header.Node(name, role)));
    cast.clients().forEach(name -> nodes.add(new Header.Node(name, Header.Node.CLIENT)));
    params.put(role + "s", String.valueOf(lesson.peers()));
    if (cast.isStore()) {
      params.put("clients", String.valueOf(lesson.clients()));
    }
    if (lesson.lab() != null) {
      params.put(Header.LAB, lesson.lab().name());
      LabKit kit = lesson.lab().kit();
      if (lesson.lab().below() != null) {
        params.put(Header.ON, lesson.lab().below().name());
      }
      if (kit.needsPeers()) {
        params.put(
            Header.GROUPS,
            kit.groups(lesson.peers()).stream()
                .map(group -> group.stream().map(cast.names()::get))
                .map(names -> names.collect(Collectors.joining(" ")))
                .collect(Collectors.joining(" | ")));
      }
    }
    return new Header(
        lesson.id(),
        lesson.title(),
        seed,
        params,
        nodes,
        solution.name(),
        solution.sha256(),
        Header.RPC_TIMEOUT_MICROS);
  }
}
