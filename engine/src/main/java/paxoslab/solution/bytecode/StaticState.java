package paxoslab.solution.bytecode;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;

/**
 * Finds the fields that could carry state from one run to the next: the static fields, and the
 * fields of enum constants, that {@link ImmutabilityAnalysis} can't prove constant.
 */
final class StaticState {
  /**
   * A field that isn't proved constant.
   *
   * @param change code that changes it; null if the scan sees none
   */
  record UnprovedField(ClassNode owner, FieldNode field, FieldUses.@Nullable Site change) {
    /** Such as "static field Config.LIMITS". */
    String describe() {
      String kind = ValueTypes.isStatic(field) ? "static field" : "enum field";
      return "%s %s.%s".formatted(kind, Lines.simpleName(owner.name), field.name);
    }
  }

  private StaticState() {}

  static List<UnprovedField> unprovedFields(StudentClasses student) {
    FieldUses uses = new FieldUses(student);
    ImmutabilityAnalysis immutability = new ImmutabilityAnalysis(student, uses);
    FieldChanges changes = new FieldChanges(student, uses);
    List<UnprovedField> unproved = new ArrayList<>();
    for (ClassNode owner : student.all()) {
      // A constant with a body has a class of its own.
      boolean isEnum = student.isSubtype(owner.name, "java/lang/Enum");
      for (FieldNode field : owner.fields) {
        // An enum constant's state is in its fields, which are checked separately.
        boolean isDeclared = (field.access & (Opcodes.ACC_SYNTHETIC | Opcodes.ACC_ENUM)) == 0;
        boolean outlivesNode = isEnum || ValueTypes.isStatic(field);
        if (isDeclared && outlivesNode && !immutability.isConstant(owner, field)) {
          unproved.add(new UnprovedField(owner, field, changes.first(field).orElse(null)));
        }
      }
    }
    return unproved;
  }
}
