package paxoslab.report;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.io.function.Uncheck;
import paxoslab.lab.HarnessCompiler;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.OwnLessons;
import paxoslab.runner.StudentTests;
import paxoslab.util.TextDecoder;

/** Finds the source of a test in a student's tree or in a checkout. */
public final class TestSource {
  private TestSource() {}

  /** The file and the line of the test's method; empty if the user doesn't have the file. */
  public static Optional<String> find(LessonMethod test, RunAgain paths) {
    String name =
        test.method().getDeclaringClass().getNestHost().getName().replace('.', '/') + ".java";
    List<Path> files = new ArrayList<>();
    for (String folder : List.of("tests/java", "tests/src/main/java")) {
      files.add(paths.root().resolve(folder).resolve(name));
    }
    if (test.lab() != null) {
      files.add(test.lab().folder().resolveSibling(name));
    }
    if (test.isOwn()) {
      // Its file needn't be named after its class, or lie in the folder of its package.
      String declaration = "class " + test.method().getDeclaringClass().getSimpleName();
      HarnessCompiler.sources(paths.root().resolve(OwnLessons.SOURCES)).stream()
          .filter(file ->
              Uncheck.apply(TextDecoder::read, file)
                  .matches("(?s).*\\b" + Pattern.quote(declaration) + "\\b.*"))
          .findFirst()
          .or(() -> StudentTests.in(paths.root()).fileOf(test.method().getDeclaringClass()))
          .ifPresent(file -> files.add(0, file));
    }
    return files.stream()
        .filter(Files::isReadable)
        .findFirst()
        .map(file -> paths.name(file) + line(file, test));
  }

  private static String line(Path file, LessonMethod test) {
    String source = Uncheck.apply(TextDecoder::read, file);
    int method = source.indexOf("void " + test.method().getName() + "(");
    return method < 0 ? "" : ":" + source.substring(0, method + 1).lines().count();
  }
}
