package paxoslab.bundle;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.io.function.Uncheck;

/**
 * Handles the sources of the graded Paxos tests in a student's project folder (their "tree"). Maven
 * and editors compile and run these sources. The grader and {@code ./lab} run the precompiled
 * classes in the jar, so editing the sources can't change a grade.
 */
public final class TestSources {
  /** Their source root. It is apart from {@code tests/src}, where a tree may have other sources. */
  public static final String FOLDER = "tests/java/";

  private static final String SUITE_PACKAGES = "paxoslab/(?:graded|store|restart)/";

  /** The tests and their helpers. These packages' other classes belong to the grader. */
  private static final Pattern ORIGINAL =
      Pattern.compile(
          "tests/src/main/java/("
              + SUITE_PACKAGES
              + "(?:\\w+Lessons|\\w+Group|Quiet\\w+|AbandonedRounds|ClientRoute|ScriptedProposers"
              + "|Silence)\\.java)");

  /**
   * Matches a test method as google-java-format writes it. Its groups are the id, the signature and
   * the body.
   */
  private static final Pattern TEST_METHOD =
      Pattern.compile("(?ms)^  @Lesson\\(\\s*id = \"(\\w+)\".*?\\)$(.*?\\{)$(.*?)\\n  }$");

  private TestSources() {}

  /** True for a file of the staff's tree that students get as the source of a test or helper. */
  static boolean isOriginal(String path) {
    return ORIGINAL.matcher(path).matches();
  }

  static String studentPath(String original) {
    return ORIGINAL.matcher(original).replaceFirst(FOLDER + "$1");
  }

  /**
   * Removes the titles, points and bodies of the tests that the course leaves out. The methods and
   * all line numbers stay, so that stack traces from the jar's classes point to the right lines.
   */
  static byte[] withoutExcludedTests(byte[] source, ExcludedLabFiles untaught) {
    return TEST_METHOD
        .matcher(FileTexts.decode(source))
        .replaceAll(test -> {
          if (!untaught.excludes(FOLDER + "#" + test.group(1))) {
            return "$0";
          }
          String rest =
              "  @Lesson(id = \"%s\")%s\n    throw new AssertionError(\"your course leaves this test out\");"
                  .formatted(test.group(1), test.group(2));
          long missingLines = test.group().lines().count() - rest.lines().count();
          return Matcher.quoteReplacement(rest + "\n".repeat((int) missingLines) + "  }");
        })
        .getBytes(StandardCharsets.UTF_8);
  }

  /** The paths of the tests and helpers that a student has edited or added. */
  public static List<String> edited(Path tree) throws IOException {
    BundleManifest handedOut = BundleManifest.readFromTree(tree);
    List<String> edited = new ArrayList<>();
    for (String file : ProjectFiles.found(tree.resolve(FOLDER))) {
      String path = FOLDER + file;
      if (file.matches(SUITE_PACKAGES + ".*\\.java")
          && !handedOut.isUntouched(path, Files.readAllBytes(tree.resolve(path)))) {
        edited.add(path);
      }
    }
    return edited;
  }

  /**
   * The edited files that a graded Paxos test may depend on: its own, and any helper.
   *
   * @param edited as {@link #edited} returns them
   */
  public static List<String> affecting(Class<?> test, List<String> edited) {
    return edited.stream()
        .filter(path -> path.equals(pathOf(test)) || !path.endsWith("Lessons.java"))
        .toList();
  }

  /** True if this is a student's tree, and not a clone of the repository. */
  public static boolean isStudentTree(Path root) {
    return Files.exists(root.resolve(BundleManifest.NAME));
  }

  /** Selects the files of a tree that are as they were handed out, such as an example test. */
  public static Predicate<Path> untouchedFiles(Path tree) throws IOException {
    BundleManifest handedOut = BundleManifest.readFromTree(tree);
    Path root = tree.toAbsolutePath().normalize();
    return file ->
        handedOut.isUntouched(
            root.relativize(file).toString().replace(File.separatorChar, '/'),
            Uncheck.apply(Files::readAllBytes, file));
  }

  /** The path that the source of a test class has in a student's tree. */
  public static String pathOf(Class<?> test) {
    return FOLDER + test.getName().replace('.', '/') + ".java";
  }
}
