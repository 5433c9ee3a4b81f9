package paxoslab.solution.bytecode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import paxoslab.solution.bytecode.FieldUses.Site;

/**
 * Finds code that changes a static field or an enum's field after its class is initialized: an
 * assignment, or a direct change of the array or the JDK's object in a static field. Such code is
 * forbidden, so anything uncertain, such as a change through a getter, doesn't count.
 */
final class FieldChanges {
  /** Methods of the JDK's collections, atomics and builders that change their receiver. */
  private static final Set<String> MUTATORS =
      NameTable.names(
          """
          add
          add All AndGet First Last
          append
          clear
          compareAndSet
          compute
          computeIf Absent Present
          decrementAndGet
          getAnd Add Decrement Increment Set Update
          increment
          incrementAndGet
          merge
          next Boolean Double Int Long
          offer
          poll
          pop
          push
          put
          put All IfAbsent
          remove
          remove All First If Last
          replace
          replaceAll
          retainAll
          set
          sort
          updateAndGet
          """);

  private final StudentClasses student;
  private final FieldUses uses;

  /** Code that calls a method of the named class, or makes a lambda of it. */
  private record Call(String targetClass, Site site) {}

  /** By the name and descriptor of the called method. */
  private final Map<String, List<Call>> calls = new HashMap<>();

  FieldChanges(StudentClasses student, FieldUses uses) {
    this.student = student;
    this.uses = uses;
    for (ClassNode owner : student.all()) {
      for (MethodNode method : owner.methods) {
        method.instructions.forEach(insn -> indexCalls(new Site(owner, method, insn)));
      }
    }
  }

  private void indexCalls(Site site) {
    if (site.instruction() instanceof MethodInsnNode call) {
      addCall(call.name + call.desc, new Call(call.owner, site));
    } else if (site.instruction() instanceof InvokeDynamicInsnNode lambda) {
      for (Object argument : lambda.bsmArgs) {
        if (argument instanceof Handle target) {
          addCall(target.getName() + target.getDesc(), new Call(target.getOwner(), site));
        }
      }
    }
  }

  private void addCall(String method, Call call) {
    calls.computeIfAbsent(method, _ -> new ArrayList<>()).add(call);
  }

  Optional<Site> first(FieldNode field) {
    List<Site> changes = new ArrayList<>(uses.writes(field));
    if (ValueTypes.isStatic(field) && holdsModifiableObject(field)) {
      uses.reads(field).stream().filter(FieldChanges::modifiesValue).forEach(changes::add);
    }
    return changes.stream()
        .filter(change -> !mayOnlyInitialize(change, new HashSet<>()))
        .findFirst();
  }

  /** True if only static initializers lead to this code. */
  private boolean mayOnlyInitialize(Site code, Set<MethodNode> visited) {
    MethodNode method = code.method();
    if (method.name.equals("<clinit>") || !visited.add(method)) {
      return true;
    }
    List<Site> callers = new ArrayList<>();
    for (Call call : calls.getOrDefault(method.name + method.desc, List.of())) {
      if (mayReach(call.targetClass(), code.owner(), method)) {
        callers.add(call.site());
      }
    }
    return !hasUnseenCallers(code.owner(), method)
        && !callers.isEmpty()
        && callers.stream().allMatch(caller -> mayOnlyInitialize(caller, visited));
  }

  /** True if a call that names this class can execute the owner's method of the same signature. */
  private boolean mayReach(String targetClass, ClassNode owner, MethodNode method) {
    if (targetClass.equals(owner.name)) {
      return true;
    } else if (method.name.equals("<init>") || (method.access & Opcodes.ACC_PRIVATE) != 0) {
      return false;
    }
    boolean mayOverride = (method.access & Opcodes.ACC_STATIC) == 0;
    if (mayOverride && student.isSubtype(owner.name, targetClass)) {
      return true;
    }
    // A subclass inherits the method unless it declares its own.
    return student.isSubtype(targetClass, owner.name)
        && student.find(targetClass).stream()
            .flatMap(subclass -> subclass.methods.stream())
            .noneMatch(own -> own.name.equals(method.name) && own.desc.equals(method.desc));
  }

  /** The simulator and the JDK call handlers, and the methods that their own types declare. */
  private boolean hasUnseenCallers(ClassNode owner, MethodNode method) {
    boolean isPublicInstanceMethod =
        (method.access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC)) == Opcodes.ACC_PUBLIC
            && !method.name.equals("<init>");
    return isPublicInstanceMethod
        && (student.isHandler(method)
            || student.supertypes(owner.name).stream()
                .anyMatch(type -> !student.contains(type) && student.declares(type, method.name)));
  }

  /** False if the field may hold an unmodifiable collection, or an object of the student's. */
  private boolean holdsModifiableObject(FieldNode field) {
    return field.desc.startsWith("[") || uses.writes(field).stream().allMatch(this::isModifiable);
  }

  private boolean isModifiable(Site write) {
    MethodInsnNode call = ImmutabilityAnalysis.producingCall(write.instruction());
    if (call == null || ImmutabilityAnalysis.returnsUnmodifiable(call)) {
      return false;
    }
    boolean isConstructor = call.name.equals("<init>");
    return !student.contains(
        isConstructor ? call.owner : Type.getReturnType(call.desc).getInternalName());
  }

  private static boolean modifiesValue(Site read) {
    OperandStack.Consumer consumer =
        new OperandStack(read.owner(), read.method()).consumerOf(read.instruction());
    if (consumer == null) {
      return false;
    }
    AbstractInsnNode insn = consumer.instruction();
    if (insn instanceof MethodInsnNode call) {
      boolean isReceiver = consumer.slotsAbove() == OperandStack.argumentSlots(call.desc);
      return isReceiver
          && call.owner.matches("java/(util/.*|lang/StringBu.*)")
          && MUTATORS.contains(call.name);
    }
    boolean storesElement =
        insn.getOpcode() >= Opcodes.IASTORE && insn.getOpcode() <= Opcodes.SASTORE;
    // For a[i]++ and a[i] += n, javac first duplicates the array and the index.
    return consumer.slotsAbove() > 0 && (storesElement || insn.getOpcode() == Opcodes.DUP2);
  }
}
