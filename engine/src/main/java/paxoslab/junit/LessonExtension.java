package paxoslab.junit;

import java.lang.reflect.Method;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Hands a {@linkplain LessonInvocation#isSimulated simulated test} to the runner. The runner
 * depends on this package, so it is found as a service.
 */
final class LessonExtension implements InvocationInterceptor, ParameterResolver {
  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return LessonNetwork.class.isAssignableFrom(parameter.getParameter().getType());
  }

  @Override
  public @Nullable Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    if (!isSimulated(context)) {
      String type = parameter.getParameter().getType().getSimpleName();
      throw new ExtensionConfigurationException(
          ("%s can't get a %s; make it the only parameter of a method with @Test. To repeat that"
                  + " test with other seeds, use @Lesson(id = \"X01\", seeds = 20)")
              .formatted(context.getDisplayName(), type));
    }
    // JUnit's own invocation is skipped; each seed gets a cluster of its own.
    return null;
  }

  @Override
  public void interceptBeforeEachMethod(
      Invocation<@Nullable Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    leaveToEachRun(invocation, context);
  }

  @Override
  public void interceptAfterEachMethod(
      Invocation<@Nullable Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    leaveToEachRun(invocation, context);
  }

  /** {@link TestLifecycle} calls the setup methods of a simulated test. */
  private static void leaveToEachRun(
      Invocation<@Nullable Void> invocation, ExtensionContext context) throws Throwable {
    if (isSimulated(context)) {
      invocation.skip();
    } else {
      invocation.proceed();
    }
  }

  @Override
  public void interceptTestMethod(
      Invocation<@Nullable Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    if (!isSimulated(context)) {
      invocation.proceed();
      return;
    }
    ServiceLoader.load(InvocationInterceptor.class, LessonExtension.class.getClassLoader())
        .findFirst()
        .orElseThrow(() ->
            new IllegalStateException("the harness's META-INF/services is not on the class path"))
        .interceptTestMethod(invocation, method, context);
  }

  private static boolean isSimulated(ExtensionContext context) {
    return context.getTestMethod().filter(LessonInvocation::isSimulated).isPresent();
  }
}
