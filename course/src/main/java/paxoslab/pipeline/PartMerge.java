package paxoslab.pipeline;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import paxoslab.course.grading.Repricing;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.scores.Grade;
import paxoslab.course.scores.PointChange;
import paxoslab.course.scores.ScoreHistory;
import paxoslab.course.versions.Delivery;
import paxoslab.course.versions.InspectedSubmission;
import paxoslab.course.versions.ResultImporter;
import paxoslab.course.versions.SubmissionId;

/**
 * Feeds the pipeline with saved results: those of parts, or those that an earlier command replaced.
 * With no folders, it only adds the roster and writes the grades again.
 */
public final class PartMerge {
  /** A download with its submissions, and its parts' results in each lab. */
  private record MergedDownload(
      ShardedDownload shards, List<InspectedSubmission> submissions, List<PartResults> results) {}

  private final GradingPipeline pipeline;
  private final Course course;
  private final PipelineListener listener;
  private final MergedFolders folders;

  /** The results to copy, oldest download first. */
  private final List<PartResults> incoming = new ArrayList<>();

  public PartMerge(GradingPipeline pipeline, MergedFolders folders) {
    this.pipeline = pipeline;
    this.course = pipeline.course;
    this.listener = pipeline.listener;
    this.folders = folders;
  }

  /** Merges and writes the grades; {@code roster} is null to use the parts'. */
  public void run(@Nullable Path roster) throws IOException {
    boolean isNewFolder = !course.hasResults(course.results());
    if (!folders.unrecorded.isEmpty()) {
      addUnrecorded(roster);
    } else if (folders.shards.isEmpty() && roster != null) {
      addRoster(roster);
    }
    List<MergedDownload> downloads = addShards(roster);
    checkIncoming();

    pipeline.commit(Repricing.Scope.ALL);
    for (CourseLab lab : pipeline.begunLabs()) {
      restore(lab);
      if (isNewFolder) {
        ScoreHistory.merge(lab.results(), folders.unrecorded.stream().map(lab::in).toList());
      }
    }
    for (PartResults results : incoming) {
      pipeline.contents.store(results.lab).add(results.found);
    }
    List<LabGrades> labs = pipeline.writeGrades();
    for (LabGrades grades : labs) {
      warnAboutOldPoints(grades);
    }
    for (MergedDownload download : downloads) {
      download.shards.explain(missing(download, labs)).forEach(listener::missing);
    }
  }

  private void addRoster(Path roster) throws IOException {
    CoursePeople people = pipeline.contents.facts.people;
    int knownLines = people.lineCount();
    pipeline.add(Delivery.rosterOnly(roster));
    // A person's number is that of their first line.
    List<String> unknown =
        people.listed().stream()
            .filter(person -> person >= knownLines)
            .map(person -> people.student(person).name())
            .toList();
    if (!unknown.isEmpty()) {
      listener.newStudents(roster, unknown);
    }
    if (!course.isLabNamed()) {
      listener.warn("the dates in " + roster + " change no grade; name their lab with --lab");
    }
  }

  private void addUnrecorded(@Nullable Path roster) throws IOException {
    List<FolderContents> parts = read(folders.unrecorded);
    for (PartResults results : collect(parts, new UnrecordedParts(parts).addTo(pipeline, roster))) {
      for (FolderContents part : parts) {
        results.addRemaining(part);
      }
    }
    listener.unrecorded(folders.unrecorded);
  }

  private List<MergedDownload> addShards(@Nullable Path roster) throws IOException {
    List<MergedDownload> merged = new ArrayList<>();
    Deque<ShardedDownload> newer = new ArrayDeque<>(ShardedDownload.group(folders.shards));
    while (!newer.isEmpty()) {
      ShardedDownload download = newer.removeFirst();
      Delivery delivery = download.deliver(pipeline, roster);
      // A roster has one time for each name, which can only be that of the newest files.
      Set<String> resubmitted = roster == null ? Set.of() : download.namesReusedIn(newer);
      if (!resubmitted.isEmpty()) {
        pipeline.add(
            delivery.part(
                submission -> resubmitted.contains(submission.name()), download.roster()));
      }
      pipeline.add(
          delivery.part(submission -> !resubmitted.contains(submission.name()), delivery.roster()));
      merged.add(
          new MergedDownload(
              download,
              delivery.submissions(),
              collect(read(download.folders()), delivery.submissions())));
    }
    return merged;
  }

  private List<FolderContents> read(List<ResultFolder> parts) throws IOException {
    List<FolderContents> contents = new ArrayList<>();
    for (ResultFolder part : parts) {
      contents.add(new FolderContents(course, part));
    }
    return contents;
  }

  /** Takes the parts' results of these submissions, and their manual changes. */
  private List<PartResults> collect(
      List<FolderContents> parts, List<InspectedSubmission> submissions) throws IOException {
    List<PartResults> byLab = new ArrayList<>();
    for (CourseLab lab : pipeline.begunLabs()) {
      PartResults results = new PartResults(lab);
      for (FolderContents part : parts) {
        results.addListed(part, submissions);
        for (PointChange.Row row : pipeline.contents.changes(lab).addAll(part.changes(lab))) {
          listener.warn(
              "%s isn't merged, because %s has that change with other points; correct it there"
                  .formatted(row.location(), lab.results().root().resolve(ResultFolder.CHANGES)));
        }
      }
      byLab.add(results);
    }
    incoming.addAll(byLab);
    return byLab;
  }

  /**
   * Checks that each download's results can replace the folder's, and those of the downloads before
   * it.
   */
  private void checkIncoming() {
    Map<String, List<GradeResult>> existing = new HashMap<>();
    for (PartResults results : incoming) {
      CourseLab lab = results.lab;
      List<GradeResult> before =
          existing.computeIfAbsent(
              lab.key(), key -> new ArrayList<>(pipeline.contents.store(lab).currentResults()));
      results
          .sample()
          .ifPresent(
              sample -> {
                lab.results()
                    .requireReplaceable(
                        before, sample.graded(), sample.basis(), lab.options().knownTests());
                before.add(sample);
              });
    }
  }

  /**
   * Restores replaced results unchanged, whatever produced them. The first folder that has a result
   * counts.
   */
  private void restore(CourseLab lab) throws IOException {
    Map<String, StoredResult> restored = new TreeMap<>();
    List<ResultImporter> importers = new ArrayList<>();
    for (ResultFolder folder : folders.earlier) {
      if (lab.results().earlier().contains(folder)) {
        Map<String, String> digests = new HashMap<>();
        StoredResult.in(folder)
            .forEach(
                (name, stored) -> {
                  if (restored.putIfAbsent(name, stored) == null) {
                    digests.put(name, stored.result().basis().submission());
                  }
                });
        SavedGradingInputs dates =
            Files.exists(folder.roster()) ? new SavedGradingInputs(folder) : lab.saved();
        ResultImporter importer =
            new ResultImporter(pipeline.contents.facts, lab.key(), dates.roster());
        importer.restore(digests, lab.results().names());
        importers.add(importer);
      }
    }
    pipeline.contents.store(lab).replace(restored);
    for (ResultImporter importer : importers) {
      importer.enforceRestored(pipeline.contents.outcome(lab));
    }
  }

  /**
   * The names of a download's submissions that may count, and have no result that fits its parts'.
   */
  private Set<String> missing(MergedDownload download, List<LabGrades> labs) throws IOException {
    Map<String, Set<SubmissionId>> relevant = new HashMap<>();
    labs.forEach(grades -> relevant.put(grades.lab().key(), grades.outcome().relevantFiles()));
    Set<String> names = new HashSet<>();
    for (PartResults results : download.results) {
      Map<SubmissionId, StoredResult> stored = pipeline.contents.store(results.lab).all();
      for (SubmissionId files : results.lab.select(download.submissions)) {
        boolean hasResult =
            results.found.containsKey(files)
                || (stored.containsKey(files) && results.fits(stored.get(files).result()));
        if (!hasResult && relevant.getOrDefault(results.lab.key(), Set.of()).contains(files)) {
          names.add(files.name());
        }
      }
    }
    return names;
  }

  private void warnAboutOldPoints(LabGrades grades) throws IOException {
    CourseLab lab = grades.lab();
    List<GradeResult> counting =
        Grade.bySubmission(grades.grades()).stream().map(Grade::result).toList();
    long count =
        new Repricing(lab.options().job(), lab.rubric(), Repricing.Scope.ALL)
            .countOutdated(counting);
    if (count > 0) {
      listener.warn(
          "%s: %s the points of another rubric; to change them, grade again with this one"
              .formatted(lab.title(), count == 1 ? "1 result has" : count + " results have"));
    }
  }
}
