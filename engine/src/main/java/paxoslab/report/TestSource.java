package paxoslab.report;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import org.apache.commons.io.function.Uncheck;
import paxoslab.lab.HarnessCompiler;
import paxoslab.lab.Labs;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.OwnLessons;
import paxoslab.runner.StudentTests;
import paxoslab.util.TextDecoder;

/**
 * The source of a test in a student's tree or in a checkout.
 *
 * @param line the line of the test's method, from 1; empty if it wasn't found
 */
public record TestSource(Path file, OptionalInt line) {
  /** The file and the line, as reports print them; empty if the user doesn't have the file. */
  public static Optional<String> find(LessonMethod test, RunAgain paths) {
    List<Path> files = candidates(test, paths.root());
    if (test.lab() != null) {
      // The lab may lie outside the project.
      files.add(test.lab().folder().resolveSibling(fileName(test)));
    }
    return firstReadable(files, test)
        .map(source ->
            paths.name(source.file)
                + (source.line.isPresent() ? ":" + source.line.getAsInt() : ""));
  }

  /** The source in one tree, which needn't be the one that the test was loaded from. */
  public static Optional<TestSource> locate(LessonMethod test, Path root) {
    List<Path> files = candidates(test, root);
    files.add(root.resolve(Labs.FOLDER).resolve(fileName(test)));
    return firstReadable(files, test);
  }

  private static String fileName(LessonMethod test) {
    return test.method().getDeclaringClass().getNestHost().getName().replace('.', '/') + ".java";
  }

  private static List<Path> candidates(LessonMethod test, Path root) {
    List<Path> files = new ArrayList<>();
    for (String folder : List.of("tests/java", "tests/src/main/java")) {
      files.add(root.resolve(folder).resolve(fileName(test)));
    }
    if (test.isOwn()) {
      // Its file needn't be named after its class, or lie in the folder of its package.
      String declaration = "class " + test.method().getDeclaringClass().getSimpleName();
      HarnessCompiler.sources(root.resolve(OwnLessons.SOURCES)).stream()
          .filter(file ->
              Uncheck.apply(TextDecoder::read, file)
                  .matches("(?s).*\\b" + Pattern.quote(declaration) + "\\b.*"))
          .findFirst()
          .or(() -> StudentTests.in(root).fileOf(test.method().getDeclaringClass()))
          .ifPresent(file -> files.add(0, file));
    }
    return files;
  }

  private static Optional<TestSource> firstReadable(List<Path> files, LessonMethod test) {
    return files.stream()
        .filter(Files::isReadable)
        .findFirst()
        .map(file -> new TestSource(file, lineOf(test, file)));
  }

  private static OptionalInt lineOf(LessonMethod test, Path file) {
    String source = Uncheck.apply(TextDecoder::read, file);
    int method = source.indexOf("void " + test.method().getName() + "(");
    return method < 0
        ? OptionalInt.empty()
        : OptionalInt.of((int) source.substring(0, method + 1).lines().count());
  }
}
