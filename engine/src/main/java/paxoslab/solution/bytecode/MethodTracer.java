package paxoslab.solution.bytecode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.LocalVariableNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;
import paxoslab.guard.Traced;
import paxoslab.guard.Tracer;

/**
 * Instruments one method of a student's code for the debugger. It inserts calls of the hooks in
 * {@link Traced}, which report the method's entry and return, each line that begins, each value
 * that is read or assigned to a local variable, and each object that may have changed. For example,
 * {@code int n = log.size();} calls {@code line}, then {@code read} for {@code log} and for {@code
 * log.size()}, and then {@code local} for {@code n}.
 *
 * <p>The tracer first collects <em>snippets</em> of code to go before or after each instruction,
 * and then inserts them all. The snippets contain no jumps, and their temporary variables live only
 * across one original instruction, so the method's stack map frames stay valid.
 */
final class MethodTracer {
  private static final String TRACED = Type.getInternalName(Traced.class);
  private static final Type OBJECT = Type.getType(Object.class);
  private static final int THIS_SLOT = 0;

  /**
   * The type of the value that each array store takes from the stack, for the opcodes IASTORE to
   * SASTORE.
   */
  private static final List<Type> ARRAY_ELEMENT_TYPES =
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
  private final int methodNumber;
  private final List<String> names;
  private final boolean isStateRoot;
  private final StudentClasses studentClasses;
  private final SourceExpressions expressions;

  // The snippets for each instruction, each in a MethodNode that serves as a buffer. Inserting them
  // immediately would shift the indexes by which the scopes of variables are looked up.
  private final Map<AbstractInsnNode, MethodNode> codeBefore = new LinkedHashMap<>();
  private final Map<AbstractInsnNode, MethodNode> codeAfter = new LinkedHashMap<>();

  /**
   * False in a constructor before its call of {@code super(…)} or {@code this(…)}. Until then, the
   * JVM forbids passing {@code this} to a hook.
   */
  private boolean isThisInitialized;

  /** The number of NEW instructions whose constructor call hasn't been visited yet. */
  private int uninitializedObjects;

  /**
   * Prepares to instrument a method.
   *
   * @param methodNumber identifies the method to the hooks
   * @param names the solution's table of variable names and expression texts. The tracer adds to
   *     it, and passes indexes into it to the hooks.
   * @param isStateRoot true if the method's class is a peer, server, client or state machine, whose
   *     objects hold a node's state
   */
  MethodTracer(
      MethodNode method,
      int methodNumber,
      List<String> names,
      boolean isStateRoot,
      StudentClasses studentClasses) {
    this.studentClasses = studentClasses;
    this.expressions = new SourceExpressions(method);
    this.method = method;
    this.methodNumber = methodNumber;
    this.names = names;
    this.isStateRoot = isStateRoot;
    this.isThisInitialized = !method.name.equals("<init>");
  }

  /**
   * Instruments a method that isn't traced. It reports only its entry, so that the debugger can
   * avoid running it.
   */
  static void markEntry(MethodNode method) {
    method.instructions.insert(
        new MethodInsnNode(
            Opcodes.INVOKESTATIC, TRACED, "enterUntraced", "()V", /* isInterface= */ false));
  }

  /** Instruments the method in place. */
  void trace() {
    InsnList entry = entryCode();
    method.instructions.forEach(this::visit);
    codeBefore.forEach((insn, code) -> method.instructions.insertBefore(insn, code.instructions));
    codeAfter.forEach((insn, code) -> method.instructions.insert(insn, code.instructions));
    method.instructions.insert(entry);
  }

  /** Returns the code that reports the method's entry and its arguments. */
  private InsnList entryCode() {
    MethodNode snippet = new MethodNode();
    GeneratorAdapter code = generator(snippet);
    boolean isStatic = (method.access & Opcodes.ACC_STATIC) != 0;
    if (isStatic || !isThisInitialized) {
      code.visitInsn(Opcodes.ACONST_NULL);
    } else {
      snippet.visitVarInsn(Opcodes.ALOAD, THIS_SLOT);
    }
    code.push(site(Lines.first(method)));
    callHook(snippet, "enter", "(Ljava/lang/Object;I)V");
    // ASM's size of the arguments always includes a slot for "this".
    int parameterSlots = (Type.getArgumentsAndReturnSizes(method.desc) >> 2) - (isStatic ? 1 : 0);
    expressions
        .variables()
        .filter(local -> local.index < parameterSlots)
        .sorted(Comparator.comparingInt(local -> local.index))
        .forEach(local -> reportVariable(snippet, local));
    return snippet.instructions;
  }

  private void visit(AbstractInsnNode insn) {
    int opcode = insn.getOpcode();
    if (insn instanceof LineNumberNode line) {
      traceLineStart(lineStart(line), line.line);
    } else if (insn instanceof JumpInsnNode jump) {
      traceBackwardJump(jump);
    } else if (insn instanceof VarInsnNode store && opcode >= Opcodes.ISTORE) {
      traceVariableWrite(insn, store.var);
    } else if (insn instanceof IincInsnNode increment) {
      traceVariableWrite(insn, increment.var);
    } else if (opcode == Opcodes.NEW) {
      uninitializedObjects++;
    } else if (opcode == Opcodes.PUTFIELD && isThisInitialized) {
      traceStore(insn, OBJECT, Type.getType(((FieldInsnNode) insn).desc));
    } else if (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE) {
      traceStore(insn, OBJECT, Type.INT_TYPE, ARRAY_ELEMENT_TYPES.get(opcode - Opcodes.IASTORE));
    } else if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
      traceReturn(insn);
    } else if (insn instanceof MethodInsnNode call) {
      traceCall(call);
    }
    SourceExpressions.Read read = expressions.readAt(insn);
    if (read != null) {
      traceRead(insn, read);
    }
  }

  /**
   * Returns the node after which a line's code really begins. That is normally its line number. But
   * for a line with an {@code instanceof} pattern, javac may put the GOTO that ends the previous
   * block first, and the line then begins after that GOTO.
   */
  private static AbstractInsnNode lineStart(LineNumberNode line) {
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

  /**
   * Reports a loop's header line in each iteration. A for-each loop jumps back into the middle of
   * that line, and would otherwise bypass the hook at its start.
   */
  private void traceBackwardJump(JumpInsnNode jump) {
    boolean isBackward =
        method.instructions.indexOf(jump.label) < method.instructions.indexOf(jump);
    if (!isBackward) {
      return;
    }
    AbstractInsnNode target = Lines.next(jump.label);
    AbstractInsnNode earlier = target;
    while (earlier != null && !(earlier instanceof LineNumberNode)) {
      earlier = earlier.getPrevious();
    }
    if (earlier instanceof LineNumberNode line && Lines.next(line) != target) {
      traceLineStart(jump.label, line.line);
    }
  }

  /** Reports that a line begins at the first instruction after {@code previous}. */
  private void traceLineStart(AbstractInsnNode previous, int line) {
    AbstractInsnNode first = Lines.next(previous);
    if (first != null) {
      // Frames identify a new object by the label before its NEW, so no code may separate the two.
      MethodNode snippet =
          snippetAt(first.getOpcode() == Opcodes.NEW ? codeAfter : codeBefore, first);
      generator(snippet).push(site(line));
      callHook(snippet, "line", "(I)V");
    }
  }

  private void traceVariableWrite(AbstractInsnNode insn, int slot) {
    expressions
        .variable(insn, slot)
        .ifPresent(local -> reportVariable(snippetAt(codeAfter, insn), local));
  }

  /** Reports a store into a field or array. Its first operand is the object that changes. */
  private void traceStore(AbstractInsnNode insn, Type... operands) {
    List<Integer> slots = saveOperands(insn, operands);
    reportWrite(insn, slots.getFirst());
  }

  /** Reports the value that an instruction leaves on the stack, unless the code discards it. */
  private void traceRead(AbstractInsnNode insn, SourceExpressions.Read read) {
    AbstractInsnNode consumer = SourceExpressions.consumer(insn);
    if (consumer.getOpcode() == Opcodes.POP || consumer.getOpcode() == Opcodes.POP2) {
      return;
    }
    MethodNode snippet = snippetAt(codeAfter, insn);
    GeneratorAdapter code = generator(snippet);
    boolean takesTwoSlots = read.type().getSize() == 2;
    if (insn instanceof FieldInsnNode field && !isConstant(field)) {
      // The hook also gets the field's owner. The stack becomes: value, boxed value, owner.
      snippetAt(codeBefore, insn).visitInsn(Opcodes.DUP);
      snippet.visitInsn(takesTwoSlots ? Opcodes.DUP2_X1 : Opcodes.DUP_X1);
      code.valueOf(read.type());
      code.swap();
    } else {
      // The stack becomes: value, boxed value, null.
      snippet.visitInsn(takesTwoSlots ? Opcodes.DUP2 : Opcodes.DUP);
      code.valueOf(read.type());
      snippet.visitInsn(Opcodes.ACONST_NULL);
    }
    code.push(internName(read.name()));
    code.push(storesOrReturnsValue(consumer));
    callHook(snippet, "read", "(Ljava/lang/Object;Ljava/lang/Object;IZ)V");
  }

  private boolean storesOrReturnsValue(AbstractInsnNode insn) {
    int opcode = insn.getOpcode();
    if (insn instanceof VarInsnNode store && opcode >= Opcodes.ISTORE) {
      return expressions.variable(store, store.var).isPresent();
    }
    return opcode >= Opcodes.IRETURN && opcode <= Opcodes.ARETURN;
  }

  private boolean isConstant(FieldInsnNode field) {
    boolean isPrimitiveOrString =
        field.desc.length() == 1 || field.desc.equals("Ljava/lang/String;");
    return isPrimitiveOrString
        && studentClasses.find(field.owner).stream()
            .flatMap(owner -> owner.fields.stream())
            .anyMatch(declared ->
                declared.name.equals(field.name) && (declared.access & Opcodes.ACC_FINAL) != 0);
  }

  private void reportVariable(MethodNode snippet, LocalVariableNode local) {
    Type type = Type.getType(local.desc);
    snippet.visitVarInsn(type.getOpcode(Opcodes.ILOAD), local.index);
    reportTopOfStack(snippet, type, local.name);
  }

  private void reportTopOfStack(MethodNode snippet, Type type, String name) {
    generator(snippet).valueOf(type);
    generator(snippet).push(internName(name));
    callHook(snippet, "local", "(Ljava/lang/Object;I)V");
  }

  /** Returns a name's index in the table, after adding it if it is new. */
  private int internName(String name) {
    if (!names.contains(name)) {
      names.add(name);
    }
    return names.indexOf(name);
  }

  private void traceReturn(AbstractInsnNode insn) {
    MethodNode snippet = snippetAt(codeBefore, insn);
    Type result = Type.getReturnType(method.desc);
    if (result.getSize() > 0) {
      snippet.visitInsn(result.getSize() == 2 ? Opcodes.DUP2 : Opcodes.DUP);
      reportTopOfStack(snippet, result, "return");
    }
    callHook(snippet, "leave", "()V");
  }

  private void traceCall(MethodInsnNode call) {
    if (call.name.equals("<init>")) {
      traceConstructorCall(call);
    } else if (JdkSideEffects.takesMutatingMethodReference(call)) {
      // Null tells the hook that the changed object is unknown.
      snippetAt(codeAfter, call).visitInsn(Opcodes.ACONST_NULL);
      callHook(snippetAt(codeAfter, call), "wrote", "(Ljava/lang/Object;)V");
    } else if (JdkSideEffects.mayChange(call.owner, call.name)) {
      traceMutatingCall(call);
    }
  }

  private void traceConstructorCall(MethodInsnNode call) {
    if (isThisInitialized || uninitializedObjects > 0) {
      uninitializedObjects--;
      return;
    }
    // No NEW belongs to this call, so it is super(…) or this(…).
    isThisInitialized = true;
    if (isStateRoot) {
      MethodNode snippet = snippetAt(codeAfter, call);
      snippet.visitVarInsn(Opcodes.ALOAD, THIS_SLOT);
      callHook(snippet, "constructing", "(Ljava/lang/Object;)V");
    }
  }

  /** Reports the objects that a JDK method may change, or the view that it returns. */
  private void traceMutatingCall(MethodInsnNode call) {
    boolean isStatic = call.getOpcode() == Opcodes.INVOKESTATIC;
    List<Type> operands = new ArrayList<>(isStatic ? List.of() : List.of(OBJECT));
    operands.addAll(List.of(Type.getArgumentTypes(call.desc)));
    List<Integer> slots = saveOperands(call, operands.toArray(Type[]::new));
    if (isStatic) {
      // A static method that returns no object, such as Collections.sort, may change any argument.
      boolean returnsObject = isReference(Type.getReturnType(call.desc));
      for (int i = 0; i < slots.size(); i++) {
        if (isReference(operands.get(i)) && !returnsObject) {
          reportWrite(call, slots.get(i));
        }
      }
    } else if (JdkSideEffects.returnsView(call)) {
      MethodNode snippet = snippetAt(codeAfter, call);
      snippet.visitInsn(Opcodes.DUP);
      snippet.visitVarInsn(Opcodes.ALOAD, slots.getFirst());
      callHook(snippet, "derived", "(Ljava/lang/Object;Ljava/lang/Object;)V");
    } else {
      reportWrite(call, slots.getFirst());
    }
  }

  private static boolean isReference(Type type) {
    return type.getSort() == Type.ARRAY || type.getSort() == Type.OBJECT;
  }

  /**
   * Copies an instruction's operands to temporary variables before it runs, and returns their
   * slots. Each gets two slots, in case it is a long or double.
   */
  private List<Integer> saveOperands(AbstractInsnNode insn, Type... operands) {
    MethodNode snippet = snippetAt(codeBefore, insn);
    List<Integer> slots = new ArrayList<>();
    for (int i = 0; i < operands.length; i++) {
      slots.add(method.maxLocals + 2 * i);
    }
    for (int i = operands.length - 1; i >= 0; i--) {
      snippet.visitVarInsn(operands[i].getOpcode(Opcodes.ISTORE), slots.get(i));
    }
    for (int i = 0; i < operands.length; i++) {
      snippet.visitVarInsn(operands[i].getOpcode(Opcodes.ILOAD), slots.get(i));
    }
    return slots;
  }

  /** Reports, after an instruction, that the object in a temporary variable may have changed. */
  private void reportWrite(AbstractInsnNode insn, int slot) {
    snippetAt(codeAfter, insn).visitVarInsn(Opcodes.ALOAD, slot);
    callHook(snippetAt(codeAfter, insn), "wrote", "(Ljava/lang/Object;)V");
  }

  /** Packs the method's number and a line into the one int that the hooks take. */
  private int site(int line) {
    return methodNumber << Tracer.LINE_BITS | line;
  }

  private static MethodNode snippetAt(
      Map<AbstractInsnNode, MethodNode> snippets, AbstractInsnNode insn) {
    return snippets.computeIfAbsent(insn, _ -> new MethodNode());
  }

  private static GeneratorAdapter generator(MethodNode snippet) {
    return new GeneratorAdapter(snippet, Opcodes.ACC_STATIC, "piece", "()V");
  }

  private static void callHook(MethodNode snippet, String name, String descriptor) {
    snippet.visitMethodInsn(
        Opcodes.INVOKESTATIC, TRACED, name, descriptor, /* isInterface= */ false);
  }
}
