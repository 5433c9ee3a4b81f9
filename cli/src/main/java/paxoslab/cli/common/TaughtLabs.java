package paxoslab.cli.common;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.commons.io.function.Uncheck;
import paxoslab.course.CourseException;
import paxoslab.course.rubric.CourseLabs;
import paxoslab.lab.Labs;
import paxoslab.store.Part;

/** Finds the labs that the project's course teaches, without compiling any of them. */
public final class TaughtLabs {
  private TaughtLabs() {}

  /**
   * The labs that {@code course.json} names, in its order; all of the project's labs if it names
   * none.
   *
   * @param root the project's directory
   * @throws CourseException if that file is not a valid rubric
   */
  public static List<LabContents> listedOrAll(Path root) throws IOException {
    List<LabContents> named = listed(root);
    return named.isEmpty() ? LabContents.all(root) : named;
  }

  /** The labs that {@code course.json} names, in its order; empty if it names none. */
  public static List<LabContents> listed(Path root) throws IOException {
    List<LabContents> all = LabContents.all(root);
    Path file = Labs.courseFile(root);
    Set<String> named =
        Files.isRegularFile(file) ? CourseLabs.read(file).weights().keySet() : Set.of();
    List<LabContents> taught = new ArrayList<>();
    for (String name : named) {
      all.stream()
          .filter(lab -> lab.name().equals(name) || lab.name().equals(asPartName(name)))
          .forEach(taught::add);
    }
    return taught;
  }

  public static boolean isVisible(Part part, Path root) {
    return isVisible(part.name(), root);
  }

  /** True if the user sees this lab: students only if their course teaches it, staff always. */
  static boolean isVisible(String name, Path root) {
    return Files.exists(root.resolve("reference-solution")) || names(root).contains(name);
  }

  /** The names of the labs that the project's course teaches. */
  static List<String> names(Path root) {
    return Uncheck.apply(TaughtLabs::listedOrAll, root).stream().map(LabContents::name).toList();
  }

  private static String asPartName(String name) {
    return name.toUpperCase(Locale.ROOT);
  }
}
