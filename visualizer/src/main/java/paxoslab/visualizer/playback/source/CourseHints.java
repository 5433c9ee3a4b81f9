package paxoslab.visualizer.playback.source;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import paxoslab.cli.common.CourseFile;
import paxoslab.diagnose.Hints;
import paxoslab.lab.Labs;
import paxoslab.runner.LessonMethod;
import paxoslab.store.Assignment;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.visualizer.playback.Timeline;

/**
 * Applies a course's {@code hints} setting, with which an instructor can withhold the source line
 * of a bug from students, before a run is drawn or exported.
 */
public final class CourseHints {
  private CourseHints() {}

  /**
   * The setting for the lab of a run; {@link Hints#FULL} if the run names no line to withhold.
   *
   * @throws IOException if the course's file can't be read
   */
  public static Hints settingFor(Trace run, Path root) throws IOException {
    if (run.findings().stream().allMatch(finding -> finding.line() == null)) {
      return Hints.FULL;
    }
    Header header = run.header();
    boolean installed = header.lab().isEmpty() || Labs.declaration(header.lab()).isPresent();
    List<LessonMethod> test =
        installed && Files.isRegularFile(Labs.courseFile(root))
            ? Assignment.of(header, root).lesson(header.scenario(), root).stream().toList()
            : List.of();
    return CourseFile.ofProject(root).hints(test);
  }

  /**
   * Removes the source lines from a run's violations, so that no view or export can reveal them.
   */
  public static Timeline withoutLines(Timeline run) {
    Trace trace = run.trace();
    List<Finding> findings = trace.findings().stream().map(Finding::withoutLines).toList();
    return findings.equals(trace.findings())
        ? run
        : new Timeline(
            new Trace(trace.header(), trace.choices(), trace.events(), findings), run.notes());
  }
}
