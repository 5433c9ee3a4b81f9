package paxoslab.solution.bytecode;

import java.util.HashSet;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Inserts a call before each backward jump of a class, and changes nothing else. */
public final class LoopInstrumenter {
  private LoopInstrumenter() {}

  /**
   * Returns the class file with calls of {@code owner.method()}, which must be static and void, and
   * have no parameters.
   */
  public static byte[] instrument(Class<?> owner, String method, byte[] original) {
    ClassWriter writer = new ClassWriter(0);
    ClassVisitor visitor =
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] exceptions) {
            return instrumentLoops(
                super.visitMethod(access, name, descriptor, signature, exceptions),
                Type.getInternalName(owner),
                method);
          }
        };
    new ClassReader(original).accept(visitor, 0);
    return writer.toByteArray();
  }

  private static MethodVisitor instrumentLoops(MethodVisitor next, String owner, String method) {
    Set<Label> earlierLabels = new HashSet<>();
    return new MethodVisitor(Opcodes.ASM9, next) {
      @Override
      public void visitLabel(Label label) {
        earlierLabels.add(label);
        super.visitLabel(label);
      }

      @Override
      public void visitJumpInsn(int opcode, Label target) {
        if (earlierLabels.contains(target)) {
          super.visitMethodInsn(Opcodes.INVOKESTATIC, owner, method, "()V", false);
        }
        super.visitJumpInsn(opcode, target);
      }
    };
  }
}
