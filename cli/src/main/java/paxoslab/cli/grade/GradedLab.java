package paxoslab.cli.grade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.GradedBase;
import paxoslab.cli.common.LabVersion;
import paxoslab.cli.common.Surroundings;
import paxoslab.course.Digests;
import paxoslab.course.rubric.Base;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.rubric.TestPoints;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.OwnLessons;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;
import paxoslab.store.Part;

/**
 * The lab that a command grades, with what the course file says about it.
 *
 * @param source the file that {@code courseFile} was read from
 * @param rubric that of the lab, or of the stage that is graded
 */
public record GradedLab(
    Surroundings surroundings,
    Assignment assignment,
    RubricSource source,
    CourseFile courseFile,
    CourseRubric rubric) {
  /** Reads and validates the course file. Without a stage, the rubric has all of them. */
  static GradedLab read(
      Surroundings surroundings, Assignment assignment, @Nullable String stage, RubricSource source)
      throws IOException {
    CourseFile courseFile = source.read(assignment);
    List<LessonMethod> tests =
        Stream.concat(courseFile.allTests().stream(), courseFile.testsOf(assignment).stream())
            .toList();
    CourseRubric allStages =
        courseFile
            .rubric()
            .orElseGet(() -> defaultRubric(assignment))
            .forLab(assignment)
            .forTests(tests);
    CourseRubric rubric = stage == null ? allStages : allStages.forStage(stage);
    return new GradedLab(surroundings, assignment, source, courseFile, rubric);
  }

  private static CourseRubric defaultRubric(Assignment assignment) {
    return assignment == Part.A
        ? CourseRubric.DEFAULT
        : CourseRubric.defaultFor(assignment.title());
  }

  GradedLab withRubric(CourseRubric other) {
    return new GradedLab(surroundings, assignment, source, courseFile, other);
  }

  /** The bytes of the course file, or null if there is none. */
  public byte @Nullable [] rubricFile() throws IOException {
    Path file = source.path();
    return file == null ? null : Files.readAllBytes(file);
  }

  /** The lab's tests, including those that are left out. */
  List<LessonMethod> tests() {
    return courseFile.testsOf(assignment);
  }

  /** The ids of the course's and the lab's tests that aren't left out. */
  List<String> knownTests() {
    return courseFile
        .pointsOf(Stream.concat(tests().stream(), courseFile.allTests().stream()).toList())
        .only(test -> test.standing() != TestPoints.Standing.LEFT_OUT)
        .lessons()
        .stream()
        .map(LessonMethod::id)
        .toList();
  }

  /** The base that the rubric asks for. */
  String baseInRubric() {
    return GradedBase.of(assignment, rubric, source.path())
        .map(GradedBase::base)
        .orElse(Base.OWN)
        .toString();
  }

  /**
   * The labs in the folder {@code labs} that a grader needs: the course's, this one, and those
   * whose reference solution students get as a base.
   */
  public List<InstalledLab> requiredLabs() {
    Path root = surroundings.root();
    List<Assignment> assignments = new ArrayList<>(courseFile.labs());
    assignments.add(assignment);
    Path file = source.path();
    if (file != null) {
      Labs.handedOutProtocols(file, root).stream()
          .filter(protocol -> !protocol.isPaxos())
          .forEach(protocol -> assignments.add(Assignment.of(protocol.name(), root)));
    }
    return LabAssignment.labsAmong(assignments).stream().distinct().toList();
  }

  /** The warnings about settings that have no effect. */
  public List<String> idleSettings(List<Assignment> gradedLabs) throws IOException {
    Path file = source.usersFile();
    return file == null
        ? List.of()
        : courseFile.idleSettings(file, surroundings.named(file), gradedLabs);
  }

  /**
   * Identifies the code that grades: this build, the course's own tests, and the lab's files. A
   * saved result is out of date when this string changes.
   */
  String graderVersion(List<LessonMethod> gradedTests) throws IOException {
    String version = LabVersion.build();
    if (gradedTests.stream().anyMatch(LessonMethod::isOwn)) {
      version += " with " + Digests.ofTestFolder(surroundings.root().resolve(OwnLessons.SOURCES));
    }
    if (assignment instanceof LabAssignment(InstalledLab installed)) {
      // Include the lab that this one continues (its origin), and the lab of its base, whose
      // invariants are checked too.
      Path baseFolder =
          installed.baseLab() == null ? installed.folder() : installed.baseLab().folder();
      for (Path folder :
          Stream.of(installed.folder(), installed.originFolder(), baseFolder).distinct().toList()) {
        version += " with " + Digests.ofTestFolder(folder);
      }
    }
    return version;
  }
}
