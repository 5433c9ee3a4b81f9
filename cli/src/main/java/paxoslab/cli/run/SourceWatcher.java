package paxoslab.cli.run;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.commons.io.function.Uncheck;
import org.jspecify.annotations.Nullable;

/**
 * Notices saved sources by polling their attributes. The JDK's {@code WatchService} takes seconds
 * on macOS, and misses changes on network and container mounts.
 */
final class SourceWatcher {
  static final long POLL_MILLIS = 50;

  /**
   * The attributes that reveal a save. The file key (the inode) changes if an editor saves by
   * renaming a temporary file.
   */
  private record Version(FileTime modified, long size, @Nullable Object fileKey) {}

  private final List<Path> watchedPaths;

  /** The files as of the last {@link #awaitStableFiles}, or of the constructor. */
  private Map<Path, Version> seen;

  private long nextPollNanos = System.nanoTime();
  private boolean changed;

  /** Watches files, and the Java sources in directories. They need not exist. */
  SourceWatcher(List<Path> watchedPaths) {
    this.watchedPaths = watchedPaths;
    seen = readVersions();
  }

  /**
   * Waits until two polls in a row find the same files, and makes them the baseline for {@link
   * #hasChanged}.
   *
   * @return the files that were saved or deleted since the previous call
   */
  synchronized Set<Path> awaitStableFiles() throws InterruptedException {
    Map<Path, Version> atLastCall = seen;
    Map<Path, Version> atLastPoll;
    seen = readVersions();
    do {
      atLastPoll = seen;
      Thread.sleep(POLL_MILLIS);
      seen = readVersions();
    } while (!seen.equals(atLastPoll));
    nextPollNanos = System.nanoTime();
    changed = false;
    Set<Path> saved = new HashSet<>(atLastCall.keySet());
    saved.addAll(seen.keySet());
    saved.removeIf(file -> Objects.equals(atLastCall.get(file), seen.get(file)));
    return saved;
  }

  /**
   * True if a file changed since {@link #awaitStableFiles}. It polls at most every {@link
   * #POLL_MILLIS}, so it is cheap to call often.
   */
  synchronized boolean hasChanged() {
    if (!changed && System.nanoTime() - nextPollNanos >= 0) {
      changed = !readVersions().equals(seen);
      nextPollNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS);
    }
    return changed;
  }

  private Map<Path, Version> readVersions() {
    Map<Path, Version> versions = new HashMap<>();
    SimpleFileVisitor<Path> visitor =
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            boolean skipped = isHidden(folder) || folder.endsWith("target");
            return skipped && !watchedPaths.contains(folder)
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (watchedPaths.contains(file) || isSource(String.valueOf(file.getFileName()))) {
              versions.put(
                  file,
                  new Version(
                      attributes.lastModifiedTime(), attributes.size(), attributes.fileKey()));
            }
            return FileVisitResult.CONTINUE;
          }

          // A file is missing for a moment while some editors save it.
          @Override
          public FileVisitResult visitFileFailed(Path file, IOException reason) {
            return FileVisitResult.CONTINUE;
          }
        };
    for (Path path : watchedPaths) {
      Uncheck.run(() ->
          Files.walkFileTree(
              path, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, visitor));
    }
    return versions;
  }

  /**
   * True if a slash-separated path names a Java file that isn't hidden, as editors' lock and backup
   * files are.
   */
  static boolean isSource(String path) {
    return path.endsWith(".java") && !path.startsWith(".", path.lastIndexOf('/') + 1);
  }

  private static boolean isHidden(Path path) {
    return String.valueOf(path.getFileName()).startsWith(".");
  }
}
