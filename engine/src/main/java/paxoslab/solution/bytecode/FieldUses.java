package paxoslab.solution.bytecode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Indexes the instructions that read and write each field of a student's classes. */
final class FieldUses {
  /** An instruction, with the class and method that contain it. */
  record Site(ClassNode owner, MethodNode method, AbstractInsnNode instruction) {}

  private final StudentClasses student;
  private final Map<FieldNode, List<Site>> reads = new HashMap<>();
  private final Map<FieldNode, List<Site>> writes = new HashMap<>();

  FieldUses(StudentClasses student) {
    this.student = student;
    for (ClassNode node : student.all()) {
      for (MethodNode method : node.methods) {
        for (AbstractInsnNode insn : method.instructions) {
          if (insn instanceof FieldInsnNode use) {
            Map<FieldNode, List<Site>> index = isWrite(use) ? writes : reads;
            Site site = new Site(node, method, use);
            for (FieldNode field : resolve(use)) {
              index.computeIfAbsent(field, _ -> new ArrayList<>()).add(site);
            }
          }
        }
      }
    }
  }

  static boolean isWrite(AbstractInsnNode insn) {
    return insn.getOpcode() == Opcodes.PUTSTATIC || insn.getOpcode() == Opcodes.PUTFIELD;
  }

  /**
   * The student's fields that an instruction may refer to: the one in the class that it names, or
   * else those with the same name and type in the supertypes.
   */
  List<FieldNode> resolve(FieldInsnNode use) {
    List<FieldNode> inherited = new ArrayList<>();
    for (String type : student.supertypes(use.owner)) {
      for (FieldNode field : student.find(type).map(node -> node.fields).orElse(List.of())) {
        if (field.name.equals(use.name) && field.desc.equals(use.desc)) {
          if (type.equals(use.owner)) {
            return List.of(field);
          }
          inherited.add(field);
        }
      }
    }
    return inherited;
  }

  List<Site> reads(FieldNode field) {
    return reads.getOrDefault(field, List.of());
  }

  List<Site> writes(FieldNode field) {
    return writes.getOrDefault(field, List.of());
  }

  /** True if a field is assigned only while its class or its object is initialized. */
  boolean isEffectivelyFinal(ClassNode owner, FieldNode field) {
    return (field.access & Opcodes.ACC_FINAL) != 0
        || writes(field).stream().allMatch(write -> initializes(write, owner, field));
  }

  private boolean initializes(Site write, ClassNode owner, FieldNode field) {
    if (ValueTypes.isStatic(field)) {
      return write.owner.equals(owner) && write.method.name.equals("<clinit>");
    } else if (!write.method.name.equals("<init>")
        || !student.isSubtype(write.owner.name, owner.name)) {
      return false;
    }
    // An enum's constructors run only in its static initializer, whichever constant they assign to.
    return student.isSubtype(owner.name, "java/lang/Enum") || writesToThis(write, field);
  }

  private static boolean writesToThis(Site write, FieldNode field) {
    OperandStack stack = new OperandStack(write.owner, write.method);
    List<AbstractInsnNode> statement = stack.statementBefore(write.instruction);
    var asReceiver =
        new OperandStack.Consumer(write.instruction, Type.getType(field.desc).getSize());
    return statement.get(0) instanceof VarInsnNode load
        && load.var == 0
        && statement.get(1).getOpcode() != Opcodes.GOTO // The other branch of a ?: may differ.
        && asReceiver.equals(stack.consumerOf(load));
  }
}
