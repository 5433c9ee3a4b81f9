package paxoslab.cli.bundle;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.LabPrerequisites;
import paxoslab.host.CarrierPool;
import paxoslab.lab.InstalledLab;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.store.Assignment;
import paxoslab.trace.TraceEvent;

/**
 * Warns about tests that restart servers built on Paxos, because only the peers of part D can pass
 * them.
 */
public final class RestartRequirement {
  private RestartRequirement() {}

  /** One warning for each lab with such tests, in a course without part D. */
  public static List<String> warnings(CourseFile course, Path root) {
    List<String> warnings = new ArrayList<>();
    for (Assignment lab : LabPrerequisites.of(course.labs(), root).labsNeedingPartD()) {
      String ids = String.join(" ", idsOfTestsThatRestart(course.includedTests(lab), lab, root));
      if (!ids.isEmpty()) {
        warnings.add(
            ("%s: %s restarts servers in %s, so students need the Paxos of part D without getting"
                    + " points for it; add D to \"labs\", or give %2$s the field \"leaveOut\": \"%3$s\"")
                .formatted(CourseFile.NAME, lab.name(), ids));
      }
    }
    return warnings;
  }

  /**
   * A test doesn't declare that it restarts a server, so this runs it on the reference to find out.
   */
  private static List<String> idsOfTestsThatRestart(
      List<LessonMethod> tests, Assignment lab, Path root) {
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(lab.solution(InstalledLab.REFERENCE, root), pool);
      return tests.stream()
          .filter(test ->
              runner.run(test, 1).trace().events().stream()
                  .anyMatch(TraceEvent.Restart.class::isInstance))
          .map(LessonMethod::id)
          .toList();
    }
  }
}
