package paxoslab.solution;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Env;
import paxoslab.intake.Digest;
import paxoslab.util.files.WholeFile;

/**
 * Caches compiled classes on disk. Starting javac takes longer than running a test, and a student
 * who investigates a failure runs the same code repeatedly.
 *
 * <p>A cache file holds a key, followed by class files by binary name. It is used only if its key
 * equals the caller's, and is overwritten otherwise.
 */
public final class CompileCache {
  /**
   * The system property that names a cache folder for many processes to share. The build sets it
   * for its tests, which compile the same labs and solutions in many JVMs and directories.
   */
  static final String SHARED_FOLDER_PROPERTY = "lab.compileCache";

  private CompileCache() {}

  /**
   * Returns classes from the {@linkplain #SHARED_FOLDER_PROPERTY shared folder}, or compiles them
   * if they aren't there or no such folder is set.
   *
   * @param digest supplies a digest of the compiler's input, which becomes the cache file's name
   */
  public static Map<String, byte[]> loadSharedOrCompile(
      Supplier<String> digest, Supplier<Map<String, byte[]>> compile) {
    String folder = System.getProperty(SHARED_FOLDER_PROPERTY, "");
    if (folder.isEmpty()) {
      return compile.get();
    }
    try {
      Path file = Files.createDirectories(Path.of(folder)).resolve(digest.get());
      return loadOrCompile(file, ContentId.VALUE, compile);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns classes that were precompiled for a packaged distribution; empty if there are none for
   * this key. Their cache file is beside the engine's jar, against which they were compiled.
   *
   * @param name the name of the cache file, whose content comes from {@link #encode}
   */
  public static Optional<Map<String, byte[]>> loadPackaged(String name, String key) {
    return Optional.ofNullable(read(location(CompileCache.class).resolveSibling(name), key));
  }

  /** The jar or folder from which a class was loaded. */
  public static Path location(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(type + " comes from no file", e);
    }
  }

  /** Identifies this JDK and this build of the engine and the student API. */
  public static String buildId() {
    return BuildId.VALUE;
  }

  /** Computed on first use, because it reads the attributes of every class file. */
  private static final class BuildId {
    static final String VALUE =
        Runtime.version() + " " + stamp(CompileCache.class) + " " + stamp(Env.class);

    /** Returns a string that changes whenever the class's jar or directory does. */
    private static String stamp(Class<?> type) {
      Path jarOrFolder = location(type);
      try (Stream<Path> files = Files.walk(jarOrFolder, FileVisitOption.FOLLOW_LINKS)) {
        return jarOrFolder
            + " "
            + files.map(Path::toFile).mapToLong(file -> file.lastModified() + file.length()).sum();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /**
   * As {@link BuildId}, but equal for a folder of classes and its jar. A build's quick tests use
   * the one and its slow tests the other, and they would overwrite each other's shared files.
   */
  private static final class ContentId {
    static final String VALUE =
        Runtime.version() + " " + checksum(CompileCache.class) + " " + checksum(Env.class);

    /** The sum of the CRCs of the class files, which a jar stores. */
    private static long checksum(Class<?> type) {
      Path jarOrFolder = location(type);
      try {
        return Files.isDirectory(jarOrFolder) ? ofFolder(jarOrFolder) : ofJar(jarOrFolder);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    private static long ofJar(Path jar) throws IOException {
      try (ZipFile zip = new ZipFile(jar.toFile())) {
        return zip.stream()
            .filter(entry -> entry.getName().endsWith(".class"))
            .mapToLong(ZipEntry::getCrc)
            .sum();
      }
    }

    private static long ofFolder(Path folder) throws IOException {
      long sum = 0;
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.filter(path -> path.toString().endsWith(".class")).toList()) {
          CRC32 crc = new CRC32();
          crc.update(Files.readAllBytes(file));
          sum += crc.getValue();
        }
      }
      return sum;
    }
  }

  /**
   * Returns a solution's class files by binary name, and compiles them unless they are cached.
   *
   * @param folder the folder of the cache file; if it doesn't exist, nothing is cached
   */
  static Map<String, byte[]> loadOrCompile(Sources sources, Path folder) {
    String suffix = sources.scope() == SourceScope.EVERY_FILE ? "" : "-needed";
    Path file = folder.resolve("compiled-" + sources.packageName() + suffix);
    return loadOrCompile(file, key(sources), () -> SolutionCompiler.classes(sources));
  }

  /**
   * Returns the classes in a cache file if it has this key, and otherwise compiles and caches them.
   *
   * @param file the cache file; if its folder doesn't exist, nothing is cached
   * @param key must change whenever the compiled classes would
   */
  public static Map<String, byte[]> loadOrCompile(
      Path file, String key, Supplier<Map<String, byte[]>> compile) {
    Map<String, byte[]> cached = read(file, key);
    if (cached != null) {
      return cached;
    }
    Map<String, byte[]> classes = compile.get();
    if (Files.isDirectory(file.resolveSibling(""))) {
      write(file, key, classes);
    }
    return classes;
  }

  /** The cache key, which covers everything that affects javac's output. */
  private static String key(Sources sources) {
    ClassLoader loader = Env.class.getClassLoader();
    return String.join(
        " ",
        digest(sources),
        Digest.ofBytes(ClassFiles.ofPackage(Env.class.getName(), loader)),
        Runtime.version().toString());
  }

  /** A digest of the sources and of the lab's API. */
  static String digest(Sources sources) {
    return Digest.ofTexts(
        Map.of(
            "package", sources.packageName(),
            "files", Digest.ofTexts(sources.files()),
            "entry files", String.join(" ", sources.entryFiles()),
            "api", Digest.ofBytes(sources.kit().api())));
  }

  /**
   * Returns a cache file's classes, or null if the file is missing, damaged, or has another key.
   */
  private static @Nullable Map<String, byte[]> read(Path file, String key) {
    if (!Files.isRegularFile(file)) {
      return null;
    }
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
      if (!in.readUTF().equals(key)) {
        return null;
      }
      Map<String, byte[]> classes = new LinkedHashMap<>();
      for (int remaining = in.readInt(); remaining > 0; remaining--) {
        String name = in.readUTF();
        int length = in.readInt();
        if (length < 0 || length > in.available()) {
          return null;
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        classes.put(name, bytes);
      }
      return classes;
    } catch (IOException _) {
      // Treat a damaged cache as a miss.
      return null;
    }
  }

  private static void write(Path file, String key, Map<String, byte[]> classes) {
    try {
      WholeFile.write(file, out -> out.write(encode(key, classes)));
    } catch (IOException _) {
      // Without the cache, the next start is merely slower.
    }
  }

  /** The content of a cache file. */
  public static byte[] encode(String key, Map<String, byte[]> classes) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeUTF(key);
    out.writeInt(classes.size());
    for (Map.Entry<String, byte[]> entry : classes.entrySet()) {
      out.writeUTF(entry.getKey());
      out.writeInt(entry.getValue().length);
      out.write(entry.getValue());
    }
    return bytes.toByteArray();
  }
}
