package paxoslab.solution.bytecode;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Finds fields that would share state between runs: static fields and fields of enum constants that
 * can change, or that hold an object that can.
 *
 * <p>A field is allowed if {@link ImmutabilityAnalysis} proves it constant. For compatibility with
 * existing solutions, a final field is also allowed if its value merely looks immutable.
 */
final class StaticState {
  /**
   * A field that is refused.
   *
   * @param setAt the line where it is initialised, or 0
   * @param usedAt a line of code that uses it, or else the first of its class, or 0
   */
  record Shared(FieldNode field, int setAt, int usedAt, String what, String advice) {}

  private static final Set<String> FACTORIES =
      NameTable.names(
          """
          java/util/ List.of List.copyOf Set.of Map.of Optional.empty Optional.of
          java/util/stream/Stream.toList
          """);

  private final StudentClasses student;
  private final ValueTypes types;
  private final FieldUses uses;
  private final ImmutabilityAnalysis immutability;
  private final ConstantTables tables;

  StaticState(StudentClasses student) {
    this.student = student;
    types = new ValueTypes(student);
    uses = new FieldUses(student);
    immutability = new ImmutabilityAnalysis(student, uses);
    tables =
        new ConstantTables(
            student, uses, type -> types.isValue(type) || immutability.isImmutable(type));
  }

  List<Shared> of(ClassNode node) {
    // A constant with a body has a class of its own.
    boolean isEnum = student.isSubtype(node.name, "java/lang/Enum");
    List<Shared> shared = new ArrayList<>();
    for (FieldNode field : node.fields) {
      boolean isStatic = (field.access & Opcodes.ACC_STATIC) != 0;
      if ((field.access & Opcodes.ACC_SYNTHETIC) == 0 && (isStatic || isEnum)) {
        String changes = changes(node, field, isStatic);
        if (changes != null) {
          shared.add(shared(node, field, isStatic, changes));
        }
      }
    }
    return shared;
  }

  /** How a field or its value can change; null if neither can. */
  private @Nullable String changes(ClassNode node, FieldNode field, boolean isStatic) {
    if (!uses.isEffectivelyFinal(node, field)) {
      return " that isn't final";
    }
    String apparentChange = valueChanges(node, field, isStatic);
    if ((apparentChange == null && !needsProof(field))
        || immutability.holdsConstant(node, field)
        || (isStatic && apparentChange == null && tables.isConstant(node, field))) {
      return null;
    }
    return apparentChange != null ? apparentChange : " that may hold a mutable object";
  }

  /** True unless the field is final, and its value is made without Set.of and its relatives. */
  private boolean needsProof(FieldNode field) {
    for (FieldUses.Site write : uses.writes(field)) {
      AbstractInsnNode insn = Lines.previous(write.instruction());
      for (; insn != null && !ends(insn); insn = Lines.previous(insn)) {
        if (insn instanceof MethodInsnNode call
            && Redirects.hasRandomOrder(call.owner, call.name, call.desc)) {
          return true;
        }
      }
    }
    return (field.access & Opcodes.ACC_FINAL) == 0;
  }

  /** How a field's value appears able to change; null if it looks immutable. */
  private @Nullable String valueChanges(ClassNode node, FieldNode field, boolean isStatic) {
    Type type = Type.getType(field.desc);
    boolean frozen =
        types.isValue(type) || (types.mayHoldValues(type) && (!isStatic || setToValue(field)));
    if (!frozen) {
      boolean constant = isStatic && tables.isConstant(node, field);
      return constant ? null : " of mutable type " + type.getClassName().replaceAll(".*[.$]", "");
    }
    return mutableContent(field).map(held -> " with " + article(held) + " in it").orElse(null);
  }

  private static String article(String type) {
    return ("AEIOU".indexOf(type.charAt(0)) >= 0 ? "an " : "a ") + type;
  }

  /** True if each assignment gives the field an immutable value. */
  private boolean setToValue(FieldNode field) {
    return uses.writes(field).stream()
        .allMatch(write -> makesValue(Lines.previous(write.instruction())));
  }

  private boolean makesValue(AbstractInsnNode insn) {
    if (insn instanceof TypeInsnNode cast && cast.getOpcode() == Opcodes.CHECKCAST) {
      return makesValue(Lines.previous(insn));
    }
    if (insn instanceof InvokeDynamicInsnNode lambda) {
      // A lambda keeps the values that it captures.
      return Stream.of(Type.getArgumentTypes(lambda.desc)).allMatch(types::isValue);
    }
    if (insn instanceof MethodInsnNode call) {
      return call.name.equals("<init>") ? types.isStateless(call.owner) : returnsValue(call);
    }
    if (insn instanceof FieldInsnNode read) {
      return types.isValue(Type.getType(read.desc));
    }
    return insn != null && insn.getOpcode() <= Opcodes.LDC;
  }

  private boolean returnsValue(MethodInsnNode call) {
    String unmodifiable = "(unmodifiable|empty|singleton).*";
    Type returned = Type.getReturnType(call.desc);
    return FACTORIES.contains(call.owner + "." + call.name)
        || (call.owner.equals("java/util/Collections") && call.name.matches(unmodifiable))
        || types.isValue(returned)
        || (!student.contains(call.owner) && ValueTypes.isFunction(returned));
  }

  private Shared shared(ClassNode owner, FieldNode field, boolean isStatic, String changes) {
    boolean isConstant = (field.access & Opcodes.ACC_ENUM) != 0;
    String kind =
        isConstant ? "enum constant " : isStatic ? "static field " : "field of an enum constant, ";
    String advice =
        isStatic && !isConstant
            ? "make it an instance field: each peer has its own"
            : "keep it in the peer: enum constants are shared";
    int set = 0;
    int used = Lines.ofClass(owner);
    for (MethodNode method : owner.methods) {
      int line = 0;
      for (AbstractInsnNode insn : method.instructions) {
        if (insn instanceof LineNumberNode number) {
          line = number.line;
        } else if (insn instanceof FieldInsnNode use && isOf(use, owner, field)) {
          used = line;
          set = method.name.equals("<clinit>") ? line : set;
        }
      }
    }
    return new Shared(field, set, used, kind + field.name + changes, advice);
  }

  private static boolean isOf(FieldInsnNode use, ClassNode owner, FieldNode field) {
    return use.owner.equals(owner.name) && use.name.equals(field.name);
  }

  /**
   * The simple name of a mutable object inside an immutable one that a field is given: {@code
   * List.of(new ArrayList<>())}. Looks at one statement alone, and only at the objects that it
   * makes itself: objects from elsewhere get the benefit of the doubt.
   */
  private Optional<String> mutableContent(FieldNode field) {
    return uses.writes(field).stream()
        .flatMap(write -> mutable(write.instruction()).stream())
        .findFirst();
  }

  private Optional<String> mutable(AbstractInsnNode put) {
    AbstractInsnNode last = Lines.previous(put);
    while (last != null && last.getOpcode() == Opcodes.CHECKCAST) {
      last = Lines.previous(last);
    }
    if (!(last instanceof MethodInsnNode call && keeps(call))) {
      return Optional.empty();
    }
    for (AbstractInsnNode insn = last; insn != null && !ends(insn); insn = Lines.previous(insn)) {
      if (insn instanceof TypeInsnNode made
          && made.getOpcode() == Opcodes.NEW
          && isMutable(made.desc)) {
        return Optional.of(Lines.simpleName(made.desc).replaceAll(".*\\.", ""));
      }
    }
    return Optional.empty();
  }

  /** True for calls whose result keeps the arguments; the elements of a copy could be anything. */
  private static boolean keeps(MethodInsnNode call) {
    return call.name.equals("<init>")
        || call.name.equals("of")
        || call.name.startsWith("singleton");
  }

  private boolean isMutable(String type) {
    if (student.contains(type)) {
      return !types.isStateless(type) && !student.isSubtype(type, "java/lang/Enum");
    }
    return student.isSubtype(type, "java/util/Collection")
        || student.isSubtype(type, "java/util/Map")
        || type.startsWith("java/util/concurrent/atomic/");
  }

  private static boolean ends(AbstractInsnNode insn) {
    boolean stores = insn instanceof VarInsnNode variable && variable.getOpcode() >= Opcodes.ISTORE;
    return stores || FieldUses.isWrite(insn);
  }
}
