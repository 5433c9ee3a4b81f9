package paxoslab.cli.bundle;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.LabPrerequisites;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.rubric.LabPoints;
import paxoslab.lab.ConsensusProtocol;
import paxoslab.lab.Labs;
import paxoslab.runner.LessonMethod;
import paxoslab.store.Assignment;

/**
 * Describes the labs and deadlines of the course in a students' zip. Commands, handouts and the
 * course's website share these texts.
 */
public record BundledCourse(CourseFile course, Path root) {
  /** The heading of part A's text, in a handout that begins with the list of labs. */
  public static final String PAXOS_SECTION = "Part A: Paxos";

  public static BundledCourse ofProject(Path root) throws IOException {
    return new BundledCourse(CourseFile.ofProject(root), root);
  }

  /** The titles of the protocols whose reference solution students get as classes. */
  public List<String> references() {
    return Labs.handedOutProtocols(root.resolve(CourseFile.NAME), root).stream()
        .map(ConsensusProtocol::title)
        .toList();
  }

  /** The lines of a command's summary that name the packed labs and solutions. */
  public List<String> summary() {
    String labs = course.labs().stream().map(Assignment::name).collect(Collectors.joining(" "));
    String hint =
        course.listedLabs().isEmpty() ? " (Paxos); \"labs\" in course.json chooses others" : "";
    List<String> lines = new ArrayList<>(List.of("labs      " + labs + hint));
    List<String> maximums =
        course.labs().stream().map(lab -> lab.name() + " " + course.points(lab).maximum()).toList();
    lines.add("points    " + String.join(", ", maximums));
    List<String> prerequisites = LabPrerequisites.of(course.labs(), root).ungradedLabs();
    if (!prerequisites.isEmpty()) {
      lines.add("ungraded  " + String.join(" ", prerequisites));
    }
    for (String title : references()) {
      lines.add("holds     the reference %s, as classes: course.json asks for it".formatted(title));
    }
    return lines;
  }

  /** Sentences on a lab's stages and due date; none if the course doesn't grade it. */
  public List<String> dueDates(String lab) {
    CourseRubric rubric = course.rubricOf(lab);
    LabPoints tests = graded(lab).map(course::points).orElse(new LabPoints(List.of())).counted();
    List<String> sentences = new ArrayList<>();
    for (CourseRubric.Stage stage : rubric.stages()) {
      // A lab inherits the course's stages, also those with only another lab's tests.
      List<LessonMethod> inStage =
          tests.shown().only(test -> test.stages().contains(stage.name())).lessons();
      String due = stage.due() == null ? "" : "; due " + rubric.zone().format(stage.due());
      if (!inStage.isEmpty()) {
        sentences.add(
            "%s: tests %s%s.".formatted(stage.name(), HandoutAdapter.idRanges(inStage), due));
      }
    }
    if (rubric.due() != null && !tests.tests().isEmpty()) {
      sentences.add("Due %s.".formatted(rubric.zone().format(rubric.due())));
    }
    return sentences;
  }

  /** As {@link #dueDates}, followed by the penalties for late and unsafe solutions. */
  public List<String> terms(String lab) {
    List<String> sentences = dueDates(lab);
    Assignment graded =
        graded(lab).filter(found -> !course.includedTests(found).isEmpty()).orElse(null);
    if (graded != null) {
      String lateWork = course.rubricOf(lab).late().describe();
      if (!lateWork.isEmpty()) {
        sentences.add(lateWork);
      }
      // The handouts state the default.
      if (course.rubricOf(lab).unsafe().isStated()) {
        sentences.add(course.describeUnsafeLimit(graded));
      }
    }
    return sentences;
  }

  private Optional<Assignment> graded(String name) {
    return course.labs().stream().filter(lab -> lab.name().equals(name)).findFirst();
  }
}
