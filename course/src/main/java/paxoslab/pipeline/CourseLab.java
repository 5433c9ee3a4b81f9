package paxoslab.pipeline;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import paxoslab.course.CourseException;
import paxoslab.course.grading.GradingSettings;
import paxoslab.course.grading.Repricing;
import paxoslab.course.grading.WorkerLauncher;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.rubric.LabPoints;
import paxoslab.course.versions.AttemptDetector;
import paxoslab.course.versions.InspectedSubmission;
import paxoslab.course.versions.SubmissionId;
import paxoslab.runner.LessonMethod;
import paxoslab.store.Assignment;
import paxoslab.store.Part;

/**
 * One lab of a {@link Course}, with the folder and settings for grading it.
 *
 * @param key identifies the lab in the results folder's records: its name, or {@link
 *     #SINGLE_LAB_KEY}
 * @param results the folder with this lab's results
 * @param weight the points that the lab contributes to the course's total
 * @param isChosen false if {@code --lab} restricts the command to another lab
 * @param tests all of this lab's tests, including those that the rubric or the command omits
 * @param knownTests the ids of all tests that the course could grade, and doesn't leave out
 */
public record CourseLab(
    Assignment assignment,
    String key,
    ResultFolder results,
    CourseRubric rubric,
    int weight,
    boolean isChosen,
    List<LessonMethod> tests,
    List<String> knownTests,
    Options options) {
  /** The key of a lab that has a whole results folder to itself. Saved files contain this value. */
  public static final String SINGLE_LAB_KEY = "";

  /**
   * The user's choices for a lab. They are resolved on demand, because that may compile a solution.
   */
  public interface Options {
    /** The tests, seeds and limits with which submissions are graded. */
    GradingSettings settings() throws IOException;

    /** Reads another rubric file for this lab. */
    CourseRubric readRubric(Path file) throws IOException;

    /** The launcher of the processes that each grade one submission. */
    WorkerLauncher workers() throws IOException;

    /** Saves the choices that later commands needn't repeat. */
    void save(SavedGradingInputs saved) throws IOException;
  }

  public String name() {
    return assignment.name();
  }

  public String title() {
    return assignment.capitalizedLabel();
  }

  /** The names that the lab's column in Canvas may have. A stage's isn't named after its lab. */
  List<String> columnNames() {
    List<String> names = new ArrayList<>();
    if (!rubric.isAssignmentShared()) {
      names.add(rubric.assignment());
    }
    if (names.isEmpty() || !isGradedAlone() || rubric.stages().isEmpty()) {
      names.addAll(assignment instanceof Part ? List.of(title(), name()) : List.of(name()));
    }
    return names;
  }

  /** True if the results folder is for this lab only, and not for a whole course. */
  public boolean isGradedAlone() {
    return key.equals(SINGLE_LAB_KEY);
  }

  /** This lab's folder within another results folder of the same course, such as a shard's. */
  public ResultFolder folderIn(ResultFolder top) {
    return isGradedAlone() ? top : top.lab(key);
  }

  /** The points of all its tests, including those that the command omits. */
  LabPoints points() {
    return LabPoints.resolve(tests, rubric);
  }

  AttemptDetector detector() {
    return new AttemptDetector(assignment);
  }

  SavedGradingInputs savedInputs() {
    return new SavedGradingInputs(results, name());
  }

  /** Selects the submissions that contain this lab; none if the command doesn't grade this lab. */
  List<SubmissionId> selectSubmissions(Collection<InspectedSubmission> submissions) {
    return submissions.stream()
        .filter(submission -> isChosen && submission.labs().contains(key))
        .map(InspectedSubmission::id)
        .toList();
  }

  /**
   * Returns the conversion of points from the rubric that is saved in {@code folder} to this
   * command's rubric.
   */
  Repricing repricing(ResultFolder folder) throws IOException {
    Optional<Path> file = new SavedGradingInputs(folder, name()).rubric();
    CourseRubric oldRubric;
    try {
      oldRubric = file.isPresent() ? options.readRubric(file.get()) : CourseRubric.DEFAULT;
    } catch (CourseException _) {
      // The old rubric names something that no longer exists, so more than points has changed.
      oldRubric = rubric;
    }
    return new Repricing(options.settings(), oldRubric, tests);
  }
}
