package paxoslab.util.files;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import paxoslab.os.HeldFiles;

/**
 * Replaces the output files of a command without destroying a file that the user has added or
 * edited.
 *
 * <p>An instance manages one <em>group</em> of files in a folder, such as the HTML pages. The
 * group's <em>manifest</em>, {@code .written/GROUP.list}, lists the files that the command wrote
 * last time, with their checksums. A file is overwritten or deleted only if it still matches the
 * manifest. Any other file stays, or is moved aside by {@link UserFiles} if a new file needs its
 * path.
 */
public final class WrittenFiles {
  private static final String MANIFEST_FOLDER = ".written";
  private static final String KEPT_SUFFIX = ".kept";

  /** A checksum and a path, such as {@code 1c291ca3-512 html/a.html}. */
  private static final Pattern MANIFEST_LINE = Pattern.compile("(?s)([0-9a-f]+-\\d+) (.+)");

  /**
   * A line of the manifest.
   *
   * @param checksum the content's CRC and size, such as {@code 1c291ca3-512}
   * @param path the file's path relative to the folder, with forward slashes
   */
  private record Entry(String checksum, String path) {}

  private final Path folder;
  private final Path manifest;
  private final UserFiles userFiles;

  /**
   * Manages one group of files below a folder.
   *
   * @param group the group's name, which must be usable as a file name
   */
  public WrittenFiles(Path folder, String group) {
    this(folder, group, new UserFiles(folder));
  }

  /**
   * Manages one group of files, and collects the warnings about displaced files in {@code
   * userFiles}.
   */
  public WrittenFiles(Path folder, String group, UserFiles userFiles) {
    this.userFiles = userFiles;
    this.folder = folder.toAbsolutePath();
    this.manifest = this.folder.resolve(MANIFEST_FOLDER).resolve(group + ".list");
  }

  /** False if nothing is recorded for the group. */
  public boolean hasManifest() {
    return Files.exists(manifest);
  }

  /**
   * Records {@code file} as the group's only file. The checksum is taken from {@code originalCopy},
   * so the file counts as edited if it differs from that copy.
   */
  public void record(Path file, Path originalCopy) throws IOException {
    writeManifest(List.of(createEntry(file, originalCopy)));
  }

  /** Records that the group was written, but that none of its files is known. */
  public void recordNone() throws IOException {
    WholeFile.write(manifest, "");
  }

  /**
   * Records these existing files as the whole group, and deletes the group's other files unless
   * they were edited.
   */
  public void keepOnly(Collection<Path> files) throws IOException {
    List<Entry> newEntries = new ArrayList<>();
    for (Path file : files) {
      newEntries.add(createEntry(file, file));
    }
    deleteStale(readManifest(), newEntries);
    writeManifest(newEntries);
  }

  /**
   * Replaces the group's files. New content is first written to a staging folder, so the old files
   * stay if writing fails. A file that already has the right content isn't touched.
   *
   * @param contents the content of each new file, by its path relative to {@code baseFolder}
   */
  public void replace(Path baseFolder, Map<String, byte[]> contents) throws IOException {
    Path staging = manifest.resolveSibling(manifest.getFileName() + ".partial");
    Folders.delete(staging);
    try {
      Set<Entry> newEntries = new HashSet<>();
      Map<Path, Path> stagedByTarget = new TreeMap<>();
      for (Map.Entry<String, byte[]> content : contents.entrySet()) {
        Path target = baseFolder.resolve(content.getKey()).toAbsolutePath();
        newEntries.add(createEntry(target, new ByteArrayInputStream(content.getValue())));
        if (!WholeFile.hasContent(target, content.getValue())) {
          Path file = staging.resolve(content.getKey());
          Files.createDirectories(file.getParent());
          stagedByTarget.put(target, Files.write(file, content.getValue()));
        }
      }
      install(stagedByTarget, newEntries);
    } finally {
      Folders.delete(staging);
    }
  }

  /** Moves {@code source} to {@code target}, which becomes the group's only file. */
  public void moveIn(Path target, Path source) throws IOException {
    install(Map.of(target.toAbsolutePath(), source), Set.of(createEntry(target, source)));
  }

  /**
   * Moves the user's files out of the way, deletes the group's stale files, and moves the new ones
   * into place.
   *
   * @param newEntries the new manifest, which also lists the files that are unchanged
   */
  private void install(Map<Path, Path> sourcesByTarget, Set<Entry> newEntries) throws IOException {
    Set<Entry> knownEntries = readManifest();
    boolean hadManifest = !knownEntries.isEmpty();
    boolean hasNewContent = knownEntries.addAll(newEntries);
    for (Path target : sourcesByTarget.keySet()) {
      if (Files.exists(target, NOFOLLOW_LINKS) && !matchesManifest(target, knownEntries)) {
        if (hadManifest) {
          userFiles.rename(target);
        } else {
          // Without a manifest, hundreds of files may be unknown, so they go to a separate folder.
          userFiles.setAside(target);
        }
      }
    }
    if (hasNewContent) {
      // If the process is killed halfway, the next run must recognize both old and new files.
      writeManifest(knownEntries);
    }
    deleteStale(knownEntries, newEntries);
    for (Map.Entry<Path, Path> move : sourcesByTarget.entrySet()) {
      Files.createDirectories(move.getKey().getParent());
      WholeFile.replace(move.getKey(), move.getValue());
    }
    if (!knownEntries.equals(newEntries)) {
      writeManifest(newEntries);
    }
  }

  /** True if the group has a manifest, and this file exists but doesn't match it. */
  public boolean isEdited(Path file) throws IOException {
    Set<Entry> knownEntries = readManifest();
    return !knownEntries.isEmpty()
        && Files.exists(file)
        && !matchesManifest(file.toAbsolutePath(), knownEntries);
  }

  /**
   * Renames a user's file to {@code NAME.kept}, or to {@code NAME.2.kept} and so on if that is
   * taken. Returns the new path.
   */
  public static Path renameAsKept(Path file) throws IOException {
    Path freeName = file.resolveSibling(file.getFileName() + KEPT_SUFFIX);
    for (int number = 2; Files.exists(freeName, NOFOLLOW_LINKS); number++) {
      freeName = file.resolveSibling(file.getFileName() + "." + number + KEPT_SUFFIX);
    }
    return HeldFiles.move(file, freeName);
  }

  /**
   * Deletes the unedited files that are no longer in the group, and the folders that this leaves
   * empty.
   */
  private void deleteStale(Set<Entry> knownEntries, Collection<Entry> newEntries)
      throws IOException {
    Set<String> currentPaths = newEntries.stream().map(Entry::path).collect(Collectors.toSet());
    for (Entry entry : knownEntries) {
      Path file = folder.resolve(entry.path());
      if (!currentPaths.contains(entry.path()) && matchesManifest(file, knownEntries)) {
        HeldFiles.delete(file);
        deleteEmptyParents(file);
      }
    }
  }

  private void deleteEmptyParents(Path file) {
    Path parent = file.getParent();
    // File.delete returns false for a folder that isn't empty.
    while (parent != null
        && !parent.equals(folder)
        && !Files.isSymbolicLink(parent)
        && parent.toFile().delete()) {
      parent = parent.getParent();
    }
  }

  /**
   * True for a regular file inside the folder whose path and current checksum are among the
   * entries.
   */
  private boolean matchesManifest(Path file, Set<Entry> knownEntries) throws IOException {
    return file.normalize().startsWith(folder.normalize())
        && Files.isRegularFile(file, NOFOLLOW_LINKS)
        && Files.isReadable(file)
        && knownEntries.contains(createEntry(file, file));
  }

  private Entry createEntry(Path target, Path content) throws IOException {
    return createEntry(target, Files.newInputStream(content));
  }

  /**
   * Creates the entry for a file at {@code target} with this content. A CRC is enough to notice an
   * edit, and is fast even for a large trace.
   */
  private Entry createEntry(Path target, InputStream content) throws IOException {
    CRC32 crc = new CRC32();
    try (InputStream in = new CheckedInputStream(content, crc)) {
      long size = in.transferTo(OutputStream.nullOutputStream());
      return new Entry(Long.toHexString(crc.getValue()) + "-" + size, pathInManifest(target));
    }
  }

  private String pathInManifest(Path file) {
    String relative = folder.relativize(file.toAbsolutePath()).toString();
    return relative.replace('\n', ' ').replace('\r', ' ').replace(File.separatorChar, '/');
  }

  /**
   * Returns the manifest's entries in a mutable set, which is empty if the manifest is missing or
   * any line is damaged.
   */
  private Set<Entry> readManifest() throws IOException {
    Set<Entry> entries = new LinkedHashSet<>();
    try {
      for (String line : hasManifest() ? Files.readAllLines(manifest) : List.<String>of()) {
        Matcher fields = MANIFEST_LINE.matcher(line);
        if (!fields.matches() || Path.of(fields.group(2)).isAbsolute()) {
          return ignoreDamagedManifest();
        }
        entries.add(new Entry(fields.group(1), fields.group(2)));
      }
    } catch (CharacterCodingException | InvalidPathException _) {
      return ignoreDamagedManifest();
    }
    return entries;
  }

  private Set<Entry> ignoreDamagedManifest() {
    userFiles.addDamaged(manifest);
    return new LinkedHashSet<>();
  }

  private void writeManifest(Collection<Entry> entries) throws IOException {
    if (!entries.isEmpty()) {
      Stream<String> lines =
          entries.stream().map(entry -> entry.checksum() + " " + entry.path() + "\n");
      WholeFile.write(manifest, lines.sorted().collect(Collectors.joining()));
    } else if (hasManifest()) {
      HeldFiles.delete(manifest);
    }
  }
}
