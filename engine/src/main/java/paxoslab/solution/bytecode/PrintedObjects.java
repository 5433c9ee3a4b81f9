package paxoslab.solution.bytecode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Makes a print statement cheap while its output is discarded. The simulator polls a peer's status
 * many times per event, and converting a map to text each time would cost more than the simulation.
 *
 * <p>A <em>conversion</em> is a call that turns objects into text, such as a string concatenation.
 * If that text goes straight to {@code System.out}, {@code System.err} or {@code env.log}, each
 * object first passes through {@link paxoslab.guard.Guard#printed}, which may replace it with null.
 * The expressions that yield the objects are still evaluated, because they may have side effects.
 */
final class PrintedObjects {
  private static final Type STRING = Type.getType(String.class);

  private final OperandStack stack;

  /** The calls that write to the node's output, as opposed to a stream of the student's own. */
  private final Set<AbstractInsnNode> outputCalls = new HashSet<>();

  private PrintedObjects(ClassNode owner, MethodNode method) {
    stack = new OperandStack(owner, method);
    for (AbstractInsnNode insn : method.instructions) {
      if (isLogCall(insn)) {
        outputCalls.add(insn);
      } else if (pushesSystemStream(insn)) {
        OperandStack.Consumer consumer = stack.consumerOf(insn);
        if (consumer != null && isPrintCall(consumer.instruction())) {
          outputCalls.add(consumer.instruction());
        }
      }
    }
  }

  static void instrument(ClassNode owner, MethodNode method) {
    List<AbstractInsnNode> code = List.of(method.instructions.toArray());
    if (code.stream().noneMatch(insn -> isLogCall(insn) || pushesSystemStream(insn))) {
      return;
    }
    PrintedObjects analysis = new PrintedObjects(owner, method);
    // Find all conversions first, because inserting code invalidates the stack's heights.
    List<AbstractInsnNode> conversions =
        code.stream().filter(insn -> isConversion(insn) && analysis.isOnlyPrinted(insn)).toList();
    for (AbstractInsnNode conversion : conversions) {
      method.instructions.insertBefore(conversion, filterArguments(conversion, method.maxLocals));
    }
  }

  /** True if a conversion's text reaches nothing but an output call. */
  private boolean isOnlyPrinted(AbstractInsnNode conversion) {
    OperandStack.Consumer consumer = stack.consumerOf(conversion);
    if (consumer == null) {
      return false;
    }
    AbstractInsnNode next = consumer.instruction();
    return outputCalls.contains(next) || (isConcatenation(next) && isOnlyPrinted(next));
  }

  /**
   * Returns code that passes a conversion's object arguments through the guard. To reach them, it
   * moves all arguments from the stack to unused local variables, and back.
   */
  private static InsnList filterArguments(AbstractInsnNode conversion, int firstUnusedLocal) {
    String descriptor =
        conversion instanceof MethodInsnNode call
            ? call.desc
            : ((InvokeDynamicInsnNode) conversion).desc;
    InsnList code = new InsnList();
    int local = firstUnusedLocal;
    for (Type argument : Type.getArgumentTypes(descriptor)) {
      // The last argument is on top, so each store goes before those of the earlier arguments.
      code.insert(new VarInsnNode(argument.getOpcode(Opcodes.ISTORE), local));
      code.add(new VarInsnNode(argument.getOpcode(Opcodes.ILOAD), local));
      boolean isReference = argument.getSort() == Type.OBJECT || argument.getSort() == Type.ARRAY;
      if (isReference && !argument.equals(STRING)) {
        code.add(
            new MethodInsnNode(
                Opcodes.INVOKESTATIC,
                MethodRewriter.GUARD,
                "printed",
                "(Ljava/lang/Object;)Ljava/lang/Object;"));
        code.add(new TypeInsnNode(Opcodes.CHECKCAST, argument.getInternalName()));
      }
      local += argument.getSize();
    }
    return code;
  }

  /** True for the conversions that accept null in place of each object. */
  private static boolean isConversion(AbstractInsnNode insn) {
    if (!(insn instanceof MethodInsnNode call)) {
      return isConcatenation(insn);
    }
    return switch (call.owner + "." + call.name) {
      case "java/lang/String.format", "java/lang/String.formatted" -> true;
      // Later versions of javac call valueOf for each object in a concatenation.
      case "java/lang/String.valueOf" -> call.desc.startsWith("(Ljava/lang/Object;)");
      default -> false;
    };
  }

  private static boolean isConcatenation(AbstractInsnNode insn) {
    return insn instanceof InvokeDynamicInsnNode call
        && call.bsm.getOwner().equals("java/lang/invoke/StringConcatFactory");
  }

  private static boolean isPrintCall(AbstractInsnNode insn) {
    return insn instanceof MethodInsnNode call
        && call.owner.equals("java/io/PrintStream")
        && call.name.startsWith("print");
  }

  private static boolean isLogCall(AbstractInsnNode insn) {
    return insn instanceof MethodInsnNode call
        && call.owner.equals("paxoslab/api/Env")
        && call.name.equals("log");
  }

  private static boolean pushesSystemStream(AbstractInsnNode insn) {
    return insn instanceof FieldInsnNode field && field.owner.equals("java/lang/System");
  }
}
