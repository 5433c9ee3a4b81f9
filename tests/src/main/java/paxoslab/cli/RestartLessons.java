package paxoslab.cli;

import java.nio.file.Path;
import java.util.List;
import paxoslab.host.CarrierPool;
import paxoslab.junit.LessonMethod;
import paxoslab.junit.LessonRunner;
import paxoslab.lab.InstalledLab;
import paxoslab.store.Assignment;
import paxoslab.store.Part;
import paxoslab.trace.TraceEvent;

/** Lessons that restart servers on Paxos: only the peers of part D can pass them. */
final class RestartLessons {
  private RestartLessons() {}

  /** Refuses a course that has such lessons, but not part D. */
  static void requirePartD(CourseFile course, Path root) {
    if (course.labs().stream().anyMatch(one -> one.part() == Part.D)) {
      return;
    }
    for (Assignment one : course.labs()) {
      InstalledLab lab = one.lab();
      if (lab != null && lab.below() == null && !lab.durable().isEmpty()) {
        String ids = String.join(" ", restarting(course.taught(one), one, root));
        if (!ids.isEmpty()) {
          throw new UserError(
              ("%s: students can't do lessons %s of %s without D, because servers come back there;"
                      + " add D to \"labs\", or give %3$s the field \"leaveOut\": \"%2$s\"")
                  .formatted(CourseFile.NAME, ids, lab.name()));
        }
      }
    }
  }

  /** A lesson doesn't declare that it restarts a server, so the staff's solution plays it. */
  private static List<String> restarting(List<LessonMethod> lessons, Assignment lab, Path root) {
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(lab.solution(InstalledLab.REFERENCE, root), pool);
      return lessons.stream()
          .filter(
              lesson ->
                  runner.run(lesson, 1).trace().events().stream()
                      .anyMatch(TraceEvent.Restart.class::isInstance))
          .map(LessonMethod::id)
          .toList();
    }
  }
}
