package paxoslab.trace.files;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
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

  /** A line of the manifest; the path is relative to the folder. */
  private record Entry(String checksum, String path) {}

  private final Path folder;
  private final Path manifest;

  /**
   * One group of files below a folder.
   *
   * @param group a file name; each group has its own manifest, and is replaced separately
   */
  public WrittenFiles(Path folder, String group) {
    this.folder = folder.toAbsolutePath();
    this.manifest = this.folder.resolve(MANIFESTS).resolve(group + ".list");
  }

  /** False if the group is empty, or a version without manifests wrote it. */
  public boolean hasManifest() {
    return Files.exists(manifest);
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
   * @return as {@link #moveIn}
   */
  public List<Path> replace(Path below, Map<String, byte[]> contents) throws IOException {
    Path staging = manifest.resolveSibling(manifest.getFileName() + ".partial");
    Folders.delete(staging);
    try {
      Map<Path, Path> sources = new TreeMap<>();
      for (Map.Entry<String, byte[]> content : contents.entrySet()) {
        Path staged = staging.resolve(content.getKey());
        Files.createDirectories(staged.getParent());
        sources.put(below.resolve(content.getKey()), Files.write(staged, content.getValue()));
      }
      return moveIn(sources);
    } finally {
      Folders.delete(staging);
    }
  }

  /**
   * Replaces the group by moving files into the folder.
   *
   * @param sources the files to move, by their targets
   * @return the new names of the user's files that were in the way; see {@link #setAside}
   */
  public List<Path> moveIn(Map<Path, Path> sources) throws IOException {
    List<Entry> next = new ArrayList<>();
    for (Map.Entry<Path, Path> move : sources.entrySet()) {
      next.add(entry(move.getKey(), move.getValue()));
    }
    Set<Entry> own = read();
    own.addAll(next);
    // If the process is killed halfway, the next run must recognize both old and new files.
    save(own);
    deleteStale(own, next);
    List<Path> kept = new ArrayList<>();
    for (Map.Entry<Path, Path> move : sources.entrySet()) {
      Path target = move.getKey().toAbsolutePath();
      if (Files.exists(target, NOFOLLOW_LINKS) && !isListed(target, own)) {
        kept.add(setAside(target));
      }
      Files.createDirectories(target.getParent());
      HeldFiles.move(move.getValue(), target, StandardCopyOption.REPLACE_EXISTING);
    }
    save(next);
    return kept;
  }

  /** Renames a user's file to {@code NAME.kept}, with a number if that is taken. */
  public static Path setAside(Path file) throws IOException {
    Path free = file.resolveSibling(file.getFileName() + KEPT);
    for (int number = 2; Files.exists(free, NOFOLLOW_LINKS); number++) {
      free = file.resolveSibling(file.getFileName() + "." + number + KEPT);
    }
    return HeldFiles.move(file, free);
  }

  private void deleteStale(Set<Entry> own, List<Entry> next) throws IOException {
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

  /** A CRC is enough to notice an edit, and is fast even for a trace of many megabytes. */
  private Entry entry(Path target, Path content) throws IOException {
    CRC32 crc = new CRC32();
    try (InputStream in = new CheckedInputStream(Files.newInputStream(content), crc)) {
      long size = in.transferTo(OutputStream.nullOutputStream());
      String path = folder.relativize(target.toAbsolutePath()).toString();
      return new Entry(
          Long.toHexString(crc.getValue()) + "-" + size, path.replace(File.separatorChar, '/'));
    }
  }

  private Set<Entry> read() throws IOException {
    Set<Entry> entries = new LinkedHashSet<>();
    if (hasManifest()) {
      for (String line : Files.readAllLines(manifest)) {
        String[] fields = line.split(" ", 2);
        if (fields.length == 2) {
          entries.add(new Entry(fields[0], fields[1]));
        }
      }
    }
    return entries;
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
