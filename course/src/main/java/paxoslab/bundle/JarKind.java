package paxoslab.bundle;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The jars into which this project's Maven modules are packed for distribution. */
enum JarKind {
  /** The API for solutions, and the only jar that javac gets to compile them. */
  API("lab-api", Map.of("lab-skeleton", "paxoslab/api/Paxos.class")),
  /** The simulator, the graded tests, the grader and the command line. */
  HARNESS(
      "lab-harness",
      Map.of(
          "engine", "paxoslab/junit/Lesson.class",
          "tests", "paxoslab/graded/GradedSuite.class",
          "course", "paxoslab/bundle/JarKind.class",
          "cli", "paxoslab/cli/Main.class")),
  /** The visualizer. */
  WINDOW("lab-window", Map.of("visualizer", "paxoslab/visualizer/view/LabPane.class"));

  /** Omitted, because students have these files as sources, and the grader compiles them. */
  private static final String STUDENT_PACKAGE = "paxoslab/student/";

  private static final String METADATA_PREFIX = "META-INF/M";

  /** The jar's file name, without the version and extension. */
  final String baseName;

  /** The modules in the jar, each with a class file that identifies it on the class path. */
  private final Map<String, String> modules;

  JarKind(String jar, Map<String, String> modules) {
    this.baseName = jar;
    this.modules = modules;
  }

  /** True for a file whose contents students get in a jar. */
  static boolean isPacked(String path) {
    return Stream.of(values())
        .flatMap(kind -> kind.modules.keySet().stream())
        .anyMatch(module -> path.startsWith(module + "/src/main/"));
  }

  /** The sources and resources of the jars' modules, by their paths below the root. */
  static List<String> mainFiles(Path root) throws IOException {
    List<String> paths = new ArrayList<>();
    for (JarKind kind : values()) {
      for (String module : new TreeSet<>(kind.modules.keySet())) {
        String folder = module + "/src/main/";
        ProjectFiles.found(root.resolve(folder)).forEach(path -> paths.add(folder + path));
      }
    }
    return paths;
  }

  /** The folders of the staff's unit tests; those in the API's module are the student's. */
  static Stream<String> testFolders() {
    return Stream.of(HARNESS, WINDOW)
        .flatMap(kind -> kind.modules.keySet().stream())
        .sorted()
        .map(module -> module + "/src/test");
  }

  /**
   * The jar to which a class path entry (a directory or a jar) belongs; empty for a third-party
   * library.
   */
  static Optional<JarKind> forClassPathEntry(Path classPathEntry) throws IOException {
    if (Files.isDirectory(classPathEntry)) {
      return identify(classPathEntry);
    }
    try (FileSystem jar = FileSystems.newFileSystem(classPathEntry)) {
      return identify(jar.getPath("/"));
    }
  }

  private static Optional<JarKind> identify(Path top) {
    return Stream.of(values())
        .filter(kind -> kind.modules.values().stream().map(top::resolve).anyMatch(Files::exists))
        .findFirst();
  }

  /** Reads the classes and resources in these directories or jars, by path. */
  static SortedMap<String, byte[]> readClasses(List<Path> classPathEntries) throws IOException {
    SortedMap<String, byte[]> files = new TreeMap<>();
    for (Path entry : classPathEntries) {
      if (Files.isDirectory(entry)) {
        files.putAll(read(entry));
      } else {
        try (FileSystem jar = FileSystems.newFileSystem(entry)) {
          files.putAll(read(jar.getPath("/")));
        }
      }
    }
    return files;
  }

  SortedMap<String, byte[]> sources(Path root) throws IOException {
    SortedMap<String, byte[]> files = new TreeMap<>();
    for (String module : modules.keySet()) {
      files.putAll(read(root.resolve(module + "/src/main/java")));
    }
    files.keySet().removeIf(path -> !path.endsWith(".java"));
    return files;
  }

  private static SortedMap<String, byte[]> read(Path top) throws IOException {
    SortedMap<String, byte[]> files = new TreeMap<>();
    for (String path : ProjectFiles.found(top)) {
      // Maven's manifest and poms aren't needed at run time.
      if (!path.startsWith(STUDENT_PACKAGE) && !path.startsWith(METADATA_PREFIX)) {
        files.put(path, Files.readAllBytes(top.resolve(path)));
      }
    }
    return files;
  }
}
