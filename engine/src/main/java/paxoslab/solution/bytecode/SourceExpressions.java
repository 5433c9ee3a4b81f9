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
 * Reconstructs from a method's bytecode the source text of each expression that it reads, such as
 * {@code log.get(i).term()}. The debugger uses these texts to label the values that a line has
 * read.
 *
 * <p>The constructor passes over the instructions once, and simulates the operand stack with texts
 * in place of values. For example, loading a variable pushes {@code entry}, and reading a field
 * replaces that by {@code entry.term}. The stack is cleared at every unsupported instruction and
 * wherever branches join, and the lost operands count as unknown.
 */
final class SourceExpressions {
  /** The text of an operand that can't be reconstructed. */
  private static final String UNKNOWN = "…";

  private static final String GUARD = Type.getInternalName(Guard.class);
  private static final String THIS = "this";

  /** A longer argument list is shown as {@link #UNKNOWN}. */
  private static final int MAX_ARGUMENTS_LENGTH = 24;

  /** The source text and the type of the value that an instruction pushes. */
  record Read(String name, Type type) {}

  private final MethodNode method;
  private final Map<AbstractInsnNode, Read> reads = new HashMap<>();

  /** The source texts of the values on the operand stack at the current instruction. */
  private final Deque<String> stack = new ArrayDeque<>();

  SourceExpressions(MethodNode method) {
    this.method = method;
    method.instructions.forEach(this::visit);
  }

  /**
   * The variable, field, element or call result that an instruction reads; null for other
   * instructions.
   */
  @Nullable Read readAt(AbstractInsnNode insn) {
    return reads.get(insn);
  }

  /**
   * Returns the instruction that follows a read, ignoring casts and boxing, so that the caller can
   * see whether the value is immediately stored, returned or discarded.
   */
  static AbstractInsnNode consumer(AbstractInsnNode insn) {
    AbstractInsnNode next = Lines.next(insn);
    while (next != null && isConversion(next)) {
      next = Lines.next(next);
    }
    // An earlier rewriting may have inserted calls of Guard before a return, so look past them.
    AbstractInsnNode afterGuardCalls = next;
    while (afterGuardCalls != null && mayBelongToGuardCall(afterGuardCalls)) {
      afterGuardCalls = Lines.next(afterGuardCalls);
    }
    boolean isReturned =
        afterGuardCalls != null
            && afterGuardCalls.getOpcode() >= Opcodes.IRETURN
            && afterGuardCalls.getOpcode() <= Opcodes.ARETURN;
    return Objects.requireNonNull(
        isReturned ? afterGuardCalls : next, "a method ends with a return or a throw");
  }

  /**
   * True for a call of {@link Guard}, or for an instruction that could push one of its arguments.
   */
  private static boolean mayBelongToGuardCall(AbstractInsnNode insn) {
    int opcode = insn.getOpcode();
    boolean pushesConstantOrVariable = opcode <= Opcodes.ALOAD;
    return pushesConstantOrVariable
        || opcode == Opcodes.DUP
        || (insn instanceof MethodInsnNode call && call.owner.equals(GUARD));
  }

  /**
   * The method's parameters and local variables, without {@code this} and the compiler's own, such
   * as {@code i$}.
   */
  Stream<LocalVariableNode> variables() {
    return Stream.ofNullable(method.localVariables)
        .flatMap(List::stream)
        .filter(local -> !local.name.matches("this|.*\\$\\d*\\w*"));
  }

  /** Returns the variable that an instruction accesses in a slot. */
  Optional<LocalVariableNode> variable(AbstractInsnNode insn, int slot) {
    InsnList instructions = method.instructions;
    // A variable's scope begins just after the store that initializes it.
    int nextIndex = instructions.indexOf(insn) + 1;
    return variables()
        .filter(local -> local.index == slot)
        .filter(local ->
            instructions.indexOf(local.start) <= nextIndex
                && nextIndex <= instructions.indexOf(local.end))
        .findFirst();
  }

  private void visit(AbstractInsnNode insn) {
    int opcode = insn.getOpcode();
    boolean isLabelOrLineNumber = opcode < 0 && !(insn instanceof FrameNode);
    if (isLabelOrLineNumber || isConversion(insn)) {
      return;
    }
    if (insn instanceof VarInsnNode load && opcode <= Opcodes.ALOAD) {
      visitLoad(load);
    } else if (insn instanceof FieldInsnNode field && opcode == Opcodes.GETFIELD) {
      visitFieldRead(field);
    } else if (insn instanceof MethodInsnNode call) {
      visitCall(call);
    } else if (insn instanceof InvokeDynamicInsnNode call) {
      popArguments(call.desc);
      stack.push(UNKNOWN);
    } else if ((opcode >= Opcodes.ACONST_NULL && opcode <= Opcodes.LDC)
        || opcode == Opcodes.GETSTATIC) {
      stack.push(constantText(insn));
    } else {
      visitOther(insn);
    }
  }

  private static String constantText(AbstractInsnNode insn) {
    int opcode = insn.getOpcode();
    if (opcode >= Opcodes.ICONST_M1 && opcode <= Opcodes.ICONST_5) {
      return String.valueOf(opcode - Opcodes.ICONST_0);
    } else if (insn instanceof IntInsnNode number) {
      return String.valueOf(number.operand);
    } else if (insn instanceof LdcInsnNode load && load.cst instanceof String text) {
      return '"' + text + '"';
    }
    return insn instanceof FieldInsnNode field ? field.name : UNKNOWN;
  }

  private void visitOther(AbstractInsnNode insn) {
    switch (insn.getOpcode()) {
      case Opcodes.NEW -> stack.push(UNKNOWN);
      case Opcodes.DUP -> stack.push(stack.isEmpty() ? UNKNOWN : stack.element());
      case Opcodes.IADD, Opcodes.LADD -> visitArithmetic(" + ");
      case Opcodes.ISUB, Opcodes.LSUB -> visitArithmetic(" - ");
      case Opcodes.IALOAD -> visitArrayLoad(insn, Type.INT_TYPE);
      case Opcodes.LALOAD -> visitArrayLoad(insn, Type.LONG_TYPE);
      case Opcodes.AALOAD -> visitArrayLoad(insn, Type.getType(Object.class));
      case Opcodes.ARRAYLENGTH -> recordAccess(insn, pop(), ".length", Type.INT_TYPE);
      default -> stack.clear();
    }
  }

  /**
   * True for a cast, a widening to long, boxing ({@code Integer.valueOf(int)}) or unboxing ({@code
   * intValue()}). These leave an expression's text unchanged.
   */
  private static boolean isConversion(AbstractInsnNode insn) {
    return insn.getOpcode() == Opcodes.CHECKCAST
        || insn.getOpcode() == Opcodes.I2L
        || (insn instanceof MethodInsnNode call
            && call.owner.matches("java/lang/(Integer|Long|Double|Boolean|Character)")
            && (call.name + call.desc).matches("valueOf\\(.\\).*|[a-z]+Value\\(\\)."));
  }

  private void visitLoad(VarInsnNode load) {
    boolean isThis = load.var == 0 && (method.access & Opcodes.ACC_STATIC) == 0;
    variable(load, load.var)
        .ifPresentOrElse(
            local -> recordRead(load, local.name, Type.getType(local.desc)),
            () -> stack.push(isThis ? THIS : UNKNOWN));
  }

  private void visitFieldRead(FieldInsnNode field) {
    String owner = pop();
    Type type = Type.getType(field.desc);
    if (field.name.startsWith("this$")) {
      // The source doesn't mention an inner class's reference to its outer object.
      stack.push(THIS);
    } else if (owner.equals(THIS)
        && variables().noneMatch(local -> local.name.equals(field.name))) {
      // No variable hides the field, so "this." is left out. An inner class keeps a captured
      // variable x in the field val$x.
      recordRead(field, field.name.replace("val$", ""), type);
    } else {
      recordRead(field, owner + "." + field.name, type);
    }
  }

  private void visitCall(MethodInsnNode call) {
    String text = call.name + "(" + popArguments(call.desc) + ")";
    String receiver = call.getOpcode() == Opcodes.INVOKESTATIC ? UNKNOWN : pop();
    Type result = Type.getReturnType(call.desc);
    if (result.getSort() == Type.VOID) {
      return;
    }
    if (receiver.equals(THIS)) {
      recordRead(call, text, result);
    } else {
      recordAccess(call, receiver, "." + text, result);
    }
  }

  /** Pops the arguments of a call, and returns their texts separated by commas. */
  private String popArguments(String descriptor) {
    Type[] types = Type.getArgumentTypes(descriptor);
    List<String> arguments = new ArrayList<>();
    for (int i = types.length - 1; i >= 0; i--) {
      String argument = pop();
      boolean isBooleanLiteral = types[i].equals(Type.BOOLEAN_TYPE) && argument.matches("[01]");
      arguments.add(0, isBooleanLiteral ? String.valueOf(argument.equals("1")) : argument);
    }
    String text = String.join(", ", arguments);
    return text.length() > MAX_ARGUMENTS_LENGTH ? UNKNOWN : text;
  }

  private void visitArithmetic(String operator) {
    String right = pop();
    String left = pop();
    stack.push(left + operator + (right.contains(" ") ? "(" + right + ")" : right));
  }

  private void visitArrayLoad(AbstractInsnNode insn, Type type) {
    String index = pop();
    recordAccess(insn, pop(), "[" + index + "]", type);
  }

  /**
   * Records a read such as {@code target[i]} or {@code target.size()}, unless the target is
   * unknown.
   */
  private void recordAccess(AbstractInsnNode insn, String target, String suffix, Type type) {
    if (target.startsWith(UNKNOWN)) {
      stack.push(UNKNOWN);
    } else {
      recordRead(insn, target + suffix, type);
    }
  }

  private void recordRead(AbstractInsnNode insn, String name, Type type) {
    reads.put(insn, new Read(name, type));
    stack.push(name);
  }

  private String pop() {
    return stack.isEmpty() ? UNKNOWN : stack.pop();
  }
}
