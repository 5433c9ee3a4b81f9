package paxoslab.pipeline;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import paxoslab.course.CourseException;
import paxoslab.course.grading.GradingSettings;
import paxoslab.course.grading.Repricing;
import paxoslab.course.grading.WorkerLauncher;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.versions.InspectedSubmission;
import paxoslab.course.versions.SubmissionId;
import paxoslab.store.Assignment;

/**
 * One lab of a course.
 *
 * @param key its name in the list of people; empty if the results folder is for this lab alone
 * @param weight its points in the course's total
 * @param isChosen false if the command grades only another lab
 */
public record CourseLab(
    Assignment assignment,
    String key,
    ResultFolder results,
    CourseRubric rubric,
    int weight,
    boolean isChosen,
    Options options) {

  /**
   * The user's choices for a lab. They are resolved on demand, because that may compile a solution.
   */
  public interface Options {
    GradingSettings job() throws IOException;

    /** Reads another rubric file for this lab. */
    CourseRubric rubric(Path file) throws IOException;

    /** The ids of all tests that the course could grade. */
    List<String> knownTests();

    WorkerLauncher workers() throws IOException;

    /** Saves the choices that later commands needn't repeat. */
    void save(SavedGradingInputs saved) throws IOException;
  }

  public String name() {
    return assignment.name();
  }

  public String title() {
    return (assignment.lab() == null ? "Part " : "Lab ") + name();
  }

  /** This lab's results in another folder with the same layout. */
  public ResultFolder in(ResultFolder top) {
    return key.isEmpty() ? top : top.lab(key);
  }

  SavedGradingInputs saved() {
    return new SavedGradingInputs(results, name());
  }

  /** The submissions that this command takes for this lab. */
  List<SubmissionId> select(List<InspectedSubmission> submissions) {
    return submissions.stream()
        .filter(submission -> isChosen && submission.labs().containsKey(key))
        .map(InspectedSubmission::id)
        .toList();
  }

  /** From the rubric that a folder's results were graded with to this run's. */
  Repricing repricing(ResultFolder folder, Repricing.Scope scope) throws IOException {
    Optional<Path> file = new SavedGradingInputs(folder, name()).rubric();
    CourseRubric before;
    try {
      before = file.isPresent() ? options.rubric(file.get()) : CourseRubric.SUITE;
    } catch (CourseException e) {
      // The old rubric names something that no longer exists, so more than points has changed.
      before = rubric;
    }
    return new Repricing(options.job(), before, scope);
  }
}
