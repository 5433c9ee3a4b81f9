package paxoslab.solution;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import paxoslab.intake.Digest;

/**
 * Packs and loads the precompiled reference of a lab's consensus layer, which a course may give to
 * students. Its classes have no sources, line numbers or variable names.
 */
public final class ReferencePeers {
  /** The path of the jar with the reference Paxos, relative to the student's folder. */
  public static final String PAXOS_JAR = "lib/staff-peers.jar";

  private static final String PEER_CLASS = SolutionCompiler.REFERENCE_PACKAGE + ".PaxosPeer";

  private ReferencePeers() {}

  /**
   * Returns the path of the jar with a lab's reference solution, relative to the student's folder.
   */
  public static String jar(LabKit kit) {
    return kit.isPaxos() ? PAXOS_JAR : "lib/staff-" + kit.lab() + "-servers.jar";
  }

  /** True for the path of any such jar. */
  public static boolean isJar(String path) {
    return path.matches("lib/staff-[^/]+\\.jar");
  }

  /**
   * Compiles the reference Paxos peer, and returns only the classes that it uses, directly or
   * indirectly. This leaves out the reference key-value store, which students must write
   * themselves.
   *
   * @param durable true for the peer that recovers from crashes (part D of the lab)
   */
  public static Map<String, byte[]> compilePaxos(Path root, boolean durable) {
    String solutionName = durable ? SolutionFinder.DURABLE : "reference";
    Map<String, byte[]> classFiles =
        SolutionCompiler.classes(SolutionFinder.sources(solutionName, root));
    Map<String, byte[]> needed = new TreeMap<>();
    Deque<String> pending = new ArrayDeque<>();
    pending.add(PEER_CLASS);
    while (!pending.isEmpty()) {
      String name = pending.remove();
      byte[] compiled = Objects.requireNonNull(classFiles.get(name), name);
      if (needed.putIfAbsent(name, withoutDebugInfo(compiled)) == null) {
        // A class file names all classes that it uses.
        String text = new String(compiled, StandardCharsets.ISO_8859_1);
        classFiles.keySet().stream()
            .filter(other -> mentionsClass(text, other))
            .forEach(pending::add);
      }
    }
    return needed;
  }

  /** Compiles the reference solution of a lab other than Paxos. */
  public static Map<String, byte[]> compileLab(Sources referenceSources) {
    Map<String, byte[]> classFiles = new TreeMap<>(SolutionCompiler.classes(referenceSources));
    classFiles.replaceAll((_, compiled) -> withoutDebugInfo(compiled));
    return classFiles;
  }

  private static boolean mentionsClass(String classFile, String name) {
    String internalName = Pattern.quote(name.replace('.', '/'));
    return Pattern.compile(internalName + "(?![\\w$])").matcher(classFile).find();
  }

  private static byte[] withoutDebugInfo(byte[] compiled) {
    ClassWriter writer = new ClassWriter(0);
    new ClassReader(compiled).accept(writer, ClassReader.SKIP_DEBUG);
    return writer.toByteArray();
  }

  /**
   * Returns a placeholder without source files, for which {@link SolutionFinder#compile} loads the
   * lab's reference jar; empty if the student's folder has no such jar.
   */
  public static Optional<Sources> placeholderSources(LabKit kit, Path root) {
    return Optional.of(new Sources("reference", "", Map.of(), List.of(), kit))
        .filter(_ -> Files.isRegularFile(root.resolve(jar(kit))));
  }

  /** True if the student's folder has the jar with the reference Paxos. */
  static boolean hasPaxosJar(Path root) {
    return Files.isRegularFile(root.resolve(PAXOS_JAR));
  }

  /** Loads the reference Paxos from its jar in the student's folder. */
  static Solution loadPaxos(Path root) {
    try {
      URL jar = root.resolve(PAXOS_JAR).toUri().toURL();
      try (URLClassLoader loader = new URLClassLoader(new URL[] {jar}, null)) {
        return SolutionFinder.fromClassPath(PEER_CLASS, loader);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Loads the reference solution of a consensus lab from its jar in the student's folder.
   *
   * @throws SolutionException if the course doesn't hand it out
   */
  public static Solution loadLab(LabKit kit, String title, Path root) {
    if (!Files.isRegularFile(root.resolve(jar(kit)))) {
      throw new SolutionException(
          "reference: your course doesn't hand out the reference %s; use your own"
              .formatted(title));
    }
    Map<String, byte[]> classes = ClassFiles.inJar(root.resolve(jar(kit)));
    String anyClass = classes.keySet().iterator().next();
    String packageName = anyClass.substring(0, anyClass.lastIndexOf('.'));
    Sources placeholder = new Sources("reference", packageName, Map.of(), List.of(), kit);
    return SolutionBuilder.build(
        placeholder,
        kit.servers().getFirst().classNameBeside(anyClass),
        Digest.ofBytes(classes),
        classes);
  }
}
