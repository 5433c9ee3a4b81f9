package paxoslab.junit;

import java.lang.reflect.Method;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Hands a {@link Lesson} method to the runner. The runner depends on this package, so it is found
 * as a service.
 */
final class LessonExtension implements InvocationInterceptor, ParameterResolver {
  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return LessonNetwork.class.isAssignableFrom(parameter.getParameter().getType());
  }

  @Override
  public @Nullable Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    // JUnit's own invocation is skipped; each seed gets a cluster of its own.
    return null;
  }

  @Override
  public void interceptTestMethod(
      Invocation<Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    ServiceLoader.load(InvocationInterceptor.class, LessonExtension.class.getClassLoader())
        .findFirst()
        .orElseThrow(() ->
            new IllegalStateException("the harness's META-INF/services is not on the class path"))
        .interceptTestMethod(invocation, method, context);
  }
}
