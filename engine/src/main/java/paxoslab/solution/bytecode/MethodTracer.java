package paxoslab.solution.bytecode;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.LocalVariableNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;
import paxoslab.guard.Traced;
import paxoslab.guard.Tracer;

/**
 * Adds the calls of {@link Traced} to one method. It adds no jumps, and uses its temporary
 * variables only between two instructions, so the method's frames stay valid.
 */
final class MethodTracer {
  private static final String TRACED = Type.getInternalName(Traced.class);
  private static final Type OBJECT = Type.getType(Object.class);

  /** The JDK's types whose objects can change. */
  private static final Pattern MUTABLE =
      Pattern.compile(
          "java/util/(?!stream/|function/|Optional|Objects|Random|Comparator|.*Future).*|java/lang/(StringBu.*|System|Iterable|Appendable)");

  /** Methods that change nothing. One that is missing here only costs time. */
  private static final Pattern READS =
      Pattern.compile(
          "get|getOrDefault|getKey|getValue|size|length|is[A-Z].*|contains.*|equals|hashCode|toString|hasNext|next|stream|forEach|of|copyOf|<init>");

  private static final Pattern VIEWS =
      Pattern.compile(
          "(sub|head|tail|descending)[A-Z].*|.*[kK]eySet|values|entrySet|.*[iI]terator");

  /** The element types of the array stores, from IASTORE on. */
  private static final List<Type> ELEMENTS =
      List.of(
          Type.INT_TYPE,
          Type.LONG_TYPE,
          Type.FLOAT_TYPE,
          Type.DOUBLE_TYPE,
          OBJECT,
          Type.INT_TYPE,
          Type.INT_TYPE,
          Type.INT_TYPE);

  private final MethodNode method;
  private final int number;
  private final List<String> names;
  private final boolean isRoot;
  private final StudentClasses types;
  private final Expressions expressions;

  // Inserted at the end, because the scopes of local variables are looked up by index.
  private final Map<AbstractInsnNode, MethodNode> before = new LinkedHashMap<>();
  private final Map<AbstractInsnNode, MethodNode> after = new LinkedHashMap<>();

  /** False in a constructor until it has called another: until then, no code may get "this". */
  private boolean initialized;

  private int uninitializedObjects;

  /** Numbers the names of variables and expressions by adding them to {@code names}. */
  MethodTracer(
      MethodNode method, int number, List<String> names, boolean isRoot, StudentClasses types) {
    this.types = types;
    this.expressions = new Expressions(method);
    this.method = method;
    this.number = number;
    this.names = names;
    this.isRoot = isRoot;
    this.initialized = !method.name.equals("<init>");
  }

  /** Reports only that the method begins, so that the debugger can avoid running it. */
  static void markEntry(MethodNode method) {
    method.instructions.insert(
        new MethodInsnNode(Opcodes.INVOKESTATIC, TRACED, "enterUntraced", "()V", false));
  }

  void trace() {
    InsnList entry = entry();
    method.instructions.forEach(this::visit);
    before.forEach((insn, code) -> method.instructions.insertBefore(insn, code.instructions));
    after.forEach((insn, code) -> method.instructions.insert(insn, code.instructions));
    method.instructions.insert(entry);
  }

  private InsnList entry() {
    MethodNode piece = new MethodNode();
    GeneratorAdapter code = code(piece);
    boolean isStatic = (method.access & Opcodes.ACC_STATIC) != 0;
    if (isStatic || !initialized) {
      code.visitInsn(Opcodes.ACONST_NULL);
    } else {
      piece.visitVarInsn(Opcodes.ALOAD, 0);
    }
    code.push(site(Lines.first(method)));
    call(piece, "enter", "(Ljava/lang/Object;I)V");
    int slots = (Type.getArgumentsAndReturnSizes(method.desc) >> 2) - (isStatic ? 1 : 0);
    expressions
        .variables()
        .filter(local -> local.index < slots)
        .sorted((a, b) -> a.index - b.index)
        .forEach(local -> report(piece, local));
    return piece.instructions;
  }

  private void visit(AbstractInsnNode insn) {
    int op = insn.getOpcode();
    if (insn instanceof LineNumberNode line) {
      lineBegins(start(line), line.line);
    } else if (insn instanceof JumpInsnNode jump) {
      jumps(jump);
    } else if (insn instanceof VarInsnNode store && op >= Opcodes.ISTORE) {
      local(insn, store.var);
    } else if (insn instanceof IincInsnNode step) {
      local(insn, step.var);
    } else if (op == Opcodes.NEW) {
      uninitializedObjects++;
    } else if (op == Opcodes.PUTFIELD && initialized) {
      wrote(insn, keep(insn, OBJECT, Type.getType(((FieldInsnNode) insn).desc)).get(0));
    } else if (op >= Opcodes.IASTORE && op <= Opcodes.SASTORE) {
      wrote(insn, keep(insn, OBJECT, Type.INT_TYPE, ELEMENTS.get(op - Opcodes.IASTORE)).get(0));
    } else if (op >= Opcodes.IRETURN && op <= Opcodes.RETURN) {
      returns(insn);
    } else if (insn instanceof MethodInsnNode call) {
      visitCall(call);
    }
    Expressions.Read read = expressions.at(insn);
    if (read != null) {
      read(insn, read);
    }
  }

  /** The compiler may count the jump that ends a block as part of a pattern's line after it. */
  private static AbstractInsnNode start(LineNumberNode line) {
    AbstractInsnNode first = Lines.next(line);
    if (first != null && first.getOpcode() == Opcodes.GOTO) {
      for (AbstractInsnNode insn = first;
          insn != null && !(insn instanceof LineNumberNode);
          insn = insn.getNext()) {
        if (insn.getOpcode() == Opcodes.INSTANCEOF) {
          return first;
        }
      }
    }
    return line;
  }

  /** A loop over elements goes back into the middle of its first line, where no line begins. */
  private void jumps(JumpInsnNode jump) {
    if (method.instructions.indexOf(jump.label) < method.instructions.indexOf(jump)) {
      AbstractInsnNode earlier = Lines.next(jump.label);
      while (earlier != null && !(earlier instanceof LineNumberNode)) {
        earlier = earlier.getPrevious();
      }
      if (earlier instanceof LineNumberNode line && Lines.next(line) != Lines.next(jump.label)) {
        lineBegins(jump.label, line.line);
      }
    }
  }

  private void lineBegins(AbstractInsnNode previous, int line) {
    AbstractInsnNode first = Lines.next(previous);
    if (first != null) {
      // Frames name a new object by the label before its "new", so nothing may come between.
      MethodNode piece = piece(first.getOpcode() == Opcodes.NEW ? after : before, first);
      code(piece).push(site(line));
      call(piece, "line", "(I)V");
    }
  }

  private void local(AbstractInsnNode insn, int slot) {
    expressions.variable(insn, slot).ifPresent(local -> report(piece(after, insn), local));
  }

  /** Reports the value that an instruction leaves on the stack, unless the code discards it. */
  private void read(AbstractInsnNode insn, Expressions.Read read) {
    AbstractInsnNode next = Expressions.consumer(insn);
    int consumer = next.getOpcode();
    if (consumer == Opcodes.POP || consumer == Opcodes.POP2) {
      return;
    }
    MethodNode piece = piece(after, insn);
    GeneratorAdapter code = code(piece);
    boolean wide = read.type().getSize() == 2;
    if (insn instanceof FieldInsnNode field && !isConstant(field)) {
      piece(before, insn).visitInsn(Opcodes.DUP);
      piece.visitInsn(wide ? Opcodes.DUP2_X1 : Opcodes.DUP_X1);
      code.valueOf(read.type());
      code.swap();
    } else {
      piece.visitInsn(wide ? Opcodes.DUP2 : Opcodes.DUP);
      code.valueOf(read.type());
      piece.visitInsn(Opcodes.ACONST_NULL);
    }
    code.push(number(read.name()));
    boolean isStored =
        next instanceof VarInsnNode store
            && consumer >= Opcodes.ISTORE
            && expressions.variable(store, store.var).isPresent();
    code.push(isStored || (consumer >= Opcodes.IRETURN && consumer <= Opcodes.ARETURN));
    call(piece, "read", "(Ljava/lang/Object;Ljava/lang/Object;IZ)V");
  }

  private boolean isConstant(FieldInsnNode field) {
    boolean isPlain = field.desc.length() == 1 || field.desc.equals("Ljava/lang/String;");
    return isPlain
        && types.find(field.owner).stream()
            .flatMap(owner -> owner.fields.stream())
            .anyMatch(one -> one.name.equals(field.name) && (one.access & Opcodes.ACC_FINAL) != 0);
  }

  private void report(MethodNode piece, LocalVariableNode local) {
    Type type = Type.getType(local.desc);
    piece.visitVarInsn(type.getOpcode(Opcodes.ILOAD), local.index);
    reportTop(piece, type, local.name);
  }

  private void reportTop(MethodNode piece, Type type, String name) {
    code(piece).valueOf(type);
    code(piece).push(number(name));
    call(piece, "local", "(Ljava/lang/Object;I)V");
  }

  private int number(String name) {
    if (!names.contains(name)) {
      names.add(name);
    }
    return names.indexOf(name);
  }

  private void returns(AbstractInsnNode insn) {
    MethodNode piece = piece(before, insn);
    Type result = Type.getReturnType(method.desc);
    if (result.getSize() > 0) {
      piece.visitInsn(result.getSize() == 2 ? Opcodes.DUP2 : Opcodes.DUP);
      reportTop(piece, result, "return");
    }
    call(piece, "leave", "()V");
  }

  private void visitCall(MethodInsnNode call) {
    if (call.name.equals("<init>")) {
      if (uninitializedObjects-- == 0 && !initialized) {
        initialized = true;
        uninitializedObjects = 0;
        if (isRoot) {
          piece(after, call).visitVarInsn(Opcodes.ALOAD, 0);
          call(piece(after, call), "constructing", "(Ljava/lang/Object;)V");
        }
      }
    } else if (getsMutator(call)) {
      piece(after, call).visitInsn(Opcodes.ACONST_NULL);
      call(piece(after, call), "wrote", "(Ljava/lang/Object;)V");
    } else if (mayChange(call.owner, call.name)) {
      collectionCall(call);
    }
  }

  private void collectionCall(MethodInsnNode call) {
    boolean isStatic = call.getOpcode() == Opcodes.INVOKESTATIC;
    List<Type> operands = new ArrayList<>(isStatic ? List.of() : List.of(OBJECT));
    operands.addAll(List.of(Type.getArgumentTypes(call.desc)));
    List<Integer> slots = keep(call, operands.toArray(Type[]::new));
    if (isStatic) {
      // Such as Collections.sort and System.arraycopy.
      for (int i = 0; i < slots.size(); i++) {
        if (operands.get(i).getSort() >= Type.ARRAY
            && Type.getReturnType(call.desc).getSort() < Type.ARRAY) {
          wrote(call, slots.get(i));
        }
      }
    } else if (VIEWS.matcher(call.name).matches() && call.desc.endsWith(";")) {
      MethodNode piece = piece(after, call);
      piece.visitInsn(Opcodes.DUP);
      piece.visitVarInsn(Opcodes.ALOAD, slots.get(0));
      call(piece, "derived", "(Ljava/lang/Object;Ljava/lang/Object;)V");
    } else {
      wrote(call, slots.get(0));
    }
  }

  private static boolean mayChange(String owner, String name) {
    return MUTABLE.matcher(owner).matches() && !READS.matcher(name).matches();
  }

  /** True for a call such as {@code forEach(set::add)}, which changes what no line names. */
  private static boolean getsMutator(MethodInsnNode call) {
    return Lines.previous(call) instanceof InvokeDynamicInsnNode reference
        && Stream.of(reference.bsmArgs)
            .anyMatch(it -> it instanceof Handle to && mayChange(to.getOwner(), to.getName()));
  }

  /** Copies an instruction's operands to temporary variables; returns their slots. */
  private List<Integer> keep(AbstractInsnNode insn, Type... operands) {
    MethodNode piece = piece(before, insn);
    List<Integer> slots = new ArrayList<>();
    for (int i = 0; i < operands.length; i++) {
      slots.add(method.maxLocals + 2 * i);
    }
    for (int i = operands.length - 1; i >= 0; i--) {
      piece.visitVarInsn(operands[i].getOpcode(Opcodes.ISTORE), slots.get(i));
    }
    for (int i = 0; i < operands.length; i++) {
      piece.visitVarInsn(operands[i].getOpcode(Opcodes.ILOAD), slots.get(i));
    }
    return slots;
  }

  private void wrote(AbstractInsnNode insn, int slot) {
    piece(after, insn).visitVarInsn(Opcodes.ALOAD, slot);
    call(piece(after, insn), "wrote", "(Ljava/lang/Object;)V");
  }

  private int site(int line) {
    return number << Tracer.LINE_BITS | line;
  }

  private static MethodNode piece(Map<AbstractInsnNode, MethodNode> pieces, AbstractInsnNode insn) {
    return pieces.computeIfAbsent(insn, any -> new MethodNode());
  }

  private static GeneratorAdapter code(MethodNode piece) {
    return new GeneratorAdapter(piece, Opcodes.ACC_STATIC, "piece", "()V");
  }

  private static void call(MethodNode piece, String name, String descriptor) {
    piece.visitMethodInsn(Opcodes.INVOKESTATIC, TRACED, name, descriptor, false);
  }
}
