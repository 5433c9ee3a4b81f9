package paxoslab.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.trace.WholeFile;

/**
 * Remembers the tests that failed when they last ran, for {@code --failed} and {@code --watch}. The
 * file has a line such as {@code raft/T03} for each, because ids are unique only within a lab.
 */
public record FailedTests(Path file) {
  public static FailedTests in(Path folder) {
    return new FailedTests(folder.resolve("failed.txt"));
  }

  /** Records a grading's results. Tests that it didn't run keep their state. */
  public void update(Grading grading) throws IOException {
    Set<String> failed = new LinkedHashSet<>();
    List<Mistake> mistakes = grading.mistakes();
    // The tests that the report describes come first, in its order.
    mistakes.forEach(mistake -> failed.add(key(mistake.first().lesson())));
    List<String> older = read();
    for (LessonResult result : grading.results()) {
      older.remove(key(result.lesson()));
      if (!result.passed()) {
        failed.add(key(result.lesson()));
      }
    }
    failed.addAll(older);
    WholeFile.write(file, String.join("\n", failed));
  }

  /** Those of these tests that failed, the first problem of the latest report first. */
  public List<LessonMethod> among(List<LessonMethod> tests) throws IOException {
    List<LessonMethod> failed = new ArrayList<>();
    for (String key : read()) {
      tests.stream().filter(test -> key(test).equals(key)).forEach(failed::add);
    }
    return failed;
  }

  private List<String> read() throws IOException {
    try {
      return new ArrayList<>(Files.readAllLines(file));
    } catch (NoSuchFileException e) {
      return new ArrayList<>();
    }
  }

  private static String key(LessonMethod test) {
    return (test.lab() == null ? "" : test.lab().name()) + "/" + test.id();
  }
}
