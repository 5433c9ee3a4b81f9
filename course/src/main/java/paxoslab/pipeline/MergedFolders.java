package paxoslab.pipeline;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import paxoslab.course.CourseException;
import paxoslab.course.results.ResultFolder;

/**
 * Classifies the folders that {@code ./lab grade --merge} names. The constructor throws if a folder
 * is damaged or doesn't fit the course, or if there are no results at all.
 */
public final class MergedFolders {
  /**
   * The folders that were graded with {@code --shard}, and have a record of which shard they are.
   */
  final List<ShardedDownload.Part> shards = new ArrayList<>();

  /** The results folders without such a record; see {@link UnrecordedParts}. */
  final List<ResultFolder> unrecorded = new ArrayList<>();

  /** By lab key, the target's own backups of replaced results ({@code earlier/N}), to restore. */
  final Map<String, List<ResultFolder>> backups = new HashMap<>();

  /** True if a roster comes before any submission, to start the folder of a whole course. */
  final boolean startsCourse;

  private final Course course;

  public MergedFolders(
      Course course, List<ResultFolder> folders, List<Path> rosters, PipelineListener listener)
      throws IOException {
    this.course = course;

    Set<Path> seen = new HashSet<>();
    List<ResultFolder> unusable = new ArrayList<>();
    for (ResultFolder folder : folders) {
      if (!folder.exists() && !course.hasResults(folder)) {
        unusable.add(folder);
      } else if (seen.add(folder.root().toRealPath())) {
        classify(folder, rosters);
      }
    }
    // Among shards, a folder without results may be that of a shard that hasn't run yet.
    for (ResultFolder folder : unusable) {
      if (shards.isEmpty()) {
        throw noResultsError(folder);
      }
      listener.fail(
          listener.named(folder.root()) + " has no results; check its name, or run its shard");
    }
    boolean hasResults =
        !shards.isEmpty() || !backups.isEmpty() || course.hasResults(course.results());
    for (ResultFolder folder : unrecorded) {
      hasResults |= course.hasResults(folder);
    }
    startsCourse = !hasResults && folders.isEmpty() && !rosters.isEmpty() && course.hasTotal();
    if (!hasResults && !startsCourse) {
      throw folders.isEmpty()
          ? new CourseException(
              "no submissions; name some, or their directory with --in (%s has no results yet)"
                  .formatted(course.results().root()))
          : noResultsError(folders.getFirst());
    }
  }

  private void classify(ResultFolder folder, List<Path> rosters) throws IOException {
    for (CourseLab lab : course.labs()) {
      boolean isBackup = lab.results().earlier().contains(folder);
      ResultFolder labFolder = isBackup ? folder : lab.folderIn(folder);
      for (String name : labFolder.damagedSubmissions()) {
        throw new CourseException(
            "%s is damaged; grade %s there again with --regrade %2$s, or delete its folder"
                .formatted(labFolder.resultFile(name), name));
      }
      if (isBackup) {
        backups.computeIfAbsent(lab.key(), _ -> new ArrayList<>()).add(folder);
        return;
      }
    }
    Optional<PartRecord> record = PartRecord.read(folder);
    boolean isForSingleLab =
        !folder.names().isEmpty() || record.filter(PartRecord::isForSingleLab).isPresent();
    if (course.hasTotal() && isForSingleLab && !folder.hasLabs()) {
      throw noResultsError(folder);
    } else if (record.isPresent()) {
      shards.add(new ShardedDownload.Part(folder, record.get()));
    } else if (Files.exists(folder.root().resolve(PartRecord.FILE))) {
      throw new CourseException(
          folder.root().resolve(PartRecord.FILE) + " is damaged; run that shard's command again");
    } else if (!isTarget(folder)) {
      unrecorded.add(folder);
    }
    if (folder.isWithoutHiddenFiles() && (rosters.isEmpty() || course.rubricFile() == null)) {
      throw new CourseException(
          folder.root()
              + " has lost its hidden files, which hold the roster and rubric; copy them too, or name both with --roster and --rubric");
    }
  }

  private boolean isTarget(ResultFolder folder) throws IOException {
    Path target = course.results().root();
    return Files.exists(target) && Files.isSameFile(folder.root(), target);
  }

  private CourseException noResultsError(ResultFolder folder) {
    if (!course.hasTotal()) {
      return new CourseException(folder.root() + ": there are no results in it");
    }
    return new CourseException(
        "%s has no results of this course; name a shard's folder, or one like %s"
            .formatted(folder.root(), course.results().lab("LAB").root().resolve("earlier/1")));
  }
}
