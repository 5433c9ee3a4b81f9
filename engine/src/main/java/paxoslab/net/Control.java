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
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import paxoslab.os.HeldFiles;

/**
 * Receives fault commands for a run from other terminals. A file in the run's folder, which only
 * its owner can read, holds the port and the run's token.
 */
public final class Control implements Closeable {
  static final String FILE = "control";
  private static final int REPLY_TIMEOUT_MILLIS = 60_000;
  private static final int COMMAND_TIMEOUT_MILLIS = 5_000;

  private final Launcher launcher;
  private final Path file;
  private final ServerSocket socket;

  private Control(Launcher launcher, Path file, ServerSocket socket) {
    this.launcher = launcher;
    this.file = file;
    this.socket = socket;
  }

  public static Control open(Path folder, Launcher launcher) throws IOException {
    ServerSocket socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    Path file = folder.resolve(FILE);
    boolean posix = FileSystems.getDefault().supportedFileAttributeViews().contains("posix");
    FileAttribute<?>[] owner =
        posix
            ? new FileAttribute<?>[] {
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
            }
            : new FileAttribute<?>[0];
    Files.createFile(file, owner);
    Files.write(
        file,
        List.of(
            String.valueOf(socket.getLocalPort()),
            launcher.token,
            String.valueOf(launcher.port(0))));
    Control control = new Control(launcher, file, socket);
    Links.inBackground("control", control::listen);
    return control;
  }

  /** True if a run is in progress and accepts commands. */
  public static boolean isOpen(Path folder) {
    try {
      new Socket(InetAddress.getLoopbackAddress(), port(folder)).close();
      return true;
    } catch (IOException e) {
      // The run has ended, or its launcher was killed and left the file behind.
      return false;
    }
  }

  /** The HTTP port of a run's first server, which distinguishes concurrent runs. */
  public static int firstPort(Path folder) throws IOException {
    return Integer.parseInt(Files.readAllLines(folder.resolve(FILE)).get(2));
  }

  private static int port(Path folder) throws IOException {
    return Integer.parseInt(Files.readAllLines(folder.resolve(FILE)).get(0));
  }

  /**
   * Injects a fault into a run that another process launched.
   *
   * @param command the command, such as {@code kill s2}
   * @return a sentence that says what happened
   * @throws IOException if that run is over, or rejects the command; the message says why
   */
  public static String ask(Path folder, String command) throws IOException {
    String token = Files.readAllLines(folder.resolve(FILE)).get(1);
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port(folder));
        BufferedReader in = reader(socket)) {
      socket.setSoTimeout(REPLY_TIMEOUT_MILLIS);
      write(socket, token + "\n" + command + "\n");
      String answer = in.readLine();
      if (answer == null || !answer.startsWith("+")) {
        throw new IOException(answer == null ? "the run has just ended" : answer.substring(1));
      }
      return answer.substring(1);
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
          write(caller, answer(String.valueOf(in.readLine())) + "\n");
        }
      } catch (IOException e) {
        // The caller is gone; or this socket is closed, and the loop ends.
      }
    }
  }

  private String answer(String command) {
    try {
      String happened = execute(command.split(" ", 2));
      launcher.announce(happened);
      return "+" + happened;
    } catch (IOException | RuntimeException e) {
      return "-" + e.getMessage();
    }
  }

  private String execute(String[] command) throws IOException {
    String what = command.length == 2 ? command[1] : "";
    String[] parts = what.split(" ");
    return switch (command[0]) {
      case "kill" -> launcher.kill(what);
      case "cut" -> "the network is cut: " + launcher.cut(what);
      case "slow" -> launcher.slow(parts[0], Long.parseLong(parts[1]));
      case "heal" -> launcher.heal();
      case "restart" -> launcher.restart(parts[0], parts.length == 1);
      default -> throw new IllegalArgumentException("no such fault: " + command[0]);
    };
  }

  @Override
  public void close() throws IOException {
    socket.close();
    HeldFiles.delete(file);
  }
}
