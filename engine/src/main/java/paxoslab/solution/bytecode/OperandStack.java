package paxoslab.solution.bytecode;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.AnalyzerAdapter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Uses the height of a method's operand stack to find the instruction that consumes a reference.
 */
final class OperandStack {
  private static final int NO_STACK = -1;

  /** An instruction that takes a reference, and the number of stack slots above that reference. */
  record Consumer(AbstractInsnNode instruction, int slotsAbove) {}

  private final MethodNode method;

  /** The stack's height before each instruction; {@link #NO_STACK} after a goto or a return. */
  private final int[] stackHeights;

  OperandStack(ClassNode owner, MethodNode method) {
    this.method = method;
    stackHeights = new int[method.instructions.size() + 1];
    AnalyzerAdapter analyzer =
        new AnalyzerAdapter(owner.name, method.access, method.name, method.desc, null);
    for (AbstractInsnNode insn : method.instructions) {
      insn.accept(analyzer);
      stackHeights[index(insn) + 1] = analyzer.stack == null ? NO_STACK : analyzer.stack.size();
    }
  }

  /** Returns the consumer of the reference that this instruction pushes; null if none is found. */
  @Nullable Consumer consumerOf(AbstractInsnNode push) {
    int height = stackHeights[index(push) + 1];
    for (AbstractInsnNode insn = push.getNext(); insn != null; insn = insn.getNext()) {
      int slotsAbove = stackHeights[index(insn)] - height;
      if (slotsAbove == 0
          && insn instanceof JumpInsnNode jump
          && jump.getOpcode() == Opcodes.GOTO
          && index(jump.label) > index(jump)) {
        // The reference is the result of one branch of a ?: expression, so skip the other branch.
        insn = jump.label;
      } else if (!isPseudoInstruction(insn) && operandSlots(insn) > slotsAbove) {
        return new Consumer(insn, slotsAbove);
      }
    }
    return null;
  }

  /**
   * The instructions that compute an instruction's operands: those since the stack was last empty,
   * including every branch of a conditional or switch expression.
   */
  List<AbstractInsnNode> statementBefore(AbstractInsnNode end) {
    List<AbstractInsnNode> statement = new ArrayList<>();
    int branchesJoinAt = 0;
    for (int i = 0; i < index(end); i++) {
      AbstractInsnNode insn = method.instructions.get(i);
      if (stackHeights[i] == 0 && i > branchesJoinAt) {
        statement.clear();
      } else if (stackHeights[i] > 0 && insn.getOpcode() == Opcodes.GOTO) {
        branchesJoinAt = Math.max(branchesJoinAt, index(((JumpInsnNode) insn).label));
      }
      if (!isPseudoInstruction(insn)) {
        statement.add(insn);
      }
    }
    return statement;
  }

  /** False for an instruction, such as a goto or a return, that never continues with the next. */
  boolean fallsThrough(AbstractInsnNode insn) {
    return isPseudoInstruction(insn) || stackHeights[index(insn) + 1] != NO_STACK;
  }

  /**
   * Returns how many slots at the top of the stack an instruction may take a reference from. A cast
   * counts as taking none, because it leaves the reference in place.
   */
  private int operandSlots(AbstractInsnNode insn) {
    int opcode = insn.getOpcode();
    if (insn instanceof MethodInsnNode call) {
      return argumentSlots(call.desc) + (opcode == Opcodes.INVOKESTATIC ? 0 : 1);
    } else if (insn instanceof InvokeDynamicInsnNode call) {
      return argumentSlots(call.desc);
    } else if (isArrayLoad(opcode)) {
      return 2;
    } else if (opcode <= Opcodes.ALOAD) {
      // These opcodes only push a constant or a local variable.
      return 0;
    }
    int heightAfter = stackHeights[index(insn) + 1];
    return switch (opcode) {
      case Opcodes.GETSTATIC, Opcodes.NEW, Opcodes.IINC, Opcodes.CHECKCAST -> 0;
      case Opcodes.DUP_X1, Opcodes.DUP2, Opcodes.SWAP -> 2;
      case Opcodes.DUP_X2, Opcodes.DUP2_X1 -> 3;
      case Opcodes.DUP2_X2 -> 4;
      default -> heightAfter == NO_STACK ? 1 : Math.max(1, stackHeights[index(insn)] - heightAfter);
    };
  }

  private int index(AbstractInsnNode insn) {
    return method.instructions.indexOf(insn);
  }

  /** True for a label, a line number or a frame. */
  private static boolean isPseudoInstruction(AbstractInsnNode insn) {
    return insn.getOpcode() < 0;
  }

  static boolean isArrayLoad(int opcode) {
    return opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD;
  }

  /** Returns the stack slots of a method's arguments, without the receiver, which ASM includes. */
  static int argumentSlots(String descriptor) {
    return (Type.getArgumentsAndReturnSizes(descriptor) >> 2) - 1;
  }
}
