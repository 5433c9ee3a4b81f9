package paxoslab.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares the CPU time of {@code ./lab test} on seeded bugs with that on their lab's reference.
 *
 * @param program the command that starts the command line
 * @param list a file whose lines each have a lab and one of its seeded bugs
 */
public record SeededBugBench(List<String> program, Path list) {
  public List<Figure> measure() throws IOException, InterruptedException {
    Map<String, Double> referenceSeconds = new HashMap<>();
    List<Figure> figures = new ArrayList<>();
    for (String line : Files.readAllLines(list)) {
      String lab = line.split(" ")[0];
      String bug = line.split(" ")[1];
      if (!referenceSeconds.containsKey(lab)) {
        referenceSeconds.put(lab, test(lab, "--solution=reference").run(/* expectedStatus= */ 0));
      }
      Stopwatch watch = new Stopwatch();
      double seconds = test(lab, "--fault=" + bug).run(/* expectedStatus= */ 1);
      figures.add(
          new Figure(
              "lab %s with %s".formatted(lab, bug),
              seconds / referenceSeconds.get(lab),
              "times the reference",
              seconds,
              watch.wallSeconds(),
              "at most 3"));
    }
    return figures;
  }

  private JobBench test(String lab, String solution) {
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of("test", "--jobs=1", "--lab=" + lab, solution));
    return new JobBench(command);
  }
}
