package paxoslab.solution;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import paxoslab.guard.Guard;
import paxoslab.solution.bytecode.CompiledClasses;

/**
 * Loads a unit test again, together with rewritten copies of the student's classes that the build
 * has compiled. Only rewritten code waits in virtual time for a future that it made itself. Both
 * share this loader, so that the test can use package-private members.
 */
final class UnitTestLoader extends PeerClassLoader {
  private static final String STUDENT_PREFIX = SolutionCompiler.STUDENT_PACKAGE + ".";
  private static final String GUARD_PREFIX = Guard.class.getPackageName() + ".";

  private final ClassLoader original;

  /** The URL of the folder with the test's class and its helpers. */
  private final String testFolder;

  private final Map<String, byte[]> rewritten;

  UnitTestLoader(Class<?> test) {
    // The superclass's constructor already loads classes.
    original = test.getClassLoader();
    rewritten = new HashMap<>();
    String file = String.valueOf(test.getClassLoader().getResource(pathOf(test.getName())));
    testFolder = parentOf(file, test.getName());
    super(Map.of(), LabKit.PAXOS, ClassReuse.NEVER);
  }

  private static String pathOf(String className) {
    return className.replace('.', '/') + ".class";
  }

  /** The URL of the class path's entry that holds a class file. */
  private static String parentOf(String classFile, String className) {
    int end = classFile.length();
    for (String _ : className.split("\\.", -1)) {
      end = classFile.lastIndexOf('/', end - 1);
    }
    return classFile.substring(0, end);
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (name.startsWith(GUARD_PREFIX) || name.startsWith("java.")) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      if (loaded != null) {
        return loaded;
      }
      byte[] bytes = ownBytes(name);
      return bytes == null ? original.loadClass(name) : defineClass(name, bytes, 0, bytes.length);
    }
  }

  /** The class file of a test or a student's class; null for a library's. */
  private byte @Nullable [] ownBytes(String name) {
    URL file = original.getResource(pathOf(name));
    if (file == null) {
      return null;
    } else if (parentOf(file.toString(), name).equals(testFolder)) {
      try (InputStream in = file.openStream()) {
        return in.readAllBytes();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    } else if (name.startsWith(STUDENT_PREFIX) && !rewritten.containsKey(name)) {
      Map<String, byte[]> classes = ClassFiles.ofPackage(name, original);
      rewritten.putAll(
          new CompiledClasses(classes, Map.of(), LabKit.PAXOS.apiPackage()).rewritten());
    }
    return rewritten.get(name);
  }

  @Override
  public @Nullable URL getResource(String name) {
    return original.getResource(name);
  }

  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
    return original.getResources(name);
  }
}
