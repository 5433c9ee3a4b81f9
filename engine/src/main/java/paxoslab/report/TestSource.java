package paxoslab.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import paxoslab.runner.LessonMethod;

/** Finds the source of a test in a student's tree or in a checkout. */
final class TestSource {
  private TestSource() {}

  /** The file and the line of the test's method; empty if the user doesn't have the file. */
  static Optional<String> find(LessonMethod test, RunAgain paths) {
    String name =
        test.method().getDeclaringClass().getNestHost().getName().replace('.', '/') + ".java";
    List<Path> files = new ArrayList<>();
    for (String folder : List.of("lessons/src", "tests/java", "tests/src/main/java")) {
      files.add(paths.root().resolve(folder).resolve(name));
    }
    if (test.lab() != null) {
      files.add(paths.root().resolve("labs").resolve(name));
    }
    return files.stream()
        .filter(Files::isReadable)
        .findFirst()
        .map(file -> paths.name(file) + line(file, test));
  }

  private static String line(Path file, LessonMethod test) {
    try {
      // This charset accepts any bytes.
      String source = Files.readString(file, StandardCharsets.ISO_8859_1);
      int method = source.indexOf("void " + test.method().getName() + "(");
      return method < 0 ? "" : ":" + source.substring(0, method + 1).lines().count();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
