package paxoslab.solution.bytecode;

import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * The JDK classes that are replaced where a student's code creates one, inherits from one, or calls
 * its static methods. Declared types stay: each replacement is a subclass.
 */
final class Redirects {
  private static final String FUTURE = "java/util/concurrent/CompletableFuture";
  private static final String LOCAL_FUTURE = "paxoslab/guard/LocalFuture";

  private static final Map<String, String> MADE =
      Map.of(
          FUTURE,
          LOCAL_FUTURE,
          "java/util/concurrent/locks/ReentrantLock",
          "paxoslab/guard/LocalLock",
          "java/util/concurrent/locks/ReentrantReadWriteLock",
          "paxoslab/guard/LocalReadWriteLock",
          // Hash order depends on identity hashes where keys are enums; insertion order does not.
          "java/util/HashMap",
          "java/util/LinkedHashMap",
          "java/util/HashSet",
          "java/util/LinkedHashSet",
          "java/io/ByteArrayOutputStream",
          "paxoslab/guard/PortableStreams$Bytes",
          "java/io/BufferedWriter",
          "paxoslab/guard/PortableStreams$Buffered",
          "java/io/PrintWriter",
          "paxoslab/guard/PortableStreams$TextPrinter",
          "java/io/PrintStream",
          "paxoslab/guard/PortableStreams$BytePrinter");

  private static final String FUNCTION = "Ljava/util/function/Function;";
  private static final String COLLECTOR = "Ljava/util/stream/Collector;";

  private static final Set<String> COLLECTORS =
      Set.of(
          "toSet()" + COLLECTOR,
          "groupingBy(" + FUNCTION + ")" + COLLECTOR,
          "groupingBy(" + FUNCTION + COLLECTOR + ")" + COLLECTOR,
          "toMap(" + FUNCTION + FUNCTION + ")" + COLLECTOR,
          "toMap(" + FUNCTION + FUNCTION + "Ljava/util/function/BinaryOperator;)" + COLLECTOR);

  private static final String LOCAL_COLLECTORS = "paxoslab/guard/LocalCollectors";

  private static final String ORDERED_SETS = "paxoslab/guard/OrderedSets";
  private static final String ORDERED_MAPS = "paxoslab/guard/OrderedMaps";

  private static final Map<String, String> ORDERED_FACTORIES =
      Map.of("java/util/Set", ORDERED_SETS, "java/util/Map", ORDERED_MAPS);

  private Redirects() {}

  /** True for Set.of and its relatives, whose results have a different order in each JVM. */
  static boolean hasRandomOrder(String owner, String name, String descriptor) {
    int parameters = Type.getArgumentCount(descriptor);
    return switch (owner + "." + name) {
      case "java/util/Set.of" -> parameters > 1 || descriptor.startsWith("([");
      case "java/util/Map.of" -> parameters > 2;
      case "java/util/Set.copyOf",
          "java/util/Map.copyOf",
          "java/util/Map.ofEntries",
          "java/util/stream/Collectors.toUnmodifiableSet",
          "java/util/stream/Collectors.toUnmodifiableMap" ->
          true;
      default -> false;
    };
  }

  /** The class to create, or to inherit from, instead. */
  static String made(String owner) {
    return MADE.getOrDefault(owner, owner);
  }

  /** The class whose static method of this name and descriptor to call instead. */
  static String called(String owner, String name, String descriptor) {
    // Javac names the class through which the student called, which may be a subclass.
    if (owner.equals(FUTURE) || owner.equals("paxoslab/api/RpcFuture")) {
      return LOCAL_FUTURE;
    } else if (owner.equals("java/lang/IO")) {
      return MethodRewriter.GUARD + "$Printing";
    } else if (owner.startsWith("java/util/") && name.startsWith("newHash")) {
      return name.equals("newHashSet") ? ORDERED_SETS : ORDERED_MAPS;
    } else if (hasRandomOrder(owner, name, descriptor)) {
      return ORDERED_FACTORIES.getOrDefault(owner, LOCAL_COLLECTORS);
    }
    boolean ordered =
        owner.equals("java/util/stream/Collectors") && COLLECTORS.contains(name + descriptor);
    return ordered ? LOCAL_COLLECTORS : owner;
  }

  /** A method reference, redirected; anything else as it is. */
  static Object argument(Object argument) {
    if (!(argument instanceof Handle handle)) {
      return argument;
    }
    if (TextRedirects.covers(handle.getOwner(), handle.getName(), handle.getDesc())) {
      return TextRedirects.redirectReference(handle);
    }
    String owner =
        switch (handle.getTag()) {
          case Opcodes.H_NEWINVOKESPECIAL, Opcodes.H_INVOKESPECIAL -> made(handle.getOwner());
          case Opcodes.H_INVOKESTATIC ->
              called(handle.getOwner(), handle.getName(), handle.getDesc());
          default -> handle.getOwner();
        };
    boolean isInterface = handle.isInterface() && owner.equals(handle.getOwner());
    return new Handle(handle.getTag(), owner, handle.getName(), handle.getDesc(), isInterface);
  }
}
