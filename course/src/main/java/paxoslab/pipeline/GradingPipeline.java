package paxoslab.pipeline;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseException;
import paxoslab.course.Digests;
import paxoslab.course.DownloadEntry;
import paxoslab.course.Hold;
import paxoslab.course.download.HandedInFolder;
import paxoslab.course.grading.CurrentTests;
import paxoslab.course.grading.GradingSettings;
import paxoslab.course.grading.Repricing;
import paxoslab.course.people.RosterFile;
import paxoslab.course.people.SavedWorksheets;
import paxoslab.course.people.Worksheet;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.rubric.LabPoints;
import paxoslab.course.scores.Grade;
import paxoslab.course.versions.CourseFacts;
import paxoslab.course.versions.Delivery;
import paxoslab.course.versions.DeliveryRecorder;
import paxoslab.course.versions.InspectedSubmission;
import paxoslab.course.versions.LabOutcome;
import paxoslab.course.versions.LabUndo;
import paxoslab.course.versions.RecordingNotice;
import paxoslab.course.versions.SubmissionId;
import paxoslab.course.versions.VersionDecision;
import paxoslab.course.versions.VersionVerdict;
import paxoslab.gradebook.CourseBook;
import paxoslab.gradebook.CourseTotal;
import paxoslab.migration.WaitingDates;

/**
 * Carries one {@code ./lab grade} command through its steps, while keeping the results folder
 * locked.
 *
 * <p>The folder stores test results and <i>facts</i>: who the students are, which versions of a lab
 * they submitted and when, and their personal deadlines. Grades are always recomputed from these.
 * The caller is {@link SubmittedFiles} for new submissions, or {@link PartMerge} for results that
 * were computed elsewhere. Both take the same steps:
 *
 * <ol>
 *   <li>{@link #add} records the command's submissions and rosters as facts, in memory.
 *   <li>{@link #commit} validates the inputs, and only then saves the facts.
 *   <li>The caller adds results, by running the tests or by copying them.
 *   <li>{@link #writeGrades} computes and exports the grades of all students.
 * </ol>
 *
 * <p>If several labs are graded ({@link Course#hasTotal}), each has a subfolder, and the top folder
 * has the totals.
 */
public final class GradingPipeline implements Closeable {
  final Course course;
  final PipelineListener listener;
  final FolderContents contents;

  /** Keeps an archive of each submission that came in a learning platform's download. */
  final HandedInFolder handedIn;

  private final GradeExport export;

  /** The locks on the top folder and, after {@link #commit}, on the labs' subfolders. */
  private final List<Closeable> locks = new ArrayList<>();

  /** The Moodle and Canvas worksheets that {@link #commit} will save, oldest first. */
  final List<Worksheet> worksheets = new ArrayList<>();

  /** The submissions that were passed to {@link #add}. */
  private final Map<SubmissionId, InspectedSubmission> delivered = new LinkedHashMap<>();

  /** What {@link #commit} will report about the recorded authors and dates. */
  private final List<RecordingNotice> notices = new ArrayList<>();

  /** By lab key, the facts before this command, or before the interrupted one that it continues. */
  private final Map<String, LabUndo.Snapshot> factsBefore = new HashMap<>();

  /** Locks and reads the course's results folder. The rosters are those on the command line. */
  public GradingPipeline(
      Course course,
      GradeExport export,
      List<Path> rosters,
      boolean isShard,
      PipelineListener listener)
      throws IOException {
    this.course = course;
    this.export = export;
    this.listener = listener;
    handedIn = new HandedInFolder(course.results(), this::isRepairOfIncoming);
    locks.add(course.results().lock());
    try {
      boolean isAutograder = export.isForAutograder(course);
      for (Path roster : rosters) {
        isAutograder =
            isAutograder && !(Files.isRegularFile(roster) && Worksheet.read(roster).isPresent());
      }
      contents = new FolderContents(course, course.results(), isShard || isAutograder);
      for (CourseLab lab : course.labs()) {
        // The staff delete this file to discard the versions that still lack a result.
        if (!Files.exists(new UngradedList(lab.results()).file())) {
          contents.facts.forgetUngraded(lab.key(), contents.store(lab).results());
        }
        factsBefore.put(
            lab.key(),
            LabUndo.read(lab.results())
                .map(LabUndo::before)
                .orElseGet(() -> new LabUndo.Snapshot(contents.facts, lab.key())));
      }
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  /**
   * A repair belongs to the upload beside it, unless it is new and has the labs of an earlier
   * upload instead.
   */
  private boolean isRepairOfIncoming(Path repair, @Nullable Path beside, Path incoming) {
    if (contents.facts.hasFiles(Digests.ofSubmission(repair))) {
      return beside == null && contents.facts.hasFiles(Digests.ofSubmission(incoming));
    }
    Optional<String> lab = course.lastLabIn(repair);
    return beside == null
        || (contents.facts.hasFiles(Digests.ofSubmission(incoming))
            && lab.equals(course.lastLabIn(incoming))
            && !lab.equals(course.lastLabIn(beside)));
  }

  /** Throws if files come without their lab, and could replace a submission that is here. */
  void requireLab(Delivery delivery) {
    if (course.namedLab() == null
        && !contents.facts.holdsOnlyForResults
        && contents.facts.hasOtherSubmissionsThan(delivery)) {
      throw new CourseException(
          "%s has other submissions; name the lab of these files with --lab (%s)"
              .formatted(course.results().root(), String.join(", ", course.rubrics().keySet())));
    }
  }

  /** Records a batch of submissions and the rosters that came with it. Either may be absent. */
  void add(Delivery delivery) throws IOException {

    List<RosterFile> rosters = new ArrayList<>();

    for (Path file : delivery.rosters()) {
      RosterFile roster = RosterFile.read(file, submissionNames(delivery), course.rubric().zone());
      rosters.add(roster);
      new RosterDatesCheck(course.rubric().zone()).check(roster);
      if (!roster.unusedColumns().isEmpty()) {
        listener.note(
            listener.named(file) + ": not used: " + String.join(", ", roster.unusedColumns()));
      }
    }
    DeliveryRecorder recorder = new DeliveryRecorder(contents.facts, delivery, course.namedLab());
    notices.addAll(recorder.record(rosters));
    for (Path file : delivery.rosters()) {
      // An older gradebook that is given again must not replace a newer one.
      Worksheet.read(file)
          .filter(sheet -> sheet.isFromMoodle() || !recorder.isRepeated(file))
          .ifPresent(this::addWorksheet);
    }
    if (!contents.facts.holdsOnlyForResults && delivery.hasFiles()) {
      WaitingDates.requireNone(course.results());
    }
    delivery.submissions().forEach(submission -> delivered.put(submission.id(), submission));
  }

  private void addWorksheet(Worksheet sheet) {
    course.requireFillable(sheet);
    worksheets.add(sheet);
    if (!sheet.isFromMoodle()) {
      contents.facts.people.assignments().columns().clear();
    }
  }

  /**
   * The names of the submissions that a delivery's roster refers to: the delivery's own or, if the
   * roster came alone, those already graded.
   */
  private List<String> submissionNames(Delivery delivery) {
    return delivery.students().isEmpty()
        ? contents.facts.countingSubmissions().stream().map(InspectedSubmission::name).toList()
        : delivery.students().stream().map(DownloadEntry::submission).toList();
  }

  /** The labs that have a submission, a manual change or a folder. */
  List<CourseLab> activeLabs() {
    return course.labs().stream()
        .filter(lab ->
            lab.results().exists()
                || !contents.changes(lab).rows().isEmpty()
                || !contents.facts.submissions(lab.key()).isEmpty())
        .toList();
  }

  /**
   * Validates the inputs, and saves the facts and options. This happens before any test runs, so
   * that an interruption doesn't lose them.
   *
   * @param runsTests true if the command goes on to grade the submissions that it has added
   */
  void commit(boolean runsTests) throws IOException {
    // Read the old rubrics before the new ones overwrite them.
    Map<CourseLab, Repricing> repricings = new LinkedHashMap<>();
    for (CourseLab lab : activeLabs()) {
      Repricing repricing = lab.repricing(lab.results());
      repricings.put(lab, repricing);
      course
          .migration()
          .recordPoints(
              lab.name(),
              lab.savedInputs().rubric().isPresent() ? repricing.oldPoints() : lab.points());
    }
    checkManualChanges();
    new StageSums(course, export.stages()).check();

    for (CourseLab lab : activeLabs()) {
      if (course.hasTotal()) {
        locks.add(lab.results().lock());
        course.migration().saveVersion(lab.results());
      }
      contents.facts.reserveResultNames(lab.key(), lab.results().names());
    }
    course.migration().saveVersion(course.results());
    handedIn.commit(listener::note);
    for (CourseLab lab : activeLabs()) {
      if (!lab.selectSubmissions(delivered.values()).isEmpty()) {
        saveUndo(lab);
      }
    }
    // The facts come last, because they record that the worksheets have been given.
    for (Worksheet sheet : worksheets) {
      new SavedWorksheets(course.results()).save(sheet);
    }
    contents.facts.save(course.results());
    course.savedInputs().saveFormats(export.formats());
    listener.recorded(notices);
    if (course.hasTotal()) {
      listener.weightsReplaced(course.savedWeights());
      course.savedInputs().saveRubric(course.rubricFile());
    }
    for (Map.Entry<CourseLab, Repricing> entry : repricings.entrySet()) {
      CourseLab lab = entry.getKey();
      Repricing repricing = entry.getValue();
      List<SubmissionId> toGrade =
          runsTests ? lab.selectSubmissions(delivered.values()) : List.of();
      if (repricing.isNeeded() && contents.store(lab).reprice(repricing, toGrade)) {
        listener.note(
            lab.title()
                + ": the new rubric is applied to saved results; for that, no test is run again");
      }
      lab.options().save(lab.savedInputs());
      contents.changes(lab).save();
    }
  }

  /** Saves what this command has changed in a lab's facts, for the folder of replaced results. */
  void saveUndo(CourseLab lab) throws IOException {
    new LabUndo(
            Objects.requireNonNull(factsBefore.get(lab.key())),
            new LabUndo.Snapshot(contents.facts, lab.key()))
        .save(lab.results());
  }

  /**
   * Rejects a faulty {@code changes.csv} (the staff's manual changes to points) now, and not after
   * hours of grading.
   */
  private void checkManualChanges() throws IOException {
    Path misplaced = course.results().root().resolve(ResultFolder.CHANGES);
    if (course.hasTotal() && Files.exists(misplaced)) {
      throw new CourseException(
          "%s can't be applied, because each lab has its own file; move its rows into %s/LAB/%s"
              .formatted(misplaced, ResultFolder.LABS, ResultFolder.CHANGES));
    }
    // Computing the grades throws if a row can't be applied.
    var unused = contents.computeOutcomes();
  }

  /**
   * Decides which of each student's versions counts, puts its result into the folder {@code
   * submissions}, and writes all tables and pages.
   */
  void writeGrades() throws IOException {
    CourseFacts facts = contents.facts;
    Map<String, LabOutcome> outcomes = contents.computeOutcomes();
    // Save where the results will go before moving them, in case the command is interrupted.
    outcomes.forEach(facts::recordResultNames);
    facts.save(course.results());

    List<Worksheet> saved = new SavedWorksheets(course.results()).all();
    Map<String, LabWorksheets> sheets = new HashMap<>();
    for (CourseLab lab : course.labs()) {
      sheets.put(lab.key(), LabWorksheets.select(lab, saved, facts.people.assignments()));
    }
    List<LabGrades> labs = new ArrayList<>();
    Map<SubmissionId, InspectedSubmission> notGraded = new LinkedHashMap<>(delivered);
    for (CourseLab lab : activeLabs()) {
      LabOutcome outcome =
          GradesWithoutFiles.addTo(
              holdOutdatedResults(lab, Objects.requireNonNull(outcomes.get(lab.key()))), lab);
      contents.store(lab).makeCurrent(outcome.counting());
      contents.store(lab).writeEarned(lab.rubric());
      allowUndo(lab, outcome);
      LabGrades grades =
          export.writeLab(
              course, lab, outcome, contents, Objects.requireNonNull(sheets.get(lab.key())));
      facts.recordVerdicts(outcome);
      listener.labWritten(grades, lab.isChosen() ? delivered.keySet() : Set.of());
      labs.add(grades);
      notGraded.keySet().removeAll(outcome.relevantFiles());
    }
    listener.notGraded(List.copyOf(notGraded.values()));
    if (course.hasTotal()) {
      CourseBook book = export.buildCourseBook(course, labs, contents, sheets);
      Set<CourseTotal.Row> changed = book.changedRows();
      listener.totalWritten(book, changed, book.write(), labs);
    } else {
      new StageSums(course, export.stages()).write(facts.people, labs, listener);
    }
    facts.save(course.results());

    listener.finished(facts.people, labs);
  }

  /** A download with the wrong {@code --lab} may replace no result, and must still be undone. */
  private void allowUndo(CourseLab lab, LabOutcome outcome) throws IOException {
    List<VersionDecision> decisions = outcome.decisions();
    boolean hasNewVersions =
        decisions.stream()
            .anyMatch(version ->
                version.previousVerdict() != version.verdict()
                    && delivered.containsKey(version.files()));
    if (hasNewVersions && course.hasTotal() && course.isLabNamed()) {
      boolean isFirst =
          decisions.stream()
              .noneMatch(version -> version.previousVerdict() == VersionVerdict.COUNTS);
      lab.results().earlier().openIfNone(isFirst);
    }
  }

  /** Holds the grades whose results are for other tests or points than the course has now. */
  private LabOutcome holdOutdatedResults(CourseLab lab, LabOutcome outcome) throws IOException {
    GradingSettings settings = lab.options().settings();
    LabPoints points = lab.points().countedIn(lab.savedInputs().stage().orElse(null));
    CurrentTests tests =
        new CurrentTests(settings, points, outcome.grades().stream().map(Grade::result).toList());
    boolean acceptsEarlier = course.migration().acceptsAnyTests(lab.name(), lab.points());
    List<Grade> grades = new ArrayList<>();
    for (Grade grade : outcome.grades()) {
      boolean isAccepted =
          acceptsEarlier && !grade.result().inputs().lab().equals(settings.graderVersion());
      List<Hold> holds = isAccepted ? List.of() : tests.hold(grade.result()).stream().toList();
      grades.add(grade.withHolds(holds));
    }
    return outcome.withGrades(grades);
  }

  @Override
  public void close() throws IOException {
    try {
      handedIn.close();
    } finally {
      for (Closeable lock : locks) {
        lock.close();
      }
    }
  }
}
