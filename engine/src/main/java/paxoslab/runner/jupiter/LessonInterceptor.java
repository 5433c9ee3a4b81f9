package paxoslab.runner.jupiter;

import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.opentest4j.TestAbortedException;
import paxoslab.config.ProjectRoot;
import paxoslab.junit.Service;
import paxoslab.lab.DeclaredIds;
import paxoslab.lab.Labs;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.StudentTests;

/**
 * Runs a test under each of its seeds instead of calling its method once. {@code LessonExtension}
 * finds this class with {@link java.util.ServiceLoader}.
 */
public final class LessonInterceptor implements InvocationInterceptor {
  private static final ExtensionContext.Namespace NAMESPACE =
      ExtensionContext.Namespace.create(LessonInterceptor.class);

  @Override
  public void interceptTestMethod(
      Invocation<@Nullable Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    invocation.skip();
    LessonMethod declared = LessonMethod.of(method.getExecutable());
    LabSession session =
        context
            .getRoot()
            .getStore(NAMESPACE)
            .computeIfAbsent(LabStart.class, _ -> LabStart.now(), LabStart.class)
            .session();
    boolean needsLab = declared.method().getParameterTypes()[0] == Service.class;
    LessonMethod lesson =
        needsLab
            ? session.withItsLab(declared).orElseThrow(() -> needsCommand(declared.id()))
            : declared;
    Assumptions.assumeTrue(session.plays(lesson), "another test's trace is being replayed");
    Optional<LessonMethod> taught = session.taught(lesson);
    Assumptions.assumeTrue(taught.isPresent(), "the course leaves this test out");
    LessonResult result = session.play(taught.orElseThrow());
    if (!result.passed()) {
      throw session.failure(result);
    }
  }

  /**
   * A lab loads its own classes, so JUnit can run only the tests whose sources the simulator finds.
   * A graded one fails, so that a build can't pass without running it.
   */
  private static Throwable needsCommand(String id) {
    Path root = ProjectRoot.ofProcess();
    String typed = "./lab test --only " + id;
    String command =
        ServiceLoader.load(LessonListener.class)
            .findFirst()
            .map(listener -> listener.inUsersShell(typed))
            .orElse(typed);
    String problem = id + " needs its lab, which JUnit can't load; ";
    for (String lab : Labs.names(root)) {
      if (DeclaredIds.ofLab(lab, root).contains(id.toUpperCase(Locale.ROOT))) {
        return new AssertionError(problem + "run " + command);
      }
    }
    return new TestAbortedException(problem + "move it to " + StudentTests.FOLDER);
  }
}
