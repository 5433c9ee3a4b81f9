package paxoslab.solution.bytecode;

import java.util.List;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Instruments a student's code so that {@link paxoslab.guard.Guard} can invert any condition or any
 * returned boolean or Optional, and observe the results of int arithmetic. The simulator uses this
 * to find out what a peer would have done otherwise, and which line computed a ballot. Only the
 * replays that locate a bug, and the debugger, use code that is instrumented in this way.
 *
 * <p>Each conditional jump becomes a call that evaluates the condition, such as {@code
 * Guard.less(a, b)}, followed by a jump on its result. The guard also sees the operands of {@code
 * equals}, to recognize a harmless {@code ==} before it.
 */
final class BranchInstrumenter extends ClassVisitor {
  private static final String COMPARE_INTS = "(II)Z";
  private static final String COMPARE_OBJECTS = "(Ljava/lang/Object;Ljava/lang/Object;)Z";

  /**
   * The guard's methods for conditions: three compare numbers, in the order of their opcodes, and
   * the last compares objects.
   */
  static final List<String> CONDITION_METHODS = List.of("equal", "less", "greater", "same");

  /** The jumps that are taken if such a method returns false. */
  private static final Set<Integer> NEGATED_JUMPS =
      Set.of(
          Opcodes.IFNE,
          Opcodes.IFGE,
          Opcodes.IFLE,
          Opcodes.IF_ICMPNE,
          Opcodes.IF_ICMPGE,
          Opcodes.IF_ICMPLE,
          Opcodes.IF_ACMPNE,
          Opcodes.IFNONNULL);

  private static final Set<Integer> ARITHMETIC =
      Set.of(Opcodes.IADD, Opcodes.ISUB, Opcodes.IMUL, Opcodes.ISHL, Opcodes.IOR);

  /** The return types whose values can be inverted. */
  private static final Set<String> INVERTIBLE_TYPES = Set.of("Z", "Ljava/util/Optional;");

  private static final Set<String> CONTENT_COMPARISONS =
      Set.of("equals", "deepEquals", "equalsIgnoreCase", "contentEquals", "compareTo");

  private BranchInstrumenter(ClassVisitor out) {
    super(Opcodes.ASM9, out);
  }

  /** Returns the class with the guard's calls inserted. */
  static byte[] instrument(byte[] rewritten) {
    ClassReader reader = new ClassReader(rewritten);
    ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
    reader.accept(new BranchInstrumenter(writer), 0);
    return writer.toByteArray();
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String method, String descriptor, String signature, String[] exceptions) {
    String returnType = descriptor.substring(descriptor.indexOf(')') + 1);
    return new MethodInstrumenter(
        super.visitMethod(access, method, descriptor, signature, exceptions), returnType);
  }

  private static final class MethodInstrumenter extends MethodVisitor {
    /** The descriptor of the method's return type. */
    private final String returnType;

    MethodInstrumenter(MethodVisitor out, String returnType) {
      super(Opcodes.ASM9, out);
      this.returnType = returnType;
    }

    private void callGuard(String name, String descriptor) {
      visitMethodInsn(Opcodes.INVOKESTATIC, MethodRewriter.GUARD, name, descriptor, false);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String descriptor, boolean isInterface) {
      String twoObjects =
          opcode == Opcodes.INVOKESTATIC ? "\\((L[^;]+;){2}\\)[ZI]" : "\\(L[^;]+;\\)[ZI]";
      if (CONTENT_COMPARISONS.contains(name) && descriptor.matches(twoObjects)) {
        super.visitInsn(Opcodes.DUP2);
        callGuard("comparing", "(Ljava/lang/Object;Ljava/lang/Object;)V");
      }
      super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    }

    @Override
    public void visitJumpInsn(int opcode, Label label) {
      if (opcode >= Opcodes.IFEQ && opcode <= Opcodes.IF_ICMPLE) {
        if (opcode < Opcodes.IF_ICMPEQ) {
          // This jump compares one operand with zero, so supply the zero.
          visitInsn(Opcodes.ICONST_0);
        }
        // Both families of jumps list their opcodes in the pairs EQ/NE, LT/GE and GT/LE.
        callGuard(CONDITION_METHODS.get((opcode - Opcodes.IFEQ) / 2 % 3), COMPARE_INTS);
      } else if (opcode == Opcodes.IFNULL || opcode == Opcodes.IFNONNULL) {
        visitInsn(Opcodes.ACONST_NULL);
        callGuard("same", COMPARE_OBJECTS);
      } else if (opcode == Opcodes.IF_ACMPEQ || opcode == Opcodes.IF_ACMPNE) {
        callGuard("same", COMPARE_OBJECTS);
      } else {
        super.visitJumpInsn(opcode, label);
        return;
      }
      super.visitJumpInsn(NEGATED_JUMPS.contains(opcode) ? Opcodes.IFEQ : Opcodes.IFNE, label);
    }

    @Override
    public void visitInsn(int opcode) {
      if (opcode == (returnType.equals("Z") ? Opcodes.IRETURN : Opcodes.ARETURN)
          && INVERTIBLE_TYPES.contains(returnType)) {
        callGuard("answer", "(" + returnType + ")" + returnType);
      }
      super.visitInsn(opcode);
      if (ARITHMETIC.contains(opcode)) {
        super.visitInsn(Opcodes.DUP);
        callGuard("computed", "(I)V");
      }
    }
  }
}
