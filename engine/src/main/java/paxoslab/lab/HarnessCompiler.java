package paxoslab.lab;

import static java.util.stream.Collectors.joining;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.ForwardingJavaFileObject;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.apache.commons.io.function.Uncheck;
import paxoslab.solution.ClassFiles;
import paxoslab.solution.CompileErrorText;
import paxoslab.solution.Javac;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.SolutionException;
import paxoslab.util.TextDecoder;
import paxoslab.util.files.Folders;

/**
 * Compiles labs and user-written tests at run time, so that they need no Maven build. This code is
 * the <i>harness</i> around a solution and may use the engine's classes. Solutions themselves are
 * compiled by {@link SolutionCompiler}.
 *
 * <p>The class files stay in memory, as a map from binary name to bytes, from which a {@link
 * Loader} loads them.
 */
public final class HarnessCompiler {
  /** The jar in a lab's folder that holds the classes whose sources students don't get. */
  public static final String COMPILED_JAR = "compiled.jar";

  private HarnessCompiler() {}

  /** The Java files in a folder and its subfolders, sorted by path, without hidden ones. */
  public static List<Path> sources(Path folder) {
    // With "." appended, the search enters the folder even if it is a symbolic link.
    Path inside = folder.resolve(".");
    return Uncheck.get(() -> Folders.files(inside)).stream()
        .filter(file -> file.getFileName().toString().matches("[^.].*\\.java"))
        .map(file -> folder.resolve(inside.relativize(file)))
        .toList();
  }

  /**
   * Compiles sources that may use the classes of some labs, which the result doesn't contain.
   *
   * @param displayName the folder's name in messages
   * @return class bytes by binary name, in the order in which javac wrote them
   * @throws SolutionException if they don't compile
   */
  public static Map<String, byte[]> compileAgainst(
      List<InstalledLab> labs, String displayName, Path folder, List<Path> sources) {
    List<Path> labFolders = labs.stream().map(InstalledLab::folder).toList();
    return compileHarness(displayName, folder, sources, jarsIn(labFolders), parentsOf(labFolders));
  }

  /**
   * Compiles a student's tests, and the helpers and solution classes that they use. Other files
   * aren't read, so errors in them don't matter.
   *
   * @param root the project's directory, to which messages make paths relative
   * @param sourceRoots the folders in which javac looks for the classes that the tests use
   * @throws SolutionException if they don't compile
   */
  public static Compiled compileWithUsedSources(
      List<InstalledLab> labs,
      String displayName,
      Path root,
      List<Path> tests,
      List<Path> sourceRoots) {
    List<Path> labFolders = labs.stream().map(InstalledLab::folder).toList();
    List<Path> sourcePath = new ArrayList<>(parentsOf(labFolders));
    sourcePath.addAll(sourceRoots);
    // Maven and editors put their own, perhaps older, class files on the class path.
    return runJavac(displayName, root, tests, jarsIn(labFolders), sourcePath, "-Xprefer:source");
  }

  /** The class files and the source files of a compilation, both by binary name. */
  public record Compiled(Map<String, byte[]> classes, Map<String, Path> sources) {}

  private static List<Path> parentsOf(List<Path> folders) {
    return folders.stream().map(Path::getParent).distinct().toList();
  }

  private static List<Path> jarsIn(List<Path> folders) {
    return folders.stream().map(lab -> lab.resolve(COMPILED_JAR)).filter(Files::exists).toList();
  }

  /** Compiles the sources of several folders. Error messages give paths relative to the first. */
  static Map<String, byte[]> compile(String displayName, List<Path> folders, List<Path> sources) {
    List<Path> jars = jarsIn(folders);
    Map<String, byte[]> classes =
        compileHarness(displayName, folders.getFirst(), sources, jars, /* sourcePath= */ List.of());
    jars.forEach(jar -> classes.putAll(ClassFiles.inJar(jar)));
    return classes;
  }

  /**
   * Compiles only some sources of a lab. Of the others, javac reads the signatures that it needs.
   *
   * @param folder the lab's folder, which is named after its package
   */
  static Map<String, byte[]> compileOnly(String displayName, Path folder, List<Path> sources) {
    List<Path> sourcePath = List.of(folder.resolveSibling("."));
    return compileHarness(displayName, folder, sources, /* jars= */ List.of(), sourcePath);
  }

  private static Map<String, byte[]> compileHarness(
      String displayName, Path folder, List<Path> sources, List<Path> jars, List<Path> sourcePath) {
    Compiled compiled = runJavac(displayName, folder, sources, jars, sourcePath, "-implicit:none");
    compiled.sources.forEach(
        (type, source) -> requireNoSolution(displayName, folder, source, type));
    compiled.sources.forEach(
        (type, source) -> requireHiddenPackage(displayName, folder, source, type));
    return compiled.classes;
  }

  private static Compiled runJavac(
      String displayName,
      Path folder,
      List<Path> sources,
      List<Path> jars,
      List<Path> sourcePath,
      String sourcePathOption) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    if (compiler == null) {
      throw new SolutionException("this Java has no compiler; use a JDK, 25 or newer");
    }
    DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();

    String classPath =
        System.getProperty("java.class.path")
            + jars.stream().map(jar -> File.pathSeparator + jar).collect(joining());
    // In the common case, javac can use the shared file manager for the engine's libraries.
    boolean needsOnlyEngine = jars.isEmpty() && sourcePath.isEmpty();
    List<String> options =
        needsOnlyEngine
            ? Javac.options()
            : Javac.options("-classpath", classPath, sourcePathOption);
    try (StandardJavaFileManager files =
            compiler.getStandardFileManager(diagnostics, Locale.ROOT, StandardCharsets.UTF_8);
        InMemoryFileManager output =
            new InMemoryFileManager(needsOnlyEngine ? Javac.borrowFileManager(compiler) : files)) {
      // Without a source path, javac would compile the sources that our jars hold for editors.
      files.setLocationFromPaths(StandardLocation.SOURCE_PATH, sourcePath);
      List<JavaFileObject> units = new ArrayList<>();
      files.getJavaFileObjectsFromPaths(sources).forEach(file -> units.add(new SavedSource(file)));
      // The nulls select javac's default writer, and no classes for annotation processing.
      if (!compiler.getTask(null, output, diagnostics, options, null, units).call()) {
        throw compileFailure(displayName, folder, diagnostics);
      }

      Map<String, byte[]> classes = new LinkedHashMap<>();
      output.classes.forEach((type, bytes) -> classes.put(type, bytes.toByteArray()));
      return new Compiled(classes, output.sourcesByClass);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Only a student's own nodes may load a solution's classes. */
  private static void requireNoSolution(String displayName, Path folder, Path source, String type) {
    if (type.startsWith("paxoslab.student.")) {
      throw new SolutionException(
          "%s: %s is in a solution's package; move it out of this folder, whose sources are all compiled with the tests"
              .formatted(
                  displayName,
                  folder.toAbsolutePath().relativize(source).toString().replace('\\', '/')));
    }
  }

  /**
   * The folder keeps a test's source from students, and the package its results, so both must
   * agree.
   */
  private static void requireHiddenPackage(
      String displayName, Path folder, Path source, String type) {
    String path = folder.toAbsolutePath().relativize(source).toString().replace('\\', '/');
    if (path.startsWith("hidden/") && !("." + type).contains(".hidden.")) {
      throw new SolutionException(
          "%s: %s is in the folder hidden, but not in that package; correct its package line"
              .formatted(displayName, path));
    }
  }

  /** Builds an exception with two texts: one with a line per error, and a detailed one. */
  private static SolutionException compileFailure(
      String displayName, Path folder, DiagnosticCollector<JavaFileObject> diagnostics) {
    String heading = displayName + " does not compile";
    // javac lists every overload that doesn't match, and two lines include the first of them.
    String errorLines =
        diagnostics.getDiagnostics().stream()
            .filter(error -> error.getKind() == Diagnostic.Kind.ERROR)
            .map(error -> CompileErrorText.oneLine(error, 2, file -> relativePath(file, folder)))
            .map("\n  "::concat)
            .collect(joining());
    return new SolutionException(
        heading + errorLines,
        heading + CompileErrorText.format(diagnostics, file -> relativePath(file, folder)));
  }

  private static String relativePath(JavaFileObject file, Path folder) {
    return folder.relativize(Path.of(file.toUri())).toString();
  }

  /** Loads the compiled classes, with the engine's class loader as their parent. */
  public static class Loader extends ClassLoader {
    private final Map<String, byte[]> classes;

    /** Further classes that this loader can load, but that {@link #loadAll} doesn't list. */
    private final Map<String, byte[]> importedClasses = new LinkedHashMap<>();

    /** Makes further classes loadable, such as the messages of another lab. */
    void add(Map<String, byte[]> api) {
      importedClasses.putAll(api);
    }

    public Loader(Map<String, byte[]> classes) {
      super(HarnessCompiler.class.getClassLoader());
      this.classes = classes;
    }

    /** The class files of a class and its nested classes, by their paths. */
    public SortedMap<String, byte[]> classFilesOf(Class<?> type) {
      SortedMap<String, byte[]> files = new TreeMap<>();
      classes.forEach((name, bytes) -> {
        if ((name + "$").startsWith(type.getName() + "$")) {
          files.put(name.replace('.', '/') + ".class", bytes);
        }
      });
      return files;
    }

    /** Loads all compiled classes, in order. */
    public List<Class<?>> loadAll() {
      return classes.keySet().stream().<Class<?>>map(this::loadCompiled).toList();
    }

    protected final Class<?> loadCompiled(String name) {
      try {
        return loadClass(name);
      } catch (ClassNotFoundException e) {
        throw new IllegalStateException("javac has just written it", e);
      }
    }

    /** True for a class that comes from this loader even if the class path has it too. */
    protected final boolean provides(String name) {
      return classes.containsKey(name) || importedClasses.containsKey(name);
    }

    /**
     * Prefers this loader's classes to the parent's. Maven and IDEs put a student's copy of a lab's
     * API on the class path, and that copy couldn't see the lab's other classes.
     */
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      // The student's classes may be on the class path too, and a message can name any class.
      // Only the student's own nodes may load them.
      if (name.startsWith("paxoslab.student.")) {
        throw new ClassNotFoundException(name);
      }
      // A copy of one of the engine's classes must not replace it.
      if (name.startsWith("paxoslab.") || !provides(name)) {
        return super.loadClass(name, resolve);
      }
      return loadOwn(name);
    }

    /** Loads one of this loader's classes without asking the parent. */
    protected final Class<?> loadOwn(String name) throws ClassNotFoundException {
      synchronized (getClassLoadingLock(name)) {
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
      }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      byte[] bytes = classes.getOrDefault(name, importedClasses.get(name));
      if (bytes == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] loaded = rewrite(bytes);
      return defineClass(name, loaded, 0, loaded.length);
    }

    /** Lets a subclass instrument a class file before it is loaded. */
    protected byte[] rewrite(byte[] compiled) {
      return compiled;
    }
  }

  /** A source in any encoding; javac itself would read only one. */
  private static final class SavedSource extends ForwardingJavaFileObject<JavaFileObject> {
    SavedSource(JavaFileObject file) {
      super(file);
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) throws IOException {
      return TextDecoder.read(Path.of(toUri()));
    }
  }

  /** Keeps the class files that javac writes. */
  private static final class InMemoryFileManager
      extends ForwardingJavaFileManager<JavaFileManager> {
    private final Map<String, ByteArrayOutputStream> classes = new LinkedHashMap<>();
    private final Map<String, Path> sourcesByClass = new LinkedHashMap<>();

    InMemoryFileManager(JavaFileManager files) {
      super(files);
    }

    @Override
    public JavaFileObject getJavaFileForOutput(
        Location location, String name, JavaFileObject.Kind kind, FileObject sibling) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      classes.put(name, bytes);
      sourcesByClass.put(name, Path.of(sibling.toUri()));
      return new SimpleJavaFileObject(URI.create("memory:///" + name.replace('.', '/')), kind) {
        @Override
        public OutputStream openOutputStream() {
          return bytes;
        }
      };
    }
  }
}
