package paxoslab.pipeline;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseException;
import paxoslab.course.Student;
import paxoslab.course.people.Roster;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.versions.InspectedSubmission;

/**
 * Feeds the pipeline with saved results: those of parts, of an earlier command, or the folder's
 * own.
 */
public final class PartMerge {
  private final GradingPipeline pipeline;
  private final Course course;
  private final PipelineListener listener;
  private final List<ShardedDownload.Part> shards = new ArrayList<>();
  private final List<ResultFolder> unrecorded = new ArrayList<>();
  private final List<ResultFolder> earlier = new ArrayList<>();
  private final Set<ResultFolder> merged = new TreeSet<>(Comparator.comparing(ResultFolder::root));

  /** Finds out what each folder is. With no folders, the merge only writes the grades again. */
  public PartMerge(GradingPipeline pipeline, List<ResultFolder> folders) throws IOException {
    this.pipeline = pipeline;
    course = pipeline.course();
    listener = pipeline.listener();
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
          ? new CourseException("no submissions; name some, or their directory with --in")
          : withoutResults(folders.get(0));
    }
  }

  private void classify(ResultFolder folder) throws IOException {
    for (CourseLab lab : course.labs()) {
      boolean isEarlier = lab.results().earlier().contains(folder);
      ResultFolder its = isEarlier ? folder : lab.in(folder);
      for (String name : its.damaged()) {
        throw new CourseException(
            "%s is damaged; grade %s there again with --regrade %2$s, or delete its folder"
                .formatted(its.file(name), name));
      }
      if (isEarlier) {
        earlier.add(folder);
        return;
      }
    }
    Optional<PartRecord> record = PartRecord.read(folder);
    boolean isOfOneLab =
        !folder.names().isEmpty() || record.filter(its -> !its.lab().isEmpty()).isPresent();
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

  /** Merges and writes the grades; {@code roster} is null to use the parts'. */
  public void run(@Nullable Path roster) throws IOException, InterruptedException {
    try (Closeable lock = course.results().lock()) {
      for (CourseLab lab : course.labs()) {
        restore(lab);
      }
      if (!unrecorded.isEmpty()) {
        UnrecordedParts parts = new UnrecordedParts(course, unrecorded);
        PartResults results = checkedResults(unrecorded, parts.submissions());
        parts.adopt();
        listener.unrecorded(unrecorded);
        pipeline.run(parts.deliver(roster), results);
      } else if (shards.isEmpty()) {
        // A roster's dates apply to the saved results only if it is clear which lab they are for.
        boolean hasNewDates = roster != null && course.isLabNamed();
        Delivery own =
            new UnrecordedParts(course, hasNewDates ? List.of(course.results()) : List.of())
                .deliver(roster);
        pipeline.run(own, new PartResults(course, List.of(), own.submissions()));
        if (roster != null && !hasNewDates) {
          listener.warn("the dates in " + roster + " change no grade; name their lab with --lab");
        }
      }
      for (ShardedDownload download : ShardedDownload.group(shards)) {
        Delivery delivery = download.deliver(course, roster, listener);
        PartResults results = checkedResults(download.folders(), delivery.submissions());
        download.explain(pipeline.run(delivery, results).missing()).forEach(listener::missing);
      }
    }
  }

  /** Looks up the results of some parts and, if they fit, adds those parts' manual changes. */
  private PartResults checkedResults(
      List<ResultFolder> parts, List<InspectedSubmission> submissions) throws IOException {
    PartResults results = new PartResults(course, parts, submissions);
    for (CourseLab lab : course.labs()) {
      results.check(lab);
    }
    merged.addAll(parts);
    for (CourseLab lab : course.labs()) {
      lab.saved().adoptChanges(merged.stream().map(lab::in).toList());
    }
    return results;
  }

  /**
   * Restores replaced results unchanged, whichever version, tests and rubric produced them. Another
   * version of a submission comes back with its dates. The first folder that has a result counts.
   */
  private void restore(CourseLab lab) throws IOException {
    Map<String, StoredResult> restored = new TreeMap<>();
    List<Student> dates = new ArrayList<>();
    for (ResultFolder folder : earlier) {
      if (!lab.results().earlier().contains(folder)) {
        continue;
      }
      Roster then = new Roster(new SavedGradingInputs(folder).roster().students(), true);
      for (StoredResult old : StoredResult.in(folder).values()) {
        String name = old.result().submission();
        String digest = lab.results().read(name).map(now -> now.basis().submission()).orElse("");
        if (restored.putIfAbsent(name, old) == null
            && !digest.equals(old.result().basis().submission())) {
          dates.addAll(then.students(name));
        }
      }
    }
    StoredResult.copy(restored, lab.results());
    if (!dates.isEmpty()) {
      lab.saved().keep(lab.saved().roster().and(new Roster(dates, false)));
    }
  }
}
