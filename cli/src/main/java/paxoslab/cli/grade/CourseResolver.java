package paxoslab.cli.grade;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.GradedBase;
import paxoslab.cli.common.RootCommand;
import paxoslab.cli.common.UserError;
import paxoslab.course.grading.GradingSettings;
import paxoslab.course.grading.WorkerLauncher;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradedPart;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.pipeline.Course;
import paxoslab.pipeline.CourseLab;
import paxoslab.pipeline.PartRecord;
import paxoslab.pipeline.SavedGradingInputs;
import paxoslab.runner.LessonMethod;
import paxoslab.store.Assignment;

/**
 * Completes the command line with the choices that the results folder or the parts remember.
 *
 * @param secret the secret seed, or null to use only the visible seeds
 */
record CourseResolver(
    RootCommand program,
    CourseOptions options,
    @Nullable String secret,
    ResultFolder results,
    List<ResultFolder> parts) {
  private static final String LAST_RUBRIC =
      "using the rubric of the last run; --rubric chooses another one";

  /**
   * The course to grade.
   *
   * @param submitted the paths whose content students control
   * @param hasSubmissions false if the command only takes saved results
   * @param hasStages true if it adds up stages, which only a single lab has
   */
  Course resolve(List<Path> submitted, boolean hasSubmissions, boolean hasStages)
      throws IOException {
    if (SavedGradingInputs.namedRubric(results).filter(options::defaultRubricTo).isPresent()) {
      program.surroundings().out().println(LAST_RUBRIC);
    } else {
      options.takeCourseFile(submitted);
    }
    boolean hasTotal =
        results.hasLabs() || (hasSubmissions ? gradesAllLabs(hasStages) : mergesAllLabs());
    if (!hasTotal) {
      CourseLab lab = lab(options, "", 0, true);
      return new Course(results, lab.rubric(), options.rubricFile(), List.of(lab), true);
    } else if (hasStages) {
      throw new UserError(
          "--after is for the results of a single lab; this folder has a whole course");
    }
    takeRubric(options, folders().map(SavedGradingInputs::new).toList());
    CourseFile file = options.course();
    List<Assignment> chosen =
        options.isNamed() ? file.only(options.assignment()).labs() : file.labs();
    List<CourseLab> labs = new ArrayList<>();
    for (Assignment lab : file.labs()) {
      Integer stated = file.weights().get(lab.name());
      int weight =
          stated != null ? stated : file.taught(lab).stream().mapToInt(LessonMethod::points).sum();
      labs.add(lab(options.of(lab), lab.name(), weight, chosen.contains(lab)));
    }
    return new Course(
        results,
        file.rubric().orElse(CourseRubric.SUITE),
        options.rubricFile(),
        labs,
        options.isNamed());
  }

  private Stream<ResultFolder> folders() {
    return Stream.concat(Stream.of(results), parts.stream());
  }

  /** If not, the options get the course's only lab. */
  private boolean gradesAllLabs(boolean hasStages) throws IOException {
    if (options.isNamed() || options.selectsSomeTests() || hasStages) {
      return false;
    }
    List<Assignment> named = options.course().named();
    if (named.size() == 1) {
      options.takeLab(named.get(0).name());
    } else if (named.size() > 1 && !results.names().isEmpty()) {
      program.surroundings().tell("lab grade: " + hasOneLab());
      return false;
    }
    return named.size() > 1;
  }

  private String hasOneLab() {
    return "%s has the results of one lab; give another --out to grade the whole course"
        .formatted(program.surroundings().named(results.root()));
  }

  /** If not, the options get the lab of the saved results. */
  private boolean mergesAllLabs() throws IOException {
    for (ResultFolder part : parts) {
      if (part.hasLabs() || PartRecord.read(part).filter(its -> its.lab().isEmpty()).isPresent()) {
        if (!results.names().isEmpty()) {
          throw new UserError(hasOneLab());
        }
        return true;
      }
    }
    for (ResultFolder folder : parts.isEmpty() ? List.of(results) : parts) {
      Optional<String> lab = labOf(folder);
      lab.ifPresent(options::takeLab);
      if (lab.isPresent() && !lab.get().equals(options.assignment().name())) {
        throw new UserError(
            "%s holds results of lab %s, not of %s; check --lab and the folders"
                .formatted(folder.root(), lab.get(), options.assignment().name()));
      }
    }
    return false;
  }

  private static Optional<String> labOf(ResultFolder folder) throws IOException {
    for (String name : folder.names()) {
      Optional<String> lab = folder.read(name).map(GradeResult::graded).map(GradedPart::part);
      if (lab.isPresent()) {
        return lab;
      }
    }
    return PartRecord.read(folder).map(PartRecord::lab).filter(lab -> !lab.isEmpty());
  }

  private void takeRubric(CourseOptions its, List<SavedGradingInputs> saved) {
    if (saved.get(0).rubric().filter(its::defaultRubricTo).isPresent()) {
      program.surroundings().out().println(LAST_RUBRIC);
    }
    saved.forEach(one -> one.rubric().ifPresent(its::defaultRubricTo));
  }

  private CourseLab lab(CourseOptions its, String key, int weight, boolean isChosen)
      throws IOException {
    String name = its.assignment().name();
    List<ResultFolder> folders = folders().map(top -> key.isEmpty() ? top : top.lab(key)).toList();
    List<SavedGradingInputs> saved =
        folders.stream().map(folder -> new SavedGradingInputs(folder, name)).toList();
    takeRubric(its, saved);
    for (SavedGradingInputs one : saved) {
      one.stage().ifPresent(its::defaultStageTo);
    }
    CourseRubric rubric = its.rubric();
    if (GradedBase.isNeeded(its.assignment())) {
      for (SavedGradingInputs one : saved) {
        one.base(its.coursesBase(rubric), rubric.base() != null).ifPresent(its::defaultBaseTo);
      }
    }
    return new CourseLab(
        its.assignment(), key, folders.get(0), rubric, weight, isChosen, new LabOptions(its));
  }

  private final class LabOptions implements CourseLab.Options {
    private final CourseOptions its;
    private @Nullable GradingSettings job;

    LabOptions(CourseOptions its) {
      this.its = its;
    }

    @Override
    public GradingSettings job() throws IOException {
      if (job == null) {
        job = its.job(its.rubric(), secret);
      }
      return job;
    }

    @Override
    public CourseRubric rubric(Path file) throws IOException {
      return its.rubric(file);
    }

    @Override
    public List<String> knownTests() {
      return its.known().stream().map(LessonMethod::id).toList();
    }

    @Override
    public WorkerLauncher workers() throws IOException {
      return program.workers().make(program.surroundings(), its.memory(), its.arguments());
    }

    @Override
    public void save(SavedGradingInputs saved) throws IOException {
      saved.saveRubric(its.rubricFile());
      saved.saveStage(its.stage());
      if (GradedBase.isNeeded(its.assignment())) {
        saved.saveBase(its.base(), its.coursesBase(its.rubric()));
      }
    }
  }
}
