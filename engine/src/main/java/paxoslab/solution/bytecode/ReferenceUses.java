package paxoslab.solution.bytecode;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.AnalyzerAdapter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Follows a reference to an array or collection through one method, to prove that the method
 * neither changes the object nor lets it escape. An unknown use counts as a change.
 */
final class ReferenceUses {
  private static final Set<String> QUERIES =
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
  private static final Set<String> ELEMENTS =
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
  private static final Set<String> VIEWS = Set.of("iterator", "keySet", "values", "subList");

  /** Methods that pass on the elements of their receiver, but not the receiver. */
  private static final Set<String> TRAVERSALS = Set.of("clone", "forEach", "stream", "toArray");

  /** Methods that do the same with an argument. */
  private static final Set<String> COPIERS =
      NameTable.names(
          """
          java/lang/String.join
          java/util/Arrays. binarySearch copyOf copyOfRange equals stream toString
          java/util/ Collections.max Collections.min EnumSet.copyOf List.copyOf
          java/util/ ArrayDeque.<init> ArrayList.<init> EnumMap.<init> HashMap.<init> HashSet.<init>
          java/util/ LinkedHashMap.<init> LinkedHashSet.<init> TreeMap.<init> TreeSet.<init>
          java/util/stream/ DoubleStream.of IntStream.of LongStream.of
          """);

  private static final int NO_STACK = -1;

  private record Use(AbstractInsnNode load, int depth) {}

  private final MethodNode method;
  private final Set<Use> followed = new HashSet<>();

  /** The stack's height before each instruction; {@link #NO_STACK} after a goto or a return. */
  private final int[] heights;

  ReferenceUses(ClassNode owner, MethodNode method) {
    this.method = method;
    heights = new int[method.instructions.size() + 1];
    AnalyzerAdapter frame =
        new AnalyzerAdapter(owner.name, method.access, method.name, method.desc, null);
    for (AbstractInsnNode insn : method.instructions) {
      insn.accept(frame);
      heights[index(insn) + 1] = frame.stack == null ? NO_STACK : frame.stack.size();
    }
  }

  /**
   * True if the object that an instruction pushes is only read.
   *
   * @param depth its levels of mutable objects: 2 for an {@code int[][]}, 0 for an immutable value
   */
  boolean onlyRead(AbstractInsnNode push, int depth) {
    if (depth == 0 || !followed.add(new Use(push, depth))) {
      return true;
    }
    int height = heights[index(push) + 1];
    for (AbstractInsnNode insn = push.getNext(); insn != null; insn = insn.getNext()) {
      int above = heights[index(insn)] - height;
      if (above == 0
          && insn instanceof JumpInsnNode jump
          && jump.getOpcode() == Opcodes.GOTO
          && index(jump.label) > index(jump)) {
        insn = jump.label; // The reference is the value of a conditional expression.
      } else if (insn.getOpcode() >= 0 && reach(insn) > above) {
        return reads(insn, above, depth);
      }
    }
    return false;
  }

  /** How far down the stack an instruction may take a reference from, in slots. */
  private int reach(AbstractInsnNode insn) {
    int opcode = insn.getOpcode();
    if (insn instanceof MethodInsnNode call) {
      return argumentSlots(call.desc) + (opcode == Opcodes.INVOKESTATIC ? 0 : 1);
    } else if (insn instanceof InvokeDynamicInsnNode call) {
      return argumentSlots(call.desc);
    } else if (isArrayLoad(opcode)) {
      return 2;
    } else if (opcode <= Opcodes.ALOAD) {
      return 0;
    }
    int after = heights[index(insn) + 1];
    return switch (opcode) {
      case Opcodes.GETSTATIC, Opcodes.NEW, Opcodes.IINC, Opcodes.CHECKCAST -> 0;
      case Opcodes.DUP_X1, Opcodes.DUP2, Opcodes.SWAP -> 2;
      case Opcodes.DUP_X2, Opcodes.DUP2_X1 -> 3;
      case Opcodes.DUP2_X2 -> 4;
      default -> after == NO_STACK ? 1 : Math.max(1, heights[index(insn)] - after);
    };
  }

  private boolean reads(AbstractInsnNode insn, int above, int depth) {
    if (insn instanceof MethodInsnNode call) {
      boolean isReceiver = above == argumentSlots(call.desc);
      return isReceiver
          ? readsReceiver(call, depth)
          : depth == 1 && COPIERS.contains(call.owner + "." + call.name);
    } else if (insn instanceof VarInsnNode store) {
      return loadsAfter(store).stream().allMatch(load -> onlyRead(load, depth));
    }
    return insn.getOpcode() == Opcodes.ARRAYLENGTH
        || (isArrayLoad(insn.getOpcode()) && onlyRead(insn, depth - 1));
  }

  private boolean readsReceiver(MethodInsnNode call, int depth) {
    return QUERIES.contains(call.name)
        || (TRAVERSALS.contains(call.name) && depth == 1)
        || (ELEMENTS.contains(call.name) && onlyRead(call, depth - 1))
        || (VIEWS.contains(call.name) && onlyRead(call, depth))
        // An entry is one more mutable level, because of setValue.
        || (call.name.equals("entrySet") && depth == 1 && onlyRead(call, 2));
  }

  /** The loads of a local variable that may see the value of this store. */
  private List<AbstractInsnNode> loadsAfter(VarInsnNode store) {
    List<AbstractInsnNode> loads = new ArrayList<>();
    Set<AbstractInsnNode> seen = new HashSet<>();
    Deque<AbstractInsnNode> open = new ArrayDeque<>(successors(store));
    while (!open.isEmpty()) {
      AbstractInsnNode insn = open.pop();
      boolean sameVariable = insn instanceof VarInsnNode use && use.var == store.var;
      boolean overwrites = sameVariable && insn.getOpcode() != Opcodes.ALOAD;
      if (!overwrites && seen.add(insn)) {
        open.addAll(successors(insn));
        if (sameVariable) {
          loads.add(insn);
        }
      }
    }
    return loads;
  }

  private List<AbstractInsnNode> successors(AbstractInsnNode insn) {
    List<AbstractInsnNode> next = new ArrayList<>();
    boolean fallsThrough = insn.getOpcode() < 0 || heights[index(insn) + 1] != NO_STACK;
    if (fallsThrough && insn.getNext() != null) {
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

  private static boolean isArrayLoad(int opcode) {
    return opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD;
  }

  private static int argumentSlots(String descriptor) {
    return (Type.getArgumentsAndReturnSizes(descriptor) >> 2) - 1;
  }
}
