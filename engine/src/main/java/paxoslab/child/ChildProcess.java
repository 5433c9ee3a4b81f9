package paxoslab.child;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.host.ThreadRefusedException;
import paxoslab.host.WorkMeter;

/**
 * The parent's connection to a child JVM: sends one request at a time, and waits for the answer
 * until the {@link Deadline}. Every failure kills the child, and throws a {@link
 * LostChildException} with a one-sentence reason, or a {@link ThreadRefusedException} if the
 * computer is to blame.
 */
final class ChildProcess implements AutoCloseable {
  private static final long POLL_NANOS = 500_000_000L;
  private static final int REAP_MILLIS = 200;
  private static final long EXIT_POLL_NANOS = 1_000_000L;
  private static final int EXIT_TIMEOUT_SECONDS = 10;
  private static final int MAX_ERROR_BYTES = 4_000;

  /** Shells and jails add this to the number of the signal that ended a process. */
  private static final int SIGNALLED = 128;

  private static final Map<Integer, String> SIGNALS =
      Map.of(
          6, " (abort)",
          9, " (kill): did it use more than the machine gives?",
          11, " (memory fault)",
          24, " (CPU time)",
          25, " (file size)");

  private static final String NO_START = "the grader can't start the process in which peers run: ";

  private String who;
  private final Process process;
  private final InputStream in;
  private final OutputStream out;
  private final ChildLimits limits;
  private final StringInterner texts = new StringInterner();
  private final FrameWriter writer = new FrameWriter(Integer.MAX_VALUE - 64);
  private final SplittableRandom tokens = new SplittableRandom(new SecureRandom().nextLong());
  private final Thread watch;
  private long token;

  /** The number of the exchange that waits for its answer, or 0. */
  private volatile long owed;

  private volatile @Nullable String killedFor;
  private volatile boolean closed;
  private long exchanges;
  private @Nullable String lost;
  private boolean hasPeers;
  private boolean runs;
  private long receivedInRun;

  /**
   * Starts a child and waits until it runs.
   *
   * @param who the program that runs in it, for error messages, such as "the compiler"
   * @param command the command line; ends in {@link ChildMain} and its arguments
   * @throws ChildStartException if it doesn't start
   */
  static ChildProcess start(String who, List<String> command, ChildLimits limits) {
    Process process;
    try {
      ProcessBuilder builder = new ProcessBuilder(command);
      builder.environment().clear();
      builder.environment().putAll(ChildJvm.environment(System.getenv()));
      process = builder.start();
    } catch (IOException e) {
      throw new ChildStartException(NO_START + e.getMessage());
    }
    ChildProcess child = new ChildProcess(who, process, limits);
    try {
      child.owed = ++child.exchanges;
      child.receive(Frame.HELLO);
      return child;
    } catch (LostChildException e) {
      String words = child.errorOutput();
      child.close();
      throw new ChildStartException(
          NO_START + e.getMessage() + (words.isEmpty() ? "" : ": " + words));
    }
  }

  private ChildProcess(String who, Process process, ChildLimits limits) {
    this.who = who;
    this.process = process;
    this.in = process.getInputStream();
    this.out = process.getOutputStream();
    this.limits = limits;
    this.watch = new Thread(this::watch, "paxoslab-child-watch");
    watch.setDaemon(true);
    watch.start();
  }

  /** Changes the name of the child's program in error messages. */
  void rename(String other) {
    who = other;
  }

  boolean isLost() {
    return lost != null;
  }

  void open(Consumer<FrameWriter> body) throws LostChildException {
    receivedInRun = 0;
    runs = true;
    ask(Frame.OPEN, body, Frame.DONE, in -> "");
  }

  /** Ends the open run, if there is one, and returns its work for a {@link WorkMeter}. */
  long endRun() {
    if (!runs) {
      return 0;
    }
    runs = false;
    try {
      // A child that lies can only change how long its own failures are explained.
      return Math.min(
          ask(Frame.CLOSE, body -> {}, Frame.DONE, FrameReader::i64), WorkMeter.LOST_RUN);
    } catch (LostChildException e) {
      // The verdict is known, and the next run gets a new child.
      return WorkMeter.LOST_RUN;
    }
  }

  /**
   * Sends a request, and waits for the answer.
   *
   * @param kind the expected kind of answer; a STUCK answer is read the same way, but is the
   *     child's last
   * @param reading decodes the whole answer
   */
  <T> T ask(int request, Consumer<FrameWriter> body, int kind, Codec.Reading<T> reading)
      throws LostChildException {
    if (lost != null) {
      throw new LostChildException(lost);
    }
    hasPeers |= request == Frame.LOAD;
    token = tokens.nextLong();
    writer.begin(request, token);
    body.accept(writer);
    owed = ++exchanges;
    try {
      writer.writeTo(out);
    } catch (IOException e) {
      // The child has closed the pipe; reading the answer reveals why.
      owed = exchanges;
    }
    FrameReader answer = receive(kind);
    receivedInRun += answer.size();
    if (receivedInRun > limits.runBytes()) {
      throw broken("more than " + (limits.runBytes() >> 20) + " MB in one run");
    }
    try {
      T read = reading.from(answer);
      answer.end();
      if (answer.kind == Frame.STUCK) {
        lose("a task of the peers is stuck");
      }
      return read;
    } catch (BrokenFrameException e) {
      throw broken(String.valueOf(e.getMessage()));
    }
  }

  private FrameReader receive(int kind) throws LostChildException {
    try {
      FrameReader answer = FrameReader.read(in, limits.frameBytes(), texts);
      owed = 0;
      boolean expected = answer.kind == kind || answer.kind == Frame.STUCK;
      if (!expected || answer.token != token) {
        throw broken("an answer to nothing that was asked");
      }
      return answer;
    } catch (BrokenFrameException e) {
      throw broken(String.valueOf(e.getMessage()));
    } catch (EOFException e) {
      LostChildException ended =
          lose(who + " " + Optional.ofNullable(killedFor).orElseGet(this::howItEnded));
      if (!process.isAlive() && process.exitValue() == ChildMain.THREAD_REFUSED) {
        throw new ThreadRefusedException();
      }
      throw ended;
    } catch (IOException e) {
      throw lose(who + " can't be heard any more: " + e.getMessage());
    }
  }

  private LostChildException broken(String how) {
    return lose(who + " broke the protocol: " + how);
  }

  private LostChildException lose(String reason) {
    lost = killedFor == null ? reason : who + " " + killedFor;
    close();
    return new LostChildException(lost);
  }

  private String howItEnded() {
    try {
      if (!process.waitFor(5, TimeUnit.SECONDS)) {
        return "closed its pipe and keeps running";
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "was given up, as the grader was interrupted";
    }
    return describeExit(process.exitValue());
  }

  private String describeExit(int status) {
    int signal = status - SIGNALLED;
    if (status == ChildMain.OUT_OF_MEMORY) {
      return "ran out of memory (its heap has " + limits.heapMegabytes() + " MB)";
    } else if (status == ChildMain.BROKEN) {
      return "lost its way: something outside of the peers' own methods failed in it";
    } else if (signal > 0 && signal <= 64) {
      return "was killed by signal " + signal + SIGNALS.getOrDefault(signal, "");
    }
    String question = hasPeers ? ": does the code call System.exit or halt?" : "";
    return "ended with status " + status + question;
  }

  /** The output of a child that didn't start. */
  private String errorOutput() {
    try {
      byte[] words = process.getErrorStream().readNBytes(MAX_ERROR_BYTES);
      return new String(words, StandardCharsets.UTF_8).strip().replaceAll("\\s*\\R\\s*", "; ");
    } catch (IOException e) {
      return "";
    }
  }

  private void watch() {
    Deadline deadline = new Deadline(limits);
    long now = 0;
    while (!closed) {
      LockSupport.parkNanos(POLL_NANOS);
      long before = now;
      now = owed;
      // Measuring lists all processes of the machine, so it waits until an answer is late.
      if (now == 0 || now != before || closed) {
        continue;
      }
      Optional<String> late = deadline.check(now, System.nanoTime(), cpuNanos());
      if (late.isPresent() && owed == now) {
        killedFor = late.get();
        kill();
        return;
      }
    }
  }

  /** CPU time of the child and its descendants, including those in a jail around it. */
  long cpuNanos() {
    return tree()
        .flatMap(p -> p.info().totalCpuDuration().stream())
        .mapToLong(Duration::toNanos)
        .sum();
  }

  private Stream<ProcessHandle> tree() {
    return Stream.concat(Stream.of(process.toHandle()), process.descendants());
  }

  /**
   * Kills the whole tree, from the bottom up: a jail's outer process then reaps its own children,
   * and ends by itself; orphans would wait for the machine's reaper.
   */
  private List<ProcessHandle> kill() {
    List<ProcessHandle> all = tree().toList();
    for (int i = all.size() - 1; i >= 1; i--) {
      all.get(i).destroyForcibly();
    }
    if (all.size() > 1) {
      process.onExit().completeOnTimeout(process, REAP_MILLIS, TimeUnit.MILLISECONDS).join();
    }
    tree().forEach(ProcessHandle::destroyForcibly);
    return all;
  }

  /** Ends the child, whatever it does, and waits until it is gone. */
  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    LockSupport.unpark(watch);
    // Bounded: a process that can't even be killed must not block the grader. Polls, because onExit
    // checks a child's child only every third of a second.
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(EXIT_TIMEOUT_SECONDS);
    for (ProcessHandle killed : kill()) {
      while (killed.isAlive() && System.nanoTime() < end) {
        LockSupport.parkNanos(EXIT_POLL_NANOS);
      }
    }
  }
}
