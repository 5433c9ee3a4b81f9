package paxoslab.visualizer.view.start;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import paxoslab.cli.common.LabContents;
import paxoslab.cli.common.TaughtLabs;
import paxoslab.config.ProjectRoot;
import paxoslab.course.CourseException;
import paxoslab.trace.Header;
import paxoslab.visualizer.view.run.RunTitles;
import paxoslab.visualizer.view.widgets.MoveDirection;

/**
 * Lists the gallery, which is the collection of recorded runs that serve as a course's lectures.
 * The runs are grouped by lab, in teaching order.
 */
public final class CourseLectures {
  private static final String COURSE_RUNS_TITLE = "Your course";
  private static final String PAXOS_TITLE = "Paxos";

  private CourseLectures() {}

  /**
   * The runs of each lab, by the lab's title. Labs without runs are omitted.
   *
   * @param gallery the folder of the built-in runs
   */
  static Map<String, List<Path>> byLab(Path gallery) {
    Path root = ProjectRoot.ofProcess();
    Map<String, List<Path>> runsByLab = new LinkedHashMap<>();
    runsByLab.put(COURSE_RUNS_TITLE, tracesIn(gallery.resolve("yours")));
    labs(root).forEach(lab -> runsByLab.put(lab.title(), lab.galleryTraces(root)));
    runsByLab.values().removeIf(List::isEmpty);
    return runsByLab;
  }

  /**
   * The title of the user's current lab: the lab of the lecture opened last, else the lab of their
   * first failed test, else the course's own runs, else Paxos, else the first lab.
   */
  static Optional<String> currentLabTitle(
      Map<String, List<Path>> labs, List<Path> recent, List<FailedTest> failures) {
    Optional<String> failedLab = failures.stream().findFirst().map(test -> labOf(test.trace()));
    Predicate<List<Path>> hasLastOpenedRun =
        runs ->
            !recent.isEmpty()
                && runs.stream().map(CourseLectures::normalize).anyMatch(recent.getFirst()::equals);
    Predicate<List<Path>> isFailedLab =
        runs -> failedLab.equals(Optional.of(labOf(runs.getFirst())));
    return firstTitle(labs, hasLastOpenedRun)
        .or(() -> firstTitle(labs, isFailedLab))
        .or(() -> Stream.of(COURSE_RUNS_TITLE, PAXOS_TITLE).filter(labs::containsKey).findFirst())
        .or(() -> labs.keySet().stream().findFirst());
  }

  private static Optional<String> firstTitle(
      Map<String, List<Path>> labs, Predicate<List<Path>> condition) {
    return labs.keySet().stream().filter(title -> condition.test(labs.get(title))).findFirst();
  }

  private static String labOf(Path trace) {
    return RunTitles.header(trace).map(Header::lab).orElse("");
  }

  /**
   * The description of a lecture's image on its gallery's page, which states the lecture's point.
   */
  static Optional<String> description(Path run) {
    String image = run.getFileName().toString().replace(".jsonl", ".png");
    Pattern link = Pattern.compile("!\\[(.+)]\\(" + Pattern.quote(image) + "\\)");
    try {
      return link.matcher(Files.readString(run.resolveSibling("README.md")))
          .results()
          .map(match -> match.group(1))
          .findFirst();
    } catch (IOException _) {
      return Optional.empty(); // A folder of runs needs no page.
    }
  }

  static List<LabContents> labs(Path root) {
    try {
      return TaughtLabs.listedOrAll(root);
    } catch (IOException | CourseException _) {
      return LabContents.all(root); // The window reports the error in the course file.
    }
  }

  /** True if the course teaches Paxos itself, whose peers support manual runs. */
  public static boolean teachesPaxos() {
    return labs(ProjectRoot.ofProcess()).stream().anyMatch(lab -> lab.name().equals("A"));
  }

  public static boolean contains(Path run, Path gallery) {
    return allRuns(gallery).contains(normalize(run));
  }

  private static List<Path> allRuns(Path gallery) {
    return byLab(gallery).values().stream()
        .flatMap(List::stream)
        .map(CourseLectures::normalize)
        .toList();
  }

  /** Normalizes a path as the list of recent runs does. */
  static Path normalize(Path run) {
    return run.toAbsolutePath().normalize();
  }

  /** The next or previous run of the course; empty at either end, and outside the gallery. */
  public static Optional<Path> adjacent(Path run, Path gallery, MoveDirection direction) {
    List<Path> runs = allRuns(gallery);
    return (direction.isForwards() ? runs : runs.reversed())
        .stream().dropWhile(candidate -> !candidate.equals(normalize(run))).skip(1).findFirst();
  }

  private static List<Path> tracesIn(Path folder) {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(".jsonl")).sorted().toList();
    } catch (IOException _) {
      return List.of(); // Most courses have recorded none.
    }
  }
}
