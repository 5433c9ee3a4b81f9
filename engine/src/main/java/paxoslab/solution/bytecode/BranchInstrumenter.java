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
 * Instruments a student's code so that {@link paxoslab.guard.Guard} can invert any condition or
 * yes/no return value, and observe each computed number. The simulator uses this to find out what a
 * peer would have done otherwise, and where a ballot comes from. Ordinary runs don't use these
 * classes; replays for locating a bug and for the debugger do.
 */
final class BranchInstrumenter extends ClassVisitor {
  private static final String NUMBERS = "(II)Z";
  private static final String OBJECTS = "(Ljava/lang/Object;Ljava/lang/Object;)Z";

  /**
   * The guard's methods for conditions: three compare numbers, in the order of their opcodes, and
   * the last compares objects.
   */
  static final List<String> CONDITIONS = List.of("equal", "less", "greater", "same");

  /** The jumps that are taken if such a method returns false. */
  private static final Set<Integer> OPPOSITES =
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
  private static final Set<String> DENIABLE = Set.of("Z", "Ljava/util/Optional;");

  private BranchInstrumenter(ClassVisitor out) {
    super(Opcodes.ASM9, out);
  }

  /** Returns the class with the guard's calls inserted. */
  static byte[] guarded(byte[] rewritten) {
    ClassReader reader = new ClassReader(rewritten);
    ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
    reader.accept(new BranchInstrumenter(writer), 0);
    return writer.toByteArray();
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String method, String type, String signature, String[] exceptions) {
    String answer = type.substring(type.indexOf(')') + 1);
    return new Guarded(super.visitMethod(access, method, type, signature, exceptions), answer);
  }

  private static final class Guarded extends MethodVisitor {
    private final String answer;

    /**
     * Guards a method.
     *
     * @param answer the type that it returns
     */
    Guarded(MethodVisitor out, String answer) {
      super(Opcodes.ASM9, out);
      this.answer = answer;
    }

    private void guard(String name, String descriptor) {
      visitMethodInsn(Opcodes.INVOKESTATIC, MethodRewriter.GUARD, name, descriptor, false);
    }

    @Override
    public void visitJumpInsn(int opcode, Label label) {
      if (opcode >= Opcodes.IFEQ && opcode <= Opcodes.IF_ICMPLE) {
        if (opcode < Opcodes.IF_ICMPEQ) {
          visitInsn(Opcodes.ICONST_0);
        }
        guard(CONDITIONS.get((opcode - Opcodes.IFEQ) / 2 % 3), NUMBERS);
      } else if (opcode == Opcodes.IFNULL || opcode == Opcodes.IFNONNULL) {
        visitInsn(Opcodes.ACONST_NULL);
        guard("same", OBJECTS);
      } else if (opcode == Opcodes.IF_ACMPEQ || opcode == Opcodes.IF_ACMPNE) {
        guard("same", OBJECTS);
      } else {
        super.visitJumpInsn(opcode, label);
        return;
      }
      super.visitJumpInsn(OPPOSITES.contains(opcode) ? Opcodes.IFEQ : Opcodes.IFNE, label);
    }

    @Override
    public void visitInsn(int opcode) {
      if (opcode == (answer.equals("Z") ? Opcodes.IRETURN : Opcodes.ARETURN)
          && DENIABLE.contains(answer)) {
        guard("answer", "(" + answer + ")" + answer);
      }
      super.visitInsn(opcode);
      if (ARITHMETIC.contains(opcode)) {
        super.visitInsn(Opcodes.DUP);
        guard("computed", "(I)V");
      }
    }
  }
}
