package paxoslab.course.grading;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A fake process that has already exited, or runs until it is killed. */
public final class EndedProcess extends Process {
  private final int status;
  private final String errors;
  private final CountDownLatch end;
  private final Consumer<String> whileWaitedFor;
  private final ByteArrayOutputStream input = new ByteArrayOutputStream();
  private volatile boolean killed;

  private EndedProcess(int status, String errors, int open, Consumer<String> whileWaitedFor) {
    this.status = status;
    this.errors = errors;
    this.end = new CountDownLatch(open);
    this.whileWaitedFor = whileWaitedFor;
  }

  EndedProcess(int status, String errors) {
    this(status, errors, 0, _ -> {});
  }

  /** A process that keeps running. The action runs when a thread starts to wait for it. */
  static EndedProcess endless(Runnable whileWaitedFor) {
    return new EndedProcess(137, "", 1, _ -> whileWaitedFor.run());
  }

  /**
   * A process that exits successfully.
   *
   * @param work runs when a thread starts to wait for it; receives what was written to its input
   */
  public static EndedProcess doing(Consumer<String> work) {
    return new EndedProcess(0, "", 0, work);
  }

  /** A process that Ctrl-C has ended. */
  public static EndedProcess stopped() {
    return new EndedProcess(130, "");
  }

  boolean wasKilled() {
    return killed;
  }

  @Override
  public OutputStream getOutputStream() {
    return input;
  }

  @Override
  public InputStream getInputStream() {
    return new ByteArrayInputStream("lesson 1 2 A01\n".getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public InputStream getErrorStream() {
    return new ByteArrayInputStream(errors.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public int waitFor() throws InterruptedException {
    end.await();
    return status;
  }

  @Override
  public boolean waitFor(long timeout, TimeUnit unit) throws InterruptedException {
    whileWaitedFor.accept(input.toString(StandardCharsets.UTF_8));
    return end.await(timeout, unit);
  }

  @Override
  public int exitValue() {
    return status;
  }

  @Override
  public void destroy() {
    killed = true;
    end.countDown();
  }

  @Override
  public Process destroyForcibly() {
    destroy();
    return this;
  }

  @Override
  public Stream<ProcessHandle> descendants() {
    return Stream.of();
  }
}
