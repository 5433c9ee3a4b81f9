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
import paxoslab.course.CourseException;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.results.EarlierResults;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.scores.PointChange;
import paxoslab.course.scores.ScoreHistory;
import paxoslab.course.versions.Delivery;
import paxoslab.course.versions.InspectedSubmission;
import paxoslab.course.versions.LabUndo;
import paxoslab.course.versions.ResultImporter;
import paxoslab.course.versions.SubmissionId;
import paxoslab.migration.WaitingDates;

/**
 * Implements {@code ./lab grade --merge}, which copies existing results into the results folder and
 * exports the grades without running any test.
 *
 * <p>The results come from three kinds of folders, of which the first two are called <i>parts</i>:
 *
 * <ul>
 *   <li>Shards, each of which graded a share of one <i>download</i> (a batch of submissions). A
 *       shard lists the whole download, so the merge can report missing results.
 *   <li>Other results folders, which have no such list ("unrecorded" parts).
 *   <li>The results folder's own backups of replaced results. Merging a backup undoes the command
 *       that made it.
 * </ul>
 *
 * <p>Without any folders, it only applies the roster and exports the grades again.
 */
public final class PartMerge {
  /**
   * One download: its shards, its submissions, and for each lab the results that the shards have.
   */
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

  /** Merges the folders and exports the grades. Without rosters, the parts' own apply. */
  public void run(List<Path> rosters) throws IOException {
    // Collect and check everything in memory first, so that a rejected merge changes nothing.
    boolean isNewFolder = !course.hasResults(course.results());
    if (!folders.unrecorded.isEmpty()) {
      addUnrecordedParts(rosters);
    } else if (folders.shards.isEmpty() && !rosters.isEmpty()) {
      addRosters(rosters);
    }
    List<MergedDownload> downloads = addShards(rosters);
    for (ShardedDownload.Part shard : folders.shards) {
      requireEarlierDownloads(shard);
    }
    checkIncoming();

    pipeline.commit(/* runsTests= */ false);
    for (ResultFolder part : folders.unrecorded) {
      WaitingDates.merge(part, course.results());
    }
    if (folders.startsCourse) {
      Files.createDirectories(course.results().root().resolve(ResultFolder.LABS));
    }
    for (CourseLab lab : pipeline.activeLabs()) {
      restoreBackups(lab);
      if (isNewFolder) {
        ScoreHistory.merge(lab.results(), folders.unrecorded.stream().map(lab::folderIn).toList());
      }
    }
    for (PartResults results : incoming) {
      pipeline.contents.store(results.lab).add(results.found);
    }
    pipeline.writeGrades();
    for (ResultFolder backup : folders.backups.values().stream().flatMap(List::stream).toList()) {
      EarlierResults.markRestored(backup);
    }
    for (MergedDownload download : downloads) {
      download.shards.reportMissing(findMissingResults(download), listener);
    }
  }

  /**
   * Applies rosters that come without submissions, and reports the students who are new in them.
   */
  private void addRosters(List<Path> rosters) throws IOException {
    CoursePeople people = pipeline.contents.facts.people;
    int mentionsBefore = people.mentionCount();
    pipeline.add(Delivery.withoutFiles(rosters));
    if (folders.startsCourse) {
      listener.note("The folder is ready for all labs; grade each download with its --lab.");
      return;
    }
    // A person's number is the index of their first mention in a list that only grows.
    List<String> newNames =
        people.peopleOnClassList().stream()
            .filter(person -> person >= mentionsBefore)
            .map(person -> people.student(person).name())
            .toList();
    if (!newNames.isEmpty()) {
      listener.note("new in the class list: " + listener.firstFew(newNames));
    }
  }

  private void addUnrecordedParts(List<Path> rosters) throws IOException {
    List<FolderContents> parts = loadParts(folders.unrecorded);
    List<InspectedSubmission> submissions = new UnrecordedParts(parts).addTo(pipeline, rosters);
    for (PartResults results : collectResults(parts, submissions)) {
      for (FolderContents part : parts) {
        results.addRemaining(part, pipeline.contents.facts.submissions(results.lab.key()).keySet());
      }
    }
  }

  /** Adds the shards' downloads to the pipeline, oldest first, and collects their results. */
  private List<MergedDownload> addShards(List<Path> rosters) throws IOException {
    List<MergedDownload> merged = new ArrayList<>();
    Deque<ShardedDownload> newerDownloads = new ArrayDeque<>(ShardedDownload.group(folders.shards));
    while (!newerDownloads.isEmpty()) {
      ShardedDownload download = newerDownloads.removeFirst();
      Delivery listed = download.toDelivery(pipeline, rosters);
      // A shard grades only the labs that it finds, so any other submission is held for its result.
      String namedLab = course.namedLab();
      Delivery delivery = namedLab == null ? listed : listed.forLab(namedLab);
      pipeline.requireLab(delivery);
      // The user's roster has one submission time per name, which must be that of the newest files.
      // So files that were resubmitted later keep the roster that their shards were given.
      Set<String> resubmitted =
          rosters.isEmpty() ? Set.of() : download.namesReusedIn(newerDownloads);
      if (!resubmitted.isEmpty()) {
        pipeline.add(
            delivery.subset(
                submission -> resubmitted.contains(submission.name()), download.rosters()));
      }
      pipeline.add(
          delivery.subset(
              submission -> !resubmitted.contains(submission.name()), delivery.rosters()));
      merged.add(
          new MergedDownload(
              download,
              listed.submissions(),
              collectResults(loadParts(download.folders()), delivery.submissions())));
    }
    return merged;
  }

  /** A reused shard's folder supplies only its last download, so the totals could lack a lab. */
  private void requireEarlierDownloads(ShardedDownload.Part shard) throws IOException {
    for (CourseLab lab : shard.record().isReused() ? course.labs() : List.<CourseLab>of()) {
      boolean isInLastDownload =
          shard.record().submissions().stream()
              .anyMatch(submission -> submission.labs().contains(lab.key()));
      // A shard also grades the other labs in its files, which the term's folder rightly lacks.
      boolean mayBeMissed = lab.isChosen() || !course.hasResults(course.results());
      if (mayBeMissed
          && !isInLastDownload
          && !lab.folderIn(shard.folder()).names().isEmpty()
          && pipeline.contents.facts.submissions(lab.key()).isEmpty()) {
        throw new CourseException(
            "%s also has %s, but supplies only its last download; merge it into the folder that has the earlier ones"
                .formatted(shard.folder().root(), lab.title()));
      }
    }
  }

  private List<FolderContents> loadParts(List<ResultFolder> parts) throws IOException {
    List<FolderContents> contents = new ArrayList<>();
    for (ResultFolder part : parts) {
      contents.add(new FolderContents(course, part, /* holdsOnlyForResults= */ true));
    }
    return contents;
  }

  /**
   * Queues the parts' results for these submissions in {@link #incoming}, and merges the parts'
   * manual changes to points. Returns the queued results, with one entry per lab.
   */
  private List<PartResults> collectResults(
      List<FolderContents> parts, List<InspectedSubmission> submissions) throws IOException {
    List<PartResults> byLab = new ArrayList<>();
    for (CourseLab lab : pipeline.activeLabs()) {
      PartResults results = new PartResults(lab);
      for (FolderContents part : parts) {
        results.addListed(part, submissions);
        for (PointChange.Row row : pipeline.contents.changes(lab).addAll(part.changes(lab))) {
          throw new CourseException(
              "%s has other points than the same change in another folder; give both the same"
                  .formatted(row.location()));
        }
      }
      byLab.add(results);
    }
    incoming.addAll(byLab);
    return byLab;
  }

  /**
   * Throws if a download's results may not replace those of the folder or of an older download, for
   * example because they cover fewer tests. A download's results share their settings, so one
   * sample stands for all.
   */
  private void checkIncoming() {
    Map<String, List<GradeResult>> existingByLab = new HashMap<>();
    for (PartResults results : incoming) {
      CourseLab lab = results.lab;
      List<GradeResult> existing =
          existingByLab.computeIfAbsent(
              lab.key(), _ -> new ArrayList<>(pipeline.contents.store(lab).currentResults()));
      GradeResult sample = results.sample;
      if (sample != null) {
        lab.results()
            .requireReplaceable(existing, sample.graded(), sample.inputs(), lab.knownTests());
        existing.add(sample);
      }
    }
  }

  /**
   * Undoes the commands that made a lab's backups. Their results come back unchanged, and count for
   * their students' grades. If several backups have a result of the same name, the first one wins.
   */
  private void restoreBackups(CourseLab lab) throws IOException {
    Map<String, StoredResult> restored = new TreeMap<>();
    List<ResultImporter> importers = new ArrayList<>();
    List<ResultFolder> backups = new ArrayList<>();
    for (ResultFolder backup : folders.backups.getOrDefault(lab.key(), List.of())) {
      if (EarlierResults.wasRestored(backup)) {
        listener.note(
            listener.named(backup.root()) + " has been restored before, so it changes nothing.");
      } else {
        backups.add(backup);
      }
    }
    for (int i = backups.size() - 1; i >= 0; i--) {
      LabUndo.read(backups.get(i))
          .ifPresent(undo -> undo.applyTo(pipeline.contents.facts, lab.key()));
    }
    for (ResultFolder backup : backups) {
      Map<String, String> digests = new HashMap<>();
      for (Map.Entry<String, StoredResult> stored : StoredResult.readAll(backup).entrySet()) {
        if (restored.putIfAbsent(stored.getKey(), stored.getValue()) == null) {
          digests.put(stored.getKey(), stored.getValue().result().inputs().submission());
        }
      }
      // The roster that was saved with the backup has the submission times of its results.
      SavedGradingInputs savedInputs =
          Files.exists(backup.rosterFile()) ? new SavedGradingInputs(backup) : lab.savedInputs();
      ResultImporter importer =
          new ResultImporter(pipeline.contents.facts, lab.key(), savedInputs.roster());
      importer.restore(digests, lab.results().names());
      importers.add(importer);
    }
    pipeline.contents.store(lab).replaceCurrent(restored);
    // If a student's newer version would still count instead of the restored one, set it aside.
    for (ResultImporter importer : importers) {
      importer.enforceRestored(pipeline.contents.computeOutcome(lab));
    }
    if (!importers.isEmpty()) {
      pipeline.saveUndo(lab);
      lab.results().earlier().openIfNone(/* isFirstCommand= */ false);
      listener.note(lab.title() + ": the earlier results and dates are restored.");
    }
  }

  /**
   * Returns the names of a download's submissions that could affect a grade but lack a result. An
   * older result in the folder suffices only if it was graded with the same settings as the
   * shards'.
   */
  private Set<String> findMissingResults(MergedDownload download) throws IOException {
    Set<String> names = new HashSet<>();
    for (PartResults results : download.results) {
      Map<SubmissionId, StoredResult> stored =
          pipeline.contents.store(results.lab).resultsByVersion();
      Set<SubmissionId> relevant = pipeline.contents.computeOutcome(results.lab).relevantFiles();
      for (SubmissionId version : results.lab.selectSubmissions(download.submissions)) {
        boolean hasResult =
            results.found.containsKey(version)
                || (stored.containsKey(version)
                    && results.hasSameSettings(stored.get(version).result()));
        if (!hasResult && relevant.contains(version)) {
          names.add(version.name());
        }
      }
    }
    return names;
  }
}
