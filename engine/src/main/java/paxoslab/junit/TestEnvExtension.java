package paxoslab.junit;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import paxoslab.solution.Solution;

/**
 * Gives a unit test its {@link TestEnv}. JUnit has loaded the student's classes as they were
 * compiled, but the host needs them rewritten. So this skips the test and its setup methods, and
 * lets a {@link UnitTestRun} repeat them with other classes. That run uses this extension too.
 */
final class TestEnvExtension implements InvocationInterceptor, ParameterResolver {
  private static final ExtensionContext.Namespace NAMESPACE =
      ExtensionContext.Namespace.create(TestEnvExtension.class);

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == TestEnv.class;
  }

  @Override
  public @Nullable Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    if (UnitTestRun.ENV.isBound()) {
      return UnitTestRun.ENV.get();
    } else if (parameter.getDeclaringExecutable() instanceof Constructor<?> constructor) {
      // JUnit needs an instance, though none of its methods will run.
      int peers = peerCount(Stream.of(constructor)).orElse(1);
      return new TestEnv(
          context
              .getStore(NAMESPACE)
              .computeIfAbsent(
                  constructor,
                  _ ->
                      new UnitTestNode(
                          Solution.loadForUnitTest(constructor.getDeclaringClass()), peers),
                  UnitTestNode.class));
    } else if (context.getTestMethod().isEmpty()) {
      throw new ExtensionConfigurationException(
          parameter.getDeclaringExecutable().getName()
              + " can't get a TestEnv, because each test has its own; use @BeforeEach");
    }
    return null;
  }

  @Override
  public void interceptBeforeEachMethod(
      Invocation<@Nullable Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    skipIfRepeated(invocation, context);
  }

  @Override
  public void interceptAfterEachMethod(
      Invocation<@Nullable Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    skipIfRepeated(invocation, context);
  }

  @Override
  public void interceptTestMethod(
      Invocation<@Nullable Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    runTest(invocation, context);
  }

  @Override
  public void interceptTestTemplateMethod(
      Invocation<@Nullable Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    runTest(invocation, context);
  }

  @Override
  public <T extends @Nullable Object> T interceptTestFactoryMethod(
      Invocation<T> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    if (peersToRepeatWith(context).isPresent()) {
      throw new ExtensionConfigurationException(
          "the dynamic tests of %s can't share a TestEnv; use @ParameterizedTest"
              .formatted(method.getExecutable().getName()));
    }
    return invocation.proceed();
  }

  private static void skipIfRepeated(
      Invocation<@Nullable Void> invocation, ExtensionContext context) throws Throwable {
    if (peersToRepeatWith(context).isPresent()) {
      invocation.skip();
    } else {
      invocation.proceed();
    }
  }

  private static void runTest(Invocation<@Nullable Void> invocation, ExtensionContext context)
      throws Throwable {
    Optional<Integer> peers = peersToRepeatWith(context);
    if (peers.isPresent()) {
      invocation.skip();
      UnitTestRun.execute(context.getRequiredTestClass(), context.getUniqueId(), peers.get());
    } else {
      invocation.proceed();
    }
  }

  /** Empty if the test has no TestEnv, or is being repeated already. */
  private static Optional<Integer> peersToRepeatWith(ExtensionContext context) {
    Method test = context.getRequiredTestMethod();
    if (UnitTestRun.ENV.isBound() || LessonInvocation.isSimulated(test)) {
      return Optional.empty();
    }
    List<Executable> receivers = new ArrayList<>(List.of(test));
    List<Class<?>> classes = new ArrayList<>(context.getEnclosingTestClasses());
    classes.add(context.getRequiredTestClass());
    for (Class<?> type : classes) {
      receivers.addAll(List.of(type.getDeclaredConstructors()));
      for (var annotation : List.of(BeforeEach.class, AfterEach.class)) {
        receivers.addAll(
            AnnotationSupport.findAnnotatedMethods(
                type, annotation, HierarchyTraversalMode.TOP_DOWN));
      }
    }
    return peerCount(receivers.stream());
  }

  private static Optional<Integer> peerCount(Stream<? extends Executable> receivers) {
    List<Integer> counts =
        receivers
            .flatMap(receiver -> Stream.of(receiver.getParameters()))
            .filter(parameter -> parameter.getType() == TestEnv.class)
            .flatMap(parameter -> Stream.ofNullable(parameter.getAnnotation(Peers.class)))
            .map(Peers::value)
            .distinct()
            .toList();
    if (counts.size() > 1 || counts.stream().anyMatch(count -> count < 1)) {
      throw new ExtensionConfigurationException(
          "a test and its setup share one TestEnv; give @Peers one number from 1 up, not "
              + counts);
    }
    return counts.stream().findFirst();
  }
}
