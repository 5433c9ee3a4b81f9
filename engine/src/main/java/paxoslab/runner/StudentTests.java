package paxoslab.runner;

import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;
import org.junit.jupiter.api.Disabled;
import paxoslab.lab.DeclaredIds;
import paxoslab.lab.HarnessCompiler;
import paxoslab.lab.HarnessCompiler.Compiled;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.SolutionException;
import paxoslab.util.TextDecoder;
import paxoslab.util.TypedName;

/**
 * A student's simulated tests, which lie among their unit tests in {@code src/test/java}. Only the
 * files with such a test are compiled, with what they use. So a unit test that doesn't compile yet,
 * or that needs a library of the pom, blocks no command.
 */
public final class StudentTests {
  /** The directory of the sources, below the project's. */
  public static final String FOLDER = "src/test/java";

  static final String SOLUTION_PREFIX = SolutionCompiler.STUDENT_PACKAGE + ".";

  private static final String SOLUTION_FOLDER = "lab-skeleton/src/main/java";

  /** Finds {@code @Lesson}, or a parameter such as {@code @Peers(3) Cluster}. */
  private static final Pattern SIMULATED_TEST =
      Pattern.compile(
          "@(?:\\w+\\.)*(?:Lesson\\b|(?:Peers|Servers)\\s*\\([^)]*\\)\\s*(?:final\\s+)?"
              + "(?:\\w+\\.)*(?:Cluster|Store|Service)\\b)");

  /** Finds the name of a class or method, or the arguments of a {@code @Topic}. */
  private static final Pattern DECLARED_NAME =
      Pattern.compile("\\b(?:class\\s+|void\\s+|Topic\\s*(?=\\())(\\w+|\\(.*)");

  private final Path root;
  private final Map<Path, String> textByFile;

  private StudentTests(Path root, Map<Path, String> textByFile) {
    this.root = root;
    this.textByFile = textByFile;
  }

  /** Reads the sources in a project, and compiles nothing yet. */
  public static StudentTests in(Path project) {
    Path root = project.toAbsolutePath().normalize();
    Map<Path, String> textByFile = new LinkedHashMap<>();
    for (Path file : HarnessCompiler.sources(root.resolve(FOLDER))) {
      textByFile.put(file, Uncheck.apply(TextDecoder::read, file));
    }
    return new StudentTests(root, textByFile);
  }

  /** The same without the tests of some files. */
  public StudentTests without(Predicate<Path> isLeftOut) {
    Map<Path, String> rest = new LinkedHashMap<>(textByFile);
    rest.keySet().removeIf(isLeftOut);
    return new StudentTests(root, rest);
  }

  /** The names of those files with simulated tests that match, without ".java". */
  public List<String> namesOfFiles(Predicate<Path> matches) {
    return filesWithTests().stream()
        .filter(matches)
        .map(file -> file.getFileName().toString().replaceFirst("\\.java$", ""))
        .sorted()
        .toList();
  }

  /** The file that declares a class, if that file has simulated tests. */
  public Optional<Path> fileOf(Class<?> type) {
    String topLevel = type.getNestHost().getName();
    Path usualFile = root.resolve(FOLDER).resolve(topLevel.replace('.', '/') + ".java");
    List<Path> files = filesWithTests();
    // A class needn't be named after its file, or lie in the folder of its package.
    return files.contains(usualFile)
        ? Optional.of(usualFile)
        : files.stream().filter(file -> declares(file, topLevel)).findFirst();
  }

  /**
   * False if this word certainly selects none of the tests, by id, class, method or topic. Nothing
   * is compiled.
   */
  public boolean mayDeclare(String word) {
    String name = word.strip().replaceFirst("\\*$", "");
    String idPrefix = name.toUpperCase(Locale.ROOT);
    String lastPart = name.replaceFirst(".*[.#]", "");
    return DeclaredIds.inFolder(root.resolve(FOLDER)).stream()
            .anyMatch(id -> id.startsWith(idPrefix))
        || filesWithTests().stream()
            .flatMap(file ->
                DECLARED_NAME.matcher(Objects.requireNonNull(textByFile.get(file))).results())
            .flatMap(found -> Stream.of(found.group(1).split("[\",]")))
            .anyMatch(declared ->
                TypedName.matches(lastPart, declared) || TypedName.matches(name, declared));
  }

  /** True if a file declares a class with this name, whatever its tests are. */
  public boolean hasClass(String name) {
    return textByFile.keySet().stream().anyMatch(file -> declares(file, name));
  }

  private boolean declares(Path file, String className) {
    return OwnTestLoader.declares(Objects.requireNonNull(textByFile.get(file)), className);
  }

  private List<Path> filesWithTests() {
    return textByFile.entrySet().stream()
        .filter(source -> SIMULATED_TEST.matcher(source.getValue()).find())
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Compiles the tests, and returns those that aren't {@code @Disabled}, by stage and id.
   *
   * @throws SolutionException if they don't compile, or two have the same id
   */
  public List<LessonMethod> load() {
    List<Path> files = filesWithTests();
    if (files.isEmpty()) {
      return List.of();
    }
    List<String> texts = List.copyOf(textByFile.values());
    List<InstalledLab> labs = OwnTestLoader.usedLabs(texts, root, Labs.courseFile(root));
    List<Path> sourceRoots =
        Stream.of(FOLDER, OwnLessons.SOURCES, SOLUTION_FOLDER).map(root::resolve).toList();
    Compiled compiled =
        HarnessCompiler.compileWithUsedSources(labs, FOLDER, root, files, sourceRoots);
    Map<String, byte[]> classes = new LinkedHashMap<>(compiled.classes());
    // The API and the labs have been loaded already.
    compiled
        .sources()
        .forEach((type, source) -> {
          if (!isTestCode(source) && !type.startsWith(SOLUTION_PREFIX)) {
            classes.remove(type);
          }
        });
    List<String> testClasses =
        classes.keySet().stream()
            .filter(type -> files.contains(compiled.sources().get(type)))
            .toList();
    try {
      List<LessonMethod> tests = OwnTestLoader.loadTests(classes, testClasses, texts, labs);
      LessonMethod.requireDistinct(FOLDER, tests);
      return tests.stream().filter(test -> !isDisabled(test.method())).toList();
    } catch (IllegalArgumentException e) {
      throw new SolutionException(FOLDER + ": " + e.getMessage());
    }
  }

  private boolean isTestCode(Path source) {
    return source.startsWith(root.resolve(FOLDER))
        || source.startsWith(root.resolve(OwnLessons.SOURCES));
  }

  private static boolean isDisabled(Method test) {
    return test.isAnnotationPresent(Disabled.class)
        || Stream.<Class<?>>iterate(
                test.getDeclaringClass(), Objects::nonNull, Class::getEnclosingClass)
            .anyMatch(type -> type.isAnnotationPresent(Disabled.class));
  }
}
