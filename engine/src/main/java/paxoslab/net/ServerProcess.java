package paxoslab.net;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import paxoslab.os.JvmArguments;
import paxoslab.util.Daemons;

/** The launcher's handle on a server's process: sends it commands, and reads its replies. */
final class ServerProcess {
  /** Begins the line in which a process reports that it is up, with its HTTP and message ports. */
  static final String UP_PREFIX = "up ";

  /** Begins the line in which a process reports why it exits. */
  static final String FAILURE_PREFIX = "broke ";

  private static final int TIMEOUT_SECONDS = 30;

  private final String name;
  private final Process process;
  private final BlockingQueue<String> replies = new LinkedBlockingQueue<>();

  /** The ports on which a process receives HTTP requests, and the other servers' messages. */
  record Ports(int http, int messages) {}

  /**
   * Starts a process, which connects to the others once {@link #updateLink} has given it their
   * ports.
   *
   * @param name the server's name
   * @param turnFile the {@link TurnFile} of the incarnation that it begins or continues
   * @param startNanos the time at which the run began
   * @param httpPort the HTTP port; 0 for any free one
   * @param token the run's token
   * @param onExit called when the process ends, with a reason that can follow "has stopped"
   */
  ServerProcess(
      String name,
      Path turnFile,
      long startNanos,
      int httpPort,
      String token,
      BiConsumer<ServerProcess, String> onExit)
      throws IOException {
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx512m",
            "-Xss4m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData",
            "-Xshare:auto",
            "-cp",
            System.getProperty("java.class.path"),
            ServerMain.class.getName(),
            JvmArguments.encode(turnFile.toString()),
            String.valueOf(startNanos),
            String.valueOf(httpPort));
    this.name = name;
    this.process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    trySend(token);
    Daemons.start("paxoslab-" + name, () -> onExit.accept(this, listen()));
  }

  /**
   * Queues the process's replies until it exits. Then queues and returns the reason for the exit,
   * so that nobody keeps waiting for a reply.
   */
  private String listen() {
    String reasonSuffix = " by itself";
    try (BufferedReader in = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        if (line.startsWith(FAILURE_PREFIX)) {
          reasonSuffix = ": " + line.substring(FAILURE_PREFIX.length());
        } else {
          replies.add(line);
        }
      }
    } catch (IOException _) {
      // The process is gone.
    }
    replies.add(reasonSuffix);
    return reasonSuffix;
  }

  /** Sends a line to the process; false if it is gone, which its listener notices. */
  private boolean trySend(String command) {
    try {
      Writer out = process.outputWriter(StandardCharsets.UTF_8);
      out.write(command + "\n");
      out.flush();
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private String awaitReply() throws IOException {
    try {
      String reply = replies.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      if (reply != null) {
        return reply;
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    throw new IOException(
        "%s hasn't responded for %d s: is the machine busy?".formatted(name, TIMEOUT_SECONDS));
  }

  /** Waits until the process is up. */
  Ports awaitPorts() throws IOException {
    String reply = awaitReply();
    if (!reply.startsWith(UP_PREFIX)) {
      throw new IOException(name + " has stopped" + reply);
    }
    String[] ports = reply.substring(UP_PREFIX.length()).split(" ");
    return new Ports(Integer.parseInt(ports[0]), Integer.parseInt(ports[1]));
  }

  /**
   * Tells the process how to reach another server, and waits for its acknowledgement.
   *
   * @param port that server's message port; 0 if it is dead
   */
  void updateLink(int node, int port, boolean cut, long delayMicros) throws IOException {
    if (trySend("%d %d %b %d".formatted(node, port, cut, delayMicros))) {
      awaitReply();
    }
  }

  /** Kills the process immediately, as if its machine had lost power. */
  void kill() {
    process.destroyForcibly();
    process.onExit().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
  }
}
