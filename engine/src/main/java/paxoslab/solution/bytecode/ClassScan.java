package paxoslab.solution.bytecode;

import java.lang.invoke.LambdaMetafactory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import paxoslab.rules.RuleEntry;
import paxoslab.wire.Location;

/**
 * Searches a student's classes before a run for code that the lab refuses: sources of time,
 * randomness and parallelism other than Env, and state that peers or runs would share.
 */
final class ClassScan {
  record Found(String file, int line, String what, String advice) {}

  /** The position of the flags among the arguments of {@link LambdaMetafactory#altMetafactory}. */
  private static final int LAMBDA_FLAGS_ARGUMENT = 3;

  private final StudentClasses student;
  private final SourceLines sources;
  private final List<Found> found = new ArrayList<>();
  private String file = "";
  private int line;

  ClassScan(StudentClasses student, SourceLines sources) {
    this.student = student;
    this.sources = sources;
  }

  /** The refusals by file and line; one for each line and advice. */
  List<Refusal> refusals(List<StaticState.UnprovedField> unprovedFields) {
    student.all().forEach(this::scan);
    unprovedFields.forEach(this::refuseChange);
    if (student.allowsOwnMessages()) {
      found.addAll(new MessageScan(student, sources).problems());
    }
    found.sort(Comparator.comparing(Found::file).thenComparing(Found::line));
    List<Refusal> refusals = new ArrayList<>();
    Set<String> given = new LinkedHashSet<>();
    for (Found each : found) {
      Location at = Lines.at(each.file, each.line);
      // "new Thread(..).start()" is one mistake, not two.
      if (given.add(at + each.advice)) {
        refusals.add(new Refusal(at, each.what, each.advice));
      }
    }
    return refusals;
  }

  private void scan(ClassNode node) {
    file = Lines.fileOf(node);
    line = Lines.ofClass(node);
    inherits(node.superName);
    node.interfaces.forEach(this::inherits);
    // For serializable lambdas, javac adds a method that has no line of the student's code.
    boolean rejectsLambda =
        node.methods.stream()
            .filter(method -> !isLambdaDeserializer(method))
            .flatMap(method -> Stream.of(method.instructions.toArray()))
            .anyMatch(ClassScan::isSerializableLambda);
    node.methods.stream()
        .filter(method -> !(rejectsLambda && isLambdaDeserializer(method)))
        .forEach(this::scan);
  }

  private static boolean isLambdaDeserializer(MethodNode method) {
    return (method.access & Opcodes.ACC_SYNTHETIC) != 0
        && method.name.equals("$deserializeLambda$");
  }

  private static boolean isSerializableLambda(AbstractInsnNode insn) {
    return insn instanceof InvokeDynamicInsnNode dynamic
        && dynamic.bsm.getName().equals("altMetafactory")
        && dynamic.bsmArgs[LAMBDA_FLAGS_ARGUMENT] instanceof Integer flags
        && (flags & LambdaMetafactory.FLAG_SERIALIZABLE) != 0;
  }

  private void refuseChange(StaticState.UnprovedField unproved) {
    FieldUses.Site change = unproved.change();
    if (change != null) {
      file = Lines.fileOf(change.owner());
      line = Lines.of(change.instruction());
      // Removing "static" wouldn't compile in an enum, a record or an interface.
      refuse(
          "changing " + unproved.describe(),
          "keep this state in an instance field of your peer, server or client, and pass it to"
              + " the code that needs it ("
              + RuleEntry.LIMITS_PAGE
              + ")");
    }
  }

  private Optional<String> adviceOnType(Type type) {
    String name = type.getInternalName();
    return type.getSort() != Type.OBJECT || student.contains(name) || student.isOfLab(name)
        ? Optional.empty()
        : LibraryRules.adviceOnType(name);
  }

  private void inherits(String type) {
    if (student.contains(type) || student.isOfLab(type)) {
      return;
    }
    String what = "extending " + Lines.simpleName(type);
    if (type.equals(StudentClasses.REQUEST) && !student.allowsOwnMessages()) {
      refuse("a message type of your own", "send only the lab's: " + student.apiPackage());
    }
    if (type.equals("paxoslab/api/RpcFuture")) {
      refuse(what, "extend CompletableFuture: only env.call makes an RpcFuture");
    }
    LibraryRules.adviceOnType(type).ifPresent(advice -> refuse(what, advice));
  }

  private void scan(MethodNode method) {
    int first = Lines.first(method);
    line = first > 0 ? first : line;
    if ((method.access & Opcodes.ACC_NATIVE) != 0) {
      refuse("native method " + method.name, "write it in Java");
    }
    if (method.name.equals("finalize") && method.desc.equals("()V")) {
      refuse("finalize", "clean up in kill()");
    }
    method.instructions.forEach(this::scan);
  }

  private void scan(AbstractInsnNode insn) {
    if (insn instanceof LineNumberNode number) {
      line = number.line;
    } else if (insn instanceof MethodInsnNode call) {
      if (!isSequentialStream(call)) {
        uses(call.owner, call.name, call.desc);
      }
    } else if (insn instanceof FieldInsnNode field) {
      uses(field.owner, field.name, field.desc);
    } else if (insn instanceof InvokeDynamicInsnNode dynamic) {
      if (isSerializableLambda(dynamic)) {
        refuse(
            "a serializable lambda or method reference",
            "remove Serializable from its cast or its interface");
      }
      for (Object argument : dynamic.bsmArgs) {
        if (argument instanceof Handle handle) {
          uses(handle.getOwner(), handle.getName(), handle.getDesc());
        }
      }
    } else if (insn instanceof LdcInsnNode ldc && ldc.cst instanceof Type type) {
      String name = type.getInternalName();
      adviceOnType(type).ifPresent(advice -> refuse(Lines.simpleName(name) + ".class", advice));
    }
  }

  /** {@code StreamSupport.stream(spliterator, false)} is the way from an Iterable to a stream. */
  private static boolean isSequentialStream(MethodInsnNode call) {
    return call.owner.equals("java/util/stream/StreamSupport")
        && Lines.previous(call) != null
        && Lines.previous(call).getOpcode() == Opcodes.ICONST_0;
  }

  private void uses(String owner, String name, String descriptor) {
    if (LibraryRules.permits(owner, name, descriptor) || isOwnMember(owner, name, descriptor)) {
      return;
    }
    boolean isConstructor = name.equals("<init>");
    // The called method may be inherited: List.parallelStream is Collection's.
    for (String type : isConstructor ? Set.of(owner) : student.supertypes(owner)) {
      Optional<String> advice = LibraryRules.adviceOnMember(type, name, descriptor);
      if (advice.isPresent() && (type.equals(owner) || student.passesOn(type, name))) {
        // Javac names Object or the receiver's type, depending on its version.
        refuse(inWords(type.equals("java/lang/Object") ? type : owner, name), advice.get());
        return;
      }
    }
    adviceOnType(Type.getObjectType(owner))
        .ifPresent(advice -> refuse(inWords(owner, name), advice));
  }

  private static String inWords(String owner, String name) {
    String simple = Lines.simpleName(owner);
    return name.equals("<init>") ? "new " + simple : simple + "." + name;
  }

  private boolean isOwnMember(String owner, String name, String descriptor) {
    return student.supertypes(owner).stream()
        .flatMap(type -> student.find(type).stream())
        .anyMatch(node ->
            node.methods.stream().anyMatch(m -> m.name.equals(name) && m.desc.equals(descriptor))
                || node.fields.stream().anyMatch(f -> f.name.equals(name)));
  }

  private void refuse(String what, String advice) {
    found.add(new Found(file, line, what, advice));
  }
}
