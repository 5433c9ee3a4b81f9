package paxoslab.solution.bytecode;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import paxoslab.solution.bytecode.StaticState.UnprovedField;

/** A solution's class files as the compiler made them, to be scanned and rewritten. */
public final class CompiledClasses {
  /** The field that rewriting adds to a class without its own hash code. */
  public static final String HASH_FIELD = "hash$";

  private final Map<String, byte[]> classes;
  private final Map<String, byte[]> api;
  private final String apiPackage;
  private final StudentClasses student;
  private @Nullable List<UnprovedField> unprovedFields;

  /**
   * Both maps hold class files by binary name; {@code api} has the lab's messages and interfaces.
   */
  public CompiledClasses(Map<String, byte[]> classes, Map<String, byte[]> api, String apiPackage) {
    this.classes = classes;
    this.api = api;
    this.apiPackage = apiPackage;
    this.student = StudentClasses.read(classes, api, apiPackage);
  }

  /** Each class's source file, by the binary name that its class file declares. */
  public Map<String, String> sourceFiles() {
    Map<String, String> files = new LinkedHashMap<>();
    student.all().forEach(node -> files.put(node.name.replace('/', '.'), Lines.fileOf(node)));
    return files;
  }

  /** True if a class extends or implements a type, given by its internal name. */
  public boolean isSubtype(String className, String type) {
    return student.isSubtype(node(className).name, type);
  }

  public boolean isPublicAndConcrete(String className) {
    int access = node(className).access;
    return (access & Opcodes.ACC_PUBLIC) != 0 && (access & Opcodes.ACC_ABSTRACT) == 0;
  }

  public boolean hasPublicConstructor(String className, String descriptor) {
    return node(className).methods.stream()
        .filter(method -> method.name.equals("<init>") && method.desc.equals(descriptor))
        .anyMatch(method -> (method.access & Opcodes.ACC_PUBLIC) != 0);
  }

  private ClassNode node(String className) {
    return student.find(className.replace('.', '/')).orElseThrow();
  }

  /**
   * Finds forbidden code. {@code sources} maps file names to their text, and is used to find the
   * line numbers of records' components.
   */
  public List<Refusal> refusals(Map<String, String> sources) {
    return new ClassScan(student, new SourceLines(sources)).refusals(unprovedFields());
  }

  /** True if all static state is proved constant. */
  public boolean isStaticStateConstant() {
    return unprovedFields().isEmpty();
  }

  /**
   * Two classes whose static fields may depend on which one is initialized first.
   *
   * @param file the source file of {@code user}, whose initializer uses a field of {@code used}
   */
  public record InitializerCycle(String file, String user, String used) {}

  public Optional<InitializerCycle> initializerCycle() {
    return InitializerCycles.first(student);
  }

  /** By source file: the legal fields that keep the classes from being reused, as in a message. */
  public Map<String, List<String>> uncertainFields() {
    Map<String, List<String>> byFile = new TreeMap<>();
    for (UnprovedField field : unprovedFields()) {
      if (field.change() == null) {
        byFile
            .computeIfAbsent(Lines.fileOf(field.owner()), _ -> new ArrayList<>())
            .add(field.describe());
      }
    }
    return byFile;
  }

  private List<UnprovedField> unprovedFields() {
    if (unprovedFields == null) {
      unprovedFields = StaticState.unprovedFields(student);
    }
    return unprovedFields;
  }

  /** Legal code that may make two runs differ, the likeliest first. */
  public List<Suspect> suspects() {
    return new SuspectScan(student).suspects();
  }

  /**
   * Returns the classes with the simulator's hooks inserted, as an ordinary run loads them. Call
   * this only once, and after all scans, because it changes the parsed classes.
   *
   * @throws org.objectweb.asm.MethodTooLargeException if the inserted calls push a method over the
   *     JVM's size limit
   */
  public Map<String, byte[]> rewritten() {
    return rewriteAll(student, new ClassRewriter(student, /* stops= */ false));
  }

  /**
   * Lazily supplies rewritten classes that can also stop before any source line and apply a
   * {@linkplain MutationPoints mutation}.
   */
  public Supplier<Map<String, byte[]>> steppable() {
    return steppable(classes, api, apiPackage);
  }

  /** This overload is static so that the supplier doesn't keep the parsed classes in memory. */
  private static Supplier<Map<String, byte[]>> steppable(
      Map<String, byte[]> classes, Map<String, byte[]> api, String apiPackage) {
    return () -> {
      StudentClasses student = StudentClasses.read(classes, api, apiPackage);
      Map<String, byte[]> steppable =
          rewriteAll(student, new ClassRewriter(student, /* stops= */ true));
      AtomicInteger nextMutationPoint = new AtomicInteger();
      steppable.replaceAll((_, bytes) ->
          MutationPoints.instrument(BranchInstrumenter.instrument(bytes), nextMutationPoint));
      return steppable;
    };
  }

  private static Map<String, byte[]> rewriteAll(StudentClasses student, ClassRewriter rewriter) {
    Map<String, byte[]> rewritten = new LinkedHashMap<>();
    for (ClassNode node : student.all()) {
      rewritten.put(node.name.replace('/', '.'), rewriter.rewrite(node));
    }
    return rewritten;
  }

  /**
   * Removes the source locations that a class reports to traces, because a student's store may run
   * on someone else's Paxos, whose source must stay hidden. The debugger's line information stays.
   */
  public static byte[] withoutLines(byte[] rewritten) {
    ClassNode node = Lines.tree(rewritten, 0);
    for (MethodNode method : node.methods) {
      for (AbstractInsnNode insn : method.instructions.toArray()) {
        if (insn instanceof LdcInsnNode
            && insn.getNext() instanceof MethodInsnNode call
            && call.owner.equals(MethodRewriter.GUARD)
            && call.desc.contains("Ljava/lang/String;)")) {
          method.instructions.set(insn, new InsnNode(Opcodes.ACONST_NULL));
        }
      }
    }
    ClassWriter writer = new ClassWriter(0);
    node.accept(writer);
    return writer.toByteArray();
  }
}
