package paxoslab.solution.bytecode;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LocalVariableNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;
import paxoslab.guard.Guard;

/**
 * Names the values that a method reads as its source does, such as {@code log.get(i).term()}. It
 * follows the operand stack through simple instructions, and forgets it at any other.
 */
final class Expressions {
  private static final String UNKNOWN = "…";
  private static final String GUARD = Type.getInternalName(Guard.class);
  private static final String THIS = "this";
  private static final int LONGEST_ARGUMENTS = 24;

  /** The value that an instruction leaves on the stack. */
  record Read(String name, Type type) {}

  private final MethodNode method;
  private final Map<AbstractInsnNode, Read> reads = new HashMap<>();
  private final Deque<String> stack = new ArrayDeque<>();

  Expressions(MethodNode method) {
    this.method = method;
    method.instructions.forEach(this::visit);
  }

  /**
   * The variable, field, element or call result that an instruction reads; null for other
   * instructions.
   */
  @Nullable Read at(AbstractInsnNode insn) {
    return reads.get(insn);
  }

  /** The instruction that takes a value, apart from casts and boxing. */
  static AbstractInsnNode consumer(AbstractInsnNode insn) {
    AbstractInsnNode next = Lines.next(insn);
    while (next != null && converts(next)) {
      next = Lines.next(next);
    }
    // The guard's code comes between a result and its return.
    AbstractInsnNode later = next;
    while (later != null && mayBeGuards(later)) {
      later = Lines.next(later);
    }
    boolean returns =
        later != null
            && later.getOpcode() >= Opcodes.IRETURN
            && later.getOpcode() <= Opcodes.ARETURN;
    return Objects.requireNonNull(returns ? later : next, "a method ends with a return or a throw");
  }

  private static boolean mayBeGuards(AbstractInsnNode insn) {
    int op = insn.getOpcode();
    return op <= Opcodes.ALOAD
        || op == Opcodes.DUP
        || (insn instanceof MethodInsnNode call && call.owner.equals(GUARD));
  }

  /** The method's parameters and local variables, without those that the compiler added. */
  Stream<LocalVariableNode> variables() {
    return Stream.ofNullable(method.localVariables)
        .flatMap(List::stream)
        .filter(local -> !local.name.matches("this|.*\\$\\d*\\w*"));
  }

  /** The variable that an instruction accesses. A store before the scope begins declares it. */
  Optional<LocalVariableNode> variable(AbstractInsnNode insn, int slot) {
    InsnList all = method.instructions;
    int at = all.indexOf(insn) + 1;
    return variables()
        .filter(local -> local.index == slot)
        .filter(local -> all.indexOf(local.start) <= at && at <= all.indexOf(local.end))
        .findFirst();
  }

  private void visit(AbstractInsnNode insn) {
    int op = insn.getOpcode();
    if ((op < 0 && !(insn instanceof FrameNode)) || converts(insn)) {
      return;
    }
    if (insn instanceof VarInsnNode load && op <= Opcodes.ALOAD) {
      load(load);
    } else if (insn instanceof FieldInsnNode field && op == Opcodes.GETFIELD) {
      field(field);
    } else if (insn instanceof MethodInsnNode call) {
      call(call);
    } else if (insn instanceof InvokeDynamicInsnNode call) {
      arguments(call.desc);
      stack.push(UNKNOWN);
    } else if ((op >= Opcodes.ACONST_NULL && op <= Opcodes.LDC) || op == Opcodes.GETSTATIC) {
      stack.push(constant(insn));
    } else {
      operate(insn);
    }
  }

  private static String constant(AbstractInsnNode insn) {
    int op = insn.getOpcode();
    if (op >= Opcodes.ICONST_M1 && op <= Opcodes.ICONST_5) {
      return String.valueOf(op - Opcodes.ICONST_0);
    } else if (insn instanceof IntInsnNode number) {
      return String.valueOf(number.operand);
    } else if (insn instanceof LdcInsnNode load && load.cst instanceof String text) {
      return '"' + text + '"';
    }
    return insn instanceof FieldInsnNode field ? field.name : UNKNOWN;
  }

  private void operate(AbstractInsnNode insn) {
    switch (insn.getOpcode()) {
      case Opcodes.NEW -> stack.push(UNKNOWN);
      case Opcodes.DUP -> stack.push(stack.isEmpty() ? UNKNOWN : stack.element());
      case Opcodes.IADD, Opcodes.LADD -> sum(" + ");
      case Opcodes.ISUB, Opcodes.LSUB -> sum(" - ");
      case Opcodes.IALOAD -> element(insn, Type.INT_TYPE);
      case Opcodes.LALOAD -> element(insn, Type.LONG_TYPE);
      case Opcodes.AALOAD -> element(insn, Type.getType(Object.class));
      case Opcodes.ARRAYLENGTH -> part(insn, pop(), ".length", Type.INT_TYPE);
      default -> stack.clear();
    }
  }

  private static boolean converts(AbstractInsnNode insn) {
    return insn.getOpcode() == Opcodes.CHECKCAST
        || insn.getOpcode() == Opcodes.I2L
        || (insn instanceof MethodInsnNode call
            && call.owner.matches("java/lang/(Integer|Long|Double|Boolean|Character)")
            && (call.name + call.desc).matches("valueOf\\(.\\).*|[a-z]+Value\\(\\)."));
  }

  private void load(VarInsnNode load) {
    boolean isThis = load.var == 0 && (method.access & Opcodes.ACC_STATIC) == 0;
    variable(load, load.var)
        .ifPresentOrElse(
            local -> read(load, local.name, Type.getType(local.desc)),
            () -> stack.push(isThis ? THIS : UNKNOWN));
  }

  private void field(FieldInsnNode field) {
    String owner = pop();
    Type type = Type.getType(field.desc);
    if (field.name.startsWith("this$")) {
      stack.push(THIS);
    } else if (owner.equals(THIS) && variables().noneMatch(one -> one.name.equals(field.name))) {
      // An inner class keeps a captured variable in a field.
      read(field, field.name.replace("val$", ""), type);
    } else {
      read(field, owner + "." + field.name, type);
    }
  }

  private void call(MethodInsnNode call) {
    String text = call.name + "(" + arguments(call.desc) + ")";
    String receiver = call.getOpcode() == Opcodes.INVOKESTATIC ? UNKNOWN : pop();
    Type result = Type.getReturnType(call.desc);
    if (result.getSize() > 0 && receiver.equals(THIS)) {
      read(call, text, result);
    } else if (result.getSize() > 0) {
      part(call, receiver, "." + text, result);
    }
  }

  private String arguments(String descriptor) {
    Type[] types = Type.getArgumentTypes(descriptor);
    List<String> arguments = new ArrayList<>();
    for (int i = types.length - 1; i >= 0; i--) {
      String argument = pop();
      boolean isTruthValue = types[i].equals(Type.BOOLEAN_TYPE) && argument.matches("[01]");
      arguments.add(0, isTruthValue ? String.valueOf(argument.equals("1")) : argument);
    }
    String text = String.join(", ", arguments);
    return text.length() > LONGEST_ARGUMENTS ? UNKNOWN : text;
  }

  private void sum(String sign) {
    String right = pop();
    String left = pop();
    stack.push(left + sign + (right.contains(" ") ? "(" + right + ")" : right));
  }

  private void element(AbstractInsnNode insn, Type type) {
    String index = pop();
    part(insn, pop(), "[" + index + "]", type);
  }

  private void part(AbstractInsnNode insn, String whole, String suffix, Type type) {
    if (whole.startsWith(UNKNOWN)) {
      stack.push(UNKNOWN);
    } else {
      read(insn, whole + suffix, type);
    }
  }

  private void read(AbstractInsnNode insn, String name, Type type) {
    reads.put(insn, new Read(name, type));
    stack.push(name);
  }

  private String pop() {
    return stack.isEmpty() ? UNKNOWN : stack.pop();
  }
}
