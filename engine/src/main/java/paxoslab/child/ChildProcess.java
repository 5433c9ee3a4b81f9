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
import paxoslab.util.Daemons;

/**
 * The grader's connection to one child JVM, which compiles or runs a student's code.
 *
 * <p>They communicate in <i>exchanges</i>, one at a time: {@link #request} writes a request {@link
 * Frame} to the child's standard input, and blocks until the reply arrives on its standard output.
 * Meanwhile a watchdog thread kills the child if it misses its {@link ReplyDeadline}, which also
 * ends the blocked read.
 *
 * <p>A child that exits, is late or sends an invalid reply is <i>lost</i>. It is killed, and this
 * request and all later ones throw a {@link LostChildException} with a one-sentence reason. If the
 * child exited because the operating system denied it a thread, the student is not to blame, so the
 * request throws a {@link ThreadRefusedException} instead.
 */
final class ChildProcess implements AutoCloseable {
  private static final long WATCHDOG_POLL_NANOS = 500_000_000L;
  private static final int REAP_TIMEOUT_MILLIS = 200;
  private static final long EXIT_POLL_NANOS = 1_000_000L;
  private static final int EXIT_TIMEOUT_SECONDS = 10;
  private static final int MAX_ERROR_BYTES = 4_000;

  private static final int MAX_SIGNAL = 64;
  private static final long NO_EXCHANGE = 0;

  /** Shells and jails add this to the number of the signal that ended a process. */
  private static final int SIGNAL_STATUS_BASE = 128;

  private static final Map<Integer, String> SIGNAL_HINTS =
      Map.of(
          6, " (abort)",
          9, " (kill): did it use more than the machine gives?",
          11, " (memory fault)",
          24, " (CPU time)",
          25, " (file size)");

  /** What error messages call the child, such as "the compiler". */
  private String name;

  private final Process process;
  private final InputStream in;
  private final OutputStream out;
  private final ChildLimits limits;
  private final StringInterner interner = new StringInterner();
  private final FrameWriter writer = new FrameWriter(/* maxBytes= */ Integer.MAX_VALUE - 64);
  private final SplittableRandom tokenSource = new SplittableRandom(new SecureRandom().nextLong());
  private final Thread watchdog;

  /** The random number in the latest request, which the reply must repeat. */
  private long expectedToken;

  private long exchangeCount;

  /** The number, from 1, of the exchange whose reply is pending, or {@link #NO_EXCHANGE}. */
  private volatile long pendingExchange = NO_EXCHANGE;

  /** Why the watchdog killed the child, as a phrase that follows its name; null if it didn't. */
  private volatile @Nullable String timeoutReason;

  /** Why the child is lost, as a whole sentence; null while it is usable. */
  private @Nullable String lossReason;

  private volatile boolean closed;

  /** True once the child has been sent a student's classes to run as peers. */
  private boolean hasPeers;

  /** True between {@link #openRun} and {@link #endRun}. */
  private boolean isRunOpen;

  private long bytesReceivedInRun;

  /**
   * Starts a child and waits until it runs.
   *
   * @param name what error messages call the child, such as "the compiler"
   * @param command the command line; ends in {@link ChildMain} and its arguments
   * @throws ChildStartException if it doesn't start
   */
  static ChildProcess start(String name, List<String> command, ChildLimits limits) {
    Process process;
    try {
      ProcessBuilder builder = new ProcessBuilder(command);
      builder.environment().clear();
      builder.environment().putAll(ChildJvm.environment(System.getenv()));
      process = builder.start();
    } catch (IOException e) {
      throw new ChildStartException(String.valueOf(e.getMessage()));
    }
    ChildProcess child = new ChildProcess(name, process, limits);
    try {
      // The child greets without a request. Count that as an exchange, so that it has a deadline.
      child.pendingExchange = ++child.exchangeCount;
      child.receive(Frame.HELLO);
      return child;
    } catch (LostChildException e) {
      String output = child.errorOutput();
      child.close();
      throw new ChildStartException(e.getMessage() + (output.isEmpty() ? "" : ": " + output));
    }
  }

  private ChildProcess(String name, Process process, ChildLimits limits) {
    this.name = name;
    this.process = process;
    this.in = process.getInputStream();
    this.out = process.getOutputStream();
    this.limits = limits;
    this.watchdog = Daemons.start("paxoslab-child-watch", this::enforceDeadline);
  }

  /** Changes the name of the child's program in error messages. */
  void rename(String newName) {
    name = newName;
  }

  boolean isLost() {
    return lossReason != null;
  }

  /** Begins one run of a test in the child; {@code body} writes the run's nodes and seeds. */
  void openRun(Consumer<FrameWriter> body) throws LostChildException {
    bytesReceivedInRun = 0;
    isRunOpen = true;
    command(Frame.OPEN, body);
  }

  /** Sends a request that has no result, and waits until the child acknowledges it. */
  void command(int requestKind, Consumer<FrameWriter> body) throws LostChildException {
    request(requestKind, body, Frame.DONE, emptyReply -> emptyReply);
  }

  /**
   * Ends the open run, if any, and returns how much the child computed in it, in the units of
   * {@link WorkMeter}. The result is at most {@link WorkMeter#LOST_RUN}, which is also charged if
   * the child is lost.
   */
  long endRun() {
    if (!isRunOpen) {
      return 0;
    }
    isRunOpen = false;
    try {
      // The amount only limits the effort spent on explaining failures, so a lie gains no points.
      return Math.min(
          request(Frame.CLOSE, _ -> {}, Frame.DONE, FrameReader::i64), WorkMeter.LOST_RUN);
    } catch (LostChildException _) {
      // The verdict is known, and the next run gets a new child.
      return WorkMeter.LOST_RUN;
    }
  }

  /**
   * Sends a request, and returns the decoded reply.
   *
   * @param requestKind one of the constants of {@link Frame}
   * @param body writes the request's body
   * @param replyKind the expected kind of reply. {@link Frame#STUCK}, which reports a task that
   *     neither progresses nor waits, is also accepted and decoded, but the child is lost
   *     afterwards.
   * @param decoder decodes the reply's whole body
   */
  <T> T request(
      int requestKind, Consumer<FrameWriter> body, int replyKind, Codec.FrameDecoder<T> decoder)
      throws LostChildException {
    if (lossReason != null) {
      throw new LostChildException(lossReason);
    }
    hasPeers |= requestKind == Frame.LOAD;
    expectedToken = tokenSource.nextLong();
    writer.begin(requestKind, expectedToken);
    body.accept(writer);
    pendingExchange = ++exchangeCount;
    try {
      writer.writeTo(out);
    } catch (IOException _) {
      // The child has closed the pipe; reading the reply reveals why.
    }
    FrameReader reply = receive(replyKind);
    bytesReceivedInRun += reply.size();
    if (bytesReceivedInRun > limits.runBytes()) {
      throw abandonForProtocolError("more than " + (limits.runBytes() >> 20) + " MB in one run");
    }
    try {
      T result = decoder.decode(reply);
      reply.requireEnd();
      if (reply.kind == Frame.STUCK) {
        abandon("a task of the peers is stuck");
      }
      return result;
    } catch (BrokenFrameException e) {
      throw abandonForProtocolError(String.valueOf(e.getMessage()));
    }
  }

  private FrameReader receive(int replyKind) throws LostChildException {
    try {
      FrameReader reply = FrameReader.read(in, limits.frameBytes(), interner);
      pendingExchange = NO_EXCHANGE;
      boolean expected = reply.kind == replyKind || reply.kind == Frame.STUCK;
      if (!expected || reply.token != expectedToken) {
        throw abandonForProtocolError("an answer to nothing that was asked");
      }
      return reply;
    } catch (BrokenFrameException e) {
      throw abandonForProtocolError(String.valueOf(e.getMessage()));
    } catch (EOFException _) {
      String cause = Optional.ofNullable(timeoutReason).orElseGet(this::awaitAndDescribeExit);
      LostChildException ended = abandon(name + " " + cause);
      if (!process.isAlive() && process.exitValue() == ChildMain.THREAD_REFUSED) {
        throw new ThreadRefusedException();
      }
      throw ended;
    } catch (IOException e) {
      throw abandon("lost the connection to " + name + ": " + e.getMessage());
    }
  }

  LostChildException abandonForProtocolError(String problem) {
    return abandon(name + " broke the protocol: " + problem);
  }

  /**
   * Marks the child as lost, kills it, and returns the exception to throw. A timeout overrides the
   * given reason, because it is the real cause.
   */
  private LostChildException abandon(String reason) {
    lossReason = timeoutReason == null ? reason : name + " " + timeoutReason;
    close();
    return new LostChildException(lossReason);
  }

  private String awaitAndDescribeExit() {
    try {
      if (!process.waitFor(5, TimeUnit.SECONDS)) {
        return "closed its pipe and keeps running";
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return "was given up, as the grader was interrupted";
    }
    return describeExit(process.exitValue());
  }

  private String describeExit(int status) {
    int signal = status - SIGNAL_STATUS_BASE;
    if (status == ChildMain.OUT_OF_MEMORY) {
      return "ran out of memory (its heap has " + limits.heapMegabytes() + " MB)";
    } else if (status == ChildMain.INTERNAL_ERROR) {
      return "failed outside the solution's own methods";
    } else if (signal > 0 && signal <= MAX_SIGNAL) {
      return "was killed by signal " + signal + SIGNAL_HINTS.getOrDefault(signal, "");
    }
    String hint = hasPeers ? ": does the code call System.exit or halt?" : "";
    return "ended with status " + status + hint;
  }

  /** The standard error of a child that didn't start, joined into one line. */
  private String errorOutput() {
    try {
      byte[] output = process.getErrorStream().readNBytes(MAX_ERROR_BYTES);
      return new String(output, StandardCharsets.UTF_8).strip().replaceAll("\\s*\\R\\s*", "; ");
    } catch (IOException _) {
      return "";
    }
  }

  /** The watchdog's loop, which runs until the child is closed or has missed its deadline. */
  private void enforceDeadline() {
    ReplyDeadline deadline = new ReplyDeadline(limits);
    long exchange = NO_EXCHANGE;
    while (!closed) {
      LockSupport.parkNanos(WATCHDOG_POLL_NANOS);
      long previousExchange = exchange;
      exchange = pendingExchange;
      // Measuring CPU time lists all processes of the machine, so do it only for slow replies.
      boolean pendingSinceLastPoll = exchange != NO_EXCHANGE && exchange == previousExchange;
      if (!pendingSinceLastPoll || closed) {
        continue;
      }
      Optional<String> timeout = deadline.check(exchange, System.nanoTime(), cpuNanos());
      if (timeout.isPresent() && pendingExchange == exchange) {
        timeoutReason = timeout.get();
        kill();
        return;
      }
    }
  }

  /**
   * The CPU time of the started process and its descendants. In a sandbox, the JVM is a descendant.
   * It is 0 on macOS, where Java reads only its own process's time.
   */
  long cpuNanos() {
    return processTree()
        .flatMap(p -> p.info().totalCpuDuration().stream())
        .mapToLong(Duration::toNanos)
        .sum();
  }

  private Stream<ProcessHandle> processTree() {
    return Stream.concat(Stream.of(process.toHandle()), process.descendants());
  }

  /**
   * Kills the process and its descendants, and returns them. The descendants die first, so that a
   * sandbox's outer process reaps them and exits. As orphans they would linger until the system
   * reaps them.
   */
  private List<ProcessHandle> kill() {
    List<ProcessHandle> processes = processTree().toList();
    for (int i = processes.size() - 1; i >= 1; i--) { // Index 0 is the started process itself.
      processes.get(i).destroyForcibly();
    }
    if (processes.size() > 1) {
      process
          .onExit()
          .completeOnTimeout(process, REAP_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
          .join();
    }
    processTree().forEach(ProcessHandle::destroyForcibly);
    return processes;
  }

  /** Ends the child, whatever it does, and waits until it is gone. */
  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    LockSupport.unpark(watchdog);
    // The wait is bounded, so that an unkillable process can't block the grader. It polls, because
    // onExit checks an indirect descendant only every third of a second.
    long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(EXIT_TIMEOUT_SECONDS);
    for (ProcessHandle killed : kill()) {
      while (killed.isAlive() && System.nanoTime() < deadlineNanos) {
        LockSupport.parkNanos(EXIT_POLL_NANOS);
      }
    }
  }
}
