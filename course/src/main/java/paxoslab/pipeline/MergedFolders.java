package paxoslab.pipeline;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import paxoslab.course.CourseException;
import paxoslab.course.results.ResultFolder;

/** Sorts the folders that {@code --merge} names by what they are, and rejects unusable ones. */
public final class MergedFolders {
  final List<ShardedDownload.Part> shards = new ArrayList<>();

  /** See {@link UnrecordedParts}. */
  final List<ResultFolder> unrecorded = new ArrayList<>();

  /** Folders of replaced results, to be restored. */
  final List<ResultFolder> earlier = new ArrayList<>();

  private final Course course;
  private final PipelineListener listener;

  public MergedFolders(Course course, List<ResultFolder> folders, PipelineListener listener)
      throws IOException {
    this.course = course;
    this.listener = listener;
    Set<Path> seen = new HashSet<>();
    List<ResultFolder> unusable = new ArrayList<>();
    for (ResultFolder folder : folders) {
      if (!folder.exists() && !course.hasResults(folder)) {
        unusable.add(folder);
      } else if (seen.add(folder.root().toRealPath())) {
        classify(folder);
      }
    }
    for (ResultFolder folder : unusable) {
      if (shards.isEmpty()) {
        throw withoutResults(folder);
      }
      listener.notAPart(folder);
    }
    boolean hasResults =
        !shards.isEmpty() || !earlier.isEmpty() || course.hasResults(course.results());
    for (ResultFolder folder : unrecorded) {
      hasResults |= course.hasResults(folder);
    }
    if (!hasResults) {
      throw folders.isEmpty()
          ? new CourseException(
              "no submissions; name some, or their directory with --in (%s has no results yet)"
                  .formatted(course.results().root()))
          : withoutResults(folders.get(0));
    }
  }

  private void classify(ResultFolder folder) throws IOException {
    for (CourseLab lab : course.labs()) {
      boolean isEarlier = lab.results().earlier().contains(folder);
      ResultFolder labFolder = isEarlier ? folder : lab.in(folder);
      for (String name : labFolder.damaged()) {
        throw new CourseException(
            "%s is damaged; grade %s there again with --regrade %2$s, or delete its folder"
                .formatted(labFolder.file(name), name));
      }
      if (isEarlier) {
        earlier.add(folder);
        return;
      }
    }
    Optional<PartRecord> record = PartRecord.read(folder);
    boolean isOfOneLab =
        !folder.names().isEmpty() || record.filter(part -> !part.lab().isEmpty()).isPresent();
    if (course.hasTotal() && isOfOneLab && !folder.hasLabs()) {
      throw withoutResults(folder);
    } else if (record.isPresent()) {
      shards.add(new ShardedDownload.Part(folder, record.get()));
    } else if (!isTarget(folder)) {
      unrecorded.add(folder);
    }
    if (folder.isWithoutHiddenFiles()) {
      listener.warn(
          folder.root()
              + " has lost its hidden files, which hold the roster and rubric; copy them too, or name both with --roster and --rubric");
    }
  }

  private boolean isTarget(ResultFolder folder) throws IOException {
    Path target = course.results().root();
    return Files.exists(target) && Files.isSameFile(folder.root(), target);
  }

  private CourseException withoutResults(ResultFolder folder) {
    if (!course.hasTotal()) {
      return new CourseException(folder.root() + ": there are no results in it");
    }
    return new CourseException(
        "%s has no results of this course; name a shard's folder, or one like %s"
            .formatted(folder.root(), course.results().lab("LAB").root().resolve("earlier/1")));
  }
}
