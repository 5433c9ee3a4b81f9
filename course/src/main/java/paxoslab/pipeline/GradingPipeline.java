package paxoslab.pipeline;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import paxoslab.course.CourseException;
import paxoslab.course.Student;
import paxoslab.course.download.HandedInFolder;
import paxoslab.course.grading.Repricing;
import paxoslab.course.people.RosterFile;
import paxoslab.course.people.SavedWorksheets;
import paxoslab.course.people.Worksheet;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.versions.CourseFacts;
import paxoslab.course.versions.CourseTables.Use;
import paxoslab.course.versions.Delivery;
import paxoslab.course.versions.DeliveryRecorder;
import paxoslab.course.versions.InspectedSubmission;
import paxoslab.course.versions.LabOutcome;
import paxoslab.course.versions.SubmissionId;
import paxoslab.gradebook.CourseBook;

/**
 * One command's work on a results folder, which stays locked meanwhile. Every command takes the
 * same steps:
 *
 * <ol>
 *   <li>{@link #add} its submissions and rosters to the folder's facts, in memory.
 *   <li>{@link #commit} checks the facts, and only then writes to the folder.
 *   <li>Add results: {@link SubmittedFiles} runs the tests, and {@link PartMerge} copies them from
 *       parts.
 *   <li>{@link #writeGrades} computes all grades from all facts.
 * </ol>
 */
public final class GradingPipeline implements Closeable {
  final Course course;
  final PipelineListener listener;
  final FolderContents contents;
  final HandedInFolder handedIn;
  private final GradeExport export;
  private final List<Closeable> locks = new ArrayList<>();

  /** The platforms' worksheets that this command brings, oldest first. */
  final List<Worksheet> worksheets = new ArrayList<>();

  /** The submissions that this command brings. */
  private final Map<SubmissionId, InspectedSubmission> delivered = new LinkedHashMap<>();

  /** Locks and reads the course's results folder. */
  public GradingPipeline(Course course, GradeExport export, PipelineListener listener)
      throws IOException {
    this.course = course;
    this.export = export;
    this.listener = listener;
    handedIn = new HandedInFolder(course.results());
    locks.add(course.results().lock());
    try {
      contents = new FolderContents(course, course.results());
      for (CourseLab lab : course.labs()) {
        if (!Files.exists(new UngradedList(lab.results()).file())) {
          contents.facts.forgetUngraded(lab.key(), contents.store(lab).results());
        }
      }
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  void add(Delivery delivery) throws IOException {
    Path file = delivery.roster();
    RosterFile roster = null;
    if (file != null) {
      roster = RosterFile.read(file, submissionNames(delivery), course.rubric().zone());
      listener.rosterRead(file, roster, delivery.students());
      // Choosing the assignment rejects a worksheet that a single lab can't fill in.
      Worksheet.read(file)
          .map(sheet -> course.hasTotal() ? sheet : sheet.of(course.rubric().assignment()))
          .ifPresent(worksheets::add);
    }
    new DeliveryRecorder(contents.facts, delivery, roster, course.namedLab()).record();
    delivery.submissions().forEach(submission -> delivered.put(submission.id(), submission));
  }

  /** The submissions that a delivery's roster describes. */
  private List<String> submissionNames(Delivery delivery) {
    return delivery.students().isEmpty()
        ? contents.facts.countingSubmissions().stream().map(InspectedSubmission::name).toList()
        : delivery.students().stream().map(Student::submission).toList();
  }

  /** The labs that have versions or a folder. */
  List<CourseLab> begunLabs() {
    return course.labs().stream()
        .filter(lab -> lab.results().exists() || !contents.facts.submissions(lab.key()).isEmpty())
        .toList();
  }

  /** Saves the facts and options before any test runs, so that an interruption loses none. */
  void commit(Repricing.Scope repricingScope) throws IOException {
    Map<CourseLab, Repricing> repricings = new LinkedHashMap<>();
    for (CourseLab lab : begunLabs()) {
      repricings.put(lab, lab.repricing(lab.results(), repricingScope));
    }
    checkChanges();
    export.checkStages(course);

    for (CourseLab lab : begunLabs()) {
      if (course.hasTotal()) {
        locks.add(lab.results().lock());
      }
      contents.facts.reserveResultNames(lab.key(), lab.results().names());
    }
    handedIn.commit(listener::note);
    contents.facts.save(course.results());
    for (Worksheet sheet : worksheets) {
      new SavedWorksheets(course.results()).keep(sheet);
    }
    if (course.hasTotal()) {
      listener.weightsReplaced(course.savedWeights());
      course.saved().saveRubric(course.rubricFile());
    }
    for (Map.Entry<CourseLab, Repricing> entry : repricings.entrySet()) {
      CourseLab lab = entry.getKey();
      if (entry.getValue().changesOnlyPoints() && contents.store(lab).reprice(entry.getValue())) {
        listener.note(lab.title() + ": the rubric changes only points, so no test is run again");
      }
      lab.options().save(lab.saved());
      contents.changes(lab).save();
    }
  }

  /** Rejects a faulty {@code changes.csv} now, and not after hours of grading. */
  private void checkChanges() throws IOException {
    Path misplaced = course.results().root().resolve(ResultFolder.CHANGES);
    if (course.hasTotal() && Files.exists(misplaced)) {
      throw new CourseException(
          "%s can't be applied, because each lab has its own file; move its rows into %s/LAB/%s"
              .formatted(misplaced, ResultFolder.LABS, ResultFolder.CHANGES));
    }
    var unused = contents.outcomes();
  }

  /**
   * Computes the grades, moves the results that count into place, and writes all tables and pages.
   */
  List<LabGrades> writeGrades() throws IOException {
    CourseFacts facts = contents.facts;
    Map<String, LabOutcome> outcomes = contents.outcomes();
    outcomes.forEach(facts::recordResultNames);
    facts.save(course.results());

    List<Use> uploads = course.uploads(facts.people);
    List<LabGrades> labs = new ArrayList<>();
    Map<SubmissionId, InspectedSubmission> unused = new LinkedHashMap<>(delivered);
    for (CourseLab lab : begunLabs()) {
      LabOutcome outcome = Objects.requireNonNull(outcomes.get(lab.key()));
      contents.store(lab).makeCurrent(outcome.counting());
      LabGrades grades = export.writeLab(course, lab, outcome, contents, uploads);
      facts.recordVerdicts(outcome);
      listener.labWritten(grades, lab.isChosen() ? delivered.keySet() : Set.of());
      labs.add(grades);
      unused.keySet().removeAll(outcome.relevantFiles());
    }
    listener.notGraded(List.copyOf(unused.values()));
    if (course.hasTotal()) {
      CourseBook book = export.total(course, labs, facts.people, uploads);
      CourseBook.removeStale(course.results(), course.results(), uploads);
      listener.totalWritten(book, book.write());
    } else {
      export.writeStageSum(course, facts.people).ifPresent(listener::stageSumWritten);
    }
    facts.save(course.results());
    listener.finished(facts.people, labs);
    return labs;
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
