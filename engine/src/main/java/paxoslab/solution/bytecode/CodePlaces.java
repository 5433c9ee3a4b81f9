package paxoslab.solution.bytecode;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds the lines of a student's code that use a field or declare a method.
 *
 * @param classes rewritten classes by binary name
 */
public record CodePlaces(Map<String, byte[]> classes) {
  /** A class from each library that a process needs for these searches. */
  public static final List<Class<?>> LIBRARIES = List.of(ClassReader.class, ClassNode.class);

  /** Methods of the JDK's collections that remove elements, and that add them. */
  private static final Set<String> REMOVES =
      Set.of("remove", "removeIf", "clear", "headMap", "retainAll", "poll", "pollFirstEntry");

  private static final Set<String> ADDS =
      Set.of("add", "addAll", "addLast", "put", "putIfAbsent", "computeIfAbsent", "offer", "push");

  /**
   * The line to look at if a field holds too much: the one that removes something from it, or else
   * adds to it, or else sets it.
   *
   * @param owner the binary name of its class
   * @param again true for the line that adds to it rather than the one that removes
   */
  public Optional<String> keeper(String owner, String field, boolean again) {
    return (again ? Stream.of(ADDS, REMOVES) : Stream.of(REMOVES, ADDS))
        .flatMap(methods -> user(owner, field, methods).stream())
        .findFirst()
        .or(() -> setter(owner, field));
  }

  /**
   * The first line of a public method that a class declares, such as {@code Values.save,
   * Values.java:46}.
   */
  public Optional<String> method(String owner, String name) {
    byte[] bytes = classes.get(owner);
    if (bytes == null) {
      return Optional.empty();
    }
    ClassNode node = Lines.tree(bytes, ClassReader.SKIP_FRAMES);
    return node.methods.stream()
        .filter(method -> method.name.equals(name))
        .filter(
            method ->
                (method.access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_BRIDGE)) == Opcodes.ACC_PUBLIC)
        .findFirst()
        .map(method -> Lines.at(Lines.fileOf(node), Lines.first(method)))
        .map(line -> Lines.simpleName(node.name) + "." + name + ", " + line);
  }

  /**
   * The first line that reads a field, itself or by its accessor, and calls such a method on it.
   */
  private Optional<String> user(String owner, String field, Set<String> methods) {
    for (byte[] bytes : classes.values()) {
      ClassNode node = Lines.tree(bytes, ClassReader.SKIP_FRAMES);
      for (MethodNode method : node.methods) {
        int line = 0;
        int read = 0;
        for (AbstractInsnNode insn : method.instructions) {
          if (insn instanceof LineNumberNode number) {
            line = number.line;
          } else if (reads(insn, owner.replace('.', '/'), field)) {
            read = line;
          } else if (read == line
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

  private static boolean reads(AbstractInsnNode insn, String owner, String field) {
    return insn instanceof FieldInsnNode get
        ? get.getOpcode() == Opcodes.GETFIELD && get.owner.equals(owner) && get.name.equals(field)
        : insn instanceof MethodInsnNode accessor
            && accessor.owner.equals(owner)
            && accessor.name.equals(field)
            && accessor.desc.startsWith("()");
  }

  private Optional<String> setter(String owner, String field) {
    byte[] bytes = classes.get(owner);
    if (bytes == null) {
      return Optional.empty();
    }
    ClassNode node = Lines.tree(bytes, ClassReader.SKIP_FRAMES);
    int first = 0;
    for (MethodNode method : node.methods) {
      int line = 0;
      for (AbstractInsnNode insn : method.instructions) {
        if (insn instanceof LineNumberNode number) {
          line = number.line;
        } else if (insn instanceof FieldInsnNode set
            && set.getOpcode() == Opcodes.PUTFIELD
            && set.name.equals(field)) {
          if (!method.name.equals("<init>")) {
            return Optional.of(Lines.at(Lines.fileOf(node), line));
          }
          first = line;
        }
      }
    }
    return first == 0 ? Optional.empty() : Optional.of(Lines.at(Lines.fileOf(node), first));
  }
}
