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
 * Inserts numbered <em>mutation points</em> into a student's code. At such a point, a replay can
 * invert a condition, change an arithmetic result by one, or skip a call of one of the student's
 * void methods. Each point calls {@link paxoslab.guard.Guard} with its number, and the guard
 * applies the mutation if that number is selected. The simulator uses this to find a change that
 * makes a failed test pass.
 */
final class MutationPoints extends ClassVisitor {
  private static final Set<Integer> ARITHMETIC =
      Set.of(Opcodes.IADD, Opcodes.ISUB, Opcodes.IMUL, Opcodes.IDIV);

  /** The number of the next mutation point, counted across all classes of a solution. */
  private final AtomicInteger nextPoint;

  /** The internal name of the class. */
  private final String owner;

  private MutationPoints(ClassVisitor out, String owner, AtomicInteger nextPoint) {
    super(Opcodes.ASM9, out);
    this.owner = owner;
    this.nextPoint = nextPoint;
  }

  /**
   * Returns the class with numbered mutation points.
   *
   * @param classFile a class that {@link BranchInstrumenter} has instrumented
   */
  static byte[] instrument(byte[] classFile, AtomicInteger nextPoint) {
    ClassReader reader = new ClassReader(classFile);
    ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
    reader.accept(
        new MutationPoints(writer, reader.getClassName(), nextPoint), ClassReader.EXPAND_FRAMES);
    return writer.toByteArray();
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String method, String descriptor, String signature, String[] exceptions) {
    MethodVisitor out = super.visitMethod(access, method, descriptor, signature, exceptions);
    return new MethodInstrumenter(access, method, descriptor, out);
  }

  private final class MethodInstrumenter extends AnalyzerAdapter {
    MethodInstrumenter(int access, String method, String descriptor, MethodVisitor out) {
      super(Opcodes.ASM9, owner, access, method, descriptor, out);
    }

    /** Calls the guard's method with the number of a new mutation point as its last argument. */
    private void addMutationPoint(String name, String descriptor) {
      super.visitLdcInsn(nextPoint.getAndIncrement());
      super.visitMethodInsn(Opcodes.INVOKESTATIC, MethodRewriter.GUARD, name, descriptor, false);
    }

    @Override
    public void visitInsn(int opcode) {
      super.visitInsn(opcode);
      if (ARITHMETIC.contains(opcode)) {
        // One point adds 1 to the result, and another subtracts 1.
        super.visitInsn(Opcodes.ICONST_1);
        addMutationPoint("shifted", "(III)I");
        super.visitInsn(Opcodes.ICONST_M1);
        addMutationPoint("shifted", "(III)I");
      }
    }

    @Override
    public void visitMethodInsn(
        int opcode, String calledClass, String name, String descriptor, boolean isInterface) {
      String packagePrefix = owner.substring(0, owner.lastIndexOf('/') + 1);
      boolean isStudentsVoidMethod =
          calledClass.startsWith(packagePrefix)
              && descriptor.endsWith(")V")
              && !name.equals("<init>");
      boolean isReachable = locals != null;
      if (isStudentsVoidMethod && isReachable) {
        emitSkippableCall(opcode, calledClass, name, descriptor, isInterface);
        return;
      }
      super.visitMethodInsn(opcode, calledClass, name, descriptor, isInterface);
      if (calledClass.equals(MethodRewriter.GUARD)
          && BranchInstrumenter.CONDITION_METHODS.contains(name)) {
        addMutationPoint("condition", "(ZI)Z");
      }
    }

    /**
     * Emits code that discards a call's operands if its mutation point is selected, and otherwise
     * makes the call.
     */
    private void emitSkippableCall(
        int opcode, String calledClass, String name, String descriptor, boolean isInterface) {
      Label call = new Label();
      Label after = new Label();
      addMutationPoint("isChanged", "(I)Z");
      super.visitJumpInsn(Opcodes.IFEQ, call);
      List<Object> variables = toFrameTypes(locals);
      List<Object> operands = toFrameTypes(stack);
      Type[] arguments = Type.getArgumentTypes(descriptor);
      for (int i = arguments.length - 1; i >= 0; i--) {
        super.visitInsn(arguments[i].getSize() == 2 ? Opcodes.POP2 : Opcodes.POP);
      }
      if (opcode != Opcodes.INVOKESTATIC) {
        super.visitInsn(Opcodes.POP);
      }
      List<Object> operandsAfterCall = toFrameTypes(stack);
      super.visitJumpInsn(Opcodes.GOTO, after);
      emitLabelWithFrame(call, variables, operands);
      super.visitMethodInsn(opcode, calledClass, name, descriptor, isInterface);
      emitLabelWithFrame(after, variables, operandsAfterCall);
      // Another frame may follow, and two frames can't share an offset.
      super.visitInsn(Opcodes.NOP);
    }

    private void emitLabelWithFrame(Label label, List<Object> variables, List<Object> operands) {
      super.visitLabel(label);
      super.visitFrame(
          Opcodes.F_NEW,
          variables.size(),
          variables.toArray(),
          operands.size(),
          operands.toArray());
    }

    /** Converts types to the format of a stack map frame, where a long or double is one element. */
    private static List<Object> toFrameTypes(List<Object> types) {
      List<Object> frame = new ArrayList<>();
      for (int i = 0; i < types.size(); i++) {
        frame.add(types.get(i));
        i += types.get(i) == Opcodes.LONG || types.get(i) == Opcodes.DOUBLE ? 1 : 0;
      }
      return frame;
    }
  }
}
