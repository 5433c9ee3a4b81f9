package paxoslab.net;

import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import paxoslab.host.Effect;
import paxoslab.os.JvmArguments;
import paxoslab.os.RegionalSettings;
import paxoslab.solution.Solution;
import paxoslab.util.Daemons;

/**
 * The main class of a server's process. It reads the launcher's commands from standard input, one
 * per line, and replies on standard output. It exits when its input ends, so it can't outlive its
 * launcher, however that ended.
 */
public final class ServerMain {
  /** How long an HTTP request waits for the student's client. */
  private static final long REQUEST_TIMEOUT_MILLIS = 5_000;

  private ServerMain() {}

  /**
   * Serves until its input ends, or the student's code fails.
   *
   * @param arguments the {@link TurnFile}, which identifies the server and may hold turns of an
   *     earlier process; the time at which the run began; the HTTP port
   */
  public static void main(String[] arguments) {
    // The same locale as in the launcher, which may replay these turns, and for HTTP clients.
    RegionalSettings.standardize();
    PrintStream replies = stream(FileDescriptor.out);
    // Ctrl-C in the launcher's terminal reaches this process too. This hook never returns, so the
    // process keeps running until the launcher ends it.
    Runtime.getRuntime().addShutdownHook(new Thread(new CompletableFuture<Void>()::join));
    // The output of the student's code is for the user, not for the launcher.
    System.setOut(stream(FileDescriptor.err));
    try {
      serve(
          Path.of(JvmArguments.decode(arguments[0])),
          Long.parseLong(arguments[1]),
          Integer.parseInt(arguments[2]),
          new BufferedReader(
              new InputStreamReader(
                  new FileInputStream(FileDescriptor.in), StandardCharsets.UTF_8)),
          replies);
    } catch (IOException | RuntimeException e) {
      replies.println(ServerProcess.FAILURE_PREFIX + e.getMessage());
    } finally {
      Runtime.getRuntime().halt(1);
    }
  }

  private static PrintStream stream(FileDescriptor descriptor) {
    return new PrintStream(new FileOutputStream(descriptor), true, StandardCharsets.UTF_8);
  }

  private static void serve(
      Path turnFile, long startNanos, int port, BufferedReader commands, PrintStream replies)
      throws IOException {
    Solution solution = RunFolder.readSolution(turnFile.resolveSibling("."));
    TurnFile log = TurnFile.resume(turnFile, TurnFile.MAX_BYTES);
    TurnFile.Reader earlierTurns = new TurnFile.Reader(turnFile);
    Incarnation incarnation = earlierTurns.incarnation;
    ServerLinks links = new ServerLinks(incarnation.servers(), commands.readLine());
    Reactor reactor =
        new Reactor(
            solution,
            incarnation,
            log::write,
            () -> (System.nanoTime() - startNanos) / 1000,
            links);
    if (!reactor.restore(earlierTurns).identical()) {
      throw new IOException("it did something else when its past was replayed");
    }
    links.open(reactor);
    int httpPort = HttpApi.open(reactor, incarnation.store(), port, REQUEST_TIMEOUT_MILLIS);
    replies.println(ServerProcess.UP_PREFIX + httpPort + " " + links.port());
    Daemons.start("paxoslab-launcher", () -> listen(commands, links, replies));
    Effect.Fault fault = reactor.run();
    String location = fault.where() == null ? "" : " (" + fault.where() + ")";
    replies.println(ServerProcess.FAILURE_PREFIX + fault.text() + location);
  }

  /**
   * Reads link commands, one per line: a server's index, its port, whether it is cut off, its
   * delay.
   */
  private static void listen(BufferedReader commands, ServerLinks links, PrintStream replies) {
    try {
      for (String line = commands.readLine(); line != null; line = commands.readLine()) {
        String[] fields = line.split(" ");
        links.set(
            Integer.parseInt(fields[0]),
            Integer.parseInt(fields[1]),
            Boolean.parseBoolean(fields[2]),
            Long.parseLong(fields[3]));
        replies.println("done");
      }
    } catch (IOException e) {
      replies.println(ServerProcess.FAILURE_PREFIX + e.getMessage());
    }
    // Skip the shutdown hooks, because they may never return.
    Runtime.getRuntime().halt(0);
  }
}
