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
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import paxoslab.solution.ClassFiles;
import paxoslab.solution.CompileErrorText;
import paxoslab.solution.Javac;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.SolutionException;
import paxoslab.trace.files.Folders;

/** Compiles the tests and labs that instructors and students write against the engine. */
public final class HarnessCompiler {
  /** The jar with a folder's compiled classes, for those whose sources students don't get. */
  public static final String COMPILED = "compiled.jar";

  private HarnessCompiler() {}

  /** The Java files in a folder and its subfolders, sorted by path, without hidden ones. */
  public static List<Path> sources(Path folder) {
    // The folder itself may be a link to a place outside the project.
    Path inside = folder.resolve(".");
    try {
      return Folders.files(inside, Integer.MAX_VALUE, false).stream()
          .filter(file -> file.getFileName().toString().matches("[^.].*\\.java"))
          .map(file -> folder.resolve(inside.relativize(file)))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Compiles sources.
   *
   * @param name the folder's name in messages
   * @return class bytes by binary name, in the order in which javac wrote them
   * @throws SolutionException if they don't compile
   */
  public static Map<String, byte[]> compile(String name, Path folder, List<Path> sources) {
    return compile(name, List.of(folder), sources);
  }

  /** Compiles the sources of several folders. Error messages give paths relative to the first. */
  static Map<String, byte[]> compile(String name, List<Path> folders, List<Path> sources) {
    List<Path> jars =
        folders.stream().map(folder -> folder.resolve(COMPILED)).filter(Files::exists).toList();
    Map<String, byte[]> classes = compile(name, folders.get(0), sources, jars, List.of());
    jars.forEach(jar -> classes.putAll(ClassFiles.inJar(jar)));
    return classes;
  }

  /**
   * Compiles only some sources of a lab. Of the others, javac reads the signatures that it needs.
   *
   * @param folder the lab's folder, which is named after its package
   */
  static Map<String, byte[]> compileOnly(String name, Path folder, List<Path> sources) {
    return compile(name, folder, sources, List.of(), List.of(folder.resolveSibling(".")));
  }

  private static Map<String, byte[]> compile(
      String name, Path folder, List<Path> sources, List<Path> compiled, List<Path> sourcePath) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    if (compiler == null) {
      throw new SolutionException("this Java has no compiler; use a JDK, 17 or newer");
    }
    DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();

    String classPath =
        System.getProperty("java.class.path")
            + compiled.stream().map(jar -> File.pathSeparator + jar).collect(joining());
    boolean plain = compiled.isEmpty() && sourcePath.isEmpty();
    List<String> options =
        plain ? Javac.options() : Javac.options("-classpath", classPath, "-implicit:none");
    try (StandardJavaFileManager files =
            compiler.getStandardFileManager(found, Locale.ROOT, StandardCharsets.UTF_8);
        Memory memory = new Memory(plain ? Javac.libraries(compiler) : files)) {
      // Without a source path, javac would compile the sources that our jars hold for editors.
      files.setLocationFromPaths(StandardLocation.SOURCE_PATH, sourcePath);
      var units = files.getJavaFileObjectsFromPaths(sources);
      if (!compiler.getTask(null, memory, found, options, null, units).call()) {
        throw new SolutionException(
            found.getDiagnostics().stream()
                .filter(error -> error.getKind() == Diagnostic.Kind.ERROR)
                .map(error -> "\n  " + describe(folder, error))
                .collect(joining("", name + " does not compile", "")),
            name + " does not compile" + CompileErrorText.of(found, file -> nameOf(file, folder)));
      }
      Map<String, byte[]> classes = new LinkedHashMap<>();
      memory.classes.forEach((type, bytes) -> classes.put(type, bytes.toByteArray()));
      return classes;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String nameOf(JavaFileObject file, Path folder) {
    return folder.relativize(Path.of(file.toUri())).toString();
  }

  private static String describe(Path folder, Diagnostic<? extends JavaFileObject> error) {
    // Of the overloads that don't match, showing the first is enough.
    String message =
        error
            .getMessage(Locale.ROOT)
            .lines()
            .limit(SolutionCompiler.isLaterJava(error) ? 1 : 2)
            .map(String::strip)
            .collect(joining("; "));
    return error.getSource() == null
        ? message
        : "%s:%d: %s".formatted(nameOf(error.getSource(), folder), error.getLineNumber(), message);
  }

  /** Loads the compiled classes, with the engine's class loader as their parent. */
  public static class Loader extends ClassLoader {
    private final Map<String, byte[]> classes;
    private final Map<String, byte[]> others = new LinkedHashMap<>();

    /** Lets this lab read the messages of another one. */
    void add(Map<String, byte[]> api) {
      others.putAll(api);
    }

    public Loader(Map<String, byte[]> classes) {
      super(HarnessCompiler.class.getClassLoader());
      this.classes = classes;
    }

    /** The class files of a class and its nested classes, by their paths. */
    public SortedMap<String, byte[]> files(Class<?> type) {
      SortedMap<String, byte[]> files = new TreeMap<>();
      classes.forEach(
          (name, bytes) -> {
            if ((name + "$").startsWith(type.getName() + "$")) {
              files.put(name.replace('.', '/') + ".class", bytes);
            }
          });
      return files;
    }

    /** Loads all compiled classes, in order. */
    public List<Class<?>> all() {
      return classes.keySet().stream().<Class<?>>map(this::named).toList();
    }

    private Class<?> named(String name) {
      try {
        return loadClass(name);
      } catch (ClassNotFoundException e) {
        throw new IllegalStateException("javac has just written it", e);
      }
    }

    /** True for a class that comes from this loader even if the class path has it too. */
    protected boolean provides(String name) {
      return classes.containsKey(name) || others.containsKey(name);
    }

    /**
     * Maven and IDEs put a student's copy of a lab's API on the class path. That copy can't see the
     * lab's other classes, such as the messages of its base.
     */
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      // Maven and IDEs put the student's classes there too, and a message can name any class.
      if (name.startsWith("paxoslab.student.")) {
        throw new ClassNotFoundException(name);
      }
      // A copy of one of the engine's classes must not replace it.
      if (name.startsWith("paxoslab.") || !provides(name)) {
        return super.loadClass(name, resolve);
      }
      synchronized (getClassLoadingLock(name)) {
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
      }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      byte[] bytes = classes.getOrDefault(name, others.get(name));
      if (bytes == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] loaded = rewritten(bytes);
      return defineClass(name, loaded, 0, loaded.length);
    }

    /** The class file to load in place of a compiled one. */
    protected byte[] rewritten(byte[] compiled) {
      return compiled;
    }
  }

  /** Keeps the class files that javac writes. */
  private static final class Memory extends ForwardingJavaFileManager<JavaFileManager> {
    private final Map<String, ByteArrayOutputStream> classes = new LinkedHashMap<>();

    Memory(JavaFileManager files) {
      super(files);
    }

    @Override
    public JavaFileObject getJavaFileForOutput(
        Location location, String name, JavaFileObject.Kind kind, FileObject sibling) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      classes.put(name, bytes);
      return new SimpleJavaFileObject(URI.create("memory:///" + name.replace('.', '/')), kind) {
        @Override
        public OutputStream openOutputStream() {
          return bytes;
        }
      };
    }
  }
}
