package paxoslab.junit;

import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import paxoslab.solution.SolutionException;

/**
 * Constructs a test's class and calls its setup methods, as JUnit would. The simulator runs a test
 * many times, also without JUnit, and each run needs a fresh instance.
 */
final class TestLifecycle {
  private static final ClassValue<TestLifecycle> BY_CLASS =
      new ClassValue<>() {
        @Override
        protected TestLifecycle computeValue(Class<?> type) {
          return new TestLifecycle(type);
        }
      };

  private final Class<?> type;

  /** That of the enclosing class, if this is a {@code @Nested} one. */
  private final @Nullable TestLifecycle outer;

  private final List<Method> beforeEach;
  private final List<Method> afterEach;

  /** The {@code @BeforeAll} methods that have not run yet. */
  private final List<Method> beforeAll;

  private TestLifecycle(Class<?> type) {
    this.type = type;
    boolean isInner = type.isMemberClass() && !Modifier.isStatic(type.getModifiers());
    outer = isInner ? of(type.getEnclosingClass()) : null;
    beforeAll = new ArrayList<>(find(BeforeAll.class, HierarchyTraversalMode.TOP_DOWN));
    beforeEach = find(BeforeEach.class, HierarchyTraversalMode.TOP_DOWN);
    afterEach = find(AfterEach.class, HierarchyTraversalMode.BOTTOM_UP);
  }

  static TestLifecycle of(Class<?> type) {
    return BY_CLASS.get(type);
  }

  private List<Method> find(Class<? extends Annotation> annotation, HierarchyTraversalMode order) {
    return AnnotationSupport.findAnnotatedMethods(type, annotation, order);
  }

  /**
   * Runs a test once. The {@code @AfterEach} methods run only if it passes, because a failure ends
   * the simulation.
   *
   * @param network the test's argument, which the setup methods may take too
   */
  void run(Method test, Object network) throws ReflectiveOperationException {
    List<Object> instances = new ArrayList<>();
    setUp(instances, network);
    invoke(test, instances.getLast(), network);
    for (TestLifecycle level = this; level != null; level = level.outer) {
      Object instance = instances.removeLast();
      for (Method method : level.afterEach) {
        invoke(method, instance, network);
      }
    }
  }

  /** Adds an instance of each enclosing class, and then one of this class. */
  private void setUp(List<Object> instances, Object network) throws ReflectiveOperationException {
    if (outer != null) {
      outer.setUp(instances, network);
    }
    Constructor<?> constructor =
        outer == null ? type.getDeclaredConstructor() : type.getDeclaredConstructor(outer.type);
    constructor.setAccessible(true);
    runBeforeAll(network);
    instances.add(
        outer == null ? constructor.newInstance() : constructor.newInstance(instances.getLast()));
    for (Method method : beforeEach) {
      invoke(method, instances.getLast(), network);
    }
  }

  /** Several seeds may begin in parallel. */
  private synchronized void runBeforeAll(Object network) throws ReflectiveOperationException {
    while (!beforeAll.isEmpty()) {
      invoke(beforeAll.getFirst(), /* instance= */ null, network);
      beforeAll.removeFirst();
    }
  }

  private void invoke(Method method, @Nullable Object instance, Object network)
      throws ReflectiveOperationException {
    Class<?>[] parameters = method.getParameterTypes();
    String name = type.getSimpleName() + "." + method.getName();
    if (instance == null && !Modifier.isStatic(method.getModifiers())) {
      throw new SolutionException(name + " runs before all simulated tests; make it static");
    }
    method.setAccessible(true);
    if (parameters.length == 0) {
      method.invoke(instance);
    } else if (parameters.length == 1 && parameters[0].isInstance(network)) {
      method.invoke(instance, network);
    } else {
      throw new SolutionException(
          "%s can take only the test's %s; remove its other parameters, or move the test to another class"
              .formatted(name, network.getClass().getSimpleName()));
    }
  }
}
