package paxoslab.pipeline;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.DownloadEntry;
import paxoslab.course.Submission;
import paxoslab.course.download.Submissions;
import paxoslab.course.grading.Shard;
import paxoslab.course.people.CanvasUploaders;
import paxoslab.course.people.RosterFile;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.versions.AttemptDetector;
import paxoslab.course.versions.Delivery;
import paxoslab.course.versions.SubmissionOrigin;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;

/**
 * The submissions that the user named on the command line. {@link #grade} takes them through the
 * steps of the {@link GradingPipeline}.
 *
 * @param paths single submissions
 * @param downloads directories of submissions, and downloads from learning platforms
 * @param regrade the values of {@code --regrade}: the names of submissions to grade even if they
 *     have a result
 * @param shard the share of the submissions that this machine grades; null for all
 */
public record SubmittedFiles(
    List<Path> paths,
    List<Path> downloads,
    List<Path> rosters,
    List<String> regrade,
    @Nullable Shard shard) {

  /**
   * Checks that no submission lies in the results folder, or the other way round. Call it before
   * creating that folder.
   */
  public void requireApartFrom(ResultFolder results) throws IOException {
    for (Path path : Stream.concat(paths.stream(), downloads.stream()).toList()) {
      Submissions.requireSeparateFolders(path, results.root());
    }
  }

  /**
   * Grades the submissions, {@code jobs} at a time, and exports the grades. Returns false if it was
   * interrupted.
   */
  public boolean grade(GradingPipeline pipeline, int jobs)
      throws IOException, InterruptedException {
    Course course = pipeline.course;
    List<DownloadEntry> students = new ArrayList<>();
    Map<String, SubmissionOrigin> origins = new TreeMap<>();
    List<Submission> found = findSubmissions(pipeline, students, origins);
    Map<String, Path> pathsByName = new TreeMap<>();
    found.forEach(submission ->
        pathsByName.put(submission.name(), pipeline.handedIn.committedPath(submission)));
    Set<String> regraded =
        Set.copyOf(RegradeNames.resolve(regrade, List.copyOf(pathsByName.keySet())));
    Delivery whole =
        new Delivery(course.inspect(found), students, rosters, regraded, Instant.now(), origins);
    pipeline.requireLab(whole);
    PartRecord shardRecord = shard == null ? null : PartRecord.plan(course, shard, whole);
    Delivery delivery =
        shardRecord == null
            ? whole
            : whole.subset(submission -> shardRecord.share().contains(submission.name()), rosters);
    pipeline.add(delivery);
    DeliveryGrader workers = new DeliveryGrader(pipeline, delivery, pathsByName, jobs);
    workers.checkSettings();

    pipeline.commit(/* runsTests= */ true);
    if (shardRecord == null) {
      PartRecord.delete(course.results());
    } else {
      shardRecord.begin(course.results(), rosters);
    }
    // Only the later merge can decide which of a student's versions counts, so a shard grades all.
    boolean isFinished = workers.grade(/* includesOverruled= */ shardRecord != null);
    if (isFinished) {
      pipeline.writeGrades();
      reportSkippedParts(pipeline, pathsByName);
    }
    return isFinished;
  }

  private static void reportSkippedParts(GradingPipeline pipeline, Map<String, Path> pathsByName) {
    for (Assignment part : pipeline.course.skippedParts()) {
      AttemptDetector detector = new AttemptDetector(part);
      List<String> names =
          pathsByName.entrySet().stream()
              .filter(submission -> detector.isBegunIn(submission.getValue()))
              .map(Map.Entry::getKey)
              .toList();
      if (!names.isEmpty()) {
        String others = names.size() == 1 ? "" : " and %d more".formatted(names.size() - 1);
        pipeline.listener.note(
            "Part %s is not graded, but was submitted by %s%s."
                .formatted(part.name(), names.getFirst(), others));
        pipeline.listener.note(
            "  To grade it, run this command with --lab %s and another --out."
                .formatted(part.name()));
      }
    }
  }

  /**
   * Finds the submissions, and adds at least one author of each to {@code students}, and its origin
   * to {@code origins}.
   */
  private List<Submission> findSubmissions(
      GradingPipeline pipeline, List<DownloadEntry> students, Map<String, SubmissionOrigin> origins)
      throws IOException {
    Course course = pipeline.course;
    PipelineListener listener = pipeline.listener;
    List<String> mainClasses =
        LabAssignment.labsAmong(course.labs().stream().map(CourseLab::assignment).toList()).stream()
            .map(lab -> lab.kit().roles().getFirst().simpleName())
            .toList();
    CanvasUploaders uploaders = canvasUploaders(pipeline);
    List<Path> allPaths = new ArrayList<>(paths);
    for (Path path : paths) {
      if (new ResultFolder(path).hasGraderFiles()) {
        listener.warn(path + " is graded as a submission; --merge combines results");
      }
    }
    for (Path download : downloads) {
      Submissions.Found found =
          Submissions.findIn(
              download,
              pipeline.handedIn,
              course.rubric().zone(),
              mainClasses,
              uploaders::countKnownParts);
      allPaths.addAll(found.paths());
      students.addAll(found.students());
      Set<String> punctual = found.punctual();
      for (DownloadEntry entry : found.students()) {
        origins.put(
            entry.submission(),
            punctual.contains(entry.submission())
                ? SubmissionOrigin.PUNCTUAL
                : SubmissionOrigin.PLAIN);
      }
      found.notes().forEach(listener::note);
    }
    List<Submission> found = Submissions.fromPaths(allPaths);
    for (Submission submission : found) {
      String name = submission.name();
      if (!origins.containsKey(name)) {
        students.add(DownloadEntry.of(name));
        origins.put(name, SubmissionOrigin.PLAIN);
      }
      pipeline
          .handedIn
          .originalOf(submission)
          .ifPresent(
              digest -> origins.computeIfPresent(name, (_, origin) -> origin.asRepairOf(digest)));
    }
    return found;
  }

  private CanvasUploaders canvasUploaders(GradingPipeline pipeline) throws IOException {
    List<RosterFile> tables = new ArrayList<>();
    for (Path roster : downloads.isEmpty() ? List.<Path>of() : rosters) {
      if (!RosterFile.isGradescopeMetadata(roster)) {
        tables.add(RosterFile.read(roster, List.of(), pipeline.course.rubric().zone()));
      }
    }
    return pipeline.contents.facts.people.canvasUploaders(tables);
  }
}
