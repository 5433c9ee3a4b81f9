package paxoslab.intake;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import paxoslab.util.TextDecoder;

/**
 * Collects the entries of one submission, whether it is a directory, a zip or a tar, and enforces
 * the {@link SubmissionLimits}. It is used in three steps:
 *
 * <ol>
 *   <li>The reader for the submission's format calls {@link #offer} for each entry. Only Java
 *       sources and archives are read. A source that may belong to the solution becomes a {@link
 *       CandidateSource}, and every other file is skipped, with a reason for the student.
 *   <li>If the <em>main source</em>, such as {@code PaxosPeer.java}, wasn't among the entries,
 *       {@link #openNestedArchive} looks for it in the archives inside the submission.
 *   <li>{@link #finish} lets {@link SourceSelection} choose among the candidates, and returns the
 *       result.
 * </ol>
 *
 * <p>Each step may reject the whole submission by throwing {@link RejectedSubmissionException}.
 */
final class SubmissionCollector {
  private final SourceSpec spec;
  private final List<CandidateSource> candidates = new ArrayList<>();
  private final List<NestedArchive> nestedArchives = new ArrayList<>();

  // Each of these maps a printable path to the reason why it was skipped.
  private final Map<String, String> skippedSources = new TreeMap<>();
  private final Map<String, String> skippedOtherFiles = new TreeMap<>();
  private final Map<String, String> skippedHiddenFiles = new TreeMap<>();

  private final Set<String> seenPaths = new HashSet<>();

  /** False for a temporary collector that only checks what one nested archive contains. */
  private boolean readsNestedArchives = true;

  /**
   * Precedes each offered path. It is empty until a nested archive, such as {@code lab.zip/}, is
   * opened.
   */
  private String pathPrefix = "";

  private int entryCount;

  /** The number of sources that declare the solution's package. */
  private int sourceCount;

  /** The total size of those sources, and of the main source even if it declares no package. */
  private int sourceBytes;

  /** The total size of all Java files and nested archives that were read. */
  private int bytesRead;

  enum EntryType {
    FILE,
    DIRECTORY,
    /** A symbolic link, or a hard link in an archive. */
    LINK,
    /** A pipe, a socket or a device. */
    SPECIAL
  }

  /** An archive inside the submission, which is kept in memory in case it holds the main source. */
  private record NestedArchive(String path, ArchiveFormat format, byte[] packed) {}

  SubmissionCollector(SourceSpec spec) {
    this.spec = spec;
  }

  /** The content of an entry, which is read only on demand. */
  interface Content {
    /** Reads at most this many bytes from the start of the content. */
    byte[] read(int maxBytes) throws IOException;
  }

  /** Checks an entry, and reads it if it may be part of the solution. */
  void offer(String rawPath, EntryType type, Content content) throws IOException {
    if (++entryCount > SubmissionLimits.MAX_ENTRIES) {
      throw new RejectedSubmissionException(
          "more than "
              + SubmissionLimits.MAX_ENTRIES
              + " files and directories; "
              + spec.sizeRemedy());
    }
    String path = pathPrefix + EntryPath.normalize(rawPath);
    Optional<String> hiddenPart = EntryPath.hiddenPrefix(path, type == EntryType.DIRECTORY);
    if (hiddenPart.isPresent()) {
      skippedHiddenFiles.put(Printable.escape(hiddenPart.get()), "hidden");
      return;
    }
    if (type != EntryType.DIRECTORY && !seenPaths.add(path)) {
      throw new RejectedSubmissionException(
          Printable.escape(path) + " appears twice; pack each file once, as ./lab submit does");
    }
    switch (type) {
      case DIRECTORY -> {}
      case LINK -> {
        if (CandidateSource.isJava(path)) {
          throw new RejectedSubmissionException(
              Printable.escape(path) + " is a link; hand in the file that it leads to");
        }
        skip(path, "a link, which is not followed");
      }
      case SPECIAL -> skip(path, "not a regular file");
      case FILE -> addFile(path, content);
    }
  }

  private void addFile(String path, Content content) throws IOException {
    Optional<ArchiveFormat> format = ArchiveFormat.forFileName(EntryPath.fileName(path));
    if (CandidateSource.isJava(path)) {
      addSource(path, readSource(content));
      return;
    }
    if (format.isPresent() && readsNestedArchives) {
      int bytesLeft = SubmissionLimits.MAX_BYTES_READ - bytesRead;
      byte[] packed = content.read(bytesLeft + 1);
      if (packed.length <= bytesLeft) {
        bytesRead += packed.length;
        nestedArchives.add(new NestedArchive(path, format.get(), packed));
      }
    }
    skip(path, NonSourceFiles.reason(path));
  }

  /**
   * Reads a source, up to one byte beyond the limit. It counts the bytes itself, because the sizes
   * that an archive declares can be wrong.
   */
  private byte[] readSource(Content content) throws IOException {
    byte[] bytes = content.read(SubmissionLimits.MAX_SOURCE_BYTES + 1);
    bytesRead += bytes.length;
    if (bytesRead > SubmissionLimits.MAX_BYTES_READ) {
      throw new RejectedSubmissionException(
          "more than "
              + SubmissionLimits.MAX_BYTES_READ / 1_000_000
              + " MB of Java sources; "
              + spec.sizeRemedy());
    }
    return bytes;
  }

  private void addSource(String path, byte[] content) {
    String packageName = spec.packageName();
    if (EntryPath.fileName(path).equals("module-info.java")) {
      skip(path, "a module declaration; " + packageName + " is in no module");
      return;
    }
    CandidateSource candidate = CandidateSource.of(path, TextDecoder.decode(content), spec);
    JavaOutline outline = candidate.outline();
    if (outline.declaresPackage() && !outline.packageName.equals(packageName)) {
      skip(path, "in package " + Printable.escape(outline.packageName) + ", not " + packageName);
      return;
    }
    countTowardsLimits(candidate, content.length);
    if (content.length > SubmissionLimits.MAX_SOURCE_BYTES) {
      // With a package line, a source of this size would have been rejected just above.
      skip(path, "too big, and without a package line");
    } else if (!Printable.isPrintable(candidate.fileName())) {
      skip(path, "its name is too long, or can't be printed");
    } else {
      candidates.add(candidate);
    }
  }

  /**
   * Enforces the limits on the solution's sources. A source without a package may be unrelated to
   * the solution, so it doesn't count, except for the size of the main source.
   */
  private void countTowardsLimits(CandidateSource candidate, int size) {
    boolean declaresPackage = candidate.outline().declaresPackage();
    if (declaresPackage || spec.isMain(candidate)) {
      sourceBytes += size;
    }
    if (declaresPackage) {
      sourceCount++;
    }
    if (sourceBytes > SubmissionLimits.MAX_SOURCE_BYTES) {
      throw new RejectedSubmissionException(
          "more than "
              + SubmissionLimits.MAX_SOURCE_BYTES / 1_000_000
              + " MB of sources; "
              + spec.sizeRemedy());
    }
    if (sourceCount > SubmissionLimits.MAX_SOURCE_FILES) {
      throw new RejectedSubmissionException(
          "more than " + SubmissionLimits.MAX_SOURCE_FILES + " sources; " + spec.sizeRemedy());
    }
  }

  private void skip(String path, String reason) {
    Map<String, String> skipped = CandidateSource.isJava(path) ? skippedSources : skippedOtherFiles;
    skipped.put(Printable.escape(path), reason);
  }

  private boolean hasMainSource() {
    return candidates.stream().anyMatch(spec::isMain);
  }

  /**
   * If the main source hasn't been found, adds the entries of the nested archive that holds it.
   * Archives inside that archive stay closed.
   *
   * @throws RejectedSubmissionException if the archive can't be read, or several archives hold the
   *     main source
   */
  void openNestedArchive() {
    if (hasMainSource() || nestedArchives.isEmpty()) {
      return;
    }
    if (nestedArchives.size() == 1) {
      // A single archive is opened without a check, so that the student sees any error in it.
      addEntriesOf(nestedArchives.getFirst());
      return;
    }
    List<NestedArchive> withMainSource =
        nestedArchives.stream().filter(this::containsMainSource).toList();
    if (withMainSource.size() > 1) {
      throw new RejectedSubmissionException(
          "%s and %s both hold a %s; leave one out"
              .formatted(
                  Printable.escape(withMainSource.get(0).path()),
                  Printable.escape(withMainSource.get(1).path()),
                  spec.mainFile()));
    }
    if (!withMainSource.isEmpty()) {
      addEntriesOf(withMainSource.get(0));
    }
  }

  private void addEntriesOf(NestedArchive archive) {
    skippedOtherFiles.remove(Printable.escape(archive.path()));
    pathPrefix = archive.path() + "/";
    unpack(archive, this);
  }

  private boolean containsMainSource(NestedArchive archive) {
    SubmissionCollector probe = new SubmissionCollector(spec);
    probe.readsNestedArchives = false;
    try {
      unpack(archive, probe);
      return probe.hasMainSource();
    } catch (RejectedSubmissionException _) {
      // Another archive may hold the main source. If none does, this one is reported as unopened.
      return false;
    }
  }

  private static void unpack(NestedArchive archive, SubmissionCollector collector) {
    try {
      SubmissionEntries.unpack(archive.format(), archive.packed(), collector);
    } catch (RejectedSubmissionException e) {
      throw new RejectedSubmissionException(Printable.escape(archive.path()) + ": " + e.reason());
    }
  }

  /**
   * Returns the accepted sources, with notes on the other entries.
   *
   * @throws RejectedSubmissionException if the main source is missing, or the choice of sources is
   *     ambiguous
   */
  Intake.Accepted finish() {
    new MainSourceCheck(spec, candidates, skippedSources, skippedOtherFiles.keySet()).run();
    SourceSelection selection = new SourceSelection(candidates, spec);
    List<SourceFile> chosen = selection.sources();
    selection.leftOut.forEach(this::skip);
    List<LeftOut> notes = new ArrayList<>(selection.notes());
    for (Map<String, String> skipped :
        List.of(skippedSources, skippedOtherFiles, skippedHiddenFiles)) {
      SkippedFilesSummary.collapseFolders(skipped, chosen)
          .forEach((path, reason) -> notes.add(new LeftOut(path, reason)));
    }
    return new Intake.Accepted(chosen, notes);
  }
}
