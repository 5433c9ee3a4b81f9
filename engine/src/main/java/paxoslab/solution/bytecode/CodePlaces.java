package paxoslab.solution.bytecode;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import paxoslab.wire.FieldLine;
import paxoslab.wire.Location;

/**
 * Finds the lines of a student's code that use a field or declare a method.
 *
 * @param classes rewritten classes by binary name
 */
public record CodePlaces(Map<String, byte[]> classes) {
  /** A class from each library that a process needs for these searches. */
  public static final List<Class<?>> LIBRARIES = List.of(ClassReader.class, ClassNode.class);

  // The methods of the JDK's collections that remove or add elements.
  private static final Set<String> REMOVING_METHODS =
      Set.of(
          "remove",
          "removeIf",
          "clear",
          "headMap",
          "retainAll",
          "poll",
          "pollFirstEntry",
          "removeFirst");

  private static final Set<String> ADDING_METHODS =
      Set.of("add", "addAll", "addLast", "put", "putIfAbsent", "computeIfAbsent", "offer", "push");

  /**
   * Returns the line to show a student whose field retains data that should have been freed. That
   * is a line that removes elements from the field's collection, or else one that adds elements, or
   * else one that assigns the field.
   *
   * @param owner the binary name of the field's class
   * @param prefersAdding true to look for an adding line first, because the data was removed once
   *     and then came back
   */
  public Optional<FieldLine> retainingLine(String owner, String field, boolean prefersAdding) {
    Optional<FieldLine> removing =
        findCallOnField(owner, field, REMOVING_METHODS).map(line -> new FieldLine(line, true));
    if (removing.isPresent() && !prefersAdding) {
      return removing;
    }
    return findCallOnField(owner, field, ADDING_METHODS)
        .map(line -> new FieldLine(line, false))
        .or(() -> removing)
        .or(() -> findAssignment(owner, field).map(line -> new FieldLine(line, false)));
  }

  /**
   * The first line of a public method that a class declares, such as {@code Values.save,
   * Values.java:46}.
   */
  public Optional<Location> methodLocation(String owner, String name) {
    byte[] bytes = classes.get(owner);
    if (bytes == null) {
      return Optional.empty();
    }
    ClassNode node = Lines.tree(bytes, ClassReader.SKIP_FRAMES);
    return node.methods.stream()
        .filter(method -> method.name.equals(name))
        .filter(method ->
            (method.access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_BRIDGE)) == Opcodes.ACC_PUBLIC)
        .findFirst()
        .map(method -> Lines.at(Lines.fileOf(node), Lines.first(method)))
        .map(line -> new Location.InMethod(Lines.simpleName(node.name) + "." + name, line));
  }

  /**
   * Finds the first line that reads a field, directly or through its accessor, and then calls a JDK
   * method with one of these names.
   */
  private Optional<Location> findCallOnField(String owner, String field, Set<String> methods) {
    for (byte[] bytes : classes.values()) {
      ClassNode node = Lines.tree(bytes, ClassReader.SKIP_FRAMES);
      for (MethodNode method : node.methods) {
        int line = 0;
        int lastReadLine = 0;
        for (AbstractInsnNode insn : method.instructions) {
          if (insn instanceof LineNumberNode number) {
            line = number.line;
          } else if (readsField(insn, owner.replace('.', '/'), field)) {
            lastReadLine = line;
          } else if (lastReadLine == line
              && insn instanceof MethodInsnNode call
              && call.owner.startsWith("java/")
              && methods.contains(call.name)) {
            return Optional.of(Lines.at(Lines.fileOf(node), line));
          }
        }
      }
    }
    return Optional.empty();
  }

  private static boolean readsField(AbstractInsnNode insn, String owner, String field) {
    if (insn instanceof FieldInsnNode access) {
      return access.getOpcode() == Opcodes.GETFIELD
          && access.owner.equals(owner)
          && access.name.equals(field);
    }
    return insn instanceof MethodInsnNode accessor
        && accessor.owner.equals(owner)
        && accessor.name.equals(field)
        && accessor.desc.startsWith("()");
  }

  /**
   * Finds the first assignment to a field outside its class's constructors, or else the last one
   * inside them.
   */
  private Optional<Location> findAssignment(String owner, String field) {
    byte[] bytes = classes.get(owner);
    if (bytes == null) {
      return Optional.empty();
    }
    ClassNode node = Lines.tree(bytes, ClassReader.SKIP_FRAMES);
    int constructorLine = 0;
    for (MethodNode method : node.methods) {
      int line = 0;
      for (AbstractInsnNode insn : method.instructions) {
        if (insn instanceof LineNumberNode number) {
          line = number.line;
        } else if (insn instanceof FieldInsnNode write
            && write.getOpcode() == Opcodes.PUTFIELD
            && write.name.equals(field)) {
          if (!method.name.equals("<init>")) {
            return Optional.of(Lines.at(Lines.fileOf(node), line));
          }
          constructorLine = line;
        }
      }
    }
    return constructorLine == 0
        ? Optional.empty()
        : Optional.of(Lines.at(Lines.fileOf(node), constructorLine));
  }
}
