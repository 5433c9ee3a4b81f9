package paxoslab.runner.jupiter;

import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.opentest4j.TestAbortedException;
import paxoslab.config.ProjectRoot;
import paxoslab.junit.Lesson;
import paxoslab.junit.Service;
import paxoslab.lab.DeclaredIds;
import paxoslab.lab.Labs;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.OwnLessons;

/**
 * Runs a test under each of its seeds instead of calling its method once. {@code @Lesson} finds
 * this class with {@link java.util.ServiceLoader}.
 */
public final class LessonInterceptor implements InvocationInterceptor {
  private static final ExtensionContext.Namespace NAMESPACE =
      ExtensionContext.Namespace.create(LessonInterceptor.class);

  @Override
  public void interceptTestMethod(
      Invocation<Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    invocation.skip();
    if (List.of(method.getExecutable().getParameterTypes()).contains(Service.class)) {
      throw needsCommand(method.getExecutable().getAnnotation(Lesson.class).id());
    }
    LabSession session =
        context
            .getRoot()
            .getStore(NAMESPACE)
            .computeIfAbsent(LabStart.class, _ -> LabStart.now(), LabStart.class)
            .session();
    LessonMethod lesson = LessonMethod.of(method.getExecutable());
    Assumptions.assumeTrue(session.plays(lesson), "another test's trace is being replayed");
    Optional<LessonMethod> taught = session.taught(lesson);
    Assumptions.assumeTrue(taught.isPresent(), "the course leaves this test out");
    LessonResult result = session.play(taught.orElseThrow());
    if (!result.passed()) {
      throw session.failure(result);
    }
  }

  /**
   * JUnit can't run a test of a lab other than Paxos, because the lab loads its own classes. A
   * student's test is skipped. A graded one fails, so that a build can't pass without running it.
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
    if (OwnLessons.declares(id, root)) {
      return new TestAbortedException(problem + "run " + command);
    }
    for (String lab : Labs.names(root)) {
      if (DeclaredIds.ofLab(lab, root).contains(id.toUpperCase(Locale.ROOT))) {
        return new AssertionError(problem + "run " + command);
      }
    }
    return new TestAbortedException(
        problem + "move it to %s, and run %s".formatted(OwnLessons.SOURCES, command));
  }
}
