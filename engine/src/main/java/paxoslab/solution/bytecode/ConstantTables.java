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
 * class is initialized. They carry no state from one run to the next.
 */
record ConstantTables(StudentClasses student, ValueTypes types) {
  /** In a generic signature: an array, a wildcard that allows any object, or a class. */
  private static final Pattern TYPE_ARGUMENT = Pattern.compile("[\\[*-]|L([^;<]+)");

  boolean isConstant(ClassNode owner, FieldNode field) {
    Type type = Type.getType(field.desc);
    if (type.getSort() == Type.ARRAY) {
      return types.isValue(type.getElementType()) && isOnlyRead(owner, field, type.getDimensions());
    }
    return isCollection(type.getInternalName())
        && holdsValues(field)
        && isOnlyRead(owner, field, 1);
  }

  private boolean isCollection(String type) {
    return !student.contains(type)
        && (student.isSubtype(type, "java/util/Collection")
            || student.isSubtype(type, "java/util/Map"));
  }

  private boolean holdsValues(FieldNode field) {
    return field.signature != null
        && TYPE_ARGUMENT
            .matcher(field.signature)
            .results()
            .skip(1)
            .map(argument -> argument.group(1))
            .allMatch(name -> name != null && types.isValue(Type.getObjectType(name)));
  }

  private boolean isOnlyRead(ClassNode owner, FieldNode field, int depth) {
    for (ClassNode node : student.all()) {
      for (MethodNode method : node.methods) {
        // The initializer may fill the table. A static field that it aliases is checked separately.
        if (node.name.equals(owner.name) && method.name.equals("<clinit>")) {
          continue;
        }
        for (AbstractInsnNode insn : method.instructions) {
          if (insn instanceof FieldInsnNode get
              && get.getOpcode() == Opcodes.GETSTATIC
              && get.name.equals(field.name)
              && student.isSubtype(get.owner, owner.name)
              && !new ReferenceUses(node, method).onlyRead(get, depth)) {
            return false;
          }
        }
      }
    }
    return true;
  }
}
