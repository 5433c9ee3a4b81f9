package paxoslab.solution.bytecode;

import java.util.Objects;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.RecordComponentNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Replaces a record's implicit {@code equals} and {@code hashCode} by ordinary code with the same
 * results. Javac implements them with method handles, which are slow to link and, without the
 * optimizing JIT, slow to run. That matters because invariants compare messages and look up keys at
 * every event.
 */
public final class RecordMethods {
  /** The line number that a student's generated methods get, so that reports name their caller. */
  public static final int GENERATED_LINE = 0;

  private static final String BOOTSTRAP = "java/lang/runtime/ObjectMethods";
  private static final Type OBJECTS = Type.getType(Objects.class);

  private final ClassNode record;
  private final Type type;

  private RecordMethods(ClassNode record) {
    this.record = record;
    this.type = Type.getObjectType(record.name);
  }

  /** Rewrites a record's class file; returns the same array for any other class. */
  public static byte[] rewrite(byte[] classFile) {
    ClassReader reader = new ClassReader(classFile);
    if (!"java/lang/Record".equals(reader.getSuperName())) {
      return classFile;
    }
    ClassNode node = new ClassNode();
    reader.accept(node, 0);
    if (node.recordComponents == null) {
      return classFile;
    }
    node.methods.replaceAll(new RecordMethods(node)::replaceIfImplicit);
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    node.accept(writer);
    return writer.toByteArray();
  }

  private MethodNode replaceIfImplicit(MethodNode method) {
    if (!isImplicit(method) || method.name.equals("toString")) {
      return method;
    }
    MethodNode replacement = new MethodNode(method.access, method.name, method.desc, null, null);
    GeneratorAdapter code =
        new GeneratorAdapter(replacement, replacement.access, replacement.name, replacement.desc);
    if (method.name.equals("equals")) {
      writeEquals(code);
    } else {
      writeHashCode(code);
    }
    return replacement;
  }

  /** True for a record's implicit methods, and for its plain accessors and constructor. */
  static boolean isGenerated(ClassNode owner, MethodNode method) {
    if (!"java/lang/Record".equals(owner.superName)) {
      return false;
    }
    boolean isConstructorOrAccessor =
        method.name.equals("<init>")
            || owner.fields.stream().anyMatch(field -> field.name.equals(method.name));
    return isImplicit(method)
        || (isConstructorOrAccessor
            && Stream.of(method.instructions.toArray()).allMatch(RecordMethods::onlyCopiesValues));
  }

  private static boolean onlyCopiesValues(AbstractInsnNode insn) {
    return insn.getOpcode() < 0
        || insn instanceof VarInsnNode
        || insn instanceof FieldInsnNode
        || (insn.getOpcode() >= Opcodes.IRETURN && insn.getOpcode() <= Opcodes.RETURN)
        || (insn instanceof MethodInsnNode call && call.owner.equals("java/lang/Record"));
  }

  private static boolean isImplicit(MethodNode method) {
    for (AbstractInsnNode insn : method.instructions) {
      if (insn instanceof InvokeDynamicInsnNode call && call.bsm.getOwner().equals(BOOTSTRAP)) {
        return true;
      }
    }
    return false;
  }

  private void writeEquals(GeneratorAdapter code) {
    Label differs = new Label();
    code.loadArg(0);
    code.instanceOf(type);
    code.ifZCmp(GeneratorAdapter.EQ, differs);
    for (RecordComponentNode component : record.recordComponents) {
      Type componentType = Type.getType(component.descriptor);
      code.loadThis();
      code.getField(type, component.name, componentType);
      code.loadArg(0);
      code.checkCast(type);
      code.getField(type, component.name, componentType);
      jumpIfDifferent(code, componentType, differs);
    }
    code.push(true);
    code.returnValue();
    code.mark(differs);
    Object[] locals = {record.name, Type.getInternalName(Object.class)};
    code.visitFrame(Opcodes.F_NEW, locals.length, locals, 0, new Object[0]);
    code.push(false);
    code.returnValue();
  }

  private static void jumpIfDifferent(GeneratorAdapter code, Type compared, Label target) {
    switch (compared.getSort()) {
      case Type.OBJECT, Type.ARRAY -> {
        code.invokeStatic(OBJECTS, Method.getMethod("boolean equals(Object, Object)"));
        code.ifZCmp(GeneratorAdapter.EQ, target);
      }
      case Type.FLOAT, Type.DOUBLE -> {
        // As in a record, NaN equals itself, and the two zeros differ.
        Type[] parameters = {compared, compared};
        code.invokeStatic(helperClass(compared), new Method("compare", Type.INT_TYPE, parameters));
        code.ifZCmp(GeneratorAdapter.NE, target);
      }
      default -> code.ifCmp(compared, GeneratorAdapter.NE, target);
    }
  }

  /** Generates {@code hashCode} with the JDK's formula, so that hash tables keep their order. */
  private void writeHashCode(GeneratorAdapter code) {
    code.push(0);
    for (RecordComponentNode component : record.recordComponents) {
      Type componentType = Type.getType(component.descriptor);
      Type helperClass = helperClass(componentType);
      Type[] argument = {helperClass.equals(OBJECTS) ? Type.getType(Object.class) : componentType};
      code.push(31);
      code.math(GeneratorAdapter.MUL, Type.INT_TYPE);
      code.loadThis();
      code.getField(type, component.name, componentType);
      code.invokeStatic(helperClass, new Method("hashCode", Type.INT_TYPE, argument));
      code.math(GeneratorAdapter.ADD, Type.INT_TYPE);
    }
    code.returnValue();
  }

  /** The class whose static methods hash and compare values of a type. */
  private static Type helperClass(Type value) {
    return Type.getType(
        switch (value.getSort()) {
          case Type.BOOLEAN -> Boolean.class;
          case Type.CHAR -> Character.class;
          case Type.BYTE -> Byte.class;
          case Type.SHORT -> Short.class;
          case Type.INT -> Integer.class;
          case Type.LONG -> Long.class;
          case Type.FLOAT -> Float.class;
          case Type.DOUBLE -> Double.class;
          default -> Objects.class;
        });
  }
}
