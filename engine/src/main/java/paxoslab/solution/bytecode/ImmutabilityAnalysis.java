package paxoslab.solution.bytecode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;
import paxoslab.solution.bytecode.FieldUses.Site;

/**
 * Proves that the objects reachable from a field never change. Anything unknown counts as mutable.
 *
 * <p>There are two proofs. The field's type may have only immutable objects, as {@code String} has.
 * Or the statements that assign the field may be <em>pure</em>: they obtain no mutable object, so
 * they can't store one. That covers {@code new Proposal(-1, null)}, whose field of type {@code
 * Object} could hold anything.
 */
final class ImmutabilityAnalysis {
  /** Methods that return an unmodifiable container, which shares only its elements. */
  private static final Set<String> FACTORIES =
      NameTable.names(
          """
          java/util/ List.of List.copyOf Set.of Set.copyOf Map.of Map.copyOf Map.ofEntries Map.entry
          java/util/Optional. empty of ofNullable
          java/util/Collections. emptyList emptyMap emptySet singleton singletonList singletonMap
          java/util/Collections.empty NavigableMap NavigableSet SortedMap SortedSet
          java/util/stream/Stream.toList
          """);

  private static final Set<String> ROOT_CLASSES = NameTable.names("java/lang/ Object Record Enum");

  private final StudentClasses student;
  private final FieldUses uses;
  private final ConstantTables tables;

  /** The claims that are proved or being proved. Assuming the latter lets recursion end. */
  private final Set<Object> assumed = new HashSet<>();

  private final Set<Object> refuted = new HashSet<>();

  ImmutabilityAnalysis(StudentClasses student, FieldUses uses) {
    this.student = student;
    this.uses = uses;
    this.tables = new ConstantTables(student, uses, this::isImmutable);
  }

  /** True if neither a static field or an enum's field, nor anything that it holds, can change. */
  boolean isConstant(ClassNode owner, FieldNode field) {
    if (!uses.isEffectivelyFinal(owner, field)) {
      return false;
    } else if (isAlwaysImmutable(owner, field)) {
      return true;
    } else if (ValueTypes.isStatic(field)) {
      return hasPureWrites(field) || tables.isConstant(owner, field);
    }
    // A constant with a body is a subclass of its enum.
    ClassNode enumClass = student.find(owner.superName).orElse(owner);
    return enumClass.fields.stream()
        .filter(ImmutabilityAnalysis::isEnumConstant)
        .allMatch(this::hasPureWrites);
  }

  /** True if all objects of a type, including those of its subclasses, are immutable. */
  private boolean isImmutable(Type type) {
    if (type.getSort() != Type.OBJECT) {
      return type.getSort() != Type.ARRAY;
    }
    String name = type.getInternalName();
    if (new ValueTypes(student).isJdkValueOrEnum(name)) {
      return true;
    }
    return student.contains(name)
        && prove(
            type,
            () ->
                student.all().stream()
                    .filter(node -> student.isSubtype(node.name, name))
                    .allMatch(node -> holdsUpToRoot(node.name, this::hasImmutableFields)));
  }

  private boolean hasImmutableFields(ClassNode node) {
    // A lambda can implement an interface that isn't sealed, and can capture anything.
    if (ValueTypes.isInterface(node) && node.permittedSubclasses == null) {
      return false;
    }
    return instanceFields(node).stream()
        .allMatch(field -> uses.isEffectivelyFinal(node, field) && isAlwaysImmutable(node, field));
  }

  /** True if a field's value can't change, whichever arguments its constructor gets. */
  private boolean isAlwaysImmutable(ClassNode owner, FieldNode field) {
    if (isImmutable(Type.getType(field.desc))) {
      return true;
    } else if (!tables.hasImmutableElements(field)) {
      return false;
    }
    List<AbstractInsnNode> writes = uses.writes(field).stream().map(Site::instruction).toList();
    return writes.stream().allMatch(ImmutabilityAnalysis::takesUnmodifiable)
        || (writes.stream().allMatch(ImmutabilityAnalysis::takesPrivateCopy)
            && !field.desc.startsWith("[[") // A copy shares its rows.
            && tables.isConstant(owner, field));
  }

  private static boolean takesUnmodifiable(AbstractInsnNode insn) {
    MethodInsnNode call = producingCall(insn);
    if (call == null) {
      return false;
    } else if (member(call).equals("java/util/stream/Stream.collect")) {
      MethodInsnNode collector = producingCall(call);
      return collector != null
          && member(collector).startsWith("java/util/stream/Collectors.toUnmodifiable");
    }
    return FACTORIES.contains(member(call)) || (isUnmodifiableView(call) && takesPrivateCopy(call));
  }

  private static boolean takesPrivateCopy(AbstractInsnNode insn) {
    MethodInsnNode call = producingCall(insn);
    return call != null
        && member(call)
            .matches("\\[.*\\.clone|java/util/(.*<init>|Arrays\\.copyOf.*|EnumSet\\..*)");
  }

  /** The call that yields an instruction's last operand on every path; null if there is none. */
  static @Nullable MethodInsnNode producingCall(AbstractInsnNode insn) {
    AbstractInsnNode previous = insn.getPrevious();
    // A frame marks a place where branches join.
    while (!(previous instanceof FrameNode)
        && (previous.getOpcode() < 0 || previous.getOpcode() == Opcodes.CHECKCAST)) {
      previous = previous.getPrevious();
    }
    return previous instanceof MethodInsnNode call ? call : null;
  }

  private boolean hasPureWrites(FieldNode field) {
    return prove(field, () -> uses.writes(field).stream().allMatch(this::hasPureOperands));
  }

  /** True if an instruction's operands are immutable, given that its method's arguments are. */
  private boolean hasPureOperands(Site site) {
    OperandStack stack = new OperandStack(site.owner(), site.method());
    int arrays = 0;
    for (AbstractInsnNode insn : stack.statementBefore(site.instruction())) {
      if (insn.getOpcode() == Opcodes.ANEWARRAY) {
        arrays++;
      } else if (insn instanceof MethodInsnNode call
          && FACTORIES.contains(member(call))
          && call.desc.startsWith("([")) {
        arrays--; // The factory copies its variable arguments.
      } else if (!isPure(site, insn)) {
        return false;
      }
    }
    return arrays == 0;
  }

  private boolean isPure(Site site, AbstractInsnNode insn) {
    if (insn instanceof MethodInsnNode call) {
      return isPureCall(call);
    }
    return switch (insn.getOpcode()) {
      case Opcodes.NEW -> isPureClass(((TypeInsnNode) insn).desc);
      case Opcodes.GETSTATIC, Opcodes.GETFIELD -> isPureRead((FieldInsnNode) insn);
      case Opcodes.ALOAD -> isPureVariable(site, ((VarInsnNode) insn).var);
      case Opcodes.NEWARRAY, Opcodes.MULTIANEWARRAY -> false;
      default -> true;
    };
  }

  private boolean isPureRead(FieldInsnNode read) {
    List<FieldNode> fields = uses.resolve(read);
    return isImmutable(Type.getType(read.desc))
        || (!fields.isEmpty() && fields.stream().allMatch(this::hasPureWrites));
  }

  private boolean isPureVariable(Site site, int variable) {
    return allHavePureOperands(
        site.owner(),
        site.method(),
        insn -> insn.getOpcode() == Opcodes.ASTORE && ((VarInsnNode) insn).var == variable);
  }

  private boolean isPureCall(MethodInsnNode call) {
    Type result = Type.getReturnType(call.desc);
    if (isImmutable(result)) {
      return true;
    }
    ClassNode owner = student.find(call.owner).orElse(null);
    if (owner == null) {
      return returnsUnmodifiable(call)
          || member(call).equals("java/util/Objects.requireNonNull")
          || ValueTypes.isFunction(result);
    }
    for (MethodNode method : owner.methods) {
      if (method.name.equals(call.name) && method.desc.equals(call.desc)) {
        return call.getOpcode() == Opcodes.INVOKESTATIC
            && allHavePureOperands(owner, method, insn -> insn.getOpcode() == Opcodes.ARETURN);
      }
    }
    return false;
  }

  /** True if a class's constructors make an immutable object from immutable arguments. */
  private boolean isPureClass(String name) {
    if (student.contains(name)) {
      return holdsUpToRoot(name, node -> prove(node, () -> hasPureConstructors(node)));
    }
    return ROOT_CLASSES.contains(name)
        || isImmutable(Type.getObjectType(name))
        || student.isSubtype(name, "java/lang/Record");
  }

  private boolean hasPureConstructors(ClassNode node) {
    for (FieldNode field : instanceFields(node)) {
      if (!uses.isEffectivelyFinal(node, field)
          || !(isAlwaysImmutable(node, field) || hasPureWrites(field))) {
        return false;
      }
    }
    Predicate<AbstractInsnNode> delegates =
        insn ->
            insn instanceof MethodInsnNode call
                && call.name.equals("<init>")
                && student.isSubtype(node.name, call.owner);
    return node.methods.stream()
        .filter(method -> method.name.equals("<init>"))
        .allMatch(constructor -> allHavePureOperands(node, constructor, delegates));
  }

  private boolean allHavePureOperands(
      ClassNode owner, MethodNode method, Predicate<AbstractInsnNode> selected) {
    for (AbstractInsnNode insn : method.instructions) {
      if (selected.test(insn)
          && !prove(insn, () -> hasPureOperands(new Site(owner, method, insn)))) {
        return false;
      }
    }
    return true;
  }

  /** True if a class and its superclasses meet a condition, and inherit no state from the JDK. */
  private boolean holdsUpToRoot(String name, Predicate<ClassNode> condition) {
    return student
        .find(name)
        .map(node -> condition.test(node) && holdsUpToRoot(node.superName, condition))
        .orElse(ROOT_CLASSES.contains(name));
  }

  /** Runs the proof about a type, class, field or instruction, unless its result is known. */
  private boolean prove(Object subject, BooleanSupplier proof) {
    if (!assumed.contains(subject) && !refuted.contains(subject)) {
      Set<Object> earlier = new HashSet<>(assumed);
      assumed.add(subject);
      if (!proof.getAsBoolean()) {
        refuted.add(subject);
        assumed.retainAll(earlier); // The later claims may rest on this one.
      }
    }
    return assumed.contains(subject);
  }

  private static List<FieldNode> instanceFields(ClassNode node) {
    return node.fields.stream().filter(field -> !ValueTypes.isStatic(field)).toList();
  }

  private static boolean isEnumConstant(FieldNode field) {
    return (field.access & Opcodes.ACC_ENUM) != 0;
  }

  /** True if a call's result has no method that changes it; a view may still show changes. */
  static boolean returnsUnmodifiable(MethodInsnNode call) {
    return FACTORIES.contains(member(call)) || isUnmodifiableView(call);
  }

  private static boolean isUnmodifiableView(MethodInsnNode call) {
    return member(call).startsWith("java/util/Collections.unmodifiable");
  }

  private static String member(MethodInsnNode call) {
    return call.owner + "." + call.name;
  }
}
