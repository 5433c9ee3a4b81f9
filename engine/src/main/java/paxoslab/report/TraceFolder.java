package paxoslab.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import paxoslab.explore.ShrinkResult;
import paxoslab.os.HeldFiles;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.SeedRun;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceWriter;
import paxoslab.util.files.Folders;
import paxoslab.util.files.OutputFolder;
import paxoslab.util.files.WholeFile;
import paxoslab.util.files.WrittenFiles;

/**
 * The traces that a grading leaves behind, named {@code A07-42.jsonl} for lesson and seed: the
 * shortest run, if one was made, and then the original run as {@code A07-42-whole.jsonl}.
 */
public final class TraceFolder {
  /**
   * The bytes that the failing runs of one grading share, because a bug may inflate each of them.
   */
  private static final long SHARED_BYTES = 90_000_000;

  /** Has a file for each test with a trace, which names the trace that its report shows. */
  private static final String LATEST = ".latest";

  private final Path directory;
  private long bytesLeft;
  private final Map<String, Path> written = new LinkedHashMap<>();

  /** A folder of traces, which is created when the first one is written. */
  public TraceFolder(Path directory) {
    this(directory, SHARED_BYTES);
  }

  TraceFolder(Path directory, long sharedBytes) {
    this.directory = directory;
    this.bytesLeft = sharedBytes;
  }

  public static Path of(Path root) {
    return OutputFolder.locate(root);
  }

  /**
   * Writes the traces of this lesson, and then removes those of earlier gradings: if the disk is
   * full, they stay.
   *
   * @param all true for every run whose events were kept; false for only the failing run that a
   *     report shows
   */
  public void put(LessonResult result, boolean all) throws IOException {
    Set<Path> fresh = new HashSet<>();
    Path shown = null;
    SeedRun told = result.firstFailure().orElse(result.runs().get(0));
    for (SeedRun run : result.runs()) {
      boolean wanted = all || (run == told && !result.passed());
      if (wanted && !run.trace().events().isEmpty()) {
        String name = result.lesson().id() + "-" + run.seed();
        Path file = directory.resolve(name + ".jsonl");
        ShrinkResult shortest = run == told ? result.shortest() : null;
        if (!write(file, shortest == null ? run.trace() : shortest.trace(), all)) {
          continue;
        }
        fresh.add(file);
        Path whole = directory.resolve(name + "-whole.jsonl");
        if (shortest != null && write(whole, run.trace(), all)) {
          fresh.add(whole);
        }
        if (run == told) {
          shown = file;
          written.put(result.lesson().id(), file);
        }
      }
    }
    recordLatest(result.lesson().id(), shown);
    new WrittenFiles(directory, result.lesson().id()).keepOnly(fresh);
    removePartial(result.lesson());
  }

  /**
   * Writes a trace within half of the bytes that are left, unless the user asked for all runs.
   *
   * @return false if not even its choices fit, which a replay needs
   */
  private boolean write(Path file, Trace trace, boolean all) throws IOException {
    if (all) {
      TraceWriter.write(file, trace);
    } else if (TraceWriter.writeWithin(file, trace, bytesLeft / 2)) {
      bytesLeft -= Files.size(file);
    } else {
      return false;
    }
    return true;
  }

  /** The trace of the run that a report shows: the failing one, or else the first. */
  public Optional<Path> traceOf(LessonMethod lesson) {
    return Optional.ofNullable(written.get(lesson.id()));
  }

  /**
   * The same for the last time that any command ran a test.
   *
   * @param id in any letter case
   */
  public Optional<Path> latestOf(String id) throws IOException {
    Path pointer = pointerOf(id);
    return Files.isRegularFile(pointer)
        ? Optional.of(directory.resolve(Files.readString(pointer))).filter(Files::isRegularFile)
        : Optional.empty();
  }

  private void recordLatest(String id, @Nullable Path trace) throws IOException {
    if (trace != null) {
      WholeFile.write(pointerOf(id), trace.getFileName().toString());
    } else if (Files.exists(pointerOf(id))) {
      HeldFiles.delete(pointerOf(id));
    }
  }

  private Path pointerOf(String id) {
    return directory.resolve(LATEST).resolve(id.toLowerCase(Locale.ROOT) + ".txt");
  }

  /** Removes the temporary files that a killed run left behind. */
  private void removePartial(LessonMethod lesson) throws IOException {
    Pattern partial =
        Pattern.compile(
            "\\." + Pattern.quote(lesson.id()) + "-{1,2}\\d+(-whole)?\\.jsonl\\..*\\.partial");
    for (Path file : Folders.entries(directory)) {
      if (partial.matcher(file.getFileName().toString()).matches()) {
        HeldFiles.delete(file);
      }
    }
  }
}
