package paxoslab.solution.bytecode;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Proves that a method only reads an array or collection, and neither changes it nor lets it
 * escape. {@link ConstantTables} uses this to prove a static lookup table constant.
 *
 * <p>Starting at the instruction that pushes the reference, the analysis finds the instruction that
 * consumes it. That must be a known read-only use, and anything unknown counts as a change. If the
 * use stores the reference in a local variable, or yields a view or a mutable element, the analysis
 * follows that in the same way.
 *
 * <p>The parameter {@code mutableLevels} says how deeply mutable objects are nested: 2 for an
 * {@code int[][]}, 1 for a {@code List<String>}, and 0 for an immutable value, with which the
 * method may do anything.
 */
final class ReadOnlyAnalysis {
  /** Methods whose results give no access to the collection or its elements. */
  private static final Set<String> QUERY_METHODS =
      Set.of(
          "size",
          "isEmpty",
          "hasNext",
          "contains",
          "containsAll",
          "containsKey",
          "containsValue",
          "indexOf",
          "lastIndexOf",
          "toString");

  /**
   * Methods that return an element. A line such as {@code first Key Entry} stands for {@code
   * firstKey} and {@code firstEntry}.
   */
  private static final Set<String> ELEMENT_GETTERS =
      NameTable.names(
          """
          get
          get OrDefault Key Value First Last
          next
          first
          first Key Entry
          last
          last Key Entry
          floor
          floor Key Entry
          ceiling
          ceiling Key Entry
          lower
          lower Key Entry
          higher
          higher Key Entry
          """);

  /** Methods that return a view through which the collection could be changed. */
  private static final Set<String> VIEW_METHODS =
      Set.of("iterator", "keySet", "values", "subList", "reversed");

  /**
   * Methods that expose the elements of their receiver but not the receiver itself, and so are safe
   * if the elements are immutable.
   */
  private static final Set<String> TRAVERSAL_METHODS =
      Set.of("clone", "forEach", "stream", "toArray");

  /** Methods that only read or copy an argument, and so are safe if its elements are immutable. */
  private static final Set<String> ARGUMENT_READERS =
      NameTable.names(
          """
          java/lang/String.join
          java/util/Arrays. binarySearch copyOf copyOfRange equals stream toString
          java/util/ Collections.max Collections.min EnumSet.copyOf List.copyOf Map.copyOf Set.copyOf
          java/util/ ArrayDeque.<init> ArrayList.<init> EnumMap.<init> HashMap.<init> HashSet.<init>
          java/util/ LinkedHashMap.<init> LinkedHashSet.<init> TreeMap.<init> TreeSet.<init>
          java/util/stream/ DoubleStream.of IntStream.of LongStream.of
          """);

  private record Use(AbstractInsnNode push, int mutableLevels) {}

  private final MethodNode method;

  /** The references that were already followed, so that the analysis of a loop terminates. */
  private final Set<Use> visited = new HashSet<>();

  private final OperandStack stack;

  ReadOnlyAnalysis(ClassNode owner, MethodNode method) {
    this.method = method;
    this.stack = new OperandStack(owner, method);
  }

  /** True if the method only reads the object that this instruction pushes. */
  boolean isOnlyRead(AbstractInsnNode push, int mutableLevels) {
    if (mutableLevels == 0 || !visited.add(new Use(push, mutableLevels))) {
      return true;
    }
    OperandStack.Consumer consumer = stack.consumerOf(push);
    return consumer != null
        && isReadOnlyUse(consumer.instruction(), consumer.slotsAbove(), mutableLevels);
  }

  /**
   * True if the instruction that consumes the reference only reads the object.
   *
   * @param slotsAbove the number of stack slots above the reference, which shows whether it is a
   *     call's receiver or an argument
   */
  private boolean isReadOnlyUse(AbstractInsnNode insn, int slotsAbove, int mutableLevels) {
    if (insn instanceof MethodInsnNode call) {
      boolean isReceiver = slotsAbove == OperandStack.argumentSlots(call.desc);
      return isReceiver
          ? isReadOnlyCall(call, mutableLevels)
          : mutableLevels == 1 && ARGUMENT_READERS.contains(call.owner + "." + call.name);
    } else if (insn instanceof VarInsnNode store) {
      return loadsAfter(store).stream().allMatch(load -> isOnlyRead(load, mutableLevels));
    }
    return insn.getOpcode() == Opcodes.ARRAYLENGTH
        || (OperandStack.isArrayLoad(insn.getOpcode()) && isOnlyRead(insn, mutableLevels - 1));
  }

  private boolean isReadOnlyCall(MethodInsnNode call, int mutableLevels) {
    boolean hasImmutableElements = mutableLevels == 1;
    if (QUERY_METHODS.contains(call.name)) {
      return true;
    } else if (TRAVERSAL_METHODS.contains(call.name)) {
      return hasImmutableElements;
    } else if (ELEMENT_GETTERS.contains(call.name)) {
      return isOnlyRead(call, mutableLevels - 1);
    } else if (VIEW_METHODS.contains(call.name)) {
      return isOnlyRead(call, mutableLevels);
    } else if (call.name.equals("entrySet")) {
      // The entries add a mutable level, because they have setValue.
      return hasImmutableElements && isOnlyRead(call, mutableLevels + 1);
    }
    return false;
  }

  /** The loads of a local variable that may see the value of this store. */
  private List<AbstractInsnNode> loadsAfter(VarInsnNode store) {
    List<AbstractInsnNode> loads = new ArrayList<>();
    Set<AbstractInsnNode> seen = new HashSet<>();
    Deque<AbstractInsnNode> pending = new ArrayDeque<>(successors(store));
    while (!pending.isEmpty()) {
      AbstractInsnNode insn = pending.pop();
      boolean sameVariable = insn instanceof VarInsnNode use && use.var == store.var;
      boolean overwrites = sameVariable && insn.getOpcode() != Opcodes.ALOAD;
      if (!overwrites && seen.add(insn)) {
        pending.addAll(successors(insn));
        if (sameVariable) {
          loads.add(insn);
        }
      }
    }
    return loads;
  }

  /**
   * Returns the instructions that may run directly after this one, including exception handlers.
   */
  private List<AbstractInsnNode> successors(AbstractInsnNode insn) {
    List<AbstractInsnNode> next = new ArrayList<>();
    if (stack.fallsThrough(insn) && insn.getNext() != null) {
      next.add(insn.getNext());
    }
    if (insn instanceof JumpInsnNode jump) {
      next.add(jump.label);
    } else if (insn instanceof TableSwitchInsnNode table) {
      next.addAll(table.labels);
      next.add(table.dflt);
    } else if (insn instanceof LookupSwitchInsnNode lookup) {
      next.addAll(lookup.labels);
      next.add(lookup.dflt);
    }
    for (TryCatchBlockNode block : method.tryCatchBlocks) {
      if (index(block.start) <= index(insn) && index(insn) < index(block.end)) {
        next.add(block.handler);
      }
    }
    return next;
  }

  private int index(AbstractInsnNode insn) {
    return method.instructions.indexOf(insn);
  }
}
