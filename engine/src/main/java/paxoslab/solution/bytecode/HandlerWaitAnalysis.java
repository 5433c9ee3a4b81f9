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
 * Finds the request handlers in a student's code that provably never wait, for example in {@code
 * env.sleep} or on a future. A task that waits needs its own thread, whereas the simulator can run
 * such a handler more cheaply, on the thread of another task.
 *
 * <p>The analysis searches the call graph from each handler for a waiting call. It is conservative,
 * so it may miss a handler that never waits, but doesn't report one that can. A call is assumed to
 * reach every method of the student's with the same name and descriptor, in any class.
 *
 * <p>The JDK's code isn't analyzed, but it can run <em>callbacks</em>: the student's lambdas and
 * overrides of JDK methods. A callback is assumed to run in these places:
 *
 * <ul>
 *   <li>where its method is called, or an object of its type may be passed to the JDK;
 *   <li>at any use of a stream, and at any use of a future that may run dependent actions;
 *   <li>in every handler, if the JDK may call it implicitly, as with {@code equals} or an iterator.
 * </ul>
 */
final class HandlerWaitAnalysis {
  private static final String ENV = "paxoslab/api/Env";
  private static final String FUTURE = "java/util/concurrent/Future";
  private static final String COMPLETION_STAGE = "java/util/concurrent/CompletionStage";
  private static final String STREAM = "java/util/stream/BaseStream";
  private static final String LAMBDA_FACTORY = "java/lang/invoke/LambdaMetafactory";

  /**
   * Methods that the JDK may call at any time. They include {@code compare}, because a sorted
   * collection keeps its comparator.
   */
  private static final Set<String> IMPLICITLY_CALLED_METHODS =
      Set.of("equals", "hashCode", "toString", "compareTo", "compare");

  /** Methods of a future that run no callback. */
  private static final Set<String> PASSIVE_FUTURE_METHODS =
      Set.of("isDone", "isCancelled", "isCompletedExceptionally", "getNow", "<init>");

  /**
   * The superclasses of all classes, records and enums. Of their methods, the JDK calls only those
   * in {@link #IMPLICITLY_CALLED_METHODS} on its own.
   */
  private static final Set<String> ROOT_CLASSES =
      Set.of("java/lang/Object", "java/lang/Record", "java/lang/Enum");

  /**
   * A lambda or overriding method, which may run although the student's code doesn't call it by
   * name.
   *
   * @param type the interface or class through which it is called, such as {@code
   *     java/lang/Runnable}
   * @param name the method of that type, such as {@code run}
   * @param method the student's code that then runs; null for a reference to a waiting method, such
   *     as {@code future::join}
   */
  private record Callback(String type, String name, @Nullable MethodNode method) {}

  private final StudentClasses student;

  /** The methods of all the student's classes, by name and descriptor. */
  private final Map<String, List<MethodNode>> methodsBySignature = new HashMap<>();

  private final List<Callback> callbacks = new ArrayList<>();

  // The state of the search from one handler. A pending method is reached but not yet scanned.
  private final Deque<MethodNode> pending = new ArrayDeque<>();
  private final Set<MethodNode> reached = new LinkedHashSet<>();
  private boolean foundWait;

  private HandlerWaitAnalysis(StudentClasses student) {
    this.student = student;
    for (ClassNode type : student.all()) {
      for (MethodNode method : type.methods) {
        methodsBySignature
            .computeIfAbsent(method.name + method.desc, unused -> new ArrayList<>())
            .add(method);
      }
    }
    student.all().forEach(this::collectCallbacks);
  }

  /**
   * The request types whose handlers provably never wait.
   *
   * @param classes a solution's classes before rewriting. Every method whose only parameter is a
   *     request counts as a handler.
   * @return binary names, such as {@code paxoslab.api.PrepareArgs}
   */
  static Set<String> requestsHandledWithoutWaiting(StudentClasses classes) {
    Map<String, Boolean> canWaitByRequest = new LinkedHashMap<>();
    HandlerWaitAnalysis analysis = new HandlerWaitAnalysis(classes);
    for (List<MethodNode> methods : analysis.methodsBySignature.values()) {
      for (MethodNode method : methods) {
        String request = handledRequestType(method, classes);
        if (request != null) {
          canWaitByRequest.merge(request, analysis.canWait(method), Boolean::logicalOr);
        }
      }
    }
    canWaitByRequest.values().removeIf(canWait -> canWait);
    return Set.copyOf(canWaitByRequest.keySet());
  }

  /**
   * Returns the binary name of the request that a method handles, or null if it isn't a handler.
   */
  private static @Nullable String handledRequestType(MethodNode method, StudentClasses classes) {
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
            && !isConsumedImmediately(lambda)) {
          collectLambda(lambda);
        }
      }
      boolean isConstructorOrInitializer = method.name.startsWith("<");
      if (!isConstructorOrInitializer) {
        collectLibraryOverrides(type, method);
      }
    }
  }

  private void collectLibraryOverrides(ClassNode type, MethodNode method) {
    for (String supertype : student.supertypes(type.name)) {
      boolean isLibraryType = !student.contains(supertype) && !supertype.startsWith("paxoslab/");
      if (isLibraryType && student.declares(supertype, method.name)) {
        callbacks.add(new Callback(supertype, method.name, method));
      }
    }
  }

  private void collectLambda(InvokeDynamicInsnNode lambda) {
    String type = Type.getReturnType(lambda.desc).getInternalName();
    Handle body = body(lambda);
    if (isWait(body.getOwner(), body.getName())) {
      callbacks.add(new Callback(type, lambda.name, /* method= */ null));
    }
    for (MethodNode target :
        methodsBySignature.getOrDefault(body.getName() + body.getDesc(), List.of())) {
      callbacks.add(new Callback(type, lambda.name, target));
    }
  }

  private boolean canWait(MethodNode handler) {
    foundWait = false;
    reached.clear();
    pending.clear();
    reach(handler);
    for (Callback callback : callbacks) {
      if (IMPLICITLY_CALLED_METHODS.contains(callback.name) || !runsOnlyWhereUsed(callback.type)) {
        reach(callback);
      }
    }
    while (!foundWait && !pending.isEmpty()) {
      for (AbstractInsnNode insn : pending.pop().instructions) {
        follow(insn);
      }
    }
    return foundWait;
  }

  /**
   * True if a callback of this type is assumed to run only where the code calls it or passes it on,
   * rather than in every handler.
   */
  private boolean runsOnlyWhereUsed(String type) {
    return ROOT_CLASSES.contains(type)
        || student.contains(type)
        || type.startsWith("java/util/function/")
        || type.equals("java/lang/Runnable")
        || type.equals("java/util/concurrent/Callable");
  }

  private void reach(Callback callback) {
    if (callback.method == null) {
      foundWait = true;
    } else {
      reach(callback.method);
    }
  }

  private void reach(MethodNode method) {
    if (reached.add(method)) {
      pending.push(method);
    }
  }

  private void follow(AbstractInsnNode insn) {
    if (insn instanceof MethodInsnNode call) {
      followCall(call.owner, call.name, call.desc);
    } else if (insn instanceof InvokeDynamicInsnNode lambda
        && isLambda(lambda)
        && !isSpawned(lambda)) {
      Handle body = body(lambda);
      followCall(body.getOwner(), body.getName(), body.getDesc());
    }
  }

  private void followCall(String owner, String name, String descriptor) {
    foundWait |= isWait(owner, name);
    methodsBySignature.getOrDefault(name + descriptor, List.of()).forEach(this::reach);
    boolean mayRunAnyCallback =
        student.isSubtype(owner, STREAM)
            || (student.isSubtype(owner, COMPLETION_STAGE)
                && !PASSIVE_FUTURE_METHODS.contains(name));
    for (Callback callback : callbacks) {
      boolean isCalledDirectly =
          callback.name.equals(name) && student.isSubtype(callback.type, owner);
      if (mayRunAnyCallback
          || isCalledDirectly
          || mayPassToLibrary(callback.type, owner, descriptor)) {
        reach(callback);
      }
    }
  }

  /** True if calling this method can suspend the calling task. */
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

  /**
   * True if a library method has a parameter, other than a plain Object, that accepts a callback of
   * this type. Env doesn't count, because it runs its argument later, as a separate task.
   */
  private boolean mayPassToLibrary(String callbackType, String owner, String descriptor) {
    if (owner.equals(ENV) || student.contains(owner)) {
      return false;
    }
    for (Type parameter : Type.getArgumentTypes(descriptor)) {
      if (parameter.getSort() == Type.OBJECT
          && !parameter.getInternalName().equals("java/lang/Object")
          && student.isSubtype(callbackType, parameter.getInternalName())) {
        return true;
      }
    }
    return false;
  }

  private static boolean isLambda(InvokeDynamicInsnNode insn) {
    return insn.bsm.getOwner().equals(LAMBDA_FACTORY);
  }

  /** The method that implements a lambda, which is LambdaMetafactory's second argument. */
  private static Handle body(InvokeDynamicInsnNode lambda) {
    return (Handle) lambda.bsmArgs[1];
  }

  /** True if the lambda is the argument of {@code env.spawn}, and so runs as a separate task. */
  private static boolean isSpawned(InvokeDynamicInsnNode lambda) {
    MethodInsnNode call = followingCall(lambda);
    return call != null && call.owner.equals(ENV) && call.name.equals("spawn");
  }

  /**
   * True if the lambda is passed straight to a method of a collection or Optional, such as {@code
   * forEach}. That method doesn't keep it, so the lambda runs only where it is created.
   */
  private boolean isConsumedImmediately(InvokeDynamicInsnNode lambda) {
    MethodInsnNode call = followingCall(lambda);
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

  /**
   * Returns the call that directly follows a lambda's creation, and so takes it as its last
   * operand; null if no call follows.
   */
  private static @Nullable MethodInsnNode followingCall(InvokeDynamicInsnNode lambda) {
    return Lines.next(lambda) instanceof MethodInsnNode call ? call : null;
  }
}
