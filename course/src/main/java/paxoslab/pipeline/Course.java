package paxoslab.pipeline;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseException;
import paxoslab.course.Submission;
import paxoslab.course.people.Worksheet;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.rubric.CourseLabs;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.versions.AttemptDetector;
import paxoslab.course.versions.InspectedSubmission;
import paxoslab.migration.FolderMigration;
import paxoslab.store.Assignment;

/**
 * The labs that {@code ./lab grade} grades into one results folder.
 *
 * <p>The folder has one of two layouts. For a whole course, each lab has a subfolder {@code
 * labs/NAME}, and the top folder has the students' totals. A lab that is graded alone is treated as
 * a course of one lab, whose results are directly in the top folder.
 *
 * @param results the top folder
 * @param rubricFile the contents of the rubric's file; null if the defaults apply
 * @param isLabNamed true if the submissions are known to be for one lab, because the user named it
 *     with {@code --lab} or because it is graded alone
 * @param skippedParts the parts that are not graded only because nobody listed the labs
 * @param migration has brought the folder up to date, and records its version
 */
public record Course(
    ResultFolder results,
    CourseRubric rubric,
    byte @Nullable [] rubricFile,
    List<CourseLab> labs,
    boolean isLabNamed,
    List<Assignment> skippedParts,
    FolderMigration migration) {

  /** True if each lab has a subfolder, and the top folder has the total. */
  public boolean hasTotal() {
    return !labs.getFirst().isGradedAlone();
  }

  /** The rubric and options that earlier commands saved in the top folder. */
  public SavedGradingInputs savedInputs() {
    return hasTotal() ? new SavedGradingInputs(results) : labs.getFirst().savedInputs();
  }

  /** Each lab's rubric by its key, in course order. */
  Map<String, CourseRubric> rubrics() {
    Map<String, CourseRubric> rubrics = new LinkedHashMap<>();
    labs.forEach(lab -> rubrics.put(lab.key(), lab.rubric()));
    return rubrics;
  }

  /** The key of the lab that the submissions are known to be for; null if their contents decide. */
  @Nullable String namedLab() {
    return labs.stream()
        .filter(lab -> isLabNamed && lab.isChosen())
        .map(CourseLab::key)
        .findFirst()
        .orElse(null);
  }

  public boolean hasResults(ResultFolder folder) throws IOException {
    for (CourseLab lab : labs) {
      if (!lab.folderIn(folder).names().isEmpty()) {
        return true;
      }
    }
    return false;
  }

  Optional<String> lastLabIn(Path submission) {
    return labs.stream()
        .filter(lab -> lab.detector().isBegunIn(submission))
        .map(CourseLab::name)
        .reduce((_, later) -> later);
  }

  /** Determines which labs each submission must be graded for. */
  List<InspectedSubmission> inspect(List<Submission> submissions) {
    String named = namedLab();
    if (named != null) {
      return submissions.stream()
          .map(submission -> InspectedSubmission.forLab(named, submission))
          .toList();
    }
    List<AttemptDetector> detectors = labs.stream().map(CourseLab::detector).toList();
    return InspectedSubmission.inspectAll(detectors, submissions);
  }

  /**
   * Throws now, before any grading, if a table has no column for a single lab, or no maximum for a
   * column that would be filled in.
   */
  void requireFillable(Worksheet sheet) {
    if (sheet.isFromMoodle()) {
      sheet.requireMaximum();
      return;
    }
    for (CourseLab lab : labs) {
      Optional<Worksheet> column = sheet.withColumnNamed(lab.columnNames());
      if (column.isEmpty() && !hasTotal()) {
        throw new CourseException(
            sheet.table().file() + ": " + LabWorksheets.describeMissingColumn(lab, sheet));
      }
      column.ifPresent(Worksheet::requireMaximum);
    }
  }

  /**
   * Maps each lab that has results to its weight in the previous command's rubric. A value is empty
   * if that rubric stated no weight.
   */
  Map<String, Optional<Integer>> savedWeights() throws IOException {
    Map<String, Optional<Integer>> weights = new LinkedHashMap<>();
    Optional<Path> previousRubric = savedInputs().rubric();
    if (previousRubric.isPresent()) {
      for (Map.Entry<String, Optional<Integer>> lab :
          CourseLabs.read(previousRubric.get()).weights().entrySet()) {
        // A rubric may write the one-letter names of the Paxos parts in lower case.
        String name =
            lab.getKey().length() == 1 ? lab.getKey().toUpperCase(Locale.ROOT) : lab.getKey();
        if (!results.lab(name).names().isEmpty()) {
          weights.put(name, lab.getValue());
        }
      }
    }
    return weights;
  }
}
