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

  /** By a method's name and descriptor: the code that calls it, or makes a lambda of it. */
  private final Map<String, List<Site>> callers = new HashMap<>();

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
      addCaller(call.name + call.desc, site);
    } else if (site.instruction() instanceof InvokeDynamicInsnNode lambda) {
      for (Object argument : lambda.bsmArgs) {
        if (argument instanceof Handle target) {
          addCaller(target.getName() + target.getDesc(), site);
        }
      }
    }
  }

  private void addCaller(String method, Site caller) {
    callers.computeIfAbsent(method, unused -> new ArrayList<>()).add(caller);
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

  /** True if only static initializers and enums' constructors lead to this code. */
  private boolean mayOnlyInitialize(Site code, Set<MethodNode> visited) {
    MethodNode method = code.method();
    if (method.name.equals("<init>")) {
      return student.isSubtype(code.owner().name, "java/lang/Enum");
    } else if (method.name.equals("<clinit>") || !visited.add(method)) {
      return true;
    }
    List<Site> calls = callers.getOrDefault(method.name + method.desc, List.of());
    // The simulator and the JDK call public methods of objects.
    boolean hasUnseenCallers =
        (method.access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC)) == Opcodes.ACC_PUBLIC;
    return !hasUnseenCallers
        && !calls.isEmpty()
        && calls.stream().allMatch(call -> mayOnlyInitialize(call, visited));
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
