package paxoslab.solution.bytecode;

import java.util.LinkedHashSet;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;

/** The types whose objects never change. */
record ValueTypes(StudentClasses student) {
  private static final Set<String> VALUES =
      NameTable.names(
          """
          java/lang/ Boolean Byte Character Class Double Float Integer Long Short String Void
          java/math/ BigDecimal BigInteger
          java/nio/charset/Charset
          java/util/ Locale OptionalDouble OptionalInt OptionalLong UUID
          java/util/ concurrent/TimeUnit regex/Pattern
          """);

  /** Types whose objects may be immutable or not, depending on how they were made. */
  private static final Set<String> HOLDERS =
      NameTable.names(
          """
          java/lang/ Comparable Iterable Object Number CharSequence
          java/util/ Collection List Map Optional Set
          java/util/ NavigableMap NavigableSet SortedMap SortedSet stream/Collector
          """);

  boolean isValue(Type type) {
    return isValue(type, new LinkedHashSet<>());
  }

  private boolean isValue(Type type, Set<String> asked) {
    if (type.getSort() != Type.OBJECT) {
      return type.getSort() != Type.ARRAY;
    }
    String name = type.getInternalName();
    if (isJdkValueOrEnum(name)) {
      return true;
    }
    return student.isSubtype(name, "java/lang/Record")
        && (!asked.add(name) || !student.contains(name) || componentsAreValues(name, asked));
  }

  boolean isJdkValueOrEnum(String name) {
    return VALUES.contains(name)
        || name.startsWith("java/time/")
        || student.isSubtype(name, "java/lang/Enum");
  }

  /** A component of type Object or List gets the benefit of the doubt; a HashMap does not. */
  private boolean componentsAreValues(String record, Set<String> asked) {
    return student.find(record).stream()
        .flatMap(node -> node.fields.stream())
        .filter(field -> (field.access & Opcodes.ACC_STATIC) == 0)
        .map(field -> Type.getType(field.desc))
        .allMatch(component -> isValue(component, asked) || mayHoldValues(component));
  }

  /** True if an object of this type may be immutable, depending on how it was made. */
  boolean mayHoldValues(Type type) {
    return type.getSort() == Type.OBJECT
        && (HOLDERS.contains(type.getInternalName())
            || isFunction(type)
            || student.find(type.getInternalName()).stream().anyMatch(ValueTypes::isInterface));
  }

  /** True for the JDK's function types, usually lambdas. */
  static boolean isFunction(Type type) {
    String name = type.getSort() == Type.OBJECT ? type.getInternalName() : "";
    return name.startsWith("java/util/function/")
        || name.equals("java/util/Comparator")
        || name.equals("java/lang/Runnable")
        || name.equals("java/util/stream/Collector");
  }

  /** True for a student's class all of whose objects are alike, for records, and for Object. */
  boolean isStateless(String type) {
    if (type.equals("java/lang/Object")) {
      return true;
    }
    ClassNode node = student.find(type).orElse(null);
    if (node == null) {
      return false;
    }
    return isValue(Type.getObjectType(type))
        || (node.fields.stream().allMatch(ValueTypes::isStatic) && isStateless(node.superName));
  }

  static boolean isStatic(FieldNode field) {
    return (field.access & Opcodes.ACC_STATIC) != 0;
  }

  static boolean isInterface(ClassNode node) {
    return (node.access & Opcodes.ACC_INTERFACE) != 0;
  }
}
