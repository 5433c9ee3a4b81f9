package paxoslab.cli.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import paxoslab.bundle.TestSources;
import paxoslab.runner.LessonMethod;
import paxoslab.store.Assignment;
import paxoslab.store.Part;

/**
 * Says which version ran of the graded Paxos tests that a student has edited. Only JUnit runs the
 * edited sources, if they are selected by class; everything else runs the jar's originals.
 *
 * @param paths the edited tests and helpers
 */
public record EditedTests(List<String> paths) {
  public static EditedTests in(Path root) throws IOException {
    return new EditedTests(TestSources.edited(root));
  }

  /** True if the student has edited this test's file or a helper. */
  public boolean affect(LessonMethod test) {
    return !pathsOf(test).isEmpty();
  }

  private List<String> pathsOf(LessonMethod test) {
    return Assignment.of(test) instanceof Part && !test.isOwn()
        ? TestSources.affecting(test.method().getDeclaringClass(), paths)
        : List.of();
  }

  /** The note for a run of these tests' originals; empty if the edits affect none of them. */
  String originalsRan(List<LessonMethod> tests) {
    List<LessonMethod> affected = tests.stream().filter(this::affect).toList();
    if (affected.isEmpty()) {
      return "";
    }
    LessonMethod example =
        affected.stream()
            .filter(test -> paths.contains(TestSources.pathOf(test.method().getDeclaringClass())))
            .findFirst()
            .orElse(affected.getFirst());
    String method = affected.size() == 1 ? "#" + example.method().getName() : "";
    return """
    This run used the originals, as the grader does, and not your edits of:
    %s
    To run your version, select it by class:
      mvn test "-Dtest=%s%s"
    """
        .formatted(list(affected), example.method().getDeclaringClass().getSimpleName(), method);
  }

  /** The note for a run of these tests' sources; empty if the edits affect none of them. */
  public String editsRan(List<LessonMethod> tests) {
    return tests.stream().noneMatch(this::affect)
        ? ""
        : """

        This run used your edits, so these tests earn no points:
        %s
        To restore the originals, run ./lab update with the zip that you unpacked.
        """
            .formatted(list(tests));
  }

  private String list(List<LessonMethod> tests) {
    return tests.stream()
        .flatMap(test -> pathsOf(test).stream())
        .distinct()
        .map(path -> "  " + path)
        .collect(Collectors.joining("\n"));
  }
}
