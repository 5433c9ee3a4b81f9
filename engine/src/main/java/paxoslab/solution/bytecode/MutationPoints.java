package paxoslab.solution.bytecode;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.AnalyzerAdapter;

/**
 * Numbers the points in a student's code that can be mutated: a condition is inverted, a number is
 * off by one, or a call is skipped. {@link paxoslab.guard.Guard} applies the mutation that the host
 * selects each time a peer reaches that point. The simulator uses this to find a change that makes
 * a test pass.
 */
final class MutationPoints extends ClassVisitor {
  private static final Set<Integer> ARITHMETIC =
      Set.of(Opcodes.IADD, Opcodes.ISUB, Opcodes.IMUL, Opcodes.IDIV);

  /** The number of the next mutation point, counted across all classes of a solution. */
  private final AtomicInteger next;

  /** The internal name of the class. */
  private final String owner;

  private MutationPoints(ClassVisitor out, String owner, AtomicInteger next) {
    super(Opcodes.ASM9, out);
    this.owner = owner;
    this.next = next;
  }

  /**
   * Returns the class with numbered mutation points.
   *
   * @param decided a class that {@link BranchInstrumenter} has instrumented
   */
  static byte[] numbered(byte[] decided, AtomicInteger next) {
    ClassReader reader = new ClassReader(decided);
    ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
    reader.accept(
        new MutationPoints(writer, reader.getClassName(), next), ClassReader.EXPAND_FRAMES);
    return writer.toByteArray();
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String method, String type, String signature, String[] exceptions) {
    MethodVisitor out = super.visitMethod(access, method, type, signature, exceptions);
    return new Numbered(access, method, type, out);
  }

  private final class Numbered extends AnalyzerAdapter {
    Numbered(int access, String method, String type, MethodVisitor out) {
      super(Opcodes.ASM9, owner, access, method, type, out);
    }

    /** Calls the guard's method with the number of a new mutation point as its last argument. */
    private void guard(String name, String descriptor) {
      super.visitLdcInsn(next.getAndIncrement());
      super.visitMethodInsn(Opcodes.INVOKESTATIC, MethodRewriter.GUARD, name, descriptor, false);
    }

    @Override
    public void visitInsn(int opcode) {
      super.visitInsn(opcode);
      if (ARITHMETIC.contains(opcode)) {
        super.visitInsn(Opcodes.ICONST_1);
        guard("shifted", "(III)I");
        super.visitInsn(Opcodes.ICONST_M1);
        guard("shifted", "(III)I");
      }
    }

    @Override
    public void visitMethodInsn(
        int opcode, String type, String name, String descriptor, boolean isInterface) {
      String folder = owner.substring(0, owner.lastIndexOf('/') + 1);
      if (type.startsWith(folder)
          && descriptor.endsWith(")V")
          && !name.equals("<init>")
          && locals != null) {
        callOrNot(opcode, type, name, descriptor, isInterface);
        return;
      }
      super.visitMethodInsn(opcode, type, name, descriptor, isInterface);
      if (type.equals(MethodRewriter.GUARD) && BranchInstrumenter.CONDITIONS.contains(name)) {
        guard("condition", "(ZI)Z");
      }
    }

    private void callOrNot(
        int opcode, String type, String name, String descriptor, boolean isInterface) {
      Label call = new Label();
      Label after = new Label();
      guard("isChanged", "(I)Z");
      super.visitJumpInsn(Opcodes.IFEQ, call);
      List<Object> variables = frame(locals);
      List<Object> operands = frame(stack);
      Type[] arguments = Type.getArgumentTypes(descriptor);
      for (int i = arguments.length - 1; i >= 0; i--) {
        super.visitInsn(arguments[i].getSize() == 2 ? Opcodes.POP2 : Opcodes.POP);
      }
      if (opcode != Opcodes.INVOKESTATIC) {
        super.visitInsn(Opcodes.POP);
      }
      List<Object> left = frame(stack);
      super.visitJumpInsn(Opcodes.GOTO, after);
      label(call, variables, operands);
      super.visitMethodInsn(opcode, type, name, descriptor, isInterface);
      label(after, variables, left);
      super.visitInsn(Opcodes.NOP); // Another frame may follow, which must have its own place.
    }

    private void label(Label label, List<Object> variables, List<Object> operands) {
      super.visitLabel(label);
      super.visitFrame(
          Opcodes.F_NEW,
          variables.size(),
          variables.toArray(),
          operands.size(),
          operands.toArray());
    }

    /** Converts types to the format of a stack map frame, where a long or double is one element. */
    private static List<Object> frame(List<Object> types) {
      List<Object> frame = new ArrayList<>();
      for (int i = 0; i < types.size(); i++) {
        frame.add(types.get(i));
        i += types.get(i) == Opcodes.LONG || types.get(i) == Opcodes.DOUBLE ? 1 : 0;
      }
      return frame;
    }
  }
}
