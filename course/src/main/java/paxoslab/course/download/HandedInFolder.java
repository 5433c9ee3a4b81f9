package paxoslab.course.download;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import paxoslab.course.Digests;
import paxoslab.course.Submission;
import paxoslab.course.results.ResultFolder;
import paxoslab.os.HeldFiles;
import paxoslab.util.files.Folders;
import paxoslab.util.files.WrittenFiles;

/**
 * The subfolder of the results that has an archive of each submission in a platform's download. A
 * directory with a submission's name is a <i>repair</i>: a version that the staff fixed or got by
 * mail, which is graded instead of the archive beside it.
 *
 * <p>Platforms reuse a name for resubmissions and later labs. The archive and its repair then wait
 * in {@code .versions/DIGEST} until their download is given again. New archives are staged in a
 * scratch folder until {@link #commit}, so a rejected command replaces none.
 */
public final class HandedInFolder implements Closeable {
  public static final String NAME = "handed-in";

  /** Decides which upload a repair is for, when an upload comes that isn't the one beside it. */
  public interface RepairMatcher {
    boolean isForIncoming(Path repair, @Nullable Path beside, Path incoming);
  }

  private final ResultFolder results;
  private final RepairMatcher matcher;
  private final Path folder;
  private final Path scratch;

  /** The submission name of each staged archive. */
  private final Map<Path, String> staged = new LinkedHashMap<>();

  /** By name: the archive that was staged last. */
  private final Map<String, Path> lastStaged = new LinkedHashMap<>();

  /** By name: the staged archive that the repair in this folder is for. */
  private final Map<String, Path> repaired = new HashMap<>();

  public HandedInFolder(ResultFolder results) {
    this(results, (_, beside, _) -> beside == null);
  }

  public HandedInFolder(ResultFolder results, RepairMatcher matcher) {
    this.matcher = matcher;
    this.results = results;
    folder = results.root().resolve(NAME);
    scratch = folder.resolve(".unpacking");
  }

  /** Creates an empty folder for new archives. */
  Path newScratchFolder() throws IOException {
    return Files.createTempDirectory(Files.createDirectories(scratch), "");
  }

  public Optional<Path> repairedCopy(String name) {
    return Optional.of(folder.resolve(name)).filter(Files::isDirectory);
  }

  public Optional<Path> archive(String name) {
    return Submissions.ARCHIVE_SUFFIXES.stream()
        .map(suffix -> folder.resolve(name + suffix))
        .filter(Files::isRegularFile)
        .findFirst();
  }

  /**
   * Copies a submission's archive from another results folder, and {@link #stage stages} the copy.
   */
  public Path stageCopy(String name, Path archive) throws IOException {
    return stage(name, Files.copy(archive, newScratchFolder().resolve(archive.getFileName())));
  }

  /**
   * Stages an archive that is in a scratch folder. Returns the path to grade: the staff's repaired
   * copy of this version if there is one, or else the archive.
   */
  Path stage(String name, Path archive) throws IOException {
    staged.put(archive, name);
    lastStaged.put(name, archive);
    Optional<Path> repair = repairedCopy(name);
    if (repair.isPresent()
        && (isInPlace(archive)
            || matcher.isForIncoming(repair.get(), archive(name).orElse(null), archive))) {
      repaired.put(name, archive);
      return repair.get();
    }
    Path waiting = waitingFolder(archive).resolve(name);
    return Files.isDirectory(waiting) ? waiting : archive;
  }

  private boolean isInPlace(Path archive) throws IOException {
    Path current = folder.resolve(archive.getFileName());
    return Files.isRegularFile(current) && Files.mismatch(current, archive) < 0;
  }

  private Path waitingFolder(@Nullable Path archive) {
    return folder
        .resolve(".versions")
        .resolve(archive == null ? "none" : Digests.ofSubmission(archive));
  }

  private boolean contains(Path path) {
    return path.toAbsolutePath().normalize().startsWith(folder.toAbsolutePath().normalize());
  }

  /** If a submission is a repair, the digest of the upload that it replaces. */
  public Optional<String> originalOf(Submission submission) {
    if (!contains(submission.path()) || !Files.isDirectory(submission.path())) {
      return Optional.empty();
    }
    // Without a download, the staff have named the repair itself.
    Optional<Path> original =
        staged.isEmpty()
            ? archive(submission.name())
            : Optional.ofNullable(lastStaged.get(submission.name()));
    return original.map(Digests::ofSubmission);
  }

  /** Where a submission is after {@link #commit}. */
  public Path committedPath(Submission submission) {
    return contains(submission.path()) && lastStaged.containsKey(submission.name())
        ? folder.resolve(submission.path().getFileName())
        : submission.path();
  }

  /** Moves the staged archives and their repairs into place, and keeps those that they displace. */
  public void commit(Consumer<String> notes) throws IOException {
    // Repairs leave first and return last, so that none is beside the wrong archive after a kill.
    for (Map.Entry<String, Path> last : lastStaged.entrySet()) {
      moveOtherRepairAside(last.getKey(), last.getValue(), notes);
    }
    for (Map.Entry<Path, String> entry : staged.entrySet()) {
      Path archive = entry.getKey();
      String name = entry.getValue();
      Path displaced = archive(name).orElse(null);
      if (displaced != null && !isInPlace(archive)) {
        Path copy = Files.copy(displaced, newScratchFolder().resolve(displaced.getFileName()));
        Path waiting = waitingFolder(displaced);
        new WrittenFiles(waiting, name, results.userFiles())
            .moveIn(waiting.resolve(displaced.getFileName()), copy);
      }
      Path waiting = waitingFolder(archive);
      new WrittenFiles(folder, name, results.userFiles())
          .moveIn(folder.resolve(archive.getFileName()), archive);
      new WrittenFiles(waiting, name, results.userFiles()).keepOnly(List.of());
      if (archive.equals(lastStaged.get(name)) && Files.isDirectory(waiting.resolve(name))) {
        if (repairedCopy(name).isPresent()) {
          WrittenFiles.renameAsKept(waiting.resolve(name));
        } else {
          HeldFiles.move(waiting.resolve(name), folder.resolve(name));
        }
      }
    }
    close();
  }

  private void moveOtherRepairAside(String name, Path incoming, Consumer<String> notes)
      throws IOException {
    if (repairedCopy(name).isEmpty() || incoming.equals(repaired.get(name))) {
      return;
    }
    Path waiting = waitingFolder(repaired.getOrDefault(name, archive(name).orElse(null)));
    Files.createDirectories(waiting);
    Path aside = waiting.resolve(name);
    if (Files.exists(aside)) {
      WrittenFiles.renameAsKept(aside);
    }
    HeldFiles.move(folder.resolve(name), aside);
    notes.accept(
        "%s has another upload here; your version of the previous one waits in %s"
            .formatted(name, results.root().relativize(aside)));
  }

  /** Deletes the archives that are still staged, including those that a killed command left. */
  @Override
  public void close() throws IOException {
    staged.clear();
    lastStaged.clear();
    repaired.clear();
    Folders.delete(scratch);
  }
}
