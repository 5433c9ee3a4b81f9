package paxoslab.solution.bytecode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;

/**
 * Instruments a student's code so that it can stop before any line or return. The simulator uses
 * this to find the line at which a peer lost state. Each stop costs a subtraction, and the machine
 * code triples, so most runs use code without stops.
 */
final class LineStops {
  private LineStops() {}

  static void add(MethodNode method) {
    Set<AbstractInsnNode> cleanUps = cleanUps(method);
    for (AbstractInsnNode insn : method.instructions.toArray()) {
      if (insn instanceof LineNumberNode) {
        AbstractInsnNode first = Lines.next(insn);
        if (first != null && !cleanUps.contains(first)) {
          method.instructions.insertBefore(first, stop("line"));
          if (first.getOpcode() == Opcodes.NEW) {
            relabel(method, first);
          }
        }
      } else if (insn.getOpcode() >= Opcodes.IRETURN && insn.getOpcode() <= Opcodes.RETURN) {
        method.instructions.insertBefore(insn, stop("end"));
      }
    }
  }

  /** Frames name an object that is not initialized yet by the label of its "new". */
  private static void relabel(MethodNode method, AbstractInsnNode made) {
    Set<Object> before = new HashSet<>();
    AbstractInsnNode label = made.getPrevious().getPrevious();
    while (label != null && label.getOpcode() < 0) {
      before.add(label);
      label = label.getPrevious();
    }
    LabelNode now = new LabelNode();
    method.instructions.insertBefore(made, now);
    for (AbstractInsnNode insn : method.instructions) {
      if (insn instanceof FrameNode frame) {
        frame.local = relabelled(frame.local, before, now);
        frame.stack = relabelled(frame.stack, before, now);
      }
    }
  }

  private static @Nullable List<Object> relabelled(
      @Nullable List<Object> types, Set<Object> before, LabelNode now) {
    if (types == null) {
      return null;
    }
    return types.stream().map(type -> before.contains(type) ? now : type).toList();
  }

  private static MethodInsnNode stop(String name) {
    return new MethodInsnNode(Opcodes.INVOKESTATIC, MethodRewriter.GUARD, name, "()V", false);
  }

  /** Javac's clean-up of a synchronized block would catch what is thrown there, and try again. */
  private static Set<AbstractInsnNode> cleanUps(MethodNode method) {
    Set<AbstractInsnNode> cleanUps = new HashSet<>();
    for (TryCatchBlockNode block : method.tryCatchBlocks) {
      int handler = method.instructions.indexOf(block.handler);
      int end = method.instructions.indexOf(block.end);
      if (handler >= method.instructions.indexOf(block.start)) {
        for (int at = handler; at < end; at++) {
          cleanUps.add(method.instructions.get(at));
        }
      }
    }
    return cleanUps;
  }
}
