package paxoslab.runner;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.HarnessCompiler;
import paxoslab.sim.PeerFault;
import paxoslab.solution.bytecode.StackFrames;
import paxoslab.wire.Location;

/**
 * Where the student's code and the test were when a run failed. They run in different tasks, so no
 * real stack trace has both.
 *
 * @param student the source locations of the student's calls, innermost first, if their code threw
 *     an exception or got stuck; else empty
 * @param test the test's frames, innermost first; empty if the run failed outside the test method
 */
public record FailureStack(List<Location> student, List<StackTraceElement> test) {
  static final FailureStack NONE = new FailureStack(List.of(), List.of());

  /** The stack of a run that ended with this exception. */
  static FailureStack of(Throwable thrown, Method test, @Nullable PeerFault fault) {
    Class<?> type = test.getDeclaringClass();
    List<StackTraceElement> frames = List.of(thrown.getStackTrace());
    int outermostTestFrame =
        frames.stream().map(StackTraceElement::getClassName).toList().lastIndexOf(type.getName());
    return new FailureStack(
        fault == null ? List.of() : fault.fault().stack(),
        frames.subList(0, outermostTestFrame + 1).stream()
            .filter(frame -> packageOf(frame).equals(type.getPackageName()))
            .map(FailureStack::withoutLoader)
            .toList());
  }

  static String packageOf(StackTraceElement frame) {
    return frame.getClassName().substring(0, Math.max(0, frame.getClassName().lastIndexOf('.')));
  }

  private static StackTraceElement withoutLoader(StackTraceElement frame) {
    return new StackTraceElement(
        frame.getClassName(), frame.getMethodName(), frame.getFileName(), frame.getLineNumber());
  }

  /** The student's whole stack if this location is its innermost frame; else only this location. */
  public List<Location> studentStackFrom(Location location) {
    return student.indexOf(location) == 0 ? student : List.of(location);
  }

  /** The test's frames, or the start of its method if the run failed before or after it. */
  public Stream<StackTraceElement> testFrames(Method method) {
    return test.isEmpty()
        ? classFile(method.getDeclaringClass()).stream()
            .flatMap(bytes -> StackFrames.entryOf(method.getName(), bytes).stream())
        : test.stream();
  }

  private static Optional<byte[]> classFile(Class<?> type) {
    String path = type.getName().replace('.', '/') + ".class";
    if (type.getClassLoader() instanceof HarnessCompiler.Loader inMemory) {
      return Optional.ofNullable(inMemory.classFilesOf(type).get(path));
    }
    try (InputStream in = type.getResourceAsStream("/" + path)) {
      return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
