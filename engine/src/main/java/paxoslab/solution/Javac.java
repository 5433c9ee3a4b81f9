package paxoslab.solution;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;

/**
 * Shares javac's options and its index of the libraries among the compilations of one process.
 * Indexing the JDK and the jars takes longer than compiling a few files.
 */
public final class Javac {
  private static final int RELEASE = 17;

  private static final Queue<Libraries> IDLE = new ConcurrentLinkedQueue<>();

  private Javac() {}

  /** Options for Java 17 without annotation processors and warnings, followed by the given ones. */
  public static List<String> options(String... more) {
    List<String> options = new ArrayList<>(List.of("-proc:none", "-g", "-Xlint:none", "-nowarn"));
    // On that JDK the option changes nothing, but makes javac index the JDK again each time.
    if (Runtime.version().feature() != RELEASE) {
      options.addAll(List.of("--release", String.valueOf(RELEASE)));
    }
    options.addAll(List.of(more));
    return options;
  }

  /**
   * The JDK and this JVM's class path, for one compilation. Closing it makes it available to the
   * next one, so don't set its locations.
   */
  public static JavaFileManager libraries(JavaCompiler compiler) {
    Libraries idle = IDLE.poll();
    return idle != null
        ? idle
        : new Libraries(compiler.getStandardFileManager(null, Locale.ROOT, null));
  }

  private static final class Libraries extends ForwardingJavaFileManager<StandardJavaFileManager> {
    private record Listing(
        Location location, String packageName, Set<JavaFileObject.Kind> kinds, boolean recurse) {}

    private final Map<Listing, Iterable<JavaFileObject>> jdk = new HashMap<>();

    /** Javac asks for the name of each class of each package that it looks into. */
    private final Map<JavaFileObject, String> names = new IdentityHashMap<>();

    Libraries(StandardJavaFileManager files) {
      super(files);
      try {
        files.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public Iterable<JavaFileObject> list(
        Location location, String packageName, Set<JavaFileObject.Kind> kinds, boolean recurse)
        throws IOException {
      if (location instanceof StandardLocation) {
        // Not a module of the JDK: a directory of the class path may change.
        return super.list(location, packageName, kinds, recurse);
      }
      Listing listing = new Listing(location, packageName, Set.copyOf(kinds), recurse);
      Iterable<JavaFileObject> files = jdk.get(listing);
      if (files == null) {
        files = super.list(location, packageName, kinds, recurse);
        jdk.put(listing, files);
        for (JavaFileObject file : files) {
          names.put(file, super.inferBinaryName(location, file));
        }
      }
      return files;
    }

    @Override
    public String inferBinaryName(Location location, JavaFileObject file) {
      String known = names.get(file);
      return known != null ? known : super.inferBinaryName(location, file);
    }

    /** Javac would search every jar for plugins in each compilation. None is used here. */
    @Override
    public ClassLoader getClassLoader(Location location) {
      return ClassLoader.getPlatformClassLoader();
    }

    @Override
    public void close() throws IOException {
      // An interrupt closes the channel of any jar that is being read.
      if (Thread.currentThread().isInterrupted()) {
        super.close();
      } else {
        IDLE.add(this);
      }
    }
  }
}
