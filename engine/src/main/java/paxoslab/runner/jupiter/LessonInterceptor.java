package paxoslab.runner.jupiter;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import paxoslab.junit.Service;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;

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
    Class<?> type = method.getExecutable().getDeclaringClass();
    if (List.of(method.getExecutable().getParameterTypes()).contains(Service.class)) {
      Assumptions.assumeFalse(
          type.getPackageName().isEmpty(), "./lab test --only ID runs your own test");
      throw new AssertionError(
          "%s needs its lab, which JUnit doesn't know: run it with ./lab test --lab %s"
              .formatted(type.getSimpleName(), type.getPackageName()));
    }
    LabSession session =
        context
            .getRoot()
            .getStore(NAMESPACE)
            .getOrComputeIfAbsent(LabStart.class, key -> LabStart.now(), LabStart.class)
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
}
