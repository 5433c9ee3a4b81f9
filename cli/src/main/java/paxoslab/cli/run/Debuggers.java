package paxoslab.cli.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import paxoslab.child.Placement;
import paxoslab.child.SandboxPolicy;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.UserError;
import paxoslab.course.versions.AttemptDetector;
import paxoslab.debug.DebugException;
import paxoslab.debug.DebugNotice.Kind;
import paxoslab.debug.Debuggee;
import paxoslab.debug.Debugger;
import paxoslab.debug.VersionMismatch;
import paxoslab.diagnose.Hints;
import paxoslab.explore.LiveRun;
import paxoslab.explore.ScheduleRunner;
import paxoslab.explore.Scope;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.SolutionName;
import paxoslab.solution.SourceScope;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;
import paxoslab.store.Part;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;

/**
 * Opens the {@link Debugger} for a trace. It finds the test and the solution that produced the
 * trace, and decides whether the solution's code may be shown.
 *
 * <p>A solution's <i>base</i> is the consensus implementation that its servers run on, which the
 * engine calls its "peers". A null base means that the solution uses its own.
 */
public final class Debuggers {
  /** The name of the student's working copy. */
  private static final String SKELETON = "skeleton";

  private static final String REFERENCE = "reference";

  /**
   * The user's options. Where an option is null, the trace or the course supplies its value.
   *
   * @param base the solution whose consensus implementation the servers run on; its code isn't
   *     shown
   * @param child true to run even trusted code in a child process
   */
  record Options(
      @Nullable String solution, @Nullable String base, boolean child, @Nullable Hints hints) {}

  private Debuggers() {}

  /**
   * Opens a debugger. This reads the sources, but neither compiles nor replays yet.
   *
   * @param solution as for {@code --solution}; null for the one that the trace names
   */
  public static Debugger open(Trace trace, @Nullable String solution, SandboxPolicy sandbox)
      throws DebugException {
    return open(
        trace,
        new Options(solution, /* base= */ null, /* child= */ false, /* hints= */ null),
        sandbox);
  }

  static Debugger open(Trace trace, Options options, SandboxPolicy sandbox) throws DebugException {
    Path root = sandbox.root();
    Header header = trace.header();
    if (header.scenario().equals(Header.PROCESSES)) {
      throw new DebugException(
          Kind.NOT_REPLAYABLE,
          "Real processes made this run. Only simulated runs show their variables.");
    } else if (options.solution == null && header.solution() == null) {
      throw new DebugException(
          Kind.NO_CODE, "The trace doesn't name its code. Name it with --solution.");
    }
    // A solution's name may also name its base. The precedence is --base, --solution, the trace.
    SolutionName recorded = SolutionName.parse(String.valueOf(header.solution()));
    SolutionName requested =
        options.solution == null ? recorded : SolutionName.parse(options.solution);
    String defaultBase = requested.base() != null ? requested.base() : recorded.base();
    String base = options.base != null ? options.base : defaultBase;

    boolean usesOwnBase = base == null;
    try {
      Assignment assignment = Assignment.of(header, root);
      String solutionName =
          options.solution == null
              ? findRecorded(recorded.servers(), header, assignment, usesOwnBase, root)
              : requested.servers();
      Placement placement =
          options.child
              ? sandbox.placeInChild(solutionName, base)
              : sandbox.place(solutionName, base);
      Optional<LessonMethod> test = assignment.lesson(header.scenario(), root);
      Sources sources =
          readSources(assignment, solutionName, usesOwnBase, root)
              .scopedTo(SourceScope.ofRun(header, usesOwnBase));
      Hints hints =
          options.hints != null
              ? options.hints
              : CourseFile.ofProject(root).hints(test.stream().toList());
      Supplier<Solution> builder =
          () -> {
            Solution servers = placement.compile(sources, root);
            return base == null ? servers : servers.onPeersOf(assignment.compileBase(base, root));
          };
      String digest = header.solutionSha256();
      boolean sourcesChanged = digest != null && !SolutionFinder.wereIn(sources, digest, root);
      return new Debugger(
          new Debuggee(
              trace,
              sources,
              sourcesChanged,
              placement,
              hints,
              builder,
              replayScenario(trace, test)));
    } catch (SolutionException | IOException | UserError e) {
      throw new DebugException(
          Kind.NOT_REPLAYABLE, "This run can't be replayed: " + e.getMessage());
    }
  }

  /**
   * Finds a trace's code. A grader's trace names a submission, which the student has edited since.
   */
  private static String findRecorded(
      String name, Header header, Assignment assignment, boolean includeBase, Path root) {
    if (isSkeleton(header, assignment, includeBase, root)) {
      return SKELETON;
    }
    try {
      assignment.sources(name, includeBase, root);
      return name;
    } catch (SolutionException _) {
      // Reading the sources again reports this error, if no other code can stand in.
      boolean isReference = name.equals(REFERENCE) || name.equals(SolutionFinder.DURABLE);
      return !isReference && hasOwnCode(header, assignment, root) ? SKELETON : name;
    }
  }

  /** True if the student has written code for the nodes of this run, and not only the stubs. */
  static boolean hasOwnCode(Header header, Assignment assignment, Path root) {
    Assignment ofNodes =
        switch (assignment) {
          case Part _ -> header.nodes().size() > header.peers() ? Part.B : Part.A;
          case LabAssignment _ -> assignment;
        };
    return new AttemptDetector(ofNodes).isBegunIn(root.resolve(SolutionFinder.SKELETON_SOURCES));
  }

  /**
   * True if the trace was recorded with the student's current code, the "skeleton". This compares
   * checksums, because a trace from the grader names a submitted file.
   */
  private static boolean isSkeleton(
      Header header, Assignment assignment, boolean includeBase, Path root) {
    String digest = header.solutionSha256();
    try {
      return digest != null
          && SolutionFinder.wereIn(assignment.sources(SKELETON, includeBase, root), digest, root);
    } catch (SolutionException _) {
      return false;
    }
  }

  /** Reads a solution's sources, and throws if they are missing or private. */
  private static Sources readSources(
      Assignment assignment, String solution, boolean includeBase, Path root)
      throws DebugException {
    // DURABLE is the reference solution with crash recovery.
    boolean isReference = solution.equals(REFERENCE) || solution.equals(SolutionFinder.DURABLE);
    DebugException privateCode =
        new DebugException(
            Kind.REFERENCE,
            "The reference solution's code is private, so its lines and variables are not shown.");
    try {
      Sources sources = assignment.sources(solution, includeBase, root);
      if (sources.files().isEmpty()) {
        throw privateCode;
      }
      return sources;
    } catch (SolutionException e) {
      throw isReference
          ? privateCode
          : new DebugException(
              Kind.NO_CODE,
              "The code of this run is missing (%s). Name it with --solution."
                  .formatted(e.getMessage()));
    }
  }

  /**
   * Chooses how to repeat the run: as a test, as a schedule of {@code ./lab explore}, or as a run
   * that a user drove by hand.
   */
  private static Debuggee.Scenario replayScenario(Trace trace, Optional<LessonMethod> test)
      throws DebugException {
    String scenario = trace.header().scenario();
    boolean isExploredSchedule = scenario.equals(Scope.SCENARIO);
    boolean isDrivenByHand = scenario.equals(LiveRun.SCENARIO);
    if (test.isPresent()) {
      return (solution, pool, hosts, listener) ->
          new LessonRunner(solution, pool, hosts).replay(test.get(), trace, listener);
    } else if (!isExploredSchedule && !isDrivenByHand) {
      throw new DebugException(
          Kind.NOT_REPLAYABLE,
          "No replay is possible, because " + VersionMismatch.missingTest(trace.header()) + ".");
    }
    return (solution, pool, hosts, listener) -> {
      try {
        return isExploredSchedule
            ? ScheduleRunner.replay(solution, pool, hosts, trace, listener)
            : LiveRun.replay(solution, pool, hosts, trace, listener);
      } catch (IllegalArgumentException e) {
        throw new DebugException(Kind.NOT_REPLAYABLE, "The trace is damaged: " + e.getMessage());
      }
    };
  }
}
