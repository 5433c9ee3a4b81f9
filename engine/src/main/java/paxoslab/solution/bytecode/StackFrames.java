package paxoslab.solution.bytecode;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodNode;
import paxoslab.wire.Place;

/** Makes stack frames from class files. An IDE needs the class and method to link to a line. */
public final class StackFrames {
  private StackFrames() {}

  /** The frame of a place in classes by binary name; empty if they have no code there. */
  public static Optional<StackTraceElement> at(String place, Map<String, byte[]> classes) {
    Place found = Place.of(place).orElse(null);
    if (found == null) {
      return Optional.empty();
    }
    int line = found.line();
    return classes.values().stream()
        .map(bytes -> Lines.tree(bytes, ClassReader.SKIP_FRAMES))
        .filter(type -> Lines.fileOf(type).equals(found.file()))
        .flatMap(
            type ->
                type.methods.stream()
                    .filter(method -> hasLine(method, line))
                    .map(method -> frame(type, method, line)))
        .findFirst();
  }

  /** The frame at the first line of a method; empty if the class has no such method. */
  public static Optional<StackTraceElement> entryOf(String method, byte[] classFile) {
    ClassNode type = Lines.tree(classFile, ClassReader.SKIP_FRAMES);
    return type.methods.stream()
        .filter(one -> one.name.equals(method))
        .map(one -> frame(type, one, Lines.first(one)))
        .findFirst();
  }

  private static boolean hasLine(MethodNode method, int line) {
    return Stream.of(method.instructions.toArray())
        .anyMatch(insn -> insn instanceof LineNumberNode number && number.line == line);
  }

  private static StackTraceElement frame(ClassNode type, MethodNode method, int line) {
    return new StackTraceElement(
        type.name.replace('/', '.'), method.name, Lines.fileOf(type), line);
  }
}
