package paxoslab.solution.bytecode;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Estimates from their names which JDK methods may change a collection or another mutable object.
 * The JDK is not instrumented, so {@link MethodTracer} must report such changes to the debugger at
 * the call.
 */
final class JdkSideEffects {
  /** The JDK's types whose objects can change. */
  private static final Pattern MUTABLE_JDK_TYPES =
      Pattern.compile(
          "java/util/(?!stream/|function/|Optional|Objects|Random|Comparator|.*Future).*|java/lang/(StringBu.*|System|Iterable|Appendable)");

  /**
   * Methods of those types that change nothing. Omitting one is harmless, because it only makes the
   * debugger look for a change.
   */
  private static final Pattern READ_ONLY_METHODS =
      Pattern.compile(
          "get(OrDefault|Key|Value|First|Last)?|size|length|is[A-Z].*|contains.*|equals|hashCode|toString|hasNext|next|stream|forEach|of|copyOf|<init>");

  /** Methods that return a view or iterator through which their collection can be changed. */
  private static final Pattern VIEW_METHODS =
      Pattern.compile(
          "(sub|head|tail|descending|sequenced)[A-Z].*|reversed|.*[kK]eySet|values|entrySet|.*[iI]terator");

  private JdkSideEffects() {}

  static boolean returnsView(MethodInsnNode call) {
    boolean returnsObject = call.desc.endsWith(";");
    return VIEW_METHODS.matcher(call.name).matches() && returnsObject;
  }

  /** True if a method may change its receiver or arguments, or return a view that can. */
  static boolean mayChange(String owner, String name) {
    return MUTABLE_JDK_TYPES.matcher(owner).matches() && !READ_ONLY_METHODS.matcher(name).matches();
  }

  /**
   * True for a call such as {@code forEach(set::add)}, which changes an object without running any
   * traced code.
   */
  static boolean takesMutatingMethodReference(MethodInsnNode call) {
    return Lines.previous(call) instanceof InvokeDynamicInsnNode reference
        && Stream.of(reference.bsmArgs)
            .anyMatch(argument ->
                argument instanceof Handle target
                    && mayChange(target.getOwner(), target.getName()));
  }
}
