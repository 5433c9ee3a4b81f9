package paxoslab.runner;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Loads graded tests from the harness's own jar. In a student's tree, Maven and editors put
 * editable copies of these classes first on the class path, and a grade must not depend on them.
 */
final class PackagedLessons extends URLClassLoader {
  /** In a student's tree, one jar holds the engine and the graded tests. */
  private static final URL HARNESS = location(PackagedLessons.class);

  /** One loader for each suite, so that repeated lookups return equal tests. */
  private static final Map<Class<?>, PackagedLessons> LOADERS = new ConcurrentHashMap<>();

  /** The packages of the suites, which use each other's helpers. */
  private static final List<String> PACKAGES =
      List.of("paxoslab.graded.", "paxoslab.store.", "paxoslab.restart.");

  private PackagedLessons(URL harness, Class<?> first) {
    super(new URL[] {harness}, first.getClassLoader());
  }

  /** True for a class in the package of a Paxos suite. */
  static boolean isInSuitePackage(String className) {
    return PACKAGES.stream().anyMatch(className::startsWith);
  }

  /** Replaces each class by its version in the jar, if there is one. */
  static List<Class<?>> fromHarnessJar(List<Class<?>> classes) {
    return fromHarnessJar(HARNESS, classes);
  }

  static List<Class<?>> fromHarnessJar(URL harness, List<Class<?>> classes) {
    if (classes.stream().allMatch(type -> location(type).toString().equals(harness.toString()))) {
      return classes;
    }
    PackagedLessons loader =
        LOADERS.computeIfAbsent(classes.getFirst(), first -> new PackagedLessons(harness, first));
    return classes.stream().<Class<?>>map(loader::loadFromJar).toList();
  }

  private static URL location(Class<?> type) {
    return type.getProtectionDomain().getCodeSource().getLocation();
  }

  private Class<?> loadFromJar(Class<?> type) {
    try {
      return loadClass(type.getName());
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException("the parent has loaded " + type, e);
    }
  }

  /** The helpers come from the jar too, because students can edit their copies. */
  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    if (!isInSuitePackage(name) || findResource(name.replace('.', '/') + ".class") == null) {
      return super.loadClass(name, resolve);
    }
    Class<?> loaded = findLoadedClass(name);
    return loaded == null ? findClass(name) : loaded;
  }
}
