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
  /** The jar, below the student's folder. */
  public static final String PATH = "lib/staff-peers.jar";

  private static final String PEER = SolutionCompiler.REFERENCE_PACKAGE + ".PaxosPeer";

  private ReferencePeers() {}

  /** The jar with the reference of a lab, or of Paxos, below the student's folder. */
  public static String jar(LabKit kit) {
    return kit.isPaxos() ? PATH : "lib/staff-" + kit.lab() + "-servers.jar";
  }

  /** True for the path of any such jar. */
  public static boolean isJar(String path) {
    return path.matches("lib/staff-[^/]+\\.jar");
  }

  /**
   * The classes of the reference peer, and those that it needs: nothing of part B.
   *
   * @param durable true for the peer of part D
   */
  public static Map<String, byte[]> classes(Path root, boolean durable) {
    String peer = durable ? SolutionFinder.DURABLE : "reference";
    Map<String, byte[]> all = SolutionCompiler.classes(SolutionFinder.sources(peer, root));
    Map<String, byte[]> needed = new TreeMap<>();
    Deque<String> open = new ArrayDeque<>();
    open.add(PEER);
    while (!open.isEmpty()) {
      String name = open.remove();
      byte[] compiled = Objects.requireNonNull(all.get(name), name);
      if (needed.putIfAbsent(name, bare(compiled)) == null) {
        // A class file names all classes that it uses.
        String text = new String(compiled, StandardCharsets.ISO_8859_1);
        all.keySet().stream().filter(other -> names(text, other)).forEach(open::add);
      }
    }
    return needed;
  }

  /** The classes of the reference solution of a lab. */
  public static Map<String, byte[]> classes(Sources staffs) {
    Map<String, byte[]> all = new TreeMap<>(SolutionCompiler.classes(staffs));
    all.replaceAll((name, compiled) -> bare(compiled));
    return all;
  }

  private static boolean names(String classFile, String name) {
    String inside = Pattern.quote(name.replace('.', '/'));
    return Pattern.compile(inside + "(?![\\w$])").matcher(classFile).find();
  }

  private static byte[] bare(byte[] compiled) {
    ClassWriter writer = new ClassWriter(0);
    new ClassReader(compiled).accept(writer, ClassReader.SKIP_DEBUG);
    return writer.toByteArray();
  }

  /**
   * Sources without files, which {@link SolutionFinder#compile} turns into the reference classes of
   * this lab; empty if the folder doesn't have these.
   */
  public static Optional<Sources> standIn(LabKit kit, Path root) {
    return Optional.of(new Sources("reference", "", Map.of(), List.of(), kit))
        .filter(none -> Files.isRegularFile(root.resolve(jar(kit))));
  }

  static boolean areIn(Path root) {
    return Files.isRegularFile(root.resolve(PATH));
  }

  static Solution in(Path root) {
    try {
      URL jar = root.resolve(PATH).toUri().toURL();
      try (URLClassLoader loader = new URLClassLoader(new URL[] {jar}, null)) {
        return SolutionFinder.fromClassPath(PEER, loader);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * The reference solution of a lab that others build on.
   *
   * @throws SolutionException if the course doesn't hand it out
   */
  public static Solution of(LabKit kit, String title, Path root) {
    if (!Files.isRegularFile(root.resolve(jar(kit)))) {
      throw new SolutionException(
          "reference: your course doesn't hand out the reference %s; use your own"
              .formatted(title));
    }
    Map<String, byte[]> classes = ClassFiles.inJar(root.resolve(jar(kit)));
    String any = classes.keySet().iterator().next();
    String folder = any.substring(0, any.lastIndexOf('.'));
    Sources none = new Sources("reference", folder, Map.of(), List.of(), kit);
    return SolutionBuilder.build(
        none, kit.servers().get(0).in(any), Digest.ofBytes(classes), classes);
  }
}
