package paxoslab.solution.bytecode;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import paxoslab.solution.bytecode.CompiledClasses.InitializerCycle;

/**
 * Finds static initializers whose results may depend on which class is used first.
 *
 * <p>That is so if the initializer of one class uses a static field of another class whose own
 * initialization leads back to the first. Java lets one of the two see the other's fields unset
 * (JLS 12.4.2). The analysis assumes that an initializer runs all code that it could reach.
 */
final class InitializerCycles {
  private record Call(String owner, String name, String descriptor) {}

  private record Target(ClassNode owner, MethodNode method) {}

  private final StudentClasses student;
  private final Map<Call, List<Target>> targetsByCall = new HashMap<>();
  private final Map<ClassNode, Initialization> initializations = new HashMap<>();

  private InitializerCycles(StudentClasses student) {
    this.student = student;
  }

  static Optional<InitializerCycle> first(StudentClasses student) {
    InitializerCycles analysis = new InitializerCycles(student);
    for (ClassNode user : student.all()) {
      for (ClassNode used : analysis.initializationOf(user).fieldOwners) {
        if (!used.equals(user) && analysis.leadsTo(used, user)) {
          return Optional.of(
              new InitializerCycle(
                  Lines.fileOf(user), Lines.simpleName(user.name), Lines.simpleName(used.name)));
        }
      }
    }
    return Optional.empty();
  }

  private boolean leadsTo(ClassNode start, ClassNode goal) {
    Set<ClassNode> reached = new HashSet<>(Set.of(start));
    Deque<ClassNode> pending = new ArrayDeque<>(reached);
    while (!pending.isEmpty() && !reached.contains(goal)) {
      initializationOf(pending.remove()).triggered.stream()
          .filter(reached::add)
          .forEach(pending::add);
    }
    return reached.contains(goal);
  }

  private Initialization initializationOf(ClassNode type) {
    return initializations.computeIfAbsent(type, Initialization::new);
  }

  /** A type of the student's and its supertypes, nearest first, without the JDK's. */
  private Stream<ClassNode> withSupertypes(String type) {
    return student.supertypes(type).stream().flatMap(name -> student.find(name).stream());
  }

  /** The methods that a call may run: an inherited one, or one that overrides it. */
  private List<Target> targets(Call call) {
    List<Target> targets = new ArrayList<>();
    for (ClassNode type : student.all()) {
      boolean isInherited = student.isSubtype(call.owner, type.name);
      if (isInherited || student.isSubtype(type.name, call.owner)) {
        type.methods.stream()
            .filter(method -> method.name.equals(call.name) && method.desc.equals(call.descriptor))
            .filter(method -> isInherited || !(isStatic(method) || call.name.equals("<init>")))
            .forEach(method -> targets.add(new Target(type, method)));
      }
    }
    return targets;
  }

  private static boolean isStatic(MethodNode method) {
    return (method.access & Opcodes.ACC_STATIC) != 0;
  }

  /** Everything that initializing one class may do, without the initializers that it triggers. */
  private final class Initialization {
    /** The classes that it may initialize. */
    final Set<ClassNode> triggered = new LinkedHashSet<>();

    /** The classes whose static fields it may read or write. */
    final Set<ClassNode> fieldOwners = new LinkedHashSet<>();

    private final Set<ClassNode> created = new HashSet<>();
    private final Set<MethodNode> reached = new HashSet<>();
    private final Deque<MethodNode> pending = new ArrayDeque<>();

    Initialization(ClassNode type) {
      withSupertypes(type.name).filter(this::isInitializedWithSubtypes).forEach(triggered::add);
      type.methods.stream().filter(method -> method.name.equals("<clinit>")).forEach(this::reach);
      while (!pending.isEmpty()) {
        pending.remove().instructions.forEach(this::visit);
      }
    }

    private boolean isInitializedWithSubtypes(ClassNode type) {
      return !ValueTypes.isInterface(type)
          || type.methods.stream()
              .anyMatch(
                  method -> (method.access & (Opcodes.ACC_ABSTRACT | Opcodes.ACC_STATIC)) == 0);
    }

    private void reach(MethodNode method) {
      if (reached.add(method)) {
        pending.add(method);
      }
    }

    private void visit(AbstractInsnNode instruction) {
      switch (instruction) {
        case FieldInsnNode field
            when field.getOpcode() == Opcodes.GETSTATIC || field.getOpcode() == Opcodes.PUTSTATIC ->
            useStaticField(field);
        case MethodInsnNode call -> call(new Call(call.owner, call.name, call.desc));
        case InvokeDynamicInsnNode lambda -> {
          for (Object argument : lambda.bsmArgs) {
            if (argument instanceof Handle target) {
              call(new Call(target.getOwner(), target.getName(), target.getDesc()));
            }
          }
        }
        default -> {}
      }
    }

    private void useStaticField(FieldInsnNode use) {
      if (use.name.equals("$assertionsDisabled")) {
        return; // Assertions are always on, so this is false before it is set, too.
      }
      withSupertypes(use.owner)
          .filter(type -> type.fields.stream().anyMatch(field -> field.name.equals(use.name)))
          .findFirst()
          .ifPresent(owner -> {
            triggered.add(owner);
            fieldOwners.add(owner);
          });
    }

    private void call(Call call) {
      if (!student.contains(call.owner)) {
        return;
      } else if (call.name.equals("<init>")) {
        create(student.find(call.owner).orElseThrow());
      }
      for (Target target : targetsByCall.computeIfAbsent(call, InitializerCycles.this::targets)) {
        reach(target.method);
        if (isStatic(target.method)) {
          triggered.add(target.owner);
        }
      }
    }

    /** The JDK may call back into a new object, for example its {@code hashCode}. */
    private void create(ClassNode type) {
      triggered.add(type);
      if (!created.add(type)) {
        return;
      }
      List<String> foreignSupertypes =
          student.supertypes(type.name).stream().filter(name -> !student.contains(name)).toList();
      withSupertypes(type.name)
          .flatMap(owner -> owner.methods.stream())
          .filter(method -> !method.name.startsWith("<"))
          .filter(method ->
              foreignSupertypes.stream().anyMatch(name -> student.declares(name, method.name)))
          .forEach(this::reach);
    }
  }
}
