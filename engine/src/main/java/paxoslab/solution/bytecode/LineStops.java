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
 * this to find the line at which a peer lost state. A stop is a call of the guard. Each call is
 * cheap, but together they triple the machine code, so most runs use code without stops.
 */
final class LineStops {
  private LineStops() {}

  static void add(MethodNode method) {
    Set<AbstractInsnNode> cleanUpCode = findCleanUpCode(method);
    for (AbstractInsnNode insn : method.instructions.toArray()) {
      if (insn instanceof LineNumberNode) {
        AbstractInsnNode first = Lines.next(insn);
        if (first != null && !cleanUpCode.contains(first)) {
          method.instructions.insertBefore(first, guardCall("line"));
          if (first.getOpcode() == Opcodes.NEW) {
            relabel(method, first);
          }
        }
      } else if (insn.getOpcode() >= Opcodes.IRETURN && insn.getOpcode() <= Opcodes.RETURN) {
        method.instructions.insertBefore(insn, guardCall("end"));
      }
    }
  }

  /**
   * Repairs the stack map frames after a stop was inserted before a NEW. Frames identify an
   * uninitialized object by the label directly before its NEW, so the NEW needs a fresh label.
   */
  private static void relabel(MethodNode method, AbstractInsnNode allocation) {
    Set<Object> oldLabels = new HashSet<>();
    AbstractInsnNode label = allocation.getPrevious().getPrevious();
    while (label != null && label.getOpcode() < 0) {
      oldLabels.add(label);
      label = label.getPrevious();
    }
    LabelNode newLabel = new LabelNode();
    method.instructions.insertBefore(allocation, newLabel);
    for (AbstractInsnNode insn : method.instructions) {
      if (insn instanceof FrameNode frame) {
        frame.local = replaceLabels(frame.local, oldLabels, newLabel);
        frame.stack = replaceLabels(frame.stack, oldLabels, newLabel);
      }
    }
  }

  private static @Nullable List<Object> replaceLabels(
      @Nullable List<Object> types, Set<Object> oldLabels, LabelNode newLabel) {
    if (types == null) {
      return null;
    }
    return types.stream().map(type -> oldLabels.contains(type) ? newLabel : type).toList();
  }

  private static MethodInsnNode guardCall(String name) {
    return new MethodInsnNode(Opcodes.INVOKESTATIC, MethodRewriter.GUARD, name, "()V", false);
  }

  /**
   * Finds the code of exception handlers that cover themselves, which javac generates for
   * synchronized blocks. A stop throws, so a stop in such code would loop forever.
   */
  private static Set<AbstractInsnNode> findCleanUpCode(MethodNode method) {
    Set<AbstractInsnNode> cleanUpCode = new HashSet<>();
    for (TryCatchBlockNode block : method.tryCatchBlocks) {
      int handler = method.instructions.indexOf(block.handler);
      int end = method.instructions.indexOf(block.end);
      if (handler >= method.instructions.indexOf(block.start)) {
        for (int index = handler; index < end; index++) {
          cleanUpCode.add(method.instructions.get(index));
        }
      }
    }
    return cleanUpCode;
  }
}
