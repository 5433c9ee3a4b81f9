package paxoslab.solution.bytecode;

import static paxoslab.solution.bytecode.CompiledClasses.HASH_FIELD;

import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Rewrites a student's class so that its behaviour depends on counts, not on real time: see {@link
 * MethodRewriter} and {@link Redirects}. Lines and local variables are kept for the debugger.
 */
record ClassRewriter(StudentClasses student, boolean stops) {

  /** Rewrites a class; its tree can't be used afterwards. */
  byte[] rewrite(ClassNode node) {
    node.superName = Redirects.made(node.superName);
    node.methods.replaceAll(method ->
        method.instructions.size() == 0
            ? method
            : MethodRewriter.rewritten(node, method, student, stops));
    if (hashesByIdentity(node)) {
      addHashCode(node);
    }
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    node.accept(writer);
    return writer.toByteArray();
  }

  private static boolean hashesByIdentity(ClassNode node) {
    return node.superName.equals("java/lang/Object")
        && (node.access & Opcodes.ACC_INTERFACE) == 0
        && node.methods.stream().noneMatch(m -> m.name.equals("hashCode") && m.desc.equals("()I"));
  }

  /**
   * An identity hash differs from run to run; this one numbers the objects in the order of their
   * first use.
   */
  private static void addHashCode(ClassNode node) {
    int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_TRANSIENT | Opcodes.ACC_SYNTHETIC;
    node.fields.add(new FieldNode(access, HASH_FIELD, "I", null, null));
    MethodNode hashCode =
        new MethodNode(Opcodes.ACC_PUBLIC | Opcodes.ACC_SYNTHETIC, "hashCode", "()I", null, null);
    GeneratorAdapter code =
        new GeneratorAdapter(hashCode, hashCode.access, hashCode.name, hashCode.desc);
    Type type = Type.getObjectType(node.name);
    code.loadThis();
    code.loadThis();
    code.getField(type, HASH_FIELD, Type.INT_TYPE);
    code.invokeStatic(Type.getObjectType(MethodRewriter.GUARD), new Method("hash", "(I)I"));
    code.dupX1();
    code.putField(type, HASH_FIELD, Type.INT_TYPE);
    code.returnValue();
    node.methods.add(hashCode);
    for (MethodNode method : node.methods) {
      if (method.name.equals("<init>")) {
        // After the first line number, so that a debugger that steps in has a line to show.
        AbstractInsnNode first = method.instructions.getFirst();
        while (first.getOpcode() < 0) {
          first = first.getNext();
        }
        method.instructions.insertBefore(first, initializeHash(node));
      }
    }
  }

  /** The JVM lets a constructor assign its class's own fields before it calls super. */
  private static InsnList initializeHash(ClassNode node) {
    InsnList code = new InsnList();
    code.add(new VarInsnNode(Opcodes.ALOAD, 0));
    code.add(new MethodInsnNode(Opcodes.INVOKESTATIC, MethodRewriter.GUARD, "initialHash", "()I"));
    code.add(new FieldInsnNode(Opcodes.PUTFIELD, node.name, HASH_FIELD, "I"));
    return code;
  }
}
