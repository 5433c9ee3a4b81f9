package paxoslab.solution.bytecode;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Rewrites one method: it pays for each call and each backward jump, counts the depth of calls,
 * hands monitors to the guard, and records lines where the trace needs them. A new local variable
 * holds the method's depth, so that the depth is known when an exception is caught.
 */
final class MethodRewriter extends GeneratorAdapter {
  static final String GUARD = "paxoslab/guard/Guard";

  private static final String PRINT_STREAM = "Ljava/io/PrintStream;";

  /**
   * Handlers, and the methods of the same name that they delegate to, such as an acceptor's {@code
   * accept(n, v)}: their return types by name. The innermost one's line is the one to look at.
   */
  private static final Map<String, String> HANDLERS =
      Map.of(
          "prepare", ")Lpaxoslab/api/PrepareReply;",
          "accept", ")Lpaxoslab/api/AcceptReply;",
          "choose", ")Lpaxoslab/api/ChooseReply;",
          "updateDoneSeqs", ")Lpaxoslab/api/SeqReply;",
          "get", ")Lpaxoslab/api/GetReply;",
          "put", ")Lpaxoslab/api/PutReply;",
          "append", ")Lpaxoslab/api/AppendReply;");

  /** The questions that an application asks a peer: descriptors by name. */
  private static final Map<String, String> QUESTIONS =
      Map.of("status", "(I)Lpaxoslab/api/Status;", "min", "()I", "max", "()I");

  private static final Set<String> FUTURE_WAITS =
      Set.of("join", "get", "await", "orTimeout", "completeOnTimeout");
  private static final Set<String> LOCKS = Set.of("lock", "tryLock", "lockInterruptibly");
  private static final Set<String> PRINTS = Set.of("print", "println", "printf", "format");

  private final ClassNode owner;
  private final MethodNode method;
  private final StudentClasses student;
  private final boolean isHandler;
  private final boolean isInitializer;
  private final boolean isLocked;
  private final boolean isCounted;
  private final Set<Label> seen = new HashSet<>();

  private final Set<Label> catchers = new HashSet<>();

  /** Javac's clean-up of synchronized blocks covers itself: it would catch its own exception. */
  private final Set<Label> cleanUps = new HashSet<>();

  /** True if the method makes requests: then a call of Env there is more than a relay's. */
  private final boolean makesRequests;

  private final Label start = new Label();

  /** Before the first line's own code. */
  private @Nullable Label entry;

  private @Nullable Label catcher;
  private int depth;
  private int line;

  private MethodRewriter(
      ClassNode owner, MethodNode method, StudentClasses student, MethodNode out) {
    super(Opcodes.ASM9, out, method.access, method.name, method.desc);
    this.owner = owner;
    this.method = method;
    this.student = student;
    String reply = HANDLERS.get(method.name);
    isHandler = (reply != null && method.desc.endsWith(reply)) || student.isHandler(method);
    isInitializer = method.name.equals("<clinit>");
    isLocked = (method.access & Opcodes.ACC_SYNCHRONIZED) != 0;
    isCounted =
        isLocked || Stream.of(method.instructions.toArray()).anyMatch(MethodRewriter::calls);
    makesRequests = Stream.of(method.instructions.toArray()).anyMatch(this::makesRequest);
    for (TryCatchBlockNode block : method.tryCatchBlocks) {
      catchers.add(block.handler.getLabel());
      int at = method.instructions.indexOf(block.handler);
      if (method.instructions.indexOf(block.start) <= at
          && at < method.instructions.indexOf(block.end)) {
        cleanUps.add(block.handler.getLabel());
      }
    }
    line = Lines.first(method);
  }

  static MethodNode rewritten(
      ClassNode owner, MethodNode method, StudentClasses student, boolean stops) {
    int access = method.access & ~Opcodes.ACC_SYNCHRONIZED;
    String[] exceptions = method.exceptions.toArray(String[]::new);
    MethodNode out = new MethodNode(access, method.name, method.desc, method.signature, exceptions);
    boolean generated = RecordMethods.isGenerated(owner, method);
    for (AbstractInsnNode insn : method.instructions) {
      if (generated && insn instanceof LineNumberNode number) {
        number.line = RecordMethods.GENERATED_LINE;
      }
    }
    MethodRewriter rewriter = new MethodRewriter(owner, method, student, out);
    if (stops && !generated) {
      LineStops.add(method);
    }
    method.accept(rewriter);
    return out;
  }

  private static boolean calls(AbstractInsnNode insn) {
    return insn instanceof MethodInsnNode || insn instanceof InvokeDynamicInsnNode;
  }

  /** A request whose maker keeps no reference to it, as some compilers have it, never leaves. */
  private boolean makesRequest(AbstractInsnNode insn) {
    return insn.getOpcode() == Opcodes.NEW
        && isRequest(((TypeInsnNode) insn).desc)
        && insn.getNext().getOpcode() == Opcodes.DUP;
  }

  private boolean isRequest(String type) {
    return student.isSubtype(type, StudentClasses.REQUEST);
  }

  private void guard(String name, String descriptor) {
    mv.visitMethodInsn(Opcodes.INVOKESTATIC, GUARD, name, descriptor, false);
  }

  private void pushLine() {
    push(Lines.at(Lines.fileOf(owner), line).toString());
  }

  private void guardWithLine(String name) {
    pushLine();
    guard(name, "(Ljava/lang/String;)V");
  }

  private void lock() {
    pushLine();
    guard("lock", "(Ljava/lang/Object;Ljava/lang/String;)V");
  }

  private void loadMonitor() {
    if ((method.access & Opcodes.ACC_STATIC) != 0) {
      push(Type.getObjectType(owner.name));
    } else {
      loadThis();
    }
  }

  @Override
  public void visitCode() {
    super.visitCode();
    if (Stream.of(method.instructions.toArray()).anyMatch(LineNumberNode.class::isInstance)) {
      // Otherwise the guard's own failures at a call would show no line.
      entry = mark();
      mv.visitLineNumber(line, entry);
    }
    if (isCounted) {
      guard("enter", "()I");
      depth = newLocal(Type.INT_TYPE);
      storeLocal(depth);
    } else {
      guard("spend", "()V");
    }
    if (isHandler) {
      guard("handling", "()V");
    }
    if (isInitializer) {
      push(owner.name.hashCode());
      guard("initializing", "(I)V");
    }
    if (isLocked) {
      loadMonitor();
      lock();
      mark(start);
    }
  }

  @Override
  public void visitLineNumber(int number, Label at) {
    line = number;
    super.visitLineNumber(number, at);
  }

  /** A debugger that stops at a method's first line shows its arguments. */
  @Override
  public void visitLocalVariable(
      String name, String descriptor, String signature, Label begin, Label end, int index) {
    boolean argument = index < firstLocal && entry != null;
    super.visitLocalVariable(name, descriptor, signature, argument ? entry : begin, end, index);
  }

  @Override
  public void visitLabel(Label label) {
    super.visitLabel(label);
    seen.add(label);
    if (catchers.contains(label)) {
      catcher = label;
    }
  }

  /** An exception handler begins with a label and a frame. */
  @Override
  public void visitFrame(
      int type, int localCount, Object[] locals, int stackCount, Object[] stack) {
    super.visitFrame(type, localCount, locals, stackCount, stack);
    if (catcher == null) {
      return;
    }
    if (isCounted) {
      // The methods below have ended.
      loadLocal(depth);
      guard("caught", "(I)V");
    }
    if (!cleanUps.contains(catcher)) {
      // The student can't catch an Error that ends a peer, or a loop that catches Throwable would
      // never end.
      dup();
      guard("passOn", "(Ljava/lang/Throwable;)V");
    }
    catcher = null;
  }

  @Override
  public void visitJumpInsn(int opcode, Label label) {
    spendIfBackward(label);
    super.visitJumpInsn(opcode, label);
  }

  @Override
  public void visitTableSwitchInsn(int min, int max, Label fallback, Label... labels) {
    spendIfBackward(fallback, labels);
    super.visitTableSwitchInsn(min, max, fallback, labels);
  }

  @Override
  public void visitLookupSwitchInsn(Label fallback, int[] keys, Label[] labels) {
    spendIfBackward(fallback, labels);
    super.visitLookupSwitchInsn(fallback, keys, labels);
  }

  private void spendIfBackward(Label target, Label... others) {
    if (seen.contains(target) || Stream.of(others).anyMatch(seen::contains)) {
      guard("spend", "()V");
    }
  }

  @Override
  public void visitTypeInsn(int opcode, String type) {
    super.visitTypeInsn(opcode, opcode == Opcodes.NEW ? Redirects.made(type) : type);
  }

  @Override
  public void visitFieldInsn(int opcode, String type, String name, String descriptor) {
    if (type.equals("java/lang/System") && descriptor.equals(PRINT_STREAM)) {
      guard(name, "()" + PRINT_STREAM);
    } else {
      super.visitFieldInsn(opcode, type, name, descriptor);
    }
  }

  @Override
  public void visitInvokeDynamicInsn(
      String name, String descriptor, Handle bootstrap, Object... arguments) {
    Object[] redirected = Stream.of(arguments).map(Redirects::argument).toArray();
    super.visitInvokeDynamicInsn(name, descriptor, bootstrap, redirected);
  }

  @Override
  public void visitMethodInsn(
      int opcode, String type, String name, String descriptor, boolean isInterface) {
    if (type.equals("java/lang/Thread") && dropInterrupt(name)) {
      return;
    }
    if (type.equals("java/lang/IO")) {
      // As a call of System.out, which records its line.
      guard("out", "()" + PRINT_STREAM);
      if (Type.getArgumentCount(descriptor) > 0) {
        swap();
      }
      visitMethodInsn(Opcodes.INVOKEVIRTUAL, "java/io/PrintStream", name, descriptor, false);
      return;
    }
    if (TextRedirects.covers(type, name, descriptor)) {
      TextRedirects.emitCall(mv, opcode, type, name, descriptor);
      return;
    }
    String called =
        switch (opcode) {
          case Opcodes.INVOKESPECIAL -> Redirects.made(type);
          case Opcodes.INVOKESTATIC -> Redirects.called(type, name, descriptor);
          default -> type;
        };
    String parameters = descriptor;
    if (name.equals("printStackTrace")
        && descriptor.equals("()V")
        && student.isSubtype(type, "java/lang/Throwable")) {
      // Without an argument it prints to the process's own stream.
      guard("err", "()" + PRINT_STREAM);
      parameters = "(" + PRINT_STREAM + ")V";
    }
    if (showsLine(called, name)) {
      boolean relays = name.equals("call") && !makesRequests;
      guardWithLine(relays ? "relayedAt" : "at");
    } else if (LOCKS.contains(name)
        && student.isSubtype(called, "java/util/concurrent/locks/Lock")) {
      guardWithLine("lockAt");
    } else if (type.equals("java/io/PrintStream") && PRINTS.contains(name)) {
      guardWithLine("printAt");
    }
    super.visitMethodInsn(opcode, called, name, parameters, isInterface && called.equals(type));
    if (makesRequests && name.equals("<init>") && isRequest(type)) {
      dup();
      pushLine();
      guard("made", "(Ljava/lang/Object;Ljava/lang/String;)V");
    }
  }

  /**
   * Replaces a call of Thread if it is about interrupts. Tutors like to see {@code catch
   * (InterruptedException e) { Thread.currentThread().interrupt(); }} around {@code get}; but the
   * thread is the lab's own, and nobody interrupts it.
   */
  private boolean dropInterrupt(String name) {
    if (name.equals("interrupt") || name.equals("isInterrupted")) {
      pop();
    }
    if (name.equals("interrupted") || name.equals("isInterrupted")) {
      push(false);
    }
    return name.startsWith("interrupt") || name.equals("isInterrupted");
  }

  /** True for calls of Env, a server's calls that a trace records, and waits for a future. */
  private boolean showsLine(String type, String name) {
    return type.equals("paxoslab/api/Env")
        || type.equals("paxoslab/api/Disk")
        || (type.equals("paxoslab/api/Paxos") && (name.equals("start") || name.equals("done")))
        || (FUTURE_WAITS.contains(name) && student.isSubtype(type, "java/util/concurrent/Future"));
  }

  @Override
  public void visitInsn(int opcode) {
    if (opcode == Opcodes.MONITORENTER) {
      lock();
    } else if (opcode == Opcodes.MONITOREXIT) {
      guard("unlock", "(Ljava/lang/Object;)V");
    } else {
      if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
        beforeReturn();
      }
      super.visitInsn(opcode);
    }
  }

  private void beforeReturn() {
    if (isHandler) {
      dup();
      push(Type.getReturnType(method.desc).getClassName());
      // Right before the call: StoreOnOtherPeers drops it.
      pushLine();
      guard("returned", "(Ljava/lang/Object;Ljava/lang/String;Ljava/lang/String;)V");
    } else if (method.desc.equals(QUESTIONS.get(method.name))) {
      guardWithLine("answered");
    }
    if (isInitializer) {
      push(Type.getObjectType(owner.name));
      guard("initialized", "(Ljava/lang/Class;)V");
    }
    if (isLocked) {
      loadMonitor();
      guard("unlock", "(Ljava/lang/Object;)V");
    }
    if (isCounted) {
      loadLocal(depth);
      guard("leave", "(I)V");
    }
  }

  /** The body of a synchronized method becomes a try block that unlocks and throws on. */
  @Override
  public void visitMaxs(int maxStack, int maxLocals) {
    if (isLocked) {
      Label end = mark();
      mv.visitTryCatchBlock(start, end, end, null);
      // The handler needs no local variable but "this".
      boolean isStatic = (method.access & Opcodes.ACC_STATIC) != 0;
      Object[] locals = isStatic ? new Object[0] : new Object[] {owner.name};
      Object[] thrown = {"java/lang/Throwable"};
      mv.visitFrame(Opcodes.F_NEW, locals.length, locals, 1, thrown);
      loadMonitor();
      guard("unlock", "(Ljava/lang/Object;)V");
      throwException();
    }
    super.visitMaxs(maxStack, maxLocals);
  }
}
