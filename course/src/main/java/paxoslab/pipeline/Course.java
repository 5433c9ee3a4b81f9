package paxoslab.pipeline;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.course.Submission;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.SavedWorksheets;
import paxoslab.course.people.Worksheet;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.rubric.CourseLabs;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.versions.AttemptDetector;
import paxoslab.course.versions.CourseTables;
import paxoslab.course.versions.CourseTables.Use;
import paxoslab.course.versions.InspectedSubmission;

/**
 * The labs that share a results folder. A lab that is graded alone is a course of one lab.
 *
 * @param rubricFile the text of the rubric; null for the defaults
 * @param isLabNamed true if the submissions are certainly meant for the chosen lab
 */
public record Course(
    ResultFolder results,
    CourseRubric rubric,
    byte @Nullable [] rubricFile,
    List<CourseLab> labs,
    boolean isLabNamed) {

  /** True if each lab has a subfolder, and the top folder has the total. */
  public boolean hasTotal() {
    return !labs.get(0).key().isEmpty();
  }

  public SavedGradingInputs saved() {
    return hasTotal() ? new SavedGradingInputs(results) : labs.get(0).saved();
  }

  /** Each lab's rubric by its key, in course order. */
  Map<String, CourseRubric> rubrics() {
    Map<String, CourseRubric> rubrics = new LinkedHashMap<>();
    labs.forEach(lab -> rubrics.put(lab.key(), lab.rubric()));
    return rubrics;
  }

  /** The key of the lab that the submissions are certainly for; null if their contents decide. */
  @Nullable String namedLab() {
    return labs.stream()
        .filter(lab -> isLabNamed && lab.isChosen())
        .map(CourseLab::key)
        .findFirst()
        .orElse(null);
  }

  /** Loads the list of people from this course's folder or from a part. */
  CoursePeople people(ResultFolder top) throws IOException {
    Map<String, ResultFolder> folders = new LinkedHashMap<>();
    labs.forEach(lab -> folders.put(lab.key(), lab.in(top)));
    return CoursePeople.in(top, folders, new SavedWorksheets(top).all());
  }

  public boolean hasResults(ResultFolder top) throws IOException {
    for (CourseLab lab : labs) {
      if (!lab.in(top).names().isEmpty()) {
        return true;
      }
    }
    return false;
  }

  List<InspectedSubmission> inspect(List<Submission> submissions) {
    if (!hasTotal()) {
      return submissions.stream().map(one -> InspectedSubmission.forLab("", one)).toList();
    }
    List<AttemptDetector> detectors =
        labs.stream()
            .filter(CourseLab::isChosen)
            .map(lab -> new AttemptDetector(lab.name(), lab.assignment().lab()))
            .toList();
    return InspectedSubmission.all(detectors, submissions);
  }

  /** Matches each assignment on a learning platform to the labs whose points it gets. */
  List<Use> uploads(CoursePeople people) throws IOException {
    List<Worksheet> sheets = new SavedWorksheets(results).all();
    if (!hasTotal()) {
      Map<Worksheet.Platform, Worksheet> newest = new LinkedHashMap<>();
      sheets.forEach(sheet -> newest.putIfAbsent(sheet.platform(), sheet));
      return newest.values().stream()
          .map(sheet -> new Use(sheet.of(rubric.assignment()), List.of("")))
          .toList();
    }

    BigDecimal most = BigDecimal.valueOf(labs.stream().mapToInt(CourseLab::weight).sum());
    return new CourseTables(people, rubric.assignment(), rubrics(), most).uses(sheets);
  }

  /** The last run's weight, if it stated one, of each lab that has results. */
  Map<String, Optional<Integer>> savedWeights() throws IOException {
    Map<String, Optional<Integer>> weights = new LinkedHashMap<>();
    Optional<Path> last = saved().rubric();
    if (last.isPresent()) {
      for (Map.Entry<String, Optional<Integer>> lab :
          CourseLabs.in(last.get()).weights().entrySet()) {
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
