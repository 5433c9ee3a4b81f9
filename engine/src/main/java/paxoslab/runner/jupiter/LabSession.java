package paxoslab.runner.jupiter;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.PrintedLines;
import paxoslab.host.CarrierPool;
import paxoslab.os.RegionalSettings;
import paxoslab.runner.EventBreakpoint;
import paxoslab.runner.FailureShortener;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.PeerOutput;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceReader;

/** The parts that all lessons of a JUnit run share: solution, threads, and listener. */
final class LabSession {
  private final LabProperties properties = LabProperties.fromSystem();
  private final Solution solution;
  private final LessonRunner runner;
  private final @Nullable Trace replayed;
  private final @Nullable EventBreakpoint breakpoint;
  private final PeerOutput output = new PeerOutput();
  private final CarrierPool pool = new CarrierPool();
  private final FailureShortener shortener = new FailureShortener();
  private final List<LessonListener> listeners =
      ServiceLoader.load(LessonListener.class).stream().map(ServiceLoader.Provider::get).toList();

  LabSession() {
    // A report has the same digits everywhere.
    RegionalSettings.standardize();
    Path recorded = properties.traceFile();
    replayed = recorded == null ? null : read(recorded);
    String named = properties.solution();
    solution = solution(named == null ? defaultSolution() : named, properties.root());
    boolean debugged = EventBreakpoint.isDebugged();
    pool.quiet(!debugged);
    breakpoint = replayed != null && debugged ? breakpoint(replayed) : null;
    runner = new LessonRunner(breakpoint == null ? solution : breakpoint.arm(solution, pool), pool);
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

  /** A student's peer as it was compiled for the class path, which an editor may change. */
  private static Solution solution(String name, Path root) {
    if (!name.equals("skeleton")) {
      return SolutionFinder.find(name, root);
    }
    Path sources = root.resolve(SolutionFinder.SKELETON_SOURCES);
    if (Files.isDirectory(sources) && ToolProvider.getSystemJavaCompiler() != null) {
      // A build may accept a newer Java, or classes that the grader's compiler doesn't have.
      SolutionFinder.find("skeleton", root);
    }
    return SolutionFinder.fromClassPath(
        "paxoslab.student.PaxosPeer", LabSession.class.getClassLoader(), sources);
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
    LessonResult result =
        replayed == null
            ? shortener.shorten(runner, runner.run(lesson, properties.options()))
            : replay(lesson, replayed);
    output.add(result);
    listeners.forEach(listener -> listener.finished(result));
    return result;
  }

  private LessonResult replay(LessonMethod lesson, Trace recorded) {
    Optional<EventBreakpoint> stop = Optional.ofNullable(breakpoint);
    stop.map(EventBreakpoint::instructions).ifPresent(this::show);
    SeedRun again = runner.replay(lesson, recorded);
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
    return listeners.get(0).failure(result, solution);
  }

  /** Ends the session: no lesson follows. */
  void close() {
    if (replayed == null && pool.isQuiet()) {
      output.text(() -> runner, "./lab test --only "::concat).lines().forEach(this::show);
    }
    listeners.forEach(LessonListener::allFinished);
    pool.close();
  }
}
