package paxoslab.cli.bundle;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.LabPrerequisites;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.lab.ConsensusProtocol;
import paxoslab.lab.Labs;
import paxoslab.runner.LessonMethod;
import paxoslab.store.Assignment;

/**
 * Describes the labs and deadlines of the course in a students' zip. Commands, handouts and the
 * course's website share these texts.
 */
public record BundledCourse(CourseFile course, Path root) {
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
    List<String> prerequisites = LabPrerequisites.of(course.labs(), root).ungradedLabs();
    if (!prerequisites.isEmpty()) {
      lines.add("ungraded  " + String.join(" ", prerequisites));
    }
    for (String title : references()) {
      lines.add("holds     the reference %s, as classes: course.json asks for it".formatted(title));
    }
    return lines;
  }

  /** Sentences on the due dates of a lab or its stages, and on late work; none without a date. */
  public List<String> deadlines(String lab) {
    CourseRubric rubric =
        course.labRubrics().getOrDefault(lab, course.rubric().orElse(CourseRubric.DEFAULT));
    List<LessonMethod> tests =
        course.labs().stream()
            .filter(assignment -> assignment.name().equals(lab))
            .flatMap(assignment -> course.includedTests(assignment).stream())
            .toList();
    List<LessonMethod> visible = tests.stream().filter(test -> !course.hides(test)).toList();
    List<String> sentences = new ArrayList<>();
    for (CourseRubric.Stage stage : rubric.stages()) {
      // A lab inherits the course's stages, also those with only another lab's tests.
      if (stage.due() != null && !rubric.forStage(stage.name()).selectTests(visible).isEmpty()) {
        sentences.add("%s: due %s.".formatted(stage.name(), rubric.zone().format(stage.due())));
      }
    }
    if (rubric.due() != null && !tests.isEmpty()) {
      sentences.add("Due %s.".formatted(rubric.zone().format(rubric.due())));
    }
    if (!sentences.isEmpty() && !rubric.late().describe().isEmpty()) {
      sentences.add(rubric.late().describe());
    }
    return sentences;
  }
}
