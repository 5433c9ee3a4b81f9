package paxoslab.cli.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.UserError;
import paxoslab.debug.DebugException;
import paxoslab.debug.Debuggee;
import paxoslab.debug.Debugger;
import paxoslab.debug.Notice.Kind;
import paxoslab.debug.OtherVersion;
import paxoslab.diagnose.Hints;
import paxoslab.explore.LiveRun;
import paxoslab.explore.Schedules;
import paxoslab.explore.Scope;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.SolutionName;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;

/** Opens the debugger for a trace: finds its test and its code, and decides what may be shown. */
public final class Debuggers {
  private static final String SKELETON = "skeleton";
  private static final String REFERENCE = "reference";

  /** The solutions that belong to the project. Any other name is a path. */
  private static final List<String> OWN = List.of(SKELETON, REFERENCE, SolutionFinder.DURABLE);

  /**
   * The user's options. For one that is null, the trace or the course decides.
   *
   * @param below the solution on whose base the servers run; its code isn't shown
   * @param child true to run the code in the sandbox even if the user named it
   */
  record Options(
      @Nullable String solution, @Nullable String below, boolean child, @Nullable Hints hints) {}

  private Debuggers() {}

  /**
   * Reads the sources, but neither compiles nor replays.
   *
   * @param solution as for {@code --solution}; null for the one that the trace names. A path that
   *     only the trace names runs in the sandbox, because a file must not choose trusted code
   * @param root the project's directory
   */
  public static Debugger open(Trace trace, @Nullable String solution, Path root)
      throws DebugException {
    return open(trace, new Options(solution, null, false, null), root);
  }

  static Debugger open(Trace trace, Options options, Path root) throws DebugException {
    Header header = trace.header();
    if (header.scenario().equals(Header.PROCESSES)) {
      throw new DebugException(
          Kind.NOT_REPLAYABLE,
          "Real processes made this run. Only simulated runs show their variables.");
    } else if (options.solution == null && header.solution() == null) {
      throw new DebugException(
          Kind.NO_CODE, "The trace doesn't name its code. Name it with --solution.");
    }
    SolutionName recorded = SolutionName.parse(String.valueOf(header.solution()));
    SolutionName named = options.solution == null ? recorded : SolutionName.parse(options.solution);
    String baseOfSolution = named.base() != null ? named.base() : recorded.base();
    String below = options.below != null ? options.below : baseOfSolution;
    boolean belowIsNamed =
        options.below != null || (options.solution != null && named.base() != null);
    try {
      Assignment assignment = Assignment.of(header, root);
      String own =
          options.solution == null && isSkeleton(header, assignment, below == null, root)
              ? SKELETON
              : named.servers();
      boolean sandboxed =
          options.child
              || (options.solution == null && !OWN.contains(own))
              || (below != null && !belowIsNamed && !OWN.contains(below));
      Optional<LessonMethod> lesson = assignment.lesson(header.scenario(), root);
      Sources sources = sources(assignment, own, below == null, root);
      Hints hints =
          options.hints != null
              ? options.hints
              : CourseFile.in(root).hints(lesson.stream().toList());
      Debuggee.Builder builder =
          compiler -> {
            Solution top = compile(sources, compiler, root);
            return below == null
                ? top
                : top.onPeersOf(Assignment.peers(below, assignment.lab(), root));
          };
      String digest = header.solutionSha256();
      boolean changed = digest != null && !SolutionFinder.wereIn(sources, digest, root);
      return new Debugger(
          new Debuggee(
              trace,
              sources,
              changed,
              sandboxed,
              hints,
              builder,
              scenario(trace, lesson, sandboxed)));
    } catch (SolutionException | IOException | UserError e) {
      throw new DebugException(
          Kind.NOT_REPLAYABLE, "This run can't be replayed: " + e.getMessage());
    }
  }

  /** A trace from the grader names the submission, which the student has as the skeleton. */
  private static boolean isSkeleton(
      Header header, Assignment assignment, boolean withPeers, Path root) {
    String digest = header.solutionSha256();
    try {
      return digest != null
          && SolutionFinder.wereIn(assignment.sources(SKELETON, withPeers, root), digest, root);
    } catch (SolutionException noSkeleton) {
      return false;
    }
  }

  private static Sources sources(
      Assignment assignment, String solution, boolean withPeers, Path root) throws DebugException {
    boolean isReference = solution.equals(REFERENCE) || solution.equals(SolutionFinder.DURABLE);
    DebugException closed =
        new DebugException(
            Kind.REFERENCE,
            "The reference solution's code is private, so its lines and variables are not shown.");
    try {
      Sources sources = assignment.sources(solution, withPeers, root);
      if (sources.files().isEmpty()) {
        throw closed;
      }
      return sources;
    } catch (SolutionException e) {
      throw isReference
          ? closed
          : new DebugException(
              Kind.NO_CODE,
              "The code of this run is missing (%s). Name it with --solution; skeleton is your own."
                  .formatted(e.getMessage()));
    }
  }

  /** Sources without files stand for the reference jar, which needs no compiler. */
  private static Solution compile(
      Sources sources, @Nullable Function<Sources, Solution> sandbox, Path root) {
    if (sandbox == null || sources.files().isEmpty()) {
      return SolutionFinder.compile(sources, root);
    }
    Sources alone =
        new Sources(
            sources.name(), sources.packageName(), sources.files(), List.of(), sources.kit());
    return sources.onPeers(sandbox.apply(alone), peers -> compile(peers, sandbox, root));
  }

  private static Debuggee.Scenario scenario(
      Trace trace, Optional<LessonMethod> lesson, boolean sandboxed) throws DebugException {
    String id = trace.header().scenario();
    if (lesson.isPresent()) {
      return (solution, pool, hosts, listener) ->
          new LessonRunner(solution, pool, hosts).replay(lesson.get(), trace, listener);
    } else if (!id.equals(Scope.SCENARIO) && !id.equals(LiveRun.SCENARIO)) {
      throw new DebugException(
          Kind.NOT_REPLAYABLE,
          "No replay is possible, because " + OtherVersion.missingTest(trace.header()) + ".");
    } else if (sandboxed) {
      throw new DebugException(
          Kind.NOT_REPLAYABLE,
          "Only tests can run in the sandbox, not searches or runs by hand. If you trust the code, name it with --solution, without --child.");
    }
    return (solution, pool, hosts, listener) -> {
      try {
        return id.equals(Scope.SCENARIO)
            ? Schedules.replay(solution, pool, trace, listener)
            : LiveRun.replay(solution, pool, trace, listener);
      } catch (IllegalArgumentException e) {
        throw new DebugException(Kind.NOT_REPLAYABLE, "The trace is damaged: " + e.getMessage());
      }
    };
  }
}
