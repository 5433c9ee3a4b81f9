package paxoslab.runner;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import paxoslab.lab.DeclaredIds;
import paxoslab.lab.HarnessCompiler;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.solution.SolutionException;

/**
 * Compiles and loads the tests that students and instructors write in {@code lessons/src}, for any
 * lab. They are compiled on demand, so an error in them doesn't block other tests.
 *
 * <p>It also resolves clashes of ids, which arise when a new release adds a test whose id a user
 * has already taken. The user's test wins. An added test gets its points from an older one, which
 * its {@code splitFrom} names, so dropping it returns the points to that test.
 */
public final class OwnLessons {
  /** The directory of their sources, below the project's. */
  public static final String SOURCES = "lessons/src";

  private OwnLessons() {}

  /**
   * The tests, by stage and id.
   *
   * @param root the project's directory
   * @throws SolutionException if they don't compile, or two have the same id
   */
  public static List<LessonMethod> load(Path root) {
    return load(root, Labs.courseFile(root));
  }

  /** As {@link #load(Path)}, with a course file that says which lab builds on which. */
  public static List<LessonMethod> load(Path root, Path course) {
    Path folder = root.resolve(SOURCES);
    List<Path> sources = HarnessCompiler.sources(folder);
    if (sources.isEmpty()) {
      return List.of();
    }
    List<String> texts = sources.stream().map(OwnLessons::read).toList();
    List<InstalledLab> labs = new ArrayList<>();
    for (String name : Labs.names(root)) {
      if (texts.stream().anyMatch(text -> OwnTestLoader.uses(text, name))) {
        labs.add(Labs.find(name, root, course));
      }
    }
    Map<String, byte[]> classes = HarnessCompiler.compileAgainst(labs, SOURCES, folder, sources);
    try {
      List<LessonMethod> lessons = OwnTestLoader.loadTests(classes, texts, labs);
      LessonMethod.requireDistinct(SOURCES, lessons);
      return lessons;
    } catch (IllegalArgumentException e) {
      throw new SolutionException(SOURCES + ": " + e.getMessage());
    }
  }

  /** True if the sources declare a test with this id. Nothing is compiled. */
  public static boolean declares(String id, Path root) {
    return DeclaredIds.inFolder(root.resolve(SOURCES))
        .contains(id.strip().toUpperCase(Locale.ROOT));
  }

  /**
   * Returns the built-in tests followed by the user's. If two have the same id, the user's test
   * wins, because an upgrade may have added the built-in test after the user chose that id.
   */
  public static List<LessonMethod> merge(List<LessonMethod> builtIn, List<LessonMethod> userTests) {
    List<LessonMethod> all =
        without(
            builtIn,
            test -> userTests.stream().anyMatch(other -> other.id().equalsIgnoreCase(test.id())));
    all.addAll(userTests);
    return List.copyOf(all);
  }

  /**
   * A lab's tests, without each shipped test whose id is also that of a test that the instructors
   * have added to the lab's folder.
   */
  static List<LessonMethod> withoutReplaced(List<LessonMethod> tests) {
    return List.copyOf(
        without(tests, test -> tests.stream().anyMatch(other -> replaces(other, test))));
  }

  /**
   * True if two tests have the same id, and the first is the instructors' and the second was added
   * by a release. Only the latter kind has a {@code splitFrom} and isn't hidden from students.
   */
  private static boolean replaces(LessonMethod courseTest, LessonMethod shipped) {
    return courseTest.id().equals(shipped.id())
        && !shipped.splitFrom().isEmpty()
        && !shipped.isWithheld()
        && (courseTest.splitFrom().isEmpty() || courseTest.isWithheld());
  }

  /** Removes tests, and gives their points back to the tests that they were split from. */
  private static List<LessonMethod> without(
      List<LessonMethod> tests, Predicate<LessonMethod> isRemoved) {
    List<LessonMethod> removed = tests.stream().filter(isRemoved).toList();
    List<LessonMethod> kept = new ArrayList<>();
    for (LessonMethod test : tests) {
      if (!removed.contains(test)) {
        int points = test.points() + pointsSplitFrom(test, removed);
        kept.add(test.with(points, test.seeds(), test.partial(), test.bounds()));
      }
    }
    return kept;
  }

  private static int pointsSplitFrom(LessonMethod origin, List<LessonMethod> tests) {
    return tests.stream()
        .filter(test -> test.splitFrom().equals(origin.id()))
        .mapToInt(test -> test.points() + pointsSplitFrom(test, tests))
        .sum();
  }

  private static String read(Path source) {
    try {
      return Files.readString(source);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
