package paxoslab.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.DynamicTest;
import org.junit.platform.engine.support.descriptor.UriSource;
import org.junit.platform.launcher.TestIdentifier;
import org.opentest4j.TestAbortedException;
import paxoslab.cli.common.RootCommand;
import paxoslab.cli.common.Surroundings;
import paxoslab.cli.common.Terminal;
import paxoslab.report.Report;
import paxoslab.report.TestFailures;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.solution.Solution;
import paxoslab.util.Daemons;
import paxoslab.util.LineWrap;

/**
 * Runs {@code ./lab test} on another thread, and presents its tests to JUnit while they run, so
 * that JUnit measures their real durations.
 */
final class JUnitBridge implements RootCommand.ResultListener {
  private static final long PROGRESS_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

  /**
   * The scheme of a test's source, which holds its id. Without a source, Surefire would name and
   * sort a test as "lessons()[100]".
   */
  private static final String SCHEME = "lab";

  /** A test that has begun; its outcome is the failure, if there is one. */
  private record Running(LessonMethod test, CompletableFuture<Optional<Throwable>> outcome) {}

  /** How the command ended, and what it printed. */
  record Outcome(int status, String report) {}

  /**
   * Passes each test that begins from the command's thread to JUnit's. An empty element marks the
   * end.
   */
  private final BlockingQueue<Optional<Running>> startedTests = new LinkedBlockingQueue<>();

  private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
  private final TestFailures failures =
      new TestFailures(MavenOutput.isUsed(), Terminal.ofProject()::adapt);

  // Only the command's thread uses these.
  private CompletableFuture<Optional<Throwable>> currentResult = new CompletableFuture<>();
  private long lastProgressNanos = System.nanoTime();
  private int finishedTests;

  private JUnitBridge() {}

  static JUnitBridge start(Path root, List<String> command) {
    JUnitBridge run = new JUnitBridge();
    Daemons.start(
        "lab test",
        () -> run.outcome.completeAsync(() -> run.execute(root, command), Runnable::run));
    return run;
  }

  private Outcome execute(Path root, List<String> command) {
    try {
      StringWriter report = new StringWriter();
      StringWriter notices = new StringWriter();
      Surroundings process = Surroundings.ofProcess();
      // The user is in the project's directory, even if Maven runs the tests in a module's.
      Main lab =
          new Main(
              new Surroundings(
                  root,
                  root,
                  new PrintWriter(report),
                  new PrintWriter(notices),
                  false,
                  false,
                  process.environment(),
                  process.classPath()));
      lab.onResult(this);
      int status = lab.run(command.toArray(String[]::new));
      return new Outcome(status, wrapNotices(notices.toString()) + report);
    } finally {
      currentResult.complete(Optional.of(new TestAbortedException("the tests could not continue")));
      startedTests.add(Optional.empty());
    }
  }

  /**
   * Wraps each notice as a terminal would show it. Indented lines may be code, so they are not
   * wrapped.
   */
  private static String wrapNotices(String notices) {
    StringBuilder text = new StringBuilder();
    for (String line : notices.lines().toList()) {
      text.append(
          line.isEmpty() || Character.isWhitespace(line.charAt(0))
              ? line
              : LineWrap.hangingIndent(2, line));
      text.append('\n');
    }
    return text.toString();
  }

  @Override
  public void begins(LessonMethod test) {
    currentResult = new CompletableFuture<>();
    startedTests.add(Optional.of(new Running(test, currentResult)));
  }

  @Override
  public void show(String text, PrintWriter err) {
    System.out.print("\n" + Terminal.ofProject().adapt(text));
  }

  @Override
  public void ended(LessonResult result, Solution solution, Report report) {
    currentResult.complete(
        result.passed()
            ? Optional.empty()
            : Optional.of(failures.toException(result, solution, report)));
    finishedTests++;
    if (System.nanoTime() - lastProgressNanos >= PROGRESS_INTERVAL_NANOS) {
      lastProgressNanos = System.nanoTime();
      System.out.printf("running: %s (test %d)%n", result.lesson().topicTitle(), finishedTests);
    }
  }

  /**
   * Returns the tests for JUnit. The stream blocks until the next test begins, and each test blocks
   * until its result is known.
   */
  Stream<DynamicNode> tests() {
    return Stream.generate(this::awaitNextTest)
        .takeWhile(Optional::isPresent)
        .map(running -> toDynamicTest(running.get()));
  }

  /** Waits for the command's end. */
  Outcome outcome() {
    return outcome.join();
  }

  private Optional<Running> awaitNextTest() {
    try {
      return startedTests.take();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TestAbortedException("interrupted", e);
    }
  }

  /** The id of the simulated test behind one of these dynamic tests. */
  static Optional<String> idOf(TestIdentifier test) {
    return test.getSource().orElse(null) instanceof UriSource source
            && SCHEME.equals(source.getUri().getScheme())
        ? Optional.of(
            URLDecoder.decode(source.getUri().getRawSchemeSpecificPart(), StandardCharsets.UTF_8))
        : Optional.empty();
  }

  /** The topic is in the name, because Surefire's XML drops the names of containers. */
  private static DynamicNode toDynamicTest(Running running) {
    return DynamicTest.dynamicTest(
        "%s [%s]".formatted(running.test().displayName(), running.test().topicTitle()),
        URI.create(SCHEME + ":" + URLEncoder.encode(running.test().id(), StandardCharsets.UTF_8)),
        () -> {
          Optional<Throwable> failure = running.outcome().join();
          if (failure.isPresent()) {
            throw failure.get();
          }
        });
  }
}
