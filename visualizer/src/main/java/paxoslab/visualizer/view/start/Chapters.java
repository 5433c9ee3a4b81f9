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

/** The runs of a course, by its labs, in the order in which a class sees them. */
public final class Chapters {
  private Chapters() {}

  /**
   * The runs of each lab by its title; none is empty.
   *
   * @param gallery the folder of the runs that come with the lab
   */
  static Map<String, List<Path>> in(Path gallery) {
    Path root = ProjectRoot.ofProcess();
    Map<String, List<Path>> chapters = new LinkedHashMap<>();
    chapters.put("Your course", own(gallery.resolve("yours")));
    labs(root).forEach(lab -> chapters.put(lab.title(), lab.runs(root)));
    chapters.values().removeIf(List::isEmpty);
    return chapters;
  }

  /**
   * The title of the lab at which somebody is: that of the lecture that they opened last, else that
   * of their mistake, else the first.
   */
  static String current(Map<String, List<Path>> labs, List<Path> recent, List<Mistake> mistakes) {
    Optional<String> failed = mistakes.stream().findFirst().map(one -> lab(one.trace()));
    List<Path> last = recent.stream().limit(1).toList();
    Predicate<List<Path>> opened = runs -> runs.stream().anyMatch(r -> last.contains(normal(r)));
    return Stream.of(opened, runs -> failed.equals(Optional.of(lab(runs.get(0)))), runs -> true)
        .flatMap(wanted -> labs.entrySet().stream().filter(lab -> wanted.test(lab.getValue())))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse("");
  }

  private static String lab(Path trace) {
    try {
      return TraceFile.header(trace).lab();
    } catch (IOException e) {
      return ""; // Opening it says what is wrong.
    }
  }

  static List<LabContents> labs(Path root) {
    try {
      return TaughtLabs.in(root);
    } catch (IOException | CourseException e) {
      return LabContents.all(root); // The window says what is wrong with the course's file.
    }
  }

  /** True if the course teaches Paxos itself, whose peers can be played by hand. */
  public static boolean teachPaxos() {
    return labs(ProjectRoot.ofProcess()).stream().anyMatch(lab -> lab.name().equals("A"));
  }

  public static boolean holds(Path run, Path gallery) {
    return all(gallery).contains(normal(run));
  }

  private static List<Path> all(Path gallery) {
    return in(gallery).values().stream().flatMap(List::stream).map(Chapters::normal).toList();
  }

  /** The path that the list of the latest runs has. */
  static Path normal(Path run) {
    return run.toAbsolutePath().normalize();
  }

  /** The run that follows one in the lecture; empty after the last, and for a run of its own. */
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
