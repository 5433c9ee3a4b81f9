package paxoslab.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import paxoslab.runner.LessonMethod;

/**
 * The seeded bug that {@code ./lab demo} shows.
 *
 * @param preferredTests the ids of tests whose failing run shows the bug's harm well
 */
public record DemoBug(FaultFile fault, List<String> preferredTests) {
  /** The name of the folder to which the demo writes the buggy peer. */
  public static final String FOLDER = "broken";

  /** Reads the bug's name and the ids from a file among the seeded bugs, which students lack. */
  public static DemoBug read(Path catalogue) throws IOException {
    List<String> words =
        List.of(Files.readString(catalogue.resolve("demo.txt")).strip().split("\\s+"));
    return new DemoBug(
        FaultFile.read(catalogue.resolve(words.getFirst() + ".fault")),
        words.subList(1, words.size()));
  }

  /** The tests, in the order in which the demo tries them. */
  public List<LessonMethod> order(List<LessonMethod> tests) {
    return tests.stream()
        .sorted(Comparator.comparing(test -> !preferredTests.contains(test.id())))
        .toList();
  }
}
