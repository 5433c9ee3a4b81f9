package paxoslab.solution.bytecode;

import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Recognizes static arrays and collections of immutable elements that are only read once their
 * class is initialized. Students may use them although mutable static state is forbidden, because
 * they carry no state from one run to the next.
 */
record ConstantTables(StudentClasses student, ValueTypes types) {
  /**
   * Matches a type in a generic signature. Group 1 is a class name, or null for an array or a
   * wildcard that allows any object.
   */
  private static final Pattern TYPE_ARGUMENT = Pattern.compile("[\\[*-]|L([^;<]+)");

  boolean isConstant(ClassNode owner, FieldNode field) {
    Type type = Type.getType(field.desc);
    if (type.getSort() == Type.ARRAY) {
      return types.isValue(type.getElementType()) && isOnlyRead(owner, field, type.getDimensions());
    }
    return isCollection(type.getInternalName())
        && hasImmutableElements(field)
        && isOnlyRead(owner, field, /* mutableLevels= */ 1);
  }

  private boolean isCollection(String type) {
    return !student.contains(type)
        && (student.isSubtype(type, "java/util/Collection")
            || student.isSubtype(type, "java/util/Map"));
  }

  private boolean hasImmutableElements(FieldNode field) {
    return field.signature != null
        && TYPE_ARGUMENT
            .matcher(field.signature)
            .results()
            .skip(1) // The first match is the collection's own type.
            .map(argument -> argument.group(1))
            .allMatch(name -> name != null && types.isValue(Type.getObjectType(name)));
  }

  private boolean isOnlyRead(ClassNode owner, FieldNode field, int mutableLevels) {
    for (ClassNode node : student.all()) {
      for (MethodNode method : node.methods) {
        // The initializer may fill the table. If it also stores the table in another static field,
        // that field gets its own check.
        if (node.name.equals(owner.name) && method.name.equals("<clinit>")) {
          continue;
        }
        for (AbstractInsnNode insn : method.instructions) {
          if (insn instanceof FieldInsnNode read
              && read.getOpcode() == Opcodes.GETSTATIC
              && read.name.equals(field.name)
              && student.isSubtype(read.owner, owner.name)
              && !new ReadOnlyAnalysis(node, method).isOnlyRead(read, mutableLevels)) {
            return false;
          }
        }
      }
    }
    return true;
  }
}
