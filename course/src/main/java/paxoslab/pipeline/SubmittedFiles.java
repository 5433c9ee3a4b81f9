package paxoslab.pipeline;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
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
import paxoslab.course.grading.Shard;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.versions.InspectedSubmission;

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

  /** Grades them, {@code jobs} at a time; returns false if that was interrupted. */
  public boolean grade(GradingPipeline pipeline, int jobs)
      throws IOException, InterruptedException {
    Course course = pipeline.course();
    for (Path path : Stream.concat(paths.stream(), downloads.stream()).toList()) {
      Submissions.requireApart(path, course.results().root());
    }
    try (Closeable lock = course.results().lock()) {
      List<Student> students = new ArrayList<>();
      List<Submission> found = find(course, students, pipeline.listener());
      Map<String, Path> files = new TreeMap<>();
      found.forEach(one -> files.put(one.name(), one.path()));
      Set<String> again = Set.copyOf(RegradeNames.resolve(regrade, List.copyOf(files.keySet())));
      WorkerResults workers = new WorkerResults(files, again, jobs, pipeline.listener());
      List<InspectedSubmission> all = course.inspect(found);
      if (shard == null) {
        PartRecord.delete(course.results());
        return pipeline
            .run(new Delivery(Delivery.Kind.DOWNLOAD, all, lab -> students, roster, again), workers)
            .isFinished();
      }
      PartRecord part = PartRecord.begin(course, shard, all, students, roster);
      List<InspectedSubmission> share =
          all.stream().filter(one -> part.share().contains(one.name())).toList();
      Delivery delivery = new Delivery(Delivery.Kind.SHARD, share, lab -> students, roster, again);
      boolean isFinished = pipeline.run(delivery, workers).isFinished();
      if (isFinished) {
        part.finish(course.results());
      }
      return isFinished;
    }
  }

  /** Finds the submissions, and adds at least one student for each. */
  private List<Submission> find(Course course, List<Student> students, PipelineListener listener)
      throws IOException {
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
          Submissions.in(download, course.results(), course.rubric().zone(), mainClasses);
      all.addAll(found.paths());
      students.addAll(found.students());
      found.notes().forEach(listener::note);
    }
    List<Submission> found = Submissions.of(all);
    Set<String> named = new HashSet<>(students.stream().map(Student::submission).toList());
    for (Submission one : found) {
      if (!named.contains(one.name())) {
        students.add(Student.of(one.name()));
      }
    }
    return found;
  }
}
