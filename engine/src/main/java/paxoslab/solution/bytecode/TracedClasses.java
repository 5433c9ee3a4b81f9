package paxoslab.solution.bytecode;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodNode;
import paxoslab.guard.Traced;
import paxoslab.guard.Tracer;
import paxoslab.util.Resources;

/**
 * A solution's classes, instrumented for the debugger by {@link MethodTracer}, so that they report
 * their lines, values and writes to a {@link Tracer}. The reports identify methods and names by
 * their indexes in this record's lists.
 *
 * @param classes class files by binary name, including the untraced ones
 * @param methods the traced methods
 * @param names the names of variables and the source texts of expressions
 * @param tooLarge the methods that tracing would push over the JVM's size limit, such as {@code
 *     Server.handle}
 */
public record TracedClasses(
    Map<String, byte[]> classes, List<Method> methods, List<String> names, List<String> tooLarge) {
  private static final String STATE_MACHINE = "paxoslab/api/StateMachine";
  private static final Set<String> GENERATED_METHODS =
      Set.of("<init>", "toString", "hashCode", "equals", "values", "valueOf");

  /**
   * A traced method.
   *
   * @param name its name in the source; a lambda has the name of the enclosing method, and a
   *     constructor that of its class
   * @param applies true for {@code StateMachine.apply}
   * @param restores true for {@code StateMachine.restore}
   * @param lines the lines that have instructions
   */
  public record Method(
      String file,
      String name,
      boolean lambda,
      boolean applies,
      boolean restores,
      List<Integer> lines,
      MethodOutline outline) {}

  /**
   * Adds the tracing calls to rewritten classes. These calls don't count towards the limit on a
   * task's loops and calls.
   *
   * @param shouldTrace selects the classes to trace, by binary name
   * @param api the lab's own messages and interfaces, by binary name
   */
  public static TracedClasses instrument(
      Map<String, byte[]> rewritten, Predicate<String> shouldTrace, Map<String, byte[]> api) {
    TracedClasses traced =
        new TracedClasses(
            new LinkedHashMap<>(rewritten),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>());
    StudentClasses types = StudentClasses.read(rewritten, api, "");
    traced.classes.replaceAll(
        (name, bytes) -> shouldTrace.test(name) ? traced.trace(bytes, types) : bytes);
    traced.classes.put(Traced.class.getName(), Resources.bytes(Traced.class, "Traced.class"));
    return traced;
  }

  /**
   * Instruments one class. Whenever a method becomes too large, it starts again and leaves that
   * method untraced.
   */
  private byte[] trace(byte[] bytes, StudentClasses types) {
    Set<String> oversizedMethods = new HashSet<>();
    while (true) {
      ClassNode node = Lines.tree(bytes, 0);
      for (MethodNode method : node.methods) {
        if (method.instructions.size() == 0) {
          continue;
        } else if (isGenerated(node, method)
            || oversizedMethods.contains(method.name + method.desc)) {
          MethodTracer.markEntry(method);
        } else {
          new MethodTracer(method, methods.size(), names, isStateRoot(node, types), types).trace();
          methods.add(describe(node, method, types));
        }
      }
      try {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        node.accept(writer);
        return writer.toByteArray();
      } catch (MethodTooLargeException e) {
        if (!oversizedMethods.add(e.getMethodName() + e.getDescriptor())) {
          throw e;
        }
        tooLarge.add(Lines.simpleName(node.name) + "." + e.getMethodName());
      }
    }
  }

  private static Method describe(ClassNode node, MethodNode method, StudentClasses types) {
    String name = method.name.replaceFirst("^lambda\\$(.+)\\$\\d+$", "$1");
    return new Method(
        Lines.fileOf(node),
        name.equals("<init>") || name.equals("new") ? Lines.simpleName(node.name) : name,
        method.name.startsWith("lambda$"),
        method.name.equals("apply") && types.isSubtype(node.name, STATE_MACHINE),
        method.name.equals("restore") && types.isSubtype(node.name, STATE_MACHINE),
        lines(method),
        MethodOutline.of(method));
  }

  private static List<Integer> lines(MethodNode method) {
    return Stream.of(method.instructions.toArray())
        .flatMap(
            insn -> insn instanceof LineNumberNode number ? Stream.of(number.line) : Stream.of())
        .distinct()
        .toList();
  }

  /**
   * True for a class, other than a record, that implements a type of the API, such as a server. The
   * simulator holds its objects, so a node's state is reachable from them.
   */
  private static boolean isStateRoot(ClassNode node, StudentClasses types) {
    return !node.superName.equals("java/lang/Record")
        && types.supertypes(node.name).stream()
            .anyMatch(type -> type.startsWith("paxoslab/api/") || types.isOfLab(type));
  }

  /** True for code that the student didn't write, and for the initializers of constants. */
  private static boolean isGenerated(ClassNode node, MethodNode method) {
    int lineCount = lines(method).size();
    boolean synthetic = (method.access & Opcodes.ACC_SYNTHETIC) != 0;
    if (lineCount == 0
        || method.name.equals("<clinit>")
        || (synthetic && !method.name.startsWith("lambda$"))) {
      return true;
    }
    return lineCount == 1
        && (node.superName.equals("java/lang/Record") || node.superName.equals("java/lang/Enum"))
        && (GENERATED_METHODS.contains(method.name)
            || node.fields.stream().anyMatch(field -> field.name.equals(method.name)));
  }
}
