package paxoslab.runner.jupiter;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;
import paxoslab.child.Placement;
import paxoslab.child.SandboxPolicy;
import paxoslab.diagnose.PrintedLines;
import paxoslab.host.CarrierPool;
import paxoslab.host.HostFactory;
import paxoslab.lab.InstalledLab;
import paxoslab.os.RegionalSettings;
import paxoslab.runner.EventBreakpoint;
import paxoslab.runner.FailureShortener;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.OwnLessons;
import paxoslab.runner.PeerOutput;
import paxoslab.runner.RunOptions;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.SourceScope;
import paxoslab.solution.Sources;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceReader;

/** The parts that all lessons of a JUnit run share: solution, threads, and listener. */
final class LabSession {
  private final LabProperties properties = LabProperties.fromSystem();
  private final RunOptions options = properties.options().inThisJvm();
  private final Map<Code, Tested> testedByCode = new HashMap<>();
  private final Set<Code> unusableCode = new HashSet<>();
  private final String solutionName;
  private final @Nullable Trace replayed;
  private final @Nullable EventBreakpoint breakpoint;
  private final PeerOutput output = new PeerOutput();
  private final CarrierPool pool = new CarrierPool();
  private final FailureShortener shortener = new FailureShortener();
  private final List<LessonListener> listeners =
      ServiceLoader.load(LessonListener.class).stream().map(ServiceLoader.Provider::get).toList();

  /** The user's tests as the simulator compiles them; null until one is needed. */
  private @Nullable List<LessonMethod> ownTests;

  /**
   * The part of the solution that a test needs.
   *
   * @param lab null for Paxos and its store
   */
  private record Code(@Nullable InstalledLab lab, SourceScope scope) {}

  private record Tested(Solution solution, HostFactory hosts, LessonRunner runner) {}

  LabSession() {
    // A report has the same digits everywhere.
    RegionalSettings.standardize();
    Path recorded = properties.traceFile();
    replayed = recorded == null ? null : read(recorded);
    String named = properties.solution();
    solutionName = named == null ? defaultSolution() : named;
    boolean debugged = options.debugged();
    pool.quiet(!debugged);
    breakpoint = replayed != null && debugged ? breakpoint(replayed) : null;
    if (debugged && replayed == null) {
      show(RunOptions.DEBUGGER_NOTICE);
    }
  }

  private @Nullable EventBreakpoint breakpoint(Trace recorded) {
    try {
      return EventBreakpoint.forTrace(recorded, properties.event(), null).orElse(null);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("-Dlab.at: " + e.getMessage(), e);
    }
  }

  private static Trace read(Path file) {
    try {
      Trace trace = TraceReader.read(file).trace();
      if (!trace.header().lab().isEmpty()) {
        throw new IllegalArgumentException(
            "-Dlab.trace replays only Paxos, and %s is a run of the lab %s; use ./lab replay"
                .formatted(file.getFileName(), trace.header().lab()));
      }
      return trace;
    } catch (IOException e) {
      throw new UncheckedIOException("-Dlab.trace: " + e.getMessage(), e);
    }
  }

  private String defaultSolution() {
    return listeners.isEmpty() ? "skeleton" : listeners.get(0).defaultSolution();
  }

  /** A course's own Maven project has no stub, and names its solution in its pom. */
  private Placement placement(Path root) {
    boolean isOwnProject = !Files.isDirectory(root.resolve(SolutionFinder.SKELETON_SOURCES));
    SandboxPolicy sandbox = new SandboxPolicy(root, /* isWaived= */ isOwnProject);
    if (options.debugged()) {
      sandbox.requireTrusted(solutionName, /* base= */ null, "a debugger");
    }
    return sandbox.place(solutionName, /* base= */ null);
  }

  private LessonRunner runnerFor(LessonMethod lesson) {
    return testedBy(lesson).runner();
  }

  /** Compiles the code that a test needs. Only the first test that needs it reports an error. */
  private Tested testedBy(LessonMethod lesson) {
    boolean isReference = List.of("reference", SolutionFinder.DURABLE).contains(solutionName);
    boolean onReference =
        lesson.isStore()
            && !isReference
            && listeners.stream().anyMatch(listener -> listener.gradesOnReference(lesson));
    Code code = new Code(lesson.lab(), SourceScope.of(lesson.isStore(), !onReference));
    if (unusableCode.contains(code)) {
      throw new TestAbortedException("not run: see the first test");
    }
    try {
      return testedByCode.computeIfAbsent(code, this::compile);
    } catch (SolutionException e) {
      unusableCode.add(code);
      throw e;
    }
  }

  private Tested compile(Code code) {
    return code.lab == null ? compilePaxos(code.scope) : compileLab(code.lab, code.scope);
  }

  private Tested compileLab(InstalledLab lab, SourceScope scope) {
    Path root = properties.root();
    boolean onReference = scope == SourceScope.SERVICE;
    Sources sources =
        onReference ? lab.sourcesWithoutBase(solutionName, root) : lab.sources(solutionName, root);
    Solution solution = SolutionFinder.compile(sources.scopedTo(scope), root);
    solution.buildNotes(sources).forEach(this::show);
    return prepare(
        solution,
        onReference ? solution.onPeersOf(lab.compileBase(InstalledLab.REFERENCE, root)) : solution);
  }

  private Tested compilePaxos(SourceScope scope) {
    Path root = properties.root();
    // The class path has the solution too, but an editor's compiler differs from the grader's.
    Solution solution = SolutionFinder.find(solutionName, scope, root);
    if (!solution.leftOut().isEmpty()) {
      solution.buildNotes(SolutionFinder.sources(solutionName, root)).forEach(this::show);
    }
    Solution runnable =
        scope == SourceScope.SERVICE
            ? solution.onPeersOf(SolutionFinder.find("reference", root))
            : solution;
    return prepare(solution, runnable);
  }

  /** Creates the runner for a solution; {@code runnable} is the same on the base that it needs. */
  private Tested prepare(Solution solution, Solution runnable) {
    Solution armed = breakpoint == null ? runnable : breakpoint.arm(runnable, pool);
    HostFactory hosts = placement(properties.root()).hosts(armed);
    return new Tested(solution, hosts, new LessonRunner(armed, pool, hosts));
  }

  /** The same test with the classes of its lab; empty if it isn't among the user's sources. */
  Optional<LessonMethod> withItsLab(LessonMethod declared) {
    if (ownTests == null) {
      ownTests = OwnLessons.load(properties.root());
    }
    return ownTests.stream().filter(test -> test.id().equals(declared.id())).findFirst();
  }

  /** True unless a trace of another lesson is to be replayed. */
  boolean plays(LessonMethod lesson) {
    return replayed == null || replayed.header().scenario().equals(lesson.id());
  }

  /** The lesson as the course plays it; empty if the course leaves it out. */
  Optional<LessonMethod> taught(LessonMethod lesson) {
    Optional<LessonMethod> taught = Optional.of(lesson);
    for (LessonListener listener : listeners) {
      taught = taught.flatMap(listener::taught);
    }
    return taught;
  }

  LessonResult play(LessonMethod lesson) {
    LessonResult result = replayed == null ? run(lesson) : replay(lesson, replayed);
    output.add(result);
    listeners.forEach(listener -> listener.finished(result));
    return result;
  }

  private LessonResult run(LessonMethod lesson) {
    LessonRunner runner = runnerFor(lesson);
    LessonResult result = runner.run(lesson, options);
    return options.debugged() ? result : runner.withSeenValues(shortener.shorten(runner, result));
  }

  private LessonResult replay(LessonMethod lesson, Trace recorded) {
    Optional<EventBreakpoint> stop = Optional.ofNullable(breakpoint);
    stop.map(EventBreakpoint::instructions).ifPresent(this::show);
    SeedRun again = runnerFor(lesson).replay(lesson, recorded);
    if (pool.isQuiet()) {
      new PrintedLines(again.trace()).linesComparedWith(recorded).forEach(this::show);
    }
    stop.flatMap(EventBreakpoint::reasonIfMissed).ifPresent(this::show);
    return new LessonResult(lesson, List.of(again));
  }

  private void show(String text) {
    listeners.forEach(listener -> listener.show(text));
  }

  Throwable failure(LessonResult result) {
    return listeners.get(0).failure(result, testedBy(result.lesson()).solution());
  }

  /** Ends the session: no lesson follows. */
  void close() {
    if (replayed == null && pool.isQuiet()) {
      output.text(this::runnerFor, "./lab test --only "::concat).lines().forEach(this::show);
    }
    listeners.forEach(LessonListener::allFinished);
    testedByCode.values().forEach(tested -> tested.hosts().close());
    pool.close();
  }
}
