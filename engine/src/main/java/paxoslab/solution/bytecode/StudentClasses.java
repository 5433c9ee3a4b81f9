package paxoslab.solution.bytecode;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;
import paxoslab.api.Env;

/** The student's classes as trees, and their inheritance, including that of JDK types. */
final class StudentClasses {
  static final String REQUEST = "paxoslab/api/Request";
  static final String OWN_MESSAGES = "paxoslab/api/OwnMessages";

  /** The classes of the JDK and the student API, which are the same for every solution. */
  private static final Map<String, ClassNode> LIBRARY = new ConcurrentHashMap<>();

  private final Map<String, ClassNode> nodes = new LinkedHashMap<>();
  private final Map<String, Set<String>> supertypes = new LinkedHashMap<>();
  private final Map<String, ClassNode> foreign = new HashMap<>();

  private final Map<String, byte[]> api;
  private final String apiPackage;

  /** Handlers by their names and the types of their replies, such as {@code add)Lcounter/…;}. */
  private final Set<String> handlers = new HashSet<>();

  private StudentClasses(Map<String, byte[]> api, String apiPackage) {
    this.api = api;
    this.apiPackage = apiPackage;
    for (String type : api.keySet()) {
      for (MethodNode method : foreign(type.replace('.', '/')).methods) {
        Type[] parameters = Type.getArgumentTypes(method.desc);
        if (parameters.length == 1 && isRequest(parameters[0])) {
          handlers.add(method.name + method.desc.substring(method.desc.indexOf(')')));
        }
      }
    }
  }

  /** Parses class files given by binary name. */
  static StudentClasses read(
      Map<String, byte[]> classes, Map<String, byte[]> api, String apiPackage) {
    StudentClasses student = new StudentClasses(api, apiPackage);
    for (byte[] bytes : new TreeMap<>(classes).values()) {
      // The rewriter adds a local variable to each frame, which only expanded frames list in full.
      ClassNode node = Lines.tree(bytes, ClassReader.EXPAND_FRAMES);
      student.nodes.put(node.name, node);
    }
    return student;
  }

  Collection<ClassNode> all() {
    return nodes.values();
  }

  Optional<ClassNode> find(String internalName) {
    return Optional.ofNullable(nodes.get(internalName));
  }

  boolean contains(String internalName) {
    return nodes.containsKey(internalName);
  }

  /** True for the messages and interfaces of a lab other than Paxos. */
  boolean isOfLab(String internalName) {
    return api.containsKey(internalName.replace('/', '.'));
  }

  /** The package of the messages that the lab has. */
  String apiPackage() {
    return apiPackage;
  }

  /** True if the lab lets students declare messages; the lab below it doesn't count. */
  boolean allowsOwnMessages() {
    return api.keySet().stream()
        .filter(type -> type.startsWith(apiPackage + "."))
        .anyMatch(type -> isSubtype(type.replace('.', '/'), OWN_MESSAGES));
  }

  /** True if a method's only parameter is a request that the student declared. */
  boolean takesOwnRequest(MethodNode method) {
    Type[] parameters = Type.getArgumentTypes(method.desc);
    return parameters.length == 1
        && isRequest(parameters[0])
        && contains(parameters[0].getInternalName());
  }

  /** True for the type of a request, the lab's or the student's. */
  boolean isRequest(Type type) {
    String name = type.getSort() == Type.OBJECT ? type.getInternalName() : "";
    return isOfLab(name) || contains(name)
        ? isSubtype(name, REQUEST)
        : name.startsWith("paxoslab/api/") && name.endsWith("Args");
  }

  /** True for handlers of a lab other than Paxos, and methods of the same name and reply. */
  boolean isHandler(MethodNode method) {
    return handlers.contains(method.name + method.desc.substring(method.desc.indexOf(')')))
        || (takesOwnRequest(method) && Type.getReturnType(method.desc).getSort() == Type.OBJECT);
  }

  boolean isSubtype(String internalName, String supertype) {
    return supertypes(internalName).contains(supertype);
  }

  /** A type and all types that it extends or implements, nearest first. */
  Set<String> supertypes(String internalName) {
    Set<String> known = supertypes.get(internalName);
    if (known == null) {
      known = new LinkedHashSet<>();
      known.add(internalName);
      ClassNode node = find(internalName).orElseGet(() -> foreign(internalName));
      if (node.superName != null) {
        known.addAll(supertypes(node.superName));
      }
      for (String parent : node.interfaces) {
        known.addAll(supertypes(parent));
      }
      supertypes.put(internalName, known);
    }
    return known;
  }

  /** True if a class that is not the student's declares a method of this name. */
  boolean declares(String internalName, String method) {
    return foreign(internalName).methods.stream().anyMatch(each -> each.name.equals(method));
  }

  /** False for a static method of a JDK interface: {@code EnumSet.of} is not {@code Set.of}. */
  boolean passesOn(String internalName, String method) {
    ClassNode node = foreign(internalName);
    return (node.access & Opcodes.ACC_INTERFACE) == 0
        || node.methods.stream()
            .noneMatch(each -> each.name.equals(method) && (each.access & Opcodes.ACC_STATIC) != 0);
  }

  /** A class of the JDK or the student API without its code; an empty one if there is none. */
  private ClassNode foreign(String internalName) {
    ClassNode known = foreign.get(internalName);
    if (known == null) {
      byte[] ofLab = api.get(internalName.replace('/', '.'));
      known = ofLab == null ? library(internalName) : Lines.tree(ofLab, ClassReader.SKIP_CODE);
      foreign.put(internalName, known);
    }
    return known;
  }

  private static ClassNode library(String internalName) {
    return Objects.requireNonNullElseGet(
        LIBRARY.computeIfAbsent(internalName, StudentClasses::read), ClassNode::new);
  }

  private static @Nullable ClassNode read(String internalName) {
    if (!internalName.startsWith("paxoslab/")) {
      return JdkClasses.outline(internalName).orElse(null);
    }
    try (InputStream in = Env.class.getClassLoader().getResourceAsStream(internalName + ".class")) {
      return in == null ? null : Lines.tree(in.readAllBytes(), ClassReader.SKIP_CODE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
