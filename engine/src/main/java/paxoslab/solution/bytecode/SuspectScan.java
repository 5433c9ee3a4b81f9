package paxoslab.solution.bytecode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Searches a student's classes for legal code that may make two runs with the same seed differ,
 * such as identity hash codes, collections that are ordered by them, and strings that contain them.
 * The results are only hints, which the student sees once two runs have actually differed.
 *
 * <p>{@link ClassRewriter} gives the student's own classes reproducible hash codes, but can't do so
 * for arrays, enums, lambdas and the JDK's classes. So this scan examines each call, method
 * reference and string concatenation for uses of those.
 */
final class SuspectScan {
  /** The kinds of suspicious code, beginning with the likeliest cause of a difference. */
  private enum Kind {
    /** A call of {@code hashCode} that may depend on an object's identity. */
    IDENTITY_HASH,
    /** A collection that iterates in the order of its keys' hash codes. */
    HASH_ORDER,
    /** A call such as {@code Objects.hash}, whose arguments may have identity hash codes. */
    COMBINED_HASH,
    /** A default {@code toString}, a stack trace or the current thread, whose text varies. */
    VARYING_TEXT
  }

  private record Occurrence(Kind kind, String file, int line, String problem, String advice) {}

  private static final String JAVA_OBJECT = "java/lang/Object";
  private static final String DIFFERS = " differs from run to run";
  private static final String ADVICE_TO_NUMBER = "number the objects yourself";
  private static final String ADVICE_TO_NAME = "write its name or number instead";

  private static final Set<String> HASH_ORDERED_TYPES =
      Set.of("java/util/concurrent/ConcurrentHashMap", "java/util/Hashtable");
  private static final Set<String> CONCURRENT_COLLECTORS =
      Set.of("groupingByConcurrent", "toConcurrentMap");
  private static final Set<String> INTERRUPT_METHODS = Set.of("interrupt", "isInterrupted");
  private static final Set<String> STACK_TRACE_METHODS = Set.of("getStackTrace", "printStackTrace");

  private final StudentClasses student;
  private final List<Occurrence> occurrences = new ArrayList<>();

  // The source position of the instruction that is being scanned.
  private String file = "";
  private int line;

  SuspectScan(StudentClasses student) {
    this.student = student;
  }

  /**
   * Scans all classes. The suspects are sorted with the likeliest kind first, and then by file and
   * line.
   */
  List<Suspect> suspects() {
    student.all().forEach(this::scan);
    return occurrences.stream()
        .sorted(
            Comparator.comparing(Occurrence::kind)
                .thenComparing(Occurrence::file)
                .thenComparing(Occurrence::line))
        .map(occurrence ->
            new Suspect(
                Lines.at(occurrence.file, occurrence.line), occurrence.problem, occurrence.advice))
        .distinct()
        .toList();
  }

  private void scan(ClassNode node) {
    file = Lines.fileOf(node);
    for (MethodNode method : node.methods) {
      line = Lines.first(method);
      for (AbstractInsnNode insn : method.instructions) {
        scan(method, insn);
      }
    }
  }

  private void scan(MethodNode method, AbstractInsnNode insn) {
    if (insn instanceof LineNumberNode number) {
      line = number.line;
    } else if (insn instanceof MethodInsnNode call && !isUsedOnlyForInterrupts(call)) {
      checkMethodUse(call.owner, call.name, call.desc);
      if (convertsObjectToString(call)) {
        checkStringConversion(typePushedBefore(method, call));
      }
    } else if (insn instanceof InvokeDynamicInsnNode dynamic) {
      scanInvokeDynamic(dynamic);
    }
  }

  /**
   * Checks a method reference or a string concatenation, both of which compile to invokedynamic.
   */
  private void scanInvokeDynamic(InvokeDynamicInsnNode dynamic) {
    for (Object argument : dynamic.bsmArgs) {
      if (argument instanceof Handle handle) {
        checkMethodUse(handle.getOwner(), handle.getName(), handle.getDesc());
      }
    }
    if (dynamic.name.equals("makeConcatWithConstants")) {
      for (Type operand : Type.getArgumentTypes(dynamic.desc)) {
        checkStringConversion(operand);
      }
    }
  }

  private void checkMethodUse(String owner, String name, String descriptor) {
    if (name.equals("hashCode") && descriptor.equals("()I")) {
      checkHashCodeCall(owner);
    } else if (owner.equals("java/util/Objects") && name.startsWith("hash")) {
      add(
          Kind.COMBINED_HASH,
          "Objects." + name + " of an enum or an array" + DIFFERS,
          ADVICE_TO_NUMBER);
    } else if (owner.equals("java/util/Arrays")
        && (name.equals("deepHashCode") || descriptor.equals("([Ljava/lang/Object;)I"))) {
      add(
          Kind.COMBINED_HASH,
          "Arrays." + name + " of enums or objects" + DIFFERS,
          ADVICE_TO_NUMBER);
    } else if (HASH_ORDERED_TYPES.contains(owner)
        && (name.equals("<init>") || name.equals("newKeySet"))) {
      addHashOrder(Lines.simpleName(owner));
    } else if (owner.equals("java/util/stream/Collectors")
        && CONCURRENT_COLLECTORS.contains(name)) {
      addHashOrder("Collectors." + name);
    } else if (owner.equals("java/lang/Thread") && name.equals("currentThread")) {
      String problem = "Thread.currentThread returns any free thread of the simulator";
      add(Kind.VARYING_TEXT, problem, "leave it out");
    } else if (STACK_TRACE_METHODS.contains(name)
        && student.isSubtype(owner, "java/lang/Throwable")) {
      add(Kind.VARYING_TEXT, "a stack trace shows the simulator's frames", "use getMessage()");
    } else if (owner.equals(JAVA_OBJECT) && name.equals("toString")) {
      addDefaultToString();
    }
  }

  /**
   * Reports a call of the default {@code hashCode}, or that of a record with an array or enum
   * component. Javac names Object as the call's owner if the receiver's type doesn't override the
   * method.
   */
  private void checkHashCodeCall(String owner) {
    if (owner.equals(JAVA_OBJECT)) {
      add(Kind.IDENTITY_HASH, "the default hash code of an object" + DIFFERS, ADVICE_TO_NUMBER);
      return;
    }
    String prefix = "the hash code of " + Lines.simpleName(owner) + " includes that of ";
    identityComponent(owner)
        .ifPresent(component ->
            add(Kind.IDENTITY_HASH, prefix + component + ", which" + DIFFERS, ADVICE_TO_NUMBER));
  }

  /** The name of a record's component whose own hash code differs from run to run. */
  private Optional<String> identityComponent(String type) {
    if (!student.isSubtype(type, "java/lang/Record")) {
      return Optional.empty();
    }
    return student.find(type).stream()
        .flatMap(node -> node.fields.stream())
        .filter(field -> hashesByIdentity(Type.getType(field.desc)))
        .map(field -> field.name)
        .findFirst();
  }

  private boolean hashesByIdentity(Type type) {
    return type.getSort() == Type.ARRAY
        || (type.getSort() == Type.OBJECT
            && student.isSubtype(type.getInternalName(), "java/lang/Enum"));
  }

  private void addHashOrder(String collection) {
    add(
        Kind.HASH_ORDER,
        collection
            + " is in the order of its keys' hash codes, which for enums differ from run to run",
        "use a LinkedHashMap");
  }

  /**
   * True for {@code StringBuilder.append(Object)} and {@code String.valueOf(Object)}. Newer
   * compilers also call the latter in string concatenations.
   */
  private static boolean convertsObjectToString(MethodInsnNode call) {
    return call.desc.startsWith("(Ljava/lang/Object;)")
        && ((call.owner.equals("java/lang/String") && call.name.equals("valueOf"))
            || (call.owner.equals("java/lang/StringBuilder") && call.name.equals("append")));
  }

  /**
   * Infers the type on top of the stack from the preceding instruction alone. Returns void if the
   * type is unknown, and {@code int[]} for any new primitive array.
   */
  private static Type typePushedBefore(MethodNode method, AbstractInsnNode insn) {
    AbstractInsnNode push = Lines.previous(insn);
    if (push instanceof MethodInsnNode call) {
      return call.name.equals("<init>")
          ? Type.getObjectType(call.owner)
          : Type.getReturnType(call.desc);
    } else if (push instanceof FieldInsnNode field) {
      return Type.getType(field.desc);
    } else if (push instanceof VarInsnNode variable && method.localVariables != null) {
      int index = method.instructions.indexOf(push);
      return method.localVariables.stream()
          .filter(local -> local.index == variable.var)
          .filter(local -> method.instructions.indexOf(local.end) > index)
          .findFirst()
          .map(local -> Type.getType(local.desc))
          .orElse(Type.VOID_TYPE);
    }
    return push instanceof IntInsnNode array && array.getOpcode() == Opcodes.NEWARRAY
        ? Type.getType("[I")
        : Type.VOID_TYPE;
  }

  /**
   * Reports the conversion of a value to a string, if its type may lack a reproducible {@code
   * toString}.
   */
  private void checkStringConversion(Type type) {
    boolean isObjectOrThread =
        type.getSort() == Type.OBJECT
            && (type.getInternalName().equals(JAVA_OBJECT)
                || type.getInternalName().equals("java/lang/Thread"));
    if (type.getSort() == Type.ARRAY || isObjectOrThread || ValueTypes.isFunction(type)) {
      addDefaultToString();
    }
  }

  private void addDefaultToString() {
    add(
        Kind.VARYING_TEXT,
        "the text of an object without a toString() contains a hash code",
        ADVICE_TO_NAME);
  }

  /**
   * True for the first call in a harmless idiom such as {@code Thread.currentThread().interrupt()}.
   */
  private static boolean isUsedOnlyForInterrupts(MethodInsnNode call) {
    return call.owner.equals("java/lang/Thread")
        && Lines.next(call) instanceof MethodInsnNode nextCall
        && INTERRUPT_METHODS.contains(nextCall.name);
  }

  private void add(Kind kind, String problem, String advice) {
    occurrences.add(new Occurrence(kind, file, line, problem, advice));
  }
}
