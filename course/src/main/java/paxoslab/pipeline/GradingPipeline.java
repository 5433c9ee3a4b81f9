package paxoslab.pipeline;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseException;
import paxoslab.course.Student;
import paxoslab.course.grading.Repricing;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.LabStudents;
import paxoslab.course.people.Roster;
import paxoslab.course.people.RosterFile;
import paxoslab.course.people.SavedWorksheets;
import paxoslab.course.people.Worksheet;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.scores.PointChange;
import paxoslab.course.versions.CourseTables.Use;
import paxoslab.course.versions.InspectedSubmission;
import paxoslab.course.versions.IntendedLabs;
import paxoslab.course.versions.LabPlan;
import paxoslab.gradebook.CourseBook;
import paxoslab.gradebook.StageSum;

/**
 * Turns submissions into grades: finds their authors, gets their results, decides which versions
 * count, applies lateness and manual changes, and writes the files. {@link SubmittedFiles} and
 * {@link PartMerge} lock the results folder and feed it.
 */
public record GradingPipeline(Course course, GradeExport export, PipelineListener listener) {
  /**
   * How a pass ended.
   *
   * @param isFinished false if it was interrupted
   * @param missing the names of the submissions that were left out for lack of a result
   */
  record Outcome(boolean isFinished, Set<String> missing) {}

  private record Planned(CourseLab lab, LabPlan plan) {}

  Outcome run(Delivery delivery, ResultSource source) throws IOException, InterruptedException {
    Path changes = course.results().root().resolve(ResultFolder.CHANGES);
    if (course.hasTotal() && Files.exists(changes)) {
      throw new CourseException(
          "%s can't be applied, because each lab has its own file; move its rows into %s/LAB/%s"
              .formatted(changes, ResultFolder.LABS, ResultFolder.CHANGES));
    }
    RosterFile roster = readRoster(delivery);
    Optional<Worksheet> worksheet = worksheet(delivery.roster());
    CoursePeople people = course.people(course.results());
    List<Planned> plans = plan(delivery, people, roster);
    Set<String> missing = postponeMissing(plans, source);
    List<Closeable> locks = new ArrayList<>();
    try {
      for (Planned each : plans) {
        if (course.hasTotal()) {
          locks.add(each.lab.results().lock());
        }
        source.check(each.lab);
      }
      if (!settle(plans, delivery, source, people)) {
        return new Outcome(false, missing);
      }
      if (worksheet.isPresent()) {
        new SavedWorksheets(course.results()).keep(worksheet.get());
      }
      saveDecisions(plans, source, people);
      return new Outcome(write(plans, delivery, source, people, missing), missing);
    } finally {
      for (Closeable lock : locks) {
        lock.close();
      }
    }
  }

  private @Nullable RosterFile readRoster(Delivery delivery) throws IOException {
    Path file = delivery.roster();
    if (file == null) {
      return null;
    }
    List<Student> handedIn =
        course.labs().stream().flatMap(lab -> delivery.students().apply(lab).stream()).toList();
    RosterFile roster =
        RosterFile.read(
            file, handedIn.stream().map(Student::submission).toList(), course.rubric().zone());
    listener.rosterRead(file, roster, handedIn);
    return roster;
  }

  /** The roster as a platform's worksheet. One that a single lab can't fill in is rejected here. */
  private Optional<Worksheet> worksheet(@Nullable Path roster) throws IOException {
    Optional<Worksheet> sheet = roster == null ? Optional.empty() : Worksheet.read(roster);
    return course.hasTotal() ? sheet : sheet.map(one -> one.of(course.rubric().assignment()));
  }

  /** Finds the authors, and plans each lab that has a new submission or an existing result. */
  private List<Planned> plan(Delivery delivery, CoursePeople people, @Nullable RosterFile roster)
      throws IOException {
    if (roster != null) {
      people.list(roster);
    }
    if (delivery.kind() == Delivery.Kind.KNOWN) {
      people.works().keepOrder();
    }
    List<IntendedLabs.Lab> held = new ArrayList<>();
    List<List<Student>> authors = new ArrayList<>();
    for (CourseLab lab : course.labs()) {
      List<InspectedSubmission> its = lab.held(delivery.submissions());
      Set<String> names = its.stream().map(InspectedSubmission::name).collect(Collectors.toSet());
      people.hold(lab.key(), names);
      held.add(new IntendedLabs.Lab(lab.key(), lab.rubric(), lab.results(), its));
      authors.add(
          delivery.students().apply(lab).stream()
              .filter(one -> names.contains(one.submission()))
              .toList());
    }
    List<Integer> active = new ArrayList<>();
    for (int i = 0; i < held.size(); i++) {
      IntendedLabs.Lab lab = held.get(i);
      if (!lab.held().isEmpty() || lab.results().exists()) {
        people.handedIn(lab.name(), lab.results(), authors.get(i), roster, delivery.again());
        active.add(i);
      }
    }
    IntendedLabs intended = new IntendedLabs(held, people);
    Set<String> forced = course.isLabNamed() ? null : delivery.again();
    List<Planned> plans = new ArrayList<>();
    for (int i : active) {
      CourseLab lab = course.labs().get(i);
      LabStudents students =
          new LabStudents(people, lab.key(), roster, authors.get(i), lab.saved().roster());
      plans.add(new Planned(lab, new LabPlan(held.get(i), intended, students, forced)));
    }
    return plans;
  }

  /** A submission that lacks one result waits in all labs, because they are decided together. */
  private static Set<String> postponeMissing(List<Planned> plans, ResultSource source) {
    Set<String> missing = new HashSet<>();
    for (Planned each : plans) {
      for (InspectedSubmission submission : each.plan.candidates()) {
        if (!source.has(each.lab, submission)) {
          missing.add(submission.name());
        }
      }
    }
    plans.forEach(each -> each.plan.postpone(missing));
    return missing;
  }

  /** Decides which versions count, without changing a grade; returns false if interrupted. */
  private boolean settle(
      List<Planned> plans, Delivery delivery, ResultSource source, CoursePeople people)
      throws IOException, InterruptedException {
    for (Planned each : plans) {
      Map<String, InspectedSubmission> trials =
          each.plan.trials(delivery.kind() == Delivery.Kind.SHARD);
      if (!trials.isEmpty()) {
        if (source.runsTests()) {
          listener.trialsBegin(each.lab);
        }
        if (!source.supply(each.lab, each.lab.results().trials(), trials)) {
          return false;
        }
      }
      each.plan.settle();
      // Reject a faulty changes.csv now, and not after hours of grading.
      var unused = PointChange.in(each.lab.results(), students(each.plan), people, each.lab.key());
    }
    return true;
  }

  /** In a folder of one lab, a roster's dates also apply to the students who submitted earlier. */
  private Roster students(LabPlan plan) {
    return course.hasTotal() ? plan.students() : plan.students.now();
  }

  /** Saves all labs' decisions before any further test runs, so that an interruption loses none. */
  private void saveDecisions(List<Planned> plans, ResultSource source, CoursePeople people)
      throws IOException {
    people.keep(course.results());
    if (course.hasTotal()) {
      listener.weightsReplaced(course.savedWeights());
      course.saved().saveRubric(course.rubricFile());
    }
    for (Planned each : plans) {
      CourseLab lab = each.lab;
      Map<String, StoredResult> changed = new TreeMap<>();
      Repricing points = lab.repricing(lab.results(), !source.runsTests());
      if (points.changesOnlyPoints()) {
        changed.putAll(StoredResult.in(lab.results(), points));
        changed.values().removeIf(one -> !one.isRepriced());
      }
      if (!changed.isEmpty()) {
        listener.note(lab.title() + ": the rubric changes only points, so no test is run again");
      }
      Map<String, StoredResult> trials = StoredResult.in(lab.results().trials());
      each.plan.adopted.forEach((place, name) -> changed.put(place, trials.get(name)));
      StoredResult.copy(changed, lab.results());
      lab.options().save(lab.saved());
      if (!each.plan.adopted.isEmpty()) {
        lab.saved().keep(students(each.plan));
      }
    }
  }

  /** Gets the remaining results and writes the grades, lab by lab; returns false if interrupted. */
  private boolean write(
      List<Planned> plans,
      Delivery delivery,
      ResultSource source,
      CoursePeople people,
      Set<String> missing)
      throws IOException, InterruptedException {
    List<Use> uses = course.uses(people);
    List<LabGrades> labs = new ArrayList<>();
    Map<LabStudents, Roster> dated = new LinkedHashMap<>();
    Set<String> handled = new HashSet<>(missing);
    for (Planned each : plans) {
      listener.labBegins(each.lab);
      if (!source.supply(each.lab, each.lab.results(), each.plan.submissions)) {
        return false;
      }
      Roster students = students(each.plan);
      LabGrades grades = export.lab(course, each.lab, students, people, uses);
      if (!source.runsTests()) {
        warnAboutOldPoints(grades);
      }
      listener.labWritten(grades, each.plan);
      labs.add(grades);
      dated.put(each.plan.students, students);
      each.plan.candidates().forEach(one -> handled.add(one.name()));
    }
    people.savePendingDates(course.results(), dated);
    listener.notGraded(
        delivery.submissions().stream().filter(one -> !handled.contains(one.name())).toList());
    if (course.hasTotal()) {
      CourseBook book = export.total(course, labs, people, uses);
      CourseBook.removeStale(course.results(), course.results(), uses);
      listener.totalWritten(book, book.write());
    } else if (!export.stages().isEmpty()) {
      List<Path> stages = new ArrayList<>(export.stages());
      stages.add(course.results().root());
      listener.stageSumWritten(StageSum.write(course.results(), stages, people));
      people.keep(course.results());
    }
    listener.finished(people);
    return true;
  }

  private void warnAboutOldPoints(LabGrades grades) throws IOException {
    CourseLab lab = grades.lab();
    long count =
        new Repricing(lab.options().job(), lab.rubric(), true).countOutdated(grades.results());
    if (count > 0) {
      listener.warn(
          "%s: %s the points of another rubric; to change them, grade again with this one"
              .formatted(lab.title(), count == 1 ? "1 result has" : count + " results have"));
    }
  }
}
