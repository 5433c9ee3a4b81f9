package paxoslab.report;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.child.SandboxPolicy;
import paxoslab.child.SandboxPolicy.Trust;
import paxoslab.runner.LessonMethod;
import paxoslab.trace.TraceEvent;

/**
 * The commands that show or replay a recorded run, written as {@link Shell} describes.
 *
 * @param root the project's directory
 * @param directory the user's current directory
 * @param solution {@code skeleton}, {@code reference}, or a path
 * @param below the solution on whose base the servers ran; null for the solution's own
 * @param hasPeers false if the user can't have those peers, because they are the staff's
 * @param trust whether the solution may run outside the sandbox
 */
public record RunAgain(
    Path root,
    Path directory,
    String solution,
    @Nullable String below,
    boolean hasPeers,
    Trust trust) {
  public RunAgain {
    root = root.toAbsolutePath().normalize();
    directory = directory.toAbsolutePath().normalize();
  }

  /** Commands for a solution whose servers, if any, ran on its own peers. */
  public RunAgain(Path root, Path directory, String solution) {
    this(root, directory, solution, null, /* hasPeers= */ true, Trust.OWN);
  }

  /** The same for servers that ran on the base of another solution, which is here. */
  public RunAgain onPeersOf(String other) {
    return new RunAgain(root, directory, solution, other, /* hasPeers= */ true, trust);
  }

  /** The same commands, with the option that the user gave to run this code. */
  public RunAgain under(SandboxPolicy sandbox) {
    return new RunAgain(root, directory, solution, below, hasPeers, sandbox.trust(solution, below));
  }

  /** A file as the user would name it: relative if it lies below their directory, with slashes. */
  public String name(Path file) {
    Path whole = file.toAbsolutePath().normalize();
    Path named = whole.startsWith(directory) ? directory.relativize(whole) : whole;
    return named.toString().replace(File.separatorChar, '/');
  }

  /**
   * The shortest name that the commands accept for the trace of a test's report: the test's id if
   * it is in the project's {@link TraceFolder}, and otherwise the file.
   */
  String nameOfRun(LessonMethod test, Path trace) {
    Path folder = trace.toAbsolutePath().normalize().getParent();
    return TraceFolder.of(root).equals(folder) ? test.id() : name(trace);
  }

  /**
   * Shows a run, by its {@link #name} or {@link #nameOfRun}, at an event; at its end if the event
   * is {@link TraceEvent#NONE}.
   */
  public String watch(String run, int at) {
    String event = at == TraceEvent.NONE ? "" : " --at " + at;
    return "./lab view " + quoted(run) + event;
  }

  public String replay(String run) {
    return "./lab replay " + quoted(run) + which();
  }

  /** Shows the lines and variables of a run's failing step. */
  public String vars(String run) {
    return "./lab vars " + quoted(run) + which();
  }

  String why() {
    return "./lab why";
  }

  public String only(String lesson) {
    return "./lab test --only " + lesson + which();
  }

  private String which() {
    return solutionOptions() + (trust == Trust.WAIVED ? " " + SandboxPolicy.OPTION : "");
  }

  private String solutionOptions() {
    if (below != null) {
      return " --solution " + quoted(solution) + " --base " + quoted(below);
    }
    return solution.equals("skeleton") ? "" : " --solution " + quoted(solution);
  }

  /**
   * Replays a run under a debugger; the lines after the command explain how.
   *
   * @param lesson the lesson of the run
   * @param seed the seed under which it was found
   */
  List<String> debug(String run, String lesson, long seed) {
    return hasPeers
        ? debug(run)
        : List.of(
            only(lesson) + " --seed " + seed,
            "(the same test and seed on your own peers; this run used the reference, which you"
                + " don't have, so you can watch it, but not replay it)");
  }

  /** As {@link #debug(String, String, long)}, for a user who has everything that it needs. */
  public List<String> debug(String run) {
    if (trust == Trust.FOREIGN) {
      return List.of(
          replay(run) + " --debug " + SandboxPolicy.OPTION,
          "(only if you trust this code: a debugger has no sandbox)");
    }
    return List.of(replay(run) + " --debug");
  }

  private static String quoted(String path) {
    return Shell.ofProcess().path(path);
  }
}
