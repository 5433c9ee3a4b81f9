package paxoslab.solution.bytecode;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds the handlers that provably never wait, whatever message they get: they don't need their own
 * stack.
 *
 * <p>Follows all calls from a handler, by name and descriptor alone, and so includes methods that
 * are never called. The JDK may call back any code that a student passes to it: a lambda wherever
 * one of its type is passed or called, and every lambda where a future is completed or a stream is
 * made; other methods that the JDK knows, such as equals, at any time. So a handler that is
 * reported here never waits, while one that isn't may still never wait.
 */
final class HandlerWaits {
  private static final String ENV = "paxoslab/api/Env";
  private static final String FUTURE = "java/util/concurrent/Future";
  private static final String STAGE = "java/util/concurrent/CompletionStage";
  private static final String STREAM = "java/util/stream/BaseStream";
  private static final String LAMBDAS = "java/lang/invoke/LambdaMetafactory";

  /** Methods that JDK code may call on any object; comparators are kept in sorted collections. */
  private static final Set<String> ALWAYS =
      Set.of("equals", "hashCode", "toString", "compareTo", "compare");

  /** Methods of a future that run no callback. */
  private static final Set<String> ASKING =
      Set.of("isDone", "isCancelled", "isCompletedExceptionally", "getNow", "<init>");

  /** Supertypes of all classes, records or enums: they don't tell which methods the JDK calls. */
  private static final Set<String> ROOTS =
      Set.of("java/lang/Object", "java/lang/Record", "java/lang/Enum");

  /**
   * A method that may run without a call in the student's own code.
   *
   * @param type the type through which it is called
   * @param name the method by which it is called
   * @param method the code that runs then; null if that is itself a wait
   */
  private record Callback(String type, String name, @Nullable MethodNode method) {}

  private final StudentClasses student;
  private final Map<String, List<MethodNode>> byName = new HashMap<>();
  private final List<Callback> callbacks = new ArrayList<>();
  private final Deque<MethodNode> open = new ArrayDeque<>();
  private final Set<MethodNode> reached = new LinkedHashSet<>();
  private boolean waits;

  private HandlerWaits(StudentClasses student) {
    this.student = student;
    for (ClassNode type : student.all()) {
      for (MethodNode method : type.methods) {
        byName.computeIfAbsent(method.name + method.desc, any -> new ArrayList<>()).add(method);
      }
    }
    student.all().forEach(this::collectCallbacks);
  }

  /**
   * The request types whose handlers provably never wait.
   *
   * @param classes of a solution, not yet rewritten; a handler is a method whose only parameter is
   *     a request
   * @return binary names, such as {@code paxoslab.api.PrepareArgs}
   */
  static Set<String> withoutWait(StudentClasses classes) {
    Map<String, Boolean> byRequest = new LinkedHashMap<>();
    HandlerWaits all = new HandlerWaits(classes);
    for (List<MethodNode> alike : all.byName.values()) {
      for (MethodNode method : alike) {
        String request = request(method, classes);
        if (request != null) {
          byRequest.merge(request, all.canWait(method), Boolean::logicalOr);
        }
      }
    }
    byRequest.values().removeIf(waits -> waits);
    return Set.copyOf(byRequest.keySet());
  }

  private static @Nullable String request(MethodNode method, StudentClasses classes) {
    Type[] parameters = Type.getArgumentTypes(method.desc);
    return parameters.length == 1 && classes.isRequest(parameters[0])
        ? parameters[0].getClassName()
        : null;
  }

  private void collectCallbacks(ClassNode type) {
    for (MethodNode method : type.methods) {
      for (AbstractInsnNode insn : method.instructions) {
        if (insn instanceof InvokeDynamicInsnNode lambda
            && isLambda(lambda)
            && !isSpawned(lambda)
            && !isUsedUp(lambda)) {
          collectLambda(lambda);
        }
      }
      if (!method.name.startsWith("<")) {
        for (String known : student.supertypes(type.name)) {
          boolean foreign = !student.contains(known) && !known.startsWith("paxoslab/");
          if (foreign && student.declares(known, method.name)) {
            callbacks.add(new Callback(known, method.name, method));
          }
        }
      }
    }
  }

  private void collectLambda(InvokeDynamicInsnNode lambda) {
    String type = Type.getReturnType(lambda.desc).getInternalName();
    Handle body = body(lambda);
    if (isWait(body.getOwner(), body.getName())) {
      callbacks.add(new Callback(type, lambda.name, null));
    }
    for (MethodNode target : byName.getOrDefault(body.getName() + body.getDesc(), List.of())) {
      callbacks.add(new Callback(type, lambda.name, target));
    }
  }

  private boolean canWait(MethodNode handler) {
    waits = false;
    reached.clear();
    open.clear();
    reach(handler);
    for (Callback callback : callbacks) {
      if (ALWAYS.contains(callback.name) || !isFunction(callback.type)) {
        reach(callback);
      }
    }
    while (!waits && !open.isEmpty()) {
      for (AbstractInsnNode insn : open.pop().instructions) {
        follow(insn);
      }
    }
    return waits;
  }

  /** True for types whose methods the JDK calls only where an object is passed to it. */
  private boolean isFunction(String type) {
    return ROOTS.contains(type)
        || student.contains(type)
        || type.startsWith("java/util/function/")
        || type.equals("java/lang/Runnable")
        || type.equals("java/util/concurrent/Callable");
  }

  private void reach(Callback callback) {
    if (callback.method == null) {
      waits = true;
    } else {
      reach(callback.method);
    }
  }

  private void reach(MethodNode method) {
    if (reached.add(method)) {
      open.push(method);
    }
  }

  private void follow(AbstractInsnNode insn) {
    if (insn instanceof MethodInsnNode call) {
      called(call.owner, call.name, call.desc);
    } else if (insn instanceof InvokeDynamicInsnNode lambda
        && isLambda(lambda)
        && !isSpawned(lambda)) {
      Handle body = body(lambda);
      called(body.getOwner(), body.getName(), body.getDesc());
    }
  }

  private void called(String owner, String name, String descriptor) {
    waits |= isWait(owner, name);
    byName.getOrDefault(name + descriptor, List.of()).forEach(this::reach);
    boolean any =
        student.isSubtype(owner, STREAM)
            || (student.isSubtype(owner, STAGE) && !ASKING.contains(name));
    for (Callback callback : callbacks) {
      boolean same = callback.name.equals(name) && student.isSubtype(callback.type, owner);
      if (any || same || isHanded(callback.type, owner, descriptor)) {
        reach(callback);
      }
    }
  }

  private boolean isWait(String owner, String name) {
    if (owner.equals(ENV)) {
      return name.equals("await") || name.equals("sleep");
    }
    if (owner.equals("paxoslab/api/Disk")) {
      return name.equals("sync");
    } else if (owner.equals("paxoslab/api/Replicated")) {
      return true;
    }
    return (name.equals("join") || name.equals("get") || name.equals("await"))
        && student.isSubtype(owner, FUTURE);
  }

  /** True if something of this type may be an argument; a task that is spawned runs later. */
  private boolean isHanded(String type, String owner, String descriptor) {
    if (owner.equals(ENV) || student.contains(owner)) {
      return false;
    }
    for (Type parameter : Type.getArgumentTypes(descriptor)) {
      boolean object = parameter.getSort() == Type.OBJECT;
      String wanted = object ? parameter.getInternalName() : "java/lang/Object";
      if (!wanted.equals("java/lang/Object") && student.isSubtype(type, wanted)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isLambda(InvokeDynamicInsnNode insn) {
    return insn.bsm.getOwner().equals(LAMBDAS);
  }

  private static Handle body(InvokeDynamicInsnNode lambda) {
    return (Handle) lambda.bsmArgs[1];
  }

  /** True if the lambda is the argument of env.spawn: it is a separate task. */
  private static boolean isSpawned(InvokeDynamicInsnNode lambda) {
    MethodInsnNode call = taker(lambda);
    return call != null && call.owner.equals(ENV) && call.name.equals("spawn");
  }

  /**
   * True if the lambda is the argument of a method of a collection, which calls it and doesn't keep
   * it.
   */
  private boolean isUsedUp(InvokeDynamicInsnNode lambda) {
    MethodInsnNode call = taker(lambda);
    if (call == null || call.name.equals("<init>") || student.contains(call.owner)) {
      return false;
    }
    Type[] parameters = Type.getArgumentTypes(call.desc);
    return parameters.length > 0
        && parameters[parameters.length - 1].equals(Type.getReturnType(lambda.desc))
        && (student.isSubtype(call.owner, "java/lang/Iterable")
            || student.isSubtype(call.owner, "java/util/Map")
            || call.owner.equals("java/util/Optional"));
  }

  /** The call that takes a lambda as its last argument, or null. */
  private static @Nullable MethodInsnNode taker(InvokeDynamicInsnNode lambda) {
    return Lines.next(lambda) instanceof MethodInsnNode call ? call : null;
  }
}
