package paxoslab.junit;

import java.util.ArrayList;
import java.util.List;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import paxoslab.guard.Unwind;
import paxoslab.solution.Solution;

/**
 * Runs one unit test with rewritten copies of the student's classes. JUnit itself runs it, so setup
 * methods, parameters and other extensions work as usual.
 */
final class UnitTestRun implements TestExecutionListener {
  /** The Env of the test that this thread is running. */
  static final ScopedValue<TestEnv> ENV = ScopedValue.newInstance();

  /** The build's listeners and filters have already seen this test. */
  private static final LauncherConfig SILENT =
      LauncherConfig.builder()
          .enableTestExecutionListenerAutoRegistration(false)
          .enableLauncherDiscoveryListenerAutoRegistration(false)
          .enableLauncherSessionListenerAutoRegistration(false)
          .enablePostDiscoveryFilterAutoRegistration(false)
          .build();

  private final List<Throwable> failures = new ArrayList<>();
  private boolean hasRun;

  private UnitTestRun() {}

  /** Runs the test with this id, and throws what it throws. */
  static void execute(Class<?> testClass, String uniqueId, int peers) throws Throwable {
    Solution.LoadedPeer classes = Solution.loadForUnitTest(testClass);
    UnitTestRun run = new UnitTestRun();
    try (UnitTestNode node = new UnitTestNode(classes, peers)) {
      ScopedValue.where(ENV, new TestEnv(node)).run(() -> run.launch(uniqueId, classes.loader()));
      if (run.failures.isEmpty()) {
        node.runReadyTasks(); // A task that the test's last line spawned may throw.
      } else if (run.failures.getFirst() instanceof Unwind) {
        node.runReadyTasks(); // Throws the error for which the host stopped the student's code.
        throw new AssertionError(
            "the test uses a future or a disk from before env.crash(); get a new one");
      } else {
        throw run.failures.getFirst();
      }
    }
    if (!run.hasRun) {
      throw new IllegalStateException("JUnit didn't run " + uniqueId + " again");
    }
  }

  private void launch(String uniqueId, ClassLoader loader) {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try {
      LauncherFactory.create(SILENT)
          .execute(
              LauncherDiscoveryRequestBuilder.request()
                  .selectors(DiscoverySelectors.selectUniqueId(uniqueId))
                  .configurationParameter("junit.jupiter.execution.parallel.enabled", "false")
                  .build(),
              this);
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    hasRun |= test.isTest();
    result.getThrowable().ifPresent(failures::add);
  }
}
