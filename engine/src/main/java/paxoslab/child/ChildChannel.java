package paxoslab.child;

import java.io.BufferedInputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Effect;
import paxoslab.host.Host;
import paxoslab.recorder.Tape;
import paxoslab.rules.HostRules;

/**
 * The child JVM's end of the pipes to its parent. It reads requests from standard input, and writes
 * replies to standard output. Each reply repeats the token of its request; see {@link Frame}.
 *
 * <p>A student's output must not get between the frames. If the system lets a process reopen its
 * descriptors, the pipes get new descriptors and 0, 1 and 2 become /dev/null, so that even writing
 * to {@link FileDescriptor#out} has no effect. On other systems only {@code System.in}, {@code out}
 * and {@code err} are replaced, and the parent rejects forged bytes because they lack the token.
 */
final class ChildChannel {
  private final InputStream in;
  private final OutputStream out;
  private final int maxFrameBytes;
  private final FrameWriter writer;
  private boolean closed;

  /** Permanently takes over the pipes of standard input and output. */
  ChildChannel(int maxFrameBytes) throws IOException {
    this.maxFrameBytes = maxFrameBytes;
    this.writer = new FrameWriter(maxFrameBytes);
    FileInputStream input = new FileInputStream(FileDescriptor.in);
    FileOutputStream output = new FileOutputStream(FileDescriptor.out);
    Path linuxDescriptors = Path.of("/proc/self/fd");
    Path descriptors = Files.exists(linuxDescriptors) ? linuxDescriptors : Path.of("/dev/fd");
    if (Files.exists(descriptors.resolve("1"))) {
      in = new BufferedInputStream(new FileInputStream(descriptors.resolve("0").toFile()));
      out = new FileOutputStream(descriptors.resolve("1").toFile());
      // The JDK never closes a standard descriptor, but redirects it to /dev/null.
      input.close();
      output.close();
    } else {
      in = new BufferedInputStream(input);
      out = output;
    }
    new FileOutputStream(FileDescriptor.err).close();
    PrintStream silent =
        new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    System.setIn(InputStream.nullInputStream());
    System.setOut(silent);
    System.setErr(silent);
  }

  FrameReader read() throws IOException {
    // Each peer gets its own strings, so that the simulator can see which still holds a value.
    return FrameReader.read(in, maxFrameBytes, null).fromParent();
  }

  void sendHello() throws IOException {
    reply(Frame.HELLO, 0, _ -> {});
  }

  void sendDone(long token) throws IOException {
    reply(Frame.DONE, token, _ -> {});
  }

  void sendRunEnded(long token, long work) throws IOException {
    reply(Frame.DONE, token, body -> body.i64(work));
  }

  void sendEffects(long token, @Nullable WakeUpBatch batch, List<Effect> effects)
      throws IOException {
    try {
      reply(Frame.EFFECTS, token, body -> writeTurns(body, batch, effects));
    } catch (FrameWriter.TooLongException _) {
      String text = "more than " + (maxFrameBytes >> 20) + " MB in messages while no time passed";
      Effect fault = new Effect.Fault(HostRules.BUSY_LOOP, text, null, List.of());
      reply(Frame.EFFECTS, token, body -> writeTurns(body, batch, List.of(fault)));
    }
  }

  void sendClasses(long token, Map<String, byte[]> classes) throws IOException {
    try {
      reply(Frame.COMPILED, token, body -> HostCodecs.CLASSES.write(body.bool(true), classes));
    } catch (FrameWriter.TooLongException _) {
      sendCompileError(token, "compiles to more than " + (maxFrameBytes >> 20) + " MB of classes");
    }
  }

  void sendTape(long token, Tape tape) throws IOException {
    reply(Frame.TAPE, token, body -> ChildRecorder.write(body, tape));
  }

  /** Reports why there are no classes. */
  void sendCompileError(long token, String reason) throws IOException {
    reply(Frame.COMPILED, token, body -> body.bool(false).text(reason));
  }

  void sendSnapshots(long token, Host host) throws IOException {
    reply(Frame.TASKS, token, body -> HostCodecs.SNAPSHOTS.write(body, host.snapshots()));
  }

  void sendTasks(long token, Host host) throws IOException {
    reply(
        Frame.TASKS,
        token,
        body -> HostCodecs.TASKS.write(body.i32(host.tasksAlive()), host.waiting()));
  }

  /** Sends the child's last reply. Later ones are dropped, in case the stuck task resumes. */
  synchronized void sendStuck(long token, @Nullable WakeUpBatch batch, Effect.Fault fault)
      throws IOException {
    reply(Frame.STUCK, token, body -> writeTurns(body, batch, List.of(fault)));
    closed = true;
  }

  private synchronized void reply(int kind, long token, Consumer<FrameWriter> body)
      throws IOException {
    if (closed) {
      return;
    }
    writer.begin(kind, token);
    body.accept(writer);
    writer.writeTo(out);
  }

  private static void writeTurns(FrameWriter body, @Nullable WakeUpBatch batch, List<Effect> last) {
    if (batch != null) {
      HostCodecs.EFFECTS.write(body, batch.sleeps());
    }
    HostCodecs.EFFECTS.write(body, last);
  }
}
