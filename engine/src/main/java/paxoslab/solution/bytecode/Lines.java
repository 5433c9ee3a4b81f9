package paxoslab.solution.bytecode;

import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodNode;
import paxoslab.wire.Location;
import paxoslab.wire.Place;

/** Files, lines and names of compiled code, as a student knows them. */
final class Lines {
  private Lines() {}

  /** A class as a tree; {@code options} are those of {@link ClassReader}. */
  static ClassNode tree(byte[] classFile, int options) {
    ClassNode node = new ClassNode();
    new ClassReader(classFile).accept(node, options);
    return node;
  }

  static String fileOf(ClassNode node) {
    if (node.sourceFile != null) {
      return node.sourceFile;
    }
    String simple = node.name.substring(node.name.lastIndexOf('/') + 1);
    int inner = simple.indexOf('$', 1);
    return (inner < 0 ? simple : simple.substring(0, inner)) + ".java";
  }

  /** The first line of a method, or 0 if it was compiled without lines. */
  static int first(MethodNode method) {
    for (AbstractInsnNode insn : method.instructions) {
      if (insn instanceof LineNumberNode number) {
        return number.line;
      }
    }
    return 0;
  }

  /** The line of an instruction, or 0 if it was compiled without lines. */
  static int of(AbstractInsnNode insn) {
    for (AbstractInsnNode earlier = insn; earlier != null; earlier = earlier.getPrevious()) {
      if (earlier instanceof LineNumberNode number) {
        return number.line;
      }
    }
    return 0;
  }

  /** The first line of a class that is known from its code, or 0. */
  static int ofClass(ClassNode node) {
    return node.methods.stream().mapToInt(Lines::first).filter(n -> n > 0).min().orElse(0);
  }

  /**
   * The instruction before another one, labels, lines and frames aside; null if it is the first.
   */
  static AbstractInsnNode previous(AbstractInsnNode insn) {
    AbstractInsnNode previous = insn.getPrevious();
    while (previous != null && previous.getOpcode() < 0) {
      previous = previous.getPrevious();
    }
    return previous;
  }

  /** The instruction after another one, or null if it is the last. */
  static @Nullable AbstractInsnNode next(AbstractInsnNode insn) {
    AbstractInsnNode next = insn.getNext();
    while (next != null && next.getOpcode() < 0) {
      next = next.getNext();
    }
    return next;
  }

  /**
   * The place as users see it: {@code PaxosPeer.java:88}, or the file alone if the line is unknown.
   */
  static Location at(String file, int line) {
    return line > 0 ? new Place(file, line) : new Location.Unnumbered(file);
  }

  /** A type's name as a student writes it. */
  static String simpleName(String type) {
    return type.substring(type.lastIndexOf('/') + 1).replace('$', '.');
  }
}
