package paxoslab.runner;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import paxoslab.host.TestLoopHook;
import paxoslab.junit.Service;
import paxoslab.lab.HarnessCompiler;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.solution.bytecode.LoopInstrumenter;

/**
 * Loads the compiled classes of {@link OwnLessons}. A lab's messages and helpers come from that
 * lab's own loader, so that they are the same classes as in its runs.
 */
final class OwnTestLoader extends HarnessCompiler.Loader {
  /** The lab that supplies the classes of each top-level package. */
  private final Map<String, InstalledLab> labsByPackage = new LinkedHashMap<>();

  /**
   * Creates a loader.
   *
   * @param laterLab a lab that continues one of the others, and then supplies its classes too
   */
  private OwnTestLoader(
      Map<String, byte[]> classes, List<InstalledLab> labs, @Nullable InstalledLab laterLab) {
    super(classes);
    if (laterLab != null) {
      labsByPackage.put(laterLab.kit().apiLab(), laterLab);
    }
    // Of two labs with the same client, the first in this map gets the test.
    labs.stream()
        .filter(lab -> !isLater(lab))
        .forEach(lab -> labsByPackage.putIfAbsent(lab.name(), lab));
    labs.forEach(lab -> labsByPackage.putIfAbsent(lab.name(), lab));
  }

  /** The labs that some sources {@linkplain #uses use}, on the bases that a course file chooses. */
  static List<InstalledLab> usedLabs(List<String> sources, Path root, Path course) {
    return Labs.names(root).stream()
        .filter(lab -> sources.stream().anyMatch(source -> uses(source, lab)))
        .map(lab -> Labs.find(lab, root, course))
        .toList();
  }

  /** True if a source imports from a lab, or is in its package. */
  private static boolean uses(String source, String lab) {
    return Pattern.compile(
            "\\b(?:import\\s+(?:static\\s+)?|package\\s+)" + Pattern.quote(lab) + "[.;]")
        .matcher(source)
        .find();
  }

  /**
   * Returns the tests in some classes, each assigned to its lab.
   *
   * @param testClasses the names of the classes to search; the others are loaded only if used
   * @param sources the texts that the classes were compiled from
   * @param labs the labs that they {@linkplain #uses use}
   */
  static List<LessonMethod> loadTests(
      Map<String, byte[]> classes,
      Collection<String> testClasses,
      List<String> sources,
      List<InstalledLab> labs) {
    OwnTestLoader usualLoader = new OwnTestLoader(classes, labs, /* laterLab= */ null);
    // A lab that continues another has the same client, so only an import shows which is meant.
    Map<InstalledLab, OwnTestLoader> laterLoaders = new LinkedHashMap<>();
    for (InstalledLab lab : labs) {
      if (isLater(lab)) {
        laterLoaders.put(lab, new OwnTestLoader(classes, labs, lab));
      }
    }
    List<Class<?>> loaded = new ArrayList<>();
    for (String name : testClasses) {
      OwnTestLoader loader = usualLoader;
      for (Map.Entry<InstalledLab, OwnTestLoader> later : laterLoaders.entrySet()) {
        String lab = later.getKey().name();
        if (sources.stream().anyMatch(source -> uses(source, lab) && declares(source, name))) {
          loader = later.getValue();
        }
      }
      loaded.add(loader.loadCompiled(name));
    }
    return LessonMethod.in(loaded).stream().map(OwnTestLoader::assignToLab).toList();
  }

  private static boolean isLater(InstalledLab lab) {
    return !lab.originFolder().equals(lab.folder());
  }

  static boolean declares(String source, String className) {
    String topLevelName = className.replaceAll(".*\\.|\\$.*", "");
    return Pattern.compile("\\bclass\\s+" + Pattern.quote(topLevelName) + "\\b")
        .matcher(source)
        .find();
  }

  /** Assigns a test with a {@code Service<Adder>} parameter to the lab with this client type. */
  private static LessonMethod assignToLab(LessonMethod test) {
    if (test.method().getParameterTypes()[0] != Service.class) {
      return test;
    }
    Type parameterType = test.method().getGenericParameterTypes()[0];
    String client =
        parameterType instanceof ParameterizedType service
            ? service.getActualTypeArguments()[0].getTypeName()
            : "";
    if (test.method().getDeclaringClass().getClassLoader() instanceof OwnTestLoader loader) {
      for (InstalledLab lab : loader.labsByPackage.values()) {
        if (lab.client().getName().equals(client)) {
          return test.in(lab);
        }
      }
    }
    throw new IllegalArgumentException(
        test.id() + ": no lab has the client " + client + " of its Service");
  }

  @Override
  protected byte[] rewrite(byte[] compiled) {
    // Each loop iteration calls the hook, so that an endless loop in a test can be stopped.
    return LoopInstrumenter.instrument(TestLoopHook.class, "iterate", compiled);
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (provides(name)) {
      // A copy of a graded test may have kept its package, and even its name. A student's test
      // gets a private copy of the solution's classes that it uses.
      return PackagedLessons.isInSuitePackage(name) || name.startsWith(StudentTests.SOLUTION_PREFIX)
          ? loadOwn(name)
          : super.loadClass(name, resolve);
    }
    InstalledLab lab = labsByPackage.get(name.substring(0, Math.max(0, name.indexOf('.'))));
    return lab == null
        ? super.loadClass(name, resolve)
        : lab.client().getClassLoader().loadClass(name);
  }
}
