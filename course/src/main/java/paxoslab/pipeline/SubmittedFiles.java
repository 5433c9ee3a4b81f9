package paxoslab.pipeline;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.Student;
import paxoslab.course.Submission;
import paxoslab.course.download.Submissions;
import paxoslab.course.grading.Repricing;
import paxoslab.course.grading.Shard;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.versions.Delivery;

/**
 * Feeds the pipeline with the submissions that a user named, and has workers run them.
 *
 * @param paths single submissions
 * @param downloads directories of submissions, and platforms' downloads
 * @param regrade the names of those to grade again, split at commas
 * @param shard the share to grade; null for all
 */
public record SubmittedFiles(
    List<Path> paths,
    List<Path> downloads,
    @Nullable Path roster,
    List<String> regrade,
    @Nullable Shard shard) {

  /**
   * Checks that no submission lies in the results folder, or the other way round. Call it before
   * creating that folder.
   */
  public void requireApartFrom(ResultFolder results) throws IOException {
    for (Path path : Stream.concat(paths.stream(), downloads.stream()).toList()) {
      Submissions.requireApart(path, results.root());
    }
  }

  /** Grades them, {@code jobs} at a time; returns false if that was interrupted. */
  public boolean grade(GradingPipeline pipeline, int jobs)
      throws IOException, InterruptedException {
    Course course = pipeline.course;
    List<Student> students = new ArrayList<>();
    List<Submission> found = find(pipeline, students);
    Map<String, Path> files = new TreeMap<>();
    found.forEach(
        submission ->
            files.put(submission.name(), pipeline.handedIn.committedPath(submission.path())));
    Set<String> regraded = Set.copyOf(RegradeNames.resolve(regrade, List.copyOf(files.keySet())));
    Delivery whole = new Delivery(course.inspect(found), students, roster, regraded, Instant.now());
    PartRecord part =
        shard == null
            ? null
            : PartRecord.plan(course, shard, whole.submissions(), students, roster);
    Delivery delivery =
        part == null
            ? whole
            : whole.part(submission -> part.share().contains(submission.name()), roster);
    pipeline.add(delivery);
    WorkerResults workers = new WorkerResults(pipeline, delivery, files, jobs);
    workers.check();

    pipeline.commit(Repricing.Scope.UP_TO_DATE);
    if (part == null) {
      PartRecord.delete(course.results());
    } else {
      part.begin(course.results(), roster);
    }
    // Only the merge knows which versions count, so a shard grades them all.
    boolean isFinished = part == null ? workers.gradeNeeded() : workers.gradeAll();
    if (isFinished) {
      pipeline.writeGrades();
      if (part != null) {
        part.finish(course.results());
      }
    }
    return isFinished;
  }

  /** Finds the submissions, and adds at least one student for each. */
  private List<Submission> find(GradingPipeline pipeline, List<Student> students)
      throws IOException {
    Course course = pipeline.course;
    PipelineListener listener = pipeline.listener;
    List<String> mainClasses =
        course.labs().stream()
            .flatMap(lab -> Stream.ofNullable(lab.assignment().lab()))
            .map(lab -> lab.kit().roles().get(0).simpleName())
            .toList();
    List<Path> all = new ArrayList<>(paths);
    for (Path path : paths) {
      if (new ResultFolder(path).hasOwnFiles()) {
        listener.warn(path + " is graded as a submission; --merge combines results");
      }
    }
    for (Path download : downloads) {
      Submissions.Found found =
          Submissions.in(download, pipeline.handedIn, course.rubric().zone(), mainClasses);
      all.addAll(found.paths());
      students.addAll(found.students());
      found.notes().forEach(listener::note);
    }
    List<Submission> found = Submissions.of(all);
    Set<String> named = new HashSet<>(students.stream().map(Student::submission).toList());
    for (Submission submission : found) {
      if (!named.contains(submission.name())) {
        students.add(Student.of(submission.name()));
      }
    }
    return found;
  }
}
