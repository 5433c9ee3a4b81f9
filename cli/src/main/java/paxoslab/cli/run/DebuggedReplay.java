package paxoslab.cli.run;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;
import org.apache.commons.lang3.SystemUtils;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.Surroundings;
import paxoslab.cli.common.WorkerCommands;
import paxoslab.lab.InstalledLab;
import paxoslab.os.JvmArguments;
import paxoslab.runner.EventBreakpoint;
import paxoslab.solution.SolutionCompiler;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;
import paxoslab.store.Part;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.wire.Location;
import paxoslab.wire.Place;
import picocli.CommandLine.Model.CommandSpec;

/**
 * A replay in another JVM, which waits for a debugger before it begins. Only programs on this
 * machine can attach.
 *
 * @param peer the name of the only node to replay; empty to replay the whole run
 * @param stop the event at which to stop; null to suggest an ordinary breakpoint
 */
public record DebuggedReplay(
    Surroundings surroundings, Trace recorded, String peer, @Nullable EventBreakpoint stop) {
  /**
   * A system property of that JVM, set if the user has already seen the breakpoint instructions.
   */
  static final String INSTRUCTIONS_SHOWN_PROPERTY = "lab.debug.instructed";

  /** The global option for stack traces, which also makes a replay wait for a debugger. */
  public static final String OPTION = "--debug";

  /** The port that editors try first. */
  private static final int DEFAULT_PORT = 5005;

  static boolean isRequested(CommandSpec replay) {
    return Boolean.TRUE.equals(replay.findOption(OPTION).getValue());
  }

  /** Runs the command in a new JVM that waits for a debugger; returns the exit status. */
  int run(List<String> arguments) throws IOException {
    int port = findFreePort();
    List<String> command =
        WorkerCommands.javaCommand(
            surroundings,
            "-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,quiet=y,address=127.0.0.1:"
                + port);
    command.add(1, "-D" + INSTRUCTIONS_SHOWN_PROPERTY + "=true");
    arguments.forEach(argument -> command.add(JvmArguments.encode(argument)));
    surroundings.err().println(instructions(port));
    Process replay = new ProcessBuilder(command).inheritIO().start();
    // Otherwise the child would outlive this process, and wait for a debugger forever.
    Runtime.getRuntime().addShutdownHook(new Thread(replay::destroy));
    try {
      return replay.waitFor();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return ExitStatus.INTERRUPTED;
    }
  }

  private static int findFreePort() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket preferred = new ServerSocket(DEFAULT_PORT, 1, loopback)) {
      return preferred.getLocalPort();
    } catch (IOException _) {
      try (ServerSocket free = new ServerSocket(0, 1, loopback)) {
        return free.getLocalPort();
      }
    }
  }

  /**
   * Explains how to attach a debugger. Without {@link #stop}, it suggests a breakpoint on the
   * failing line, or else where the solution starts.
   */
  String instructions(int port) {
    Optional<Place> place = recorded.failure().map(Finding::line).flatMap(Location::place);
    Assignment lab = Assignment.ofRecordedName(recorded.header().lab(), surroundings.root());
    String solution = String.valueOf(recorded.header().solution());
    String className;
    String breakpoint;
    if (place.isPresent()) {
      className = place.get().file().replace(".java", "");
      breakpoint = "at %s.%s:%s".formatted(packageOf(lab, solution), className, place.get().line());
    } else {
      StartMethod start = StartMethod.of(lab);
      className = start.className();
      breakpoint = "in %s.%s.%s".formatted(packageOf(lab, solution), className, start.name());
    }
    String sources = solution.equals("skeleton") ? "-sourcepath lab-skeleton/src/main/java " : "";
    String attach =
        SystemUtils.IS_OS_WINDOWS ? "-connect com.sun.jdi.SocketAttach:port=" : "-attach ";
    return """
    %s waits for a debugger at port %d of this machine.
    %s
    Then attach your editor; or type

      jdb %s%s%d
      stop %s
      run
    %s\
    """
        .formatted(
            peer.isEmpty() ? "The run" : peer,
            port,
            stop == null ? "Set a breakpoint in " + className + ".java." : stop.instructions(),
            sources,
            attach,
            port,
            stop == null ? breakpoint : "in " + EventBreakpoint.METHOD,
            stop == null ? "" : "  step up\n  step up\n");
  }

  /** The package of a solution's classes. */
  private static String packageOf(Assignment assignment, String solution) {
    boolean isReference = solution.equals("reference");
    return switch (assignment) {
      case Part _ -> isReference ? "paxoslab.reference" : SolutionCompiler.STUDENT_PACKAGE;
      case LabAssignment(InstalledLab lab) ->
          isReference ? lab.name() + ".reference" : lab.studentPackage();
    };
  }

  /** The method in which a solution starts, as jdb names it. */
  private record StartMethod(String className, String name) {
    static StartMethod of(Assignment assignment) {
      return switch (assignment) {
        case Part _ -> new StartMethod("PaxosPeer", "start");
        case LabAssignment(InstalledLab lab) ->
            new StartMethod(lab.kit().servers().getFirst().simpleName(), "<init>");
      };
    }
  }
}
