package paxoslab.visualizer.view.start;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import paxoslab.cli.common.LabContents;
import paxoslab.cli.common.TaughtLabs;
import paxoslab.config.ProjectRoot;
import paxoslab.course.CourseException;
import paxoslab.visualizer.playback.file.TraceFile;

/** Lists a course's gallery runs by lab, in lecture order. */
public final class Chapters {
  private static final String OWN = "Your course";
  private static final String PAXOS = "Paxos";

  private Chapters() {}

  /**
   * The runs of each lab, by the lab's title. Labs without runs are omitted.
   *
   * @param gallery the folder of the built-in runs
   */
  static Map<String, List<Path>> in(Path gallery) {
    Path root = ProjectRoot.ofProcess();
    Map<String, List<Path>> chapters = new LinkedHashMap<>();
    chapters.put(OWN, own(gallery.resolve("yours")));
    labs(root).forEach(lab -> chapters.put(lab.title(), lab.runs(root)));
    chapters.values().removeIf(List::isEmpty);
    return chapters;
  }

  /**
   * The title of the user's current lab: the lab of the lecture opened last, else the lab of their
   * first failed test, else the course's own runs, else Paxos, else the first lab.
   */
  static String current(
      Map<String, List<Path>> labs, List<Path> recent, List<FailedTest> failures) {
    Optional<String> failed = failures.stream().findFirst().map(one -> lab(one.trace()));
    List<Path> last = recent.stream().limit(1).toList();
    Predicate<List<Path>> opened = runs -> runs.stream().anyMatch(r -> last.contains(normal(r)));
    Stream<String> visited =
        Stream.of(opened, runs -> failed.equals(Optional.of(lab(runs.get(0)))))
            .flatMap(wanted -> labs.keySet().stream().filter(lab -> wanted.test(labs.get(lab))));
    Stream<String> usual = Stream.of(OWN, PAXOS).filter(labs::containsKey);
    return Stream.concat(Stream.concat(visited, usual), labs.keySet().stream())
        .findFirst()
        .orElse("");
  }

  private static String lab(Path trace) {
    try {
      return TraceFile.header(trace).lab();
    } catch (IOException e) {
      return ""; // Opening the trace reports the error.
    }
  }

  static List<LabContents> labs(Path root) {
    try {
      return TaughtLabs.in(root);
    } catch (IOException | CourseException e) {
      return LabContents.all(root); // The window reports the error in the course file.
    }
  }

  /** True if the course teaches Paxos itself, whose peers support manual runs. */
  public static boolean teachPaxos() {
    return labs(ProjectRoot.ofProcess()).stream().anyMatch(lab -> lab.name().equals("A"));
  }

  public static boolean holds(Path run, Path gallery) {
    return all(gallery).contains(normal(run));
  }

  private static List<Path> all(Path gallery) {
    return in(gallery).values().stream().flatMap(List::stream).map(Chapters::normal).toList();
  }

  /** Normalizes a path as the list of recent runs does. */
  static Path normal(Path run) {
    return run.toAbsolutePath().normalize();
  }

  /**
   * The run that follows one in the lecture; empty after the last, and for a run outside the
   * gallery.
   */
  public static Optional<Path> after(Path run, Path gallery) {
    return all(gallery).stream().dropWhile(one -> !one.equals(normal(run))).skip(1).findFirst();
  }

  /** The run that precedes one in the lecture; empty for the first, and for any other run. */
  public static Optional<Path> before(Path run, Path gallery) {
    List<Path> all = all(gallery);
    int place = all.indexOf(normal(run));
    return place > 0 ? Optional.of(all.get(place - 1)) : Optional.empty();
  }

  private static List<Path> own(Path folder) {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(".jsonl")).sorted().toList();
    } catch (IOException e) {
      return List.of(); // Most courses have recorded none.
    }
  }
}
