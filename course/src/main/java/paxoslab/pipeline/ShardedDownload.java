package paxoslab.pipeline;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import paxoslab.course.CourseException;
import paxoslab.course.Digests;
import paxoslab.course.Submission;
import paxoslab.course.download.HandedInFolder;
import paxoslab.course.grading.Shard;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.versions.Delivery;
import paxoslab.course.versions.InspectedSubmission;
import paxoslab.course.versions.SubmissionId;
import paxoslab.course.versions.SubmissionOrigin;

/**
 * The shards that together graded one download, that is, one batch of submissions. A shard is one
 * machine's share of the grading.
 *
 * <p>Each shard lists all submissions when it starts. Shards start at different times, and files
 * may arrive or change in between, so their lists can differ slightly. The merge uses the newest
 * list.
 *
 * @param parts the shards' folders, with the newest list first
 */
record ShardedDownload(List<Part> parts) {
  /** One shard's results folder, and the record that the shard wrote there. */
  record Part(ResultFolder folder, PartRecord record) {}

  /**
   * Groups shards into downloads by the submissions that they listed; the oldest download comes
   * first.
   */
  static List<ShardedDownload> group(List<Part> parts) {
    List<Part> newestFirst = new ArrayList<>(parts);
    newestFirst.sort(
        Comparator.comparing((Part part) -> part.record.listed())
            .reversed()
            .thenComparing(part -> part.folder.root()));
    Map<List<InspectedSubmission>, List<Part>> byFiles = new LinkedHashMap<>();
    for (Part part : newestFirst) {
      byFiles.computeIfAbsent(part.record.submissions(), _ -> new ArrayList<>()).add(part);
    }
    List<ShardedDownload> downloads = new ArrayList<>();
    for (List<Part> sameFiles : byFiles.values()) {
      ShardedDownload older = new ShardedDownload(sameFiles);
      Optional<ShardedDownload> newer = downloads.stream().filter(older::isContinuedBy).findFirst();
      if (newer.isPresent()) {
        newer.get().parts.addAll(sameFiles);
      } else {
        downloads.add(0, older);
      }
    }
    return downloads;
  }

  /**
   * True if both groups belong to the same grading: they have the same shard count, no shard in
   * common, and mostly the same submissions.
   */
  private boolean isContinuedBy(ShardedDownload newer) {
    return shardCount() == newer.shardCount()
        && Collections.disjoint(shards(), newer.shards())
        && newest().record.isSameDownload(newer.newest().record.submissions());
  }

  /** The shard with the newest list of submissions. */
  private Part newest() {
    return parts.getFirst();
  }

  /** The number of shards into which the grading was split. */
  private int shardCount() {
    return newest().record.shard().of();
  }

  private List<Shard> shards() {
    return parts.stream().map(part -> part.record.shard()).toList();
  }

  List<ResultFolder> folders() {
    return parts.stream().map(Part::folder).toList();
  }

  /**
   * Reconstructs the download as input for the pipeline, as if the user had given it to this
   * command. A submission that the staff have repaired is replaced by the repair.
   *
   * @param rosters override the shards' rosters unless there are none
   */
  Delivery toDelivery(GradingPipeline pipeline, List<Path> rosters) throws IOException {
    Course course = pipeline.course;
    Part newest = newest();

    List<InspectedSubmission> submissions = new ArrayList<>();
    Map<String, SubmissionOrigin> origins = new HashMap<>(newest.record.origins());
    for (InspectedSubmission listed : newest.record.submissions()) {
      Optional<Path> repaired = stageArchive(pipeline.handedIn, listed);
      if (repaired.isPresent()) {
        Path original = new HandedInFolder(newest.folder).archive(listed.name()).orElseThrow();
        origins.put(
            listed.name(),
            origins
                .getOrDefault(listed.name(), SubmissionOrigin.PLAIN)
                .asRepairOf(Digests.ofSubmission(original)));
      }
      submissions.addAll(
          repaired.isEmpty()
              ? List.of(listed)
              : course.inspect(List.of(new Submission(listed.name(), repaired.get()))));
    }
    for (Part part : parts) {
      reportSuperseded(part, pipeline.listener);
    }
    return new Delivery(
        submissions,
        newest.record.students(),
        rosters.isEmpty() ? rosters() : rosters,
        /* regraded= */ Set.of(),
        /* firstSeen= */ newest.record.listed(),
        origins);
  }

  /** The names of this download's submissions for which another download has different files. */
  Set<String> namesReusedIn(Collection<ShardedDownload> others) {
    Set<SubmissionId> ownIds = submissionIds();
    Set<String> names = new HashSet<>();
    for (ShardedDownload other : others) {
      other.submissionIds().stream()
          .filter(id -> !ownIds.contains(id))
          .forEach(id -> names.add(id.name()));
    }
    names.retainAll(Set.copyOf(newest().record.names()));
    return names;
  }

  private Set<SubmissionId> submissionIds() {
    return newest().record.submissions().stream()
        .map(InspectedSubmission::id)
        .collect(Collectors.toSet());
  }

  /** Reports a shard's submissions that the merge ignores, because the newest list lacks them. */
  private void reportSuperseded(Part part, PipelineListener listener) throws IOException {
    Set<SubmissionId> current = submissionIds();
    HandedInFolder archives = new HandedInFolder(part.folder);
    List<String> superseded = new ArrayList<>();
    for (InspectedSubmission listed : part.record.shard().select(part.record.submissions())) {
      if (!current.contains(listed.id()) && archives.repairedCopy(listed.name()).isEmpty()) {
        superseded.add(listed.name());
      }
    }
    if (!superseded.isEmpty()) {
      listener.fail(
          "Not merged from %s, because a later shard didn't find the same files: %s"
              .formatted(listener.named(part.folder.root()), listener.firstFew(superseded)));
      listener.note(
          "  If they should count, merge that part alone. Otherwise run its shard again.");
    }
  }

  /**
   * Copies a submission's archive from the newest shard to {@code target}. If the staff have
   * repaired this archive, in the target or in any shard's folder, returns the directory with the
   * repaired files.
   */
  private Optional<Path> stageArchive(HandedInFolder target, InspectedSubmission listed)
      throws IOException {
    String name = listed.name();
    HandedInFolder newest = new HandedInFolder(newest().folder);
    Optional<Path> archive = newest.archive(name);
    // A reused folder may still have an earlier download's archive of this name.
    if (archive.isEmpty()
        || !Digests.ofSubmission(newest.repairedCopy(name).orElse(archive.get()))
            .equals(listed.digest())) {
      return Optional.empty();
    }
    Path archiveOrRepair = target.stageCopy(name, archive.get());
    if (Files.isDirectory(archiveOrRepair)) {
      return Optional.of(archiveOrRepair);
    }
    for (Part part : parts) {
      HandedInFolder archives = new HandedInFolder(part.folder);
      if (archives.repairedCopy(name).isPresent()
          && Files.mismatch(archives.archive(name).orElse(archiveOrRepair), archiveOrRepair) < 0) {
        return archives.repairedCopy(name);
      }
    }
    return Optional.empty();
  }

  /** The rosters that the shards were given. Throws if they had different ones. */
  List<Path> rosters() throws IOException {
    List<Path> first = List.of();
    for (Part part : parts) {
      List<Path> rosters = part.record.rostersIn(part.folder);
      if (first.isEmpty()) {
        first = rosters;
      } else if (!rosters.isEmpty() && !contents(first).equals(contents(rosters))) {
        throw new CourseException(
            "%s and %s differ; name those that count with --roster"
                .formatted(first.getFirst(), rosters.getFirst()));
      }
    }
    return first;
  }

  private static List<String> contents(List<Path> rosters) {
    return rosters.stream().map(Digests::ofSubmission).sorted().toList();
  }

  /** Reports the submissions without a result, by the shard that would grade them now. */
  void reportMissing(Set<String> missing, PipelineListener listener) {
    for (int index = 1; index <= shardCount(); index++) {
      Shard shard = new Shard(index, shardCount());
      List<String> names =
          shard.select(newest().record.names()).stream().filter(missing::contains).toList();
      int position = shards().indexOf(shard);
      if (!names.isEmpty()) {
        String state =
            position < 0
                ? "is not among the parts"
                : "(%s) is unfinished or out of date"
                    .formatted(listener.named(folders().get(position).root()));
        listener.fail("Incomplete: shard %d/%d %s.".formatted(index, shardCount(), state));
        listener.note("  Run it, and merge again. The grades lack " + listener.firstFew(names));
      }
    }
  }
}
