package paxoslab.solution.bytecode;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodNode;
import paxoslab.wire.Location;
import paxoslab.wire.Place;

/**
 * Builds stack trace elements for source lines. It looks up the class and method in class files,
 * because an IDE needs both to link to a line.
 */
public final class StackFrames {
  private StackFrames() {}

  /**
   * Returns the frame for a location such as {@code Peer.java:41}; empty if none of the class files
   * has code there.
   */
  public static Optional<StackTraceElement> at(Location location, Map<String, byte[]> classes) {
    Place place = Place.of(location).orElse(null);
    if (place == null) {
      return Optional.empty();
    }
    int line = place.line();
    return classes.values().stream()
        .map(bytes -> Lines.tree(bytes, ClassReader.SKIP_FRAMES))
        .filter(type -> Lines.fileOf(type).equals(place.file()))
        .flatMap(type ->
            type.methods.stream()
                .filter(method -> hasLine(method, line))
                .map(method -> frame(type, method, line)))
        .findFirst();
  }

  /** The frame at the first line of a method; empty if the class has no such method. */
  public static Optional<StackTraceElement> entryOf(String method, byte[] classFile) {
    ClassNode type = Lines.tree(classFile, ClassReader.SKIP_FRAMES);
    return type.methods.stream()
        .filter(candidate -> candidate.name.equals(method))
        .map(candidate -> frame(type, candidate, Lines.first(candidate)))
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
