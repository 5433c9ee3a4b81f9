package paxoslab.trace.files;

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
 * The files that a command has written into a folder. A manifest lists them with their checksums,
 * so the next run can remove them without losing a file that a user has added or edited.
 */
public final class WrittenFiles {
  private static final String MANIFESTS = ".written";
  private static final String KEPT = ".kept";
  private static final Pattern LINE = Pattern.compile("(?s)([0-9a-f]+-\\d+) (.+)");

  /** A line of the manifest; the path is relative to the folder. */
  private record Entry(String checksum, String path) {}

  private final Path folder;
  private final Path manifest;
  private final UserFiles userFiles;

  /**
   * One group of files below a folder.
   *
   * @param group a file name; each group has its own manifest, and is replaced separately
   */
  public WrittenFiles(Path folder, String group) {
    this(folder, group, new UserFiles(folder));
  }

  /** The same for a command that reports the files that were in its way. */
  public WrittenFiles(Path folder, String group, UserFiles userFiles) {
    this.userFiles = userFiles;
    this.folder = folder.toAbsolutePath();
    this.manifest = this.folder.resolve(MANIFESTS).resolve(group + ".list");
  }

  /** False if the group is empty, or a version without manifests wrote it. */
  public boolean hasManifest() {
    return Files.exists(manifest);
  }

  /** Records that the group is one file, which was written with the content of another. */
  public void record(Path file, Path asWritten) throws IOException {
    save(List.of(entry(file, asWritten)));
  }

  /** Makes these existing files the group, and deletes its other files unless they were edited. */
  public void keepOnly(Collection<Path> files) throws IOException {
    List<Entry> next = new ArrayList<>();
    for (Path file : files) {
      next.add(entry(file, file));
    }
    deleteStale(read(), next);
    save(next);
  }

  /**
   * Replaces the group. The old files stay until all new ones are on the disk.
   *
   * @param contents by path, relative to {@code below}
   */
  public void replace(Path below, Map<String, byte[]> contents) throws IOException {
    Path staging = manifest.resolveSibling(manifest.getFileName() + ".partial");
    Folders.delete(staging);
    try {
      Set<Entry> next = new HashSet<>();
      Map<Path, Path> staged = new TreeMap<>();
      for (Map.Entry<String, byte[]> content : contents.entrySet()) {
        Path target = below.resolve(content.getKey()).toAbsolutePath();
        next.add(entry(target, new ByteArrayInputStream(content.getValue())));
        if (!WholeFile.has(target, content.getValue())) {
          Path file = staging.resolve(content.getKey());
          Files.createDirectories(file.getParent());
          staged.put(target, Files.write(file, content.getValue()));
        }
      }
      moveIn(staged, next);
    } finally {
      Folders.delete(staging);
    }
  }

  /** Replaces the group by one file, which it moves into the folder. */
  public void moveIn(Path target, Path source) throws IOException {
    moveIn(Map.of(target.toAbsolutePath(), source), Set.of(entry(target, source)));
  }

  private void moveIn(Map<Path, Path> sources, Set<Entry> next) throws IOException {
    Set<Entry> own = read();
    boolean isRecorded = !own.isEmpty();
    boolean hasNew = own.addAll(next);
    for (Path target : sources.keySet()) {
      if (Files.exists(target, NOFOLLOW_LINKS) && !isListed(target, own)) {
        if (isRecorded) {
          userFiles.rename(target);
        } else {
          userFiles.setAside(target);
        }
      }
    }
    if (hasNew) {
      // If the process is killed halfway, the next run must recognize both old and new files.
      save(own);
    }
    deleteStale(own, next);
    for (Map.Entry<Path, Path> move : sources.entrySet()) {
      Files.createDirectories(move.getKey().getParent());
      WholeFile.replace(move.getKey(), move.getValue());
    }
    if (!own.equals(next)) {
      save(next);
    }
  }

  /** True if the group is recorded, and this file exists with other content than was written. */
  public boolean isEdited(Path file) throws IOException {
    Set<Entry> own = read();
    return !own.isEmpty() && Files.exists(file) && !isListed(file.toAbsolutePath(), own);
  }

  /** Renames a user's file to {@code NAME.kept}, with a number if that is taken. */
  public static Path setAside(Path file) throws IOException {
    Path free = file.resolveSibling(file.getFileName() + KEPT);
    for (int number = 2; Files.exists(free, NOFOLLOW_LINKS); number++) {
      free = file.resolveSibling(file.getFileName() + "." + number + KEPT);
    }
    return HeldFiles.move(file, free);
  }

  private void deleteStale(Set<Entry> own, Collection<Entry> next) throws IOException {
    Set<String> staying = next.stream().map(Entry::path).collect(Collectors.toSet());
    for (Entry entry : own) {
      Path file = folder.resolve(entry.path());
      if (!staying.contains(entry.path()) && isListed(file, own)) {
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

  private boolean isListed(Path file, Set<Entry> own) throws IOException {
    return file.normalize().startsWith(folder.normalize())
        && Files.isRegularFile(file, NOFOLLOW_LINKS)
        && Files.isReadable(file)
        && own.contains(entry(file, file));
  }

  private Entry entry(Path target, Path content) throws IOException {
    return entry(target, Files.newInputStream(content));
  }

  /** A CRC is enough to notice an edit, and is fast even for a trace of many megabytes. */
  private Entry entry(Path target, InputStream content) throws IOException {
    CRC32 crc = new CRC32();
    try (InputStream in = new CheckedInputStream(content, crc)) {
      long size = in.transferTo(OutputStream.nullOutputStream());
      String path =
          folder
              .relativize(target.toAbsolutePath())
              .toString()
              .replace('\n', ' ')
              .replace('\r', ' ');
      return new Entry(
          Long.toHexString(crc.getValue()) + "-" + size, path.replace(File.separatorChar, '/'));
    }
  }

  /** The manifest's entries; none if any of it is damaged. */
  private Set<Entry> read() throws IOException {
    Set<Entry> entries = new LinkedHashSet<>();
    try {
      for (String line : hasManifest() ? Files.readAllLines(manifest) : List.<String>of()) {
        Matcher fields = LINE.matcher(line);
        if (!fields.matches() || Path.of(fields.group(2)).isAbsolute()) {
          return damaged();
        }
        entries.add(new Entry(fields.group(1), fields.group(2)));
      }
    } catch (CharacterCodingException | InvalidPathException e) {
      return damaged();
    }
    return entries;
  }

  private Set<Entry> damaged() {
    userFiles.addDamaged(manifest);
    return new LinkedHashSet<>();
  }

  private void save(Collection<Entry> entries) throws IOException {
    if (!entries.isEmpty()) {
      Stream<String> lines = entries.stream().map(one -> one.checksum() + " " + one.path() + "\n");
      WholeFile.write(manifest, lines.sorted().collect(Collectors.joining()));
    } else if (hasManifest()) {
      HeldFiles.delete(manifest);
    }
  }
}
