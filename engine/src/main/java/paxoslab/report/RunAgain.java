package paxoslab.report;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.child.SandboxPolicy;
import paxoslab.child.SandboxPolicy.Trust;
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

  /** Shows a run at an event; at its end if the event is {@link TraceEvent#NONE}. */
  public String watch(Path trace, int at) {
    String event = at == TraceEvent.NONE ? "" : " --at " + at;
    return "./lab view " + quoted(name(trace)) + event;
  }

  public String replay(Path trace) {
    return "./lab replay " + quoted(name(trace)) + which();
  }

  /** Shows the lines and variables of a run's failing step. */
  public String vars(Path trace) {
    return "./lab vars " + quoted(name(trace)) + which();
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
  List<String> debug(Path trace, String lesson, long seed) {
    return hasPeers
        ? debug(trace)
        : List.of(
            only(lesson) + " --seed " + seed,
            "(the same test and seed on your own peers; this run used the reference, which you"
                + " don't have, so you can watch it, but not replay it)");
  }

  /** As {@link #debug(Path, String, long)}, for a user who has everything that it needs. */
  public List<String> debug(Path trace) {
    if (trust == Trust.FOREIGN) {
      return List.of(
          replay(trace) + " --debug " + SandboxPolicy.OPTION,
          "(only if you trust this code: a debugger has no sandbox)");
    }
    return List.of(replay(trace) + " --debug");
  }

  private static String quoted(String path) {
    return Shell.ofProcess().path(path);
  }
}
