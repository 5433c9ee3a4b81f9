package paxoslab.solution.bytecode;

import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Recognizes arrays and collections of immutable elements that are only read once their class is
 * initialized, and so carry no state from one run to the next.
 */
record ConstantTables(StudentClasses student, FieldUses uses, Predicate<Type> isImmutable) {
  /**
   * Matches a type in a generic signature. Group 1 is a class name, or null for an array, a type
   * variable or a wildcard that allows any object.
   */
  private static final Pattern TYPE_ARGUMENT = Pattern.compile("[\\[*T-]|L([^;<]+)");

  boolean isConstant(ClassNode owner, FieldNode field) {
    Type type = Type.getType(field.desc);
    int mutableLevels = type.getSort() == Type.ARRAY ? type.getDimensions() : 1;
    return hasImmutableElements(field)
        && isOnlyRead(owner, field, mutableLevels)
        && (type.getSort() == Type.ARRAY
            || student.all().stream().noneMatch(this::makesCollectionThatReadsChange));
  }

  /** True for a collection with its own methods, and for a class that makes a map in LRU order. */
  private boolean makesCollectionThatReadsChange(ClassNode node) {
    for (MethodNode method : node.methods) {
      if (!method.name.startsWith("<") && extendsCollection(node.name)) {
        return true;
      }
      for (AbstractInsnNode insn : method.instructions) {
        if (insn instanceof MethodInsnNode call
            && call.owner.equals("java/util/LinkedHashMap")
            && call.desc.equals("(IFZ)V")) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean extendsCollection(String type) {
    return student.isSubtype(type, "java/util/Collection")
        || student.isSubtype(type, "java/util/Map");
  }

  /** True if a field is declared as an array or a JDK collection of an immutable type. */
  boolean hasImmutableElements(FieldNode field) {
    Type type = Type.getType(field.desc);
    if (type.getSort() == Type.ARRAY) {
      return isImmutable.test(type.getElementType());
    }
    return !student.contains(type.getInternalName())
        && extendsCollection(type.getInternalName())
        && field.signature != null
        && TYPE_ARGUMENT
            .matcher(field.signature)
            .results()
            .skip(1) // The first match is the collection's own type.
            .map(argument -> argument.group(1))
            .allMatch(name -> name != null && isImmutable.test(Type.getObjectType(name)));
  }

  private boolean isOnlyRead(ClassNode owner, FieldNode field, int mutableLevels) {
    for (FieldUses.Site read : uses.reads(field)) {
      // The initializer may fill the table. If it also stores the table in another static field,
      // that field gets its own check.
      boolean isInitializer = read.owner().equals(owner) && read.method().name.equals("<clinit>");
      if (!isInitializer
          && !new ReadOnlyAnalysis(read.owner(), read.method())
              .isOnlyRead(read.instruction(), mutableLevels)) {
        return false;
      }
    }
    return true;
  }
}
