package paxoslab.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import paxoslab.bundle.TestSources;
import paxoslab.bundle.TreeUpdate;
import paxoslab.lab.Labs;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SolutionFinder;

/** Warns about differences between a student's Maven build and what the grader would do. */
final class MavenWarnings {
  private MavenWarnings() {}

  /**
   * The grader's errors on the labs that the student has worked on; empty if it compiles them.
   * Maven's compiler takes its options from the pom, sees more classes, and advises a newer Java.
   */
  static String rejection(Path root) throws IOException {
    Set<String> labs = new LinkedHashSet<>();
    String sources = SolutionFinder.SKELETON_SOURCES + "/";
    for (String path : TreeUpdate.edited(root)) {
      if (path.startsWith(sources)) {
        int slash = path.indexOf('/', sources.length());
        labs.add(slash < 0 ? "" : path.substring(sources.length(), slash));
      }
    }
    try {
      labs.forEach(lab -> SolutionFinder.compile(Labs.sources(lab, "skeleton", root), root));
      return "";
    } catch (SolutionException e) {
      return "\nThe grader would reject your code.\n" + e.getMessage() + "\n";
    }
  }

  /**
   * A warning if a selection mixes ids and classes, because Surefire then ignores the ids.
   *
   * @param tests the value of {@code -Dtest}
   */
  static String selection(String tests) {
    List<String> parts = List.of(tests.split(","));
    List<String> ids = parts.stream().filter(part -> part.matches("[A-Za-z]\\d*")).toList();
    if (ids.isEmpty() || ids.size() == parts.size()) {
      return "";
    }
    return "\nNot run: %s. -Dtest takes either ids or classes; run them separately.\n"
        .formatted(String.join(", ", ids));
  }

  /** A warning if tests in the tree are not the graded ones; else empty. */
  static String editedTests(Path root) throws IOException {
    List<String> edited = TestSources.edited(root);
    return edited.isEmpty()
        ? ""
        : """

        You changed these tests. Your versions earn no points:
        %s
        The grader and ./lab test run the originals. To restore them, run ./lab update
        with the zip that you unpacked.
        """
            .formatted(edited.stream().map(path -> "  " + path).collect(Collectors.joining("\n")));
  }
}
