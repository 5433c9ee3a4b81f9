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

/** The launcher's handle on a server's process: sends it commands, and reads its replies. */
final class ServerProcess {
  /** Begins the line in which a process reports that it is up, with its HTTP and message ports. */
  static final String UP = "up ";

  /** Begins the line in which a process reports why it exits. */
  static final String BROKE = "broke ";

  private static final int TIMEOUT_SECONDS = 30;

  private final String name;
  private final Process process;
  private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();

  /**
   * Starts a process, which connects to the others once {@link #link} has given it their ports.
   *
   * @param name the server's name
   * @param turns the {@link TurnFile} of the incarnation that it begins or continues
   * @param begun the time at which the run began
   * @param http the HTTP port; 0 for any free one
   * @param token the run's token
   * @param ended called when the process ends, with a reason that can follow "has stopped"
   */
  ServerProcess(
      String name,
      Path turns,
      long begun,
      int http,
      String token,
      BiConsumer<ServerProcess, String> ended)
      throws IOException {
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx512m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData",
            "-Xshare:auto",
            "-cp",
            System.getProperty("java.class.path"),
            ServerMain.class.getName(),
            JvmArguments.encode(turns.toString()),
            String.valueOf(begun),
            String.valueOf(http));
    this.name = name;
    this.process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    trySend(token);
    Links.inBackground(name, () -> ended.accept(this, listen()));
  }

  /** Reads the process's output until it ends; returns the reason. */
  private String listen() {
    String why = " by itself";
    try (BufferedReader in = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        if (line.startsWith(BROKE)) {
          why = ": " + line.substring(BROKE.length());
        } else {
          answers.add(line);
        }
      }
    } catch (IOException e) {
      // The process is gone.
    }
    answers.add(why);
    return why;
  }

  /** Sends a line to the process; false if it is gone, which its listener notices. */
  private boolean trySend(String command) {
    try {
      Writer out = process.outputWriter(StandardCharsets.UTF_8);
      out.write(command + "\n");
      out.flush();
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private String answer() throws IOException {
    try {
      String answer = answers.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      if (answer != null) {
        return answer;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new IOException(
        "%s hasn't responded for %d s: is the machine busy?".formatted(name, TIMEOUT_SECONDS));
  }

  /** Waits until the process is up; returns its HTTP port and its message port. */
  int[] awaitPorts() throws IOException {
    String reply = answer();
    if (!reply.startsWith(UP)) {
      throw new IOException(name + " has stopped" + reply);
    }
    String[] ports = reply.substring(UP.length()).split(" ");
    return new int[] {Integer.parseInt(ports[0]), Integer.parseInt(ports[1])};
  }

  /**
   * Tells the process how to reach another server, and waits for its acknowledgement.
   *
   * @param port that server's message port; 0 if it is dead
   */
  void link(int node, int port, boolean cut, long slowMicros) throws IOException {
    if (trySend("%d %d %b %d".formatted(node, port, cut, slowMicros))) {
      answer();
    }
  }

  /** Kills the process immediately, as if its machine had lost power. */
  void kill() {
    process.destroyForcibly();
    process.onExit().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
  }
}
