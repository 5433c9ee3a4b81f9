package paxoslab.pipeline;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import paxoslab.course.CourseException;
import paxoslab.course.Hold.Reason;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.results.StageLinks;
import paxoslab.gradebook.StageSum;
import paxoslab.report.Shell;

/**
 * Writes every {@code sum.csv} that includes a stage's grades: its own, and those of later stages.
 *
 * @param named the earlier stages that the command names; empty to use the remembered ones
 */
record StageSums(Course course, List<Path> named) {
  private List<Path> earlier() throws IOException {
    return named.isEmpty() ? new StageLinks(course.results()).earlier() : named;
  }

  /** Throws if the grades of an earlier stage are missing or unreadable. */
  void check() throws IOException {
    for (Path stage : earlier()) {
      if (named.isEmpty() && !Files.isDirectory(stage)) {
        throw new CourseException(
            "the earlier stage %s is gone; name its folder with --after, or delete %s"
                .formatted(stage, course.results().root().resolve(StageLinks.EARLIER)));
      }
      var unused = StageSum.read(stage);
    }
  }

  /** Call it after the stage's grades are exported. */
  void write(CoursePeople people, List<LabGrades> labs, PipelineListener listener)
      throws IOException {
    StageLinks links = new StageLinks(course.results());
    links.saveIncomplete(labs.stream().anyMatch(StageSums::mayLackStudents));
    if (!earlier().isEmpty()) {
      links.saveEarlier(earlier());
      writeSum(course.results(), people, listener);
      for (Path stage : earlier()) {
        if (StageSum.read(stage).hasOpenGrades()) {
          listener.fail(
              "Some sums are open; ./lab grade --out %s lists the grades that they wait for."
                  .formatted(Shell.ofProcess().path(listener.named(stage))));
        }
      }
    }
    for (ResultFolder later : links.later()) {
      if (Files.exists(later.root().resolve("sum.csv"))) {
        course.migration().migrateOther(later);
        try (Closeable lock = later.lock()) {
          writeSum(later, CoursePeople.load(later), listener);
        }
      }
    }
  }

  private static boolean mayLackStudents(LabGrades lab) {
    return lab.outcome().roster().students().stream()
        .anyMatch(student ->
            student.isHeldFor(Reason.UNKNOWN_AUTHORS)
                || student.isHeldFor(Reason.UNKNOWN_GROUP)
                || (student.submission().isEmpty() && student.isHeldFor(Reason.NO_RESULT)));
  }

  private static void writeSum(ResultFolder stage, CoursePeople people, PipelineListener listener)
      throws IOException {
    List<Path> folders = new ArrayList<>(new StageLinks(stage).earlier());
    folders.add(stage.root());
    listener.note("  " + listener.named(StageSum.write(stage, folders, people)));
  }
}
