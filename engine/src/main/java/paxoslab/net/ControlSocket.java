package paxoslab.net;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import paxoslab.os.HeldFiles;
import paxoslab.util.Daemons;
import paxoslab.util.files.WholeFile;

/**
 * Lets another terminal inject faults, such as {@code kill s2}, into a run of real processes. The
 * launcher's process listens on a loopback port. A caller sends the run's secret token and a
 * command, each on one line. The reply is "+" and a description, or "-" and an error message.
 *
 * <p>Callers find the port and the token in a file in the run's folder, which only its owner can
 * read.
 */
public final class ControlSocket implements Closeable {
  static final String FILE = "control";
  private static final int REPLY_TIMEOUT_MILLIS = 60_000;
  private static final int COMMAND_TIMEOUT_MILLIS = 5_000;

  // The indexes of the file's lines.
  private static final int CONTROL_PORT_LINE = 0;
  private static final int TOKEN_LINE = 1;
  private static final int HTTP_PORT_LINE = 2;

  private final ClusterLauncher launcher;
  private final Path file;
  private final ServerSocket socket;

  private ControlSocket(ClusterLauncher launcher, Path file, ServerSocket socket) {
    this.launcher = launcher;
    this.file = file;
    this.socket = socket;
  }

  public static ControlSocket open(Path folder, ClusterLauncher launcher) throws IOException {
    ServerSocket socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    Path file = folder.resolve(FILE);
    String lines =
        "%d\n%s\n%d\n".formatted(socket.getLocalPort(), launcher.token, launcher.httpPort(0));
    WholeFile.writePrivately(file, lines.getBytes(StandardCharsets.UTF_8));
    ControlSocket control = new ControlSocket(launcher, file, socket);
    Daemons.start("paxoslab-control", control::listen);
    return control;
  }

  /** True if a run is in progress and accepts commands. */
  public static boolean isOpen(Path folder) {
    try {
      new Socket(InetAddress.getLoopbackAddress(), port(folder)).close();
      return true;
    } catch (IOException _) {
      // The run has ended, or its launcher was killed and left the file behind.
      return false;
    }
  }

  /** The HTTP port of a run's first server, which distinguishes concurrent runs. */
  public static int firstPort(Path folder) throws IOException {
    return Integer.parseInt(Files.readAllLines(folder.resolve(FILE)).get(HTTP_PORT_LINE));
  }

  private static int port(Path folder) throws IOException {
    return Integer.parseInt(Files.readAllLines(folder.resolve(FILE)).get(CONTROL_PORT_LINE));
  }

  /**
   * Injects a fault into a run that another process launched.
   *
   * @param command the command, such as {@code kill s2}
   * @return a sentence that says what happened
   * @throws IOException if that run is over, or rejects the command; the message says why
   */
  public static String sendCommand(Path folder, String command) throws IOException {
    String token = Files.readAllLines(folder.resolve(FILE)).get(TOKEN_LINE);
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port(folder));
        BufferedReader in = reader(socket)) {
      socket.setSoTimeout(REPLY_TIMEOUT_MILLIS);
      write(socket, token + "\n" + command + "\n");
      String reply = in.readLine();
      if (reply == null || !reply.startsWith("+")) {
        throw new IOException(reply == null ? "the run has just ended" : reply.substring(1));
      }
      return reply.substring(1);
    }
  }

  private static BufferedReader reader(Socket socket) throws IOException {
    return new BufferedReader(
        new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
  }

  private static void write(Socket socket, String text) throws IOException {
    OutputStream out = socket.getOutputStream();
    out.write(text.getBytes(StandardCharsets.UTF_8));
    out.flush();
  }

  private void listen() {
    while (!socket.isClosed()) {
      try (Socket caller = socket.accept();
          BufferedReader in = reader(caller)) {
        caller.setSoTimeout(COMMAND_TIMEOUT_MILLIS);
        if (launcher.token.equals(in.readLine())) {
          write(caller, handle(String.valueOf(in.readLine())) + "\n");
        }
      } catch (IOException _) {
        // The caller is gone; or this socket is closed, and the loop ends.
      }
    }
  }

  private String handle(String command) {
    try {
      String description = execute(command.split(" ", 2));
      launcher.announce(description);
      return "+" + description;
    } catch (IOException | RuntimeException e) {
      return "-" + e.getMessage();
    }
  }

  private String execute(String[] command) throws IOException {
    String argument = command.length == 2 ? command[1] : "";
    String[] words = argument.split(" ");
    return switch (command[0]) {
      case "kill" -> launcher.kill(argument);
      case "cut" -> "the network is cut: " + launcher.partition(argument);
      case "slow" -> launcher.slow(words[0], Long.parseLong(words[1]));
      case "heal" -> launcher.heal();
      // The only word that can follow the server's name is --without-memory.
      case "restart" ->
          launcher.restart(
              words[0],
              words.length == 1 ? ClusterLauncher.Memory.KEEP : ClusterLauncher.Memory.ERASE);
      default -> throw new IllegalArgumentException("no such fault: " + command[0]);
    };
  }

  @Override
  public void close() throws IOException {
    socket.close();
    HeldFiles.delete(file);
  }
}
