package paxoslab.course.download;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import paxoslab.intake.Intake;
import paxoslab.util.files.Folders;

/**
 * The files in a downloaded directory or zip, by path, without hidden files. A folder's path ends
 * in a slash. A link is treated as an empty folder, so that a student who submitted nothing usable
 * doesn't disappear.
 */
record Download(Closeable source, SortedMap<String, Download.Content> files) implements Closeable {
  /** Matches a path from its first hidden name to the end. */
  private static final Pattern HIDDEN =
      Pattern.compile(
          "(?:^|(?<=/))(?:"
              + Folders.HIDING_DOT
              + "|(?:__MACOSX|Thumbs\\.db|desktop\\.ini)(?:/|$)).*",
          Pattern.DOTALL);

  private static final int MAX_LISTED_ZIP_BYTES = 20_000_000;

  interface Content {
    InputStream open() throws IOException;

    /** Reads at most this many bytes from the start. */
    default byte[] bytes(int maxBytes) throws IOException {
      try (InputStream in = open()) {
        return in.readNBytes(maxBytes);
      }
    }
  }

  /** A top-level file. */
  Content file(String name) {
    return Objects.requireNonNull(files.get(name));
  }

  /** How much of a directory to list. A zip is always listed in full. */
  enum Depth {
    /** Enough to recognize the platform, and fast even for hundreds of cloned repositories. */
    TWO_LEVELS,
    ALL_LEVELS
  }

  static Download open(Path path, Depth depth) throws IOException {
    if (Files.isDirectory(path)) {
      // The path may be a link to the directory.
      Path root = path.toRealPath();
      Download download = new Download(() -> {}, new TreeMap<>());
      int levels = depth == Depth.ALL_LEVELS ? Integer.MAX_VALUE : 2;
      for (Path file : Folders.filesAndFolders(root, levels)) {
        if (depth == Depth.ALL_LEVELS
            && Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)
            && !Files.isReadable(file)) {
          throw new AccessDeniedException(file.toString());
        }
        download.add(
            root.relativize(file).toString(),
            Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS),
            () -> Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS));
      }
      return download;
    }
    ZipFile zip = ZipFile.builder().setPath(path).get();
    Download download = new Download(zip, new TreeMap<>());
    for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
      download.add(
          entry.getName(),
          !entry.isDirectory() && !entry.isUnixSymlink(),
          () -> zip.getInputStream(entry));
    }
    return download;
  }

  private void add(String path, boolean isFile, Content content) {
    String name = path.replace('\\', '/').replaceFirst("^\\./", "");
    String normalized = isFile ? name : name.replaceFirst("/*$", "/");
    // Drop a hidden file but keep its folder.
    String visiblePath = HIDDEN.matcher(normalized).replaceFirst("");
    if (!visiblePath.isEmpty()) {
      files.put(visiblePath, content);
    }
  }

  /** The names of the top-level files and folders, sorted. */
  List<String> names() {
    return files.keySet().stream()
        .map(name -> name.replaceFirst("(?s)/.*", ""))
        .distinct()
        .sorted()
        .toList();
  }

  /** The content of a folder, or the whole download if the name is empty. */
  Download subfolder(String folder) {
    return folder.isEmpty() ? this : new Download(source, filesUnder(folder));
  }

  /** True for a top-level folder or archive, except a zip that certainly holds no code. */
  boolean mayBeProject(String name) {
    if (isDirectory(name)) {
      return true;
    } else if (!Intake.isArchive(name)) {
      return false;
    }
    try (ZipFile zip =
        ZipFile.builder()
            .setSeekableByteChannel(
                new SeekableInMemoryByteChannel(file(name).bytes(MAX_LISTED_ZIP_BYTES)))
            .get()) {
      return Collections.list(zip.getEntries()).stream()
          .map(ZipArchiveEntry::getName)
          .anyMatch(path -> Intake.isSource(path) || Intake.isArchive(path));
    } catch (IOException _) {
      // It is a tar, or large, or damaged. Intake reads it later, and reports any damage.
      return true;
    }
  }

  boolean isDirectory(String name) {
    return !files.containsKey(name);
  }

  /**
   * The files under a top-level name, by relative path. If the name is a file, its path is empty.
   */
  SortedMap<String, Content> filesUnder(String name) {
    SortedMap<String, Content> found = new TreeMap<>();
    if (files.containsKey(name)) {
      found.put("", files.get(name));
    }
    // Every path that starts with "name/" ('0' follows '/' in ASCII), except the folder itself.
    files
        .subMap(name + "/\0", name + "0")
        .forEach((path, content) -> found.put(path.substring(name.length() + 1), content));
    return found;
  }

  @Override
  public void close() throws IOException {
    source.close();
  }
}
