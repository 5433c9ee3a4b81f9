package paxoslab.solution.bytecode;

import java.lang.reflect.Method;
import java.util.Optional;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Describes the running JDK's classes by reflection. ASM can't read their class files, because a
 * JDK may be newer than ASM.
 */
final class JdkClasses {
  private JdkClasses() {}

  /**
   * A class's modifiers, supertypes and methods, without constructors and code. Empty if the JDK
   * has no such class.
   */
  static Optional<ClassNode> outline(String internalName) {
    try {
      Class<?> type =
          Class.forName(
              internalName.replace('/', '.'),
              /* initialize= */ false,
              ClassLoader.getPlatformClassLoader());
      return type.isArray() ? Optional.empty() : Optional.of(outline(type));
    } catch (ClassNotFoundException _) {
      return Optional.empty();
    }
  }

  private static ClassNode outline(Class<?> type) {
    ClassNode node = new ClassNode();
    node.name = Type.getInternalName(type);
    node.access = type.getModifiers();
    // In a class file, an interface extends Object.
    Class<?> superclass = type.isInterface() ? Object.class : type.getSuperclass();
    node.superName = superclass == null ? null : Type.getInternalName(superclass);
    for (Class<?> parent : type.getInterfaces()) {
      node.interfaces.add(Type.getInternalName(parent));
    }
    for (Method method : type.getDeclaredMethods()) {
      String descriptor = Type.getMethodDescriptor(method);
      node.methods.add(
          new MethodNode(method.getModifiers(), method.getName(), descriptor, null, null));
    }
    return node;
  }
}
