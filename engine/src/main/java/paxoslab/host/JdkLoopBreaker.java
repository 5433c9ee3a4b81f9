package paxoslab.host;

import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ends a loop inside the JDK, such as an endless stream, which the guard's counts can't reach.
 *
 * <p>Java can't stop a thread, and these loops ignore interrupts. So the JDK's classes around the
 * loop are changed for a moment: each of their methods throws an error if the looping thread calls
 * it after an interrupt. No other thread is affected.
 */
final class JdkLoopBreaker implements ClassFileTransformer {
  /** One look at a stack may miss the method that the loop calls. */
  private static final int NARROW_ATTEMPTS = 3;

  private static final int MAX_ATTEMPTS = 40;
  private static final long ATTEMPT_NANOS = 50_000_000L;

  private final Instrumentation instrumentation;
  private final Thread looping;
  private final ClassDesc error;
  private final Set<Class<?>> changedClasses = ConcurrentHashMap.newKeySet();

  private JdkLoopBreaker(
      Instrumentation instrumentation, Thread looping, Class<? extends Error> error) {
    this.instrumentation = instrumentation;
    this.looping = looping;
    this.error = ClassDesc.of(error.getName());
  }

  /**
   * Throws an error in a thread while it runs the JDK's code. This does nothing in a JVM that
   * allows no agents, such as the sandbox's child.
   *
   * @param error a class of the JDK
   * @param isOver true once the thread has left its loop
   */
  static synchronized void end(
      Thread looping, Class<? extends Error> error, BooleanSupplier isOver) {
    if (isOver.getAsBoolean()) {
      return;
    }
    InstrumentationAgent.load()
        .ifPresent(
            instrumentation -> new JdkLoopBreaker(instrumentation, looping, error).run(isOver));
  }

  /**
   * Called by a task's thread once it has left the student's code. A loop may end by itself, and
   * then the error must not hit the simulator.
   */
  static void disarm() {
    if (Thread.currentThread().isVirtual()) {
      Thread.interrupted();
    }
  }

  private void run(BooleanSupplier isOver) {
    instrumentation.addTransformer(this, /* canRetransform= */ true);
    try {
      boolean wasInterrupted = false;
      for (int attempt = 0; attempt < MAX_ATTEMPTS && !isOver.getAsBoolean(); attempt++) {
        if (!wasInterrupted || looping.isInterrupted()) {
          Set<String> inLoop = jdkClassesOnTopOfStack();
          change(attempt < NARROW_ATTEMPTS ? withNestedClasses(inLoop) : inPackagesOf(inLoop));
        }
        // Only once, or a second error could hit the code that reports the first.
        if (!wasInterrupted && !isOver.getAsBoolean()) {
          looping.interrupt();
          wasInterrupted = true;
        }
        LockSupport.parkNanos(ATTEMPT_NANOS);
      }
    } finally {
      instrumentation.removeTransformer(this);
      retransform(List.copyOf(changedClasses));
    }
  }

  private Set<String> jdkClassesOnTopOfStack() {
    return Stream.of(looping.getStackTrace())
        .takeWhile(frame -> frame.getModuleName() != null)
        .map(StackTraceElement::getClassName)
        .collect(Collectors.toSet());
  }

  /** A stack rarely shows the small methods of nested classes, such as a node's constructor. */
  private static Predicate<Class<?>> withNestedClasses(Set<String> names) {
    return type -> names.stream().anyMatch(type.getName()::startsWith);
  }

  private static Predicate<Class<?>> inPackagesOf(Set<String> names) {
    Set<String> packages =
        names.stream()
            .map(name -> name.substring(0, name.lastIndexOf('.')))
            .collect(Collectors.toSet());
    return type -> packages.contains(type.getPackageName());
  }

  private void change(Predicate<Class<?>> isWanted) {
    List<Class<?>> added =
        Stream.<Class<?>>of(instrumentation.getAllLoadedClasses())
            .filter(isWanted)
            .filter(this::mayThrow)
            .filter(type -> !changedClasses.contains(type))
            .toList();
    changedClasses.addAll(added);
    retransform(added);
  }

  /** False for the classes that the inserted code needs, and for those that run the JVM. */
  private boolean mayThrow(Class<?> type) {
    String name = type.getPackageName();
    boolean isLibrary =
        name.startsWith("java.")
            && !name.startsWith("java.util.concurrent.locks")
            && !type.getName().startsWith("java.util.concurrent.ForkJoin")
            && (!name.startsWith("java.lang") || CharSequence.class.isAssignableFrom(type));
    return isLibrary && instrumentation.isModifiableClass(type);
  }

  private void retransform(List<Class<?>> classes) {
    try {
      instrumentation.retransformClasses(classes.toArray(Class<?>[]::new));
    } catch (UnmodifiableClassException e) {
      throw new IllegalStateException("only modifiable classes are chosen", e);
    }
  }

  /** Uses the JDK's own parser, because ASM may be older than these classes. */
  @Override
  public byte @Nullable [] transform(
      @Nullable ClassLoader loader,
      String name,
      @Nullable Class<?> redefined,
      ProtectionDomain domain,
      byte[] original) {
    if (redefined == null || !changedClasses.contains(redefined)) {
      return null;
    }
    ClassFile files = ClassFile.of();
    return files.transformClass(
        files.parse(original), ClassTransform.transformingMethodBodies(new InterruptCheck()));
  }

  /** Begins a method with {@code if (isLoopingThread && Thread.interrupted()) throw error}. */
  private final class InterruptCheck implements CodeTransform {
    @Override
    public void atStart(CodeBuilder code) {
      ClassDesc thread = ClassDesc.of(Thread.class.getName());
      Label body = code.newLabel();
      code.invokestatic(thread, "currentThread", MethodTypeDesc.of(thread))
          .invokevirtual(thread, "threadId", MethodTypeDesc.of(CD_long))
          .loadConstant(looping.threadId())
          .lcmp()
          .ifne(body)
          .invokestatic(thread, "interrupted", MethodTypeDesc.of(CD_boolean))
          .ifeq(body)
          .new_(error)
          .dup()
          .invokespecial(error, INIT_NAME, MTD_void)
          .athrow()
          .labelBinding(body);
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
      code.with(element);
    }
  }
}
