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
  private static final int RELEASE = 25;

  private static final Queue<CachingFileManager> IDLE_FILE_MANAGERS = new ConcurrentLinkedQueue<>();

  private Javac() {}

  /** Options for Java 25 without annotation processors and warnings, followed by the given ones. */
  public static List<String> options(String... extraOptions) {
    List<String> options = new ArrayList<>(List.of("-proc:none", "-g", "-Xlint:none", "-nowarn"));
    // On JDK 25 itself, --release changes nothing, but makes javac index the JDK again each time.
    if (Runtime.version().feature() != RELEASE) {
      options.addAll(List.of("--release", String.valueOf(RELEASE)));
    }
    options.addAll(List.of(extraOptions));
    return options;
  }

  /**
   * Borrows a file manager for the JDK and this JVM's class path. Closing it returns it to a pool
   * for the next compilation, so don't change its locations.
   */
  public static JavaFileManager borrowFileManager(JavaCompiler compiler) {
    CachingFileManager idle = IDLE_FILE_MANAGERS.poll();
    return idle != null
        ? idle
        : new CachingFileManager(compiler.getStandardFileManager(null, Locale.ROOT, null));
  }

  /** Remembers the contents of the JDK's packages from one compilation to the next. */
  private static final class CachingFileManager
      extends ForwardingJavaFileManager<StandardJavaFileManager> {
    private record Listing(
        Location location, String packageName, Set<JavaFileObject.Kind> kinds, boolean recurse) {}

    private final Map<Listing, Iterable<JavaFileObject>> jdkListings = new HashMap<>();

    /** Cached because javac asks for the name of every class in each package that it lists. */
    private final Map<JavaFileObject, String> binaryNames = new IdentityHashMap<>();

    CachingFileManager(StandardJavaFileManager files) {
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
        // Only the JDK's modules are cached, because a directory on the class path may change.
        return super.list(location, packageName, kinds, recurse);
      }
      Listing listing = new Listing(location, packageName, Set.copyOf(kinds), recurse);
      Iterable<JavaFileObject> files = jdkListings.get(listing);
      if (files == null) {
        files = super.list(location, packageName, kinds, recurse);
        jdkListings.put(listing, files);
        for (JavaFileObject file : files) {
          binaryNames.put(file, super.inferBinaryName(location, file));
        }
      }
      return files;
    }

    @Override
    public String inferBinaryName(Location location, JavaFileObject file) {
      String cached = binaryNames.get(file);
      return cached != null ? cached : super.inferBinaryName(location, file);
    }

    /** Hides the class path, whose jars javac would search for plugins in each compilation. */
    @Override
    public ClassLoader getClassLoader(Location location) {
      return ClassLoader.getPlatformClassLoader();
    }

    @Override
    public void close() throws IOException {
      // An interrupt closes any jar that is being read, so this file manager can't be reused.
      if (Thread.currentThread().isInterrupted()) {
        super.close();
      } else {
        IDLE_FILE_MANAGERS.add(this);
      }
    }
  }
}
