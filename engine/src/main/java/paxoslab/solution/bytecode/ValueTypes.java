package paxoslab.solution.bytecode;

import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;

/** The types whose objects never change. */
public record ValueTypes(StudentClasses student) {
  private static final Set<String> VALUES =
      NameTable.names(
          """
          java/lang/ Boolean Byte Character Class Double Float Integer Long Short String Void
          java/math/ BigDecimal BigInteger
          java/nio/charset/Charset
          java/time/format/DateTimeFormatter
          java/util/ Locale OptionalDouble OptionalInt OptionalLong UUID
          java/util/ concurrent/TimeUnit regex/Pattern
          """);

  /** True for a class of the JDK whose objects never change; its name has slashes. */
  public static boolean isJdkValue(String name) {
    return VALUES.contains(name) || name.matches("java/time/(?!Clock|InstantSource)\\w+");
  }

  boolean isJdkValueOrEnum(String name) {
    return isJdkValue(name) || student.isSubtype(name, "java/lang/Enum");
  }

  /** True for the JDK's function types, usually lambdas. */
  static boolean isFunction(Type type) {
    String name = type.getSort() == Type.OBJECT ? type.getInternalName() : "";
    return name.startsWith("java/util/function/")
        || name.equals("java/util/Comparator")
        || name.equals("java/lang/Runnable")
        || name.equals("java/util/stream/Collector")
        || name.equals("java/util/stream/Gatherer")
        || name.startsWith("java/util/stream/Gatherer$Integrator");
  }

  static boolean isStatic(FieldNode field) {
    return (field.access & Opcodes.ACC_STATIC) != 0;
  }

  static boolean isInterface(ClassNode node) {
    return (node.access & Opcodes.ACC_INTERFACE) != 0;
  }
}
