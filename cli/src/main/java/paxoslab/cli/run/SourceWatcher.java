package paxoslab.cli.run;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.commons.io.function.Uncheck;
import org.jspecify.annotations.Nullable;

/**
 * Notices saved sources by polling their attributes. The JDK's {@code WatchService} takes seconds
 * on macOS, and misses changes on network and container mounts.
 *
 * <p>A poll reads only the sources that are already known. To find new ones, the folders are listed
 * too, but the more files they hold, the less often.
 */
final class SourceWatcher {
  static final long POLL_MILLIS = 50;

  /** The pause for each file that was read, which is some fifty times as long as reading it. */
  private static final long PAUSE_NANOS_PER_FILE = 200_000;

  /**
   * The attributes that reveal a save. The file key (the inode) changes if an editor saves by
   * renaming a temporary file.
   */
  private record Version(FileTime modified, long size, @Nullable Object fileKey) {}

  private final List<Path> watchedPaths;
  private final LongSupplier clock;

  /** The files as of the last {@link #awaitStableFiles}, or of the constructor. */
  private Map<Path, Version> seen;

  private long nextPollNanos;
  private long nextListingNanos;
  private boolean changed;

  /** Watches files, and the Java sources in directories. They need not exist. */
  SourceWatcher(List<Path> watchedPaths) {
    this(watchedPaths, System::nanoTime);
  }

  /** As above, with another clock, in nanoseconds. */
  SourceWatcher(List<Path> watchedPaths, LongSupplier clock) {
    this.clock = clock;
    this.watchedPaths = watchedPaths;
    seen = listVersions();
    nextPollNanos = clock.getAsLong();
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
    seen = listVersions();
    do {
      atLastPoll = seen;
      Thread.sleep(POLL_MILLIS);
      seen = listVersions();
    } while (!seen.equals(atLastPoll));
    nextPollNanos = clock.getAsLong();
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
    if (!changed && clock.getAsLong() - nextPollNanos >= 0) {
      boolean isListingDue = clock.getAsLong() - nextListingNanos >= 0;
      changed = !seen.equals(isListingDue ? listVersions() : read(seen.keySet()).versions);
      nextPollNanos = afterPauseFor(seen.size());
    }
    return changed;
  }

  /** The time at which so many files may be read again. */
  private long afterPauseFor(int files) {
    return clock.getAsLong()
        + Math.max(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS), files * PAUSE_NANOS_PER_FILE);
  }

  private Map<Path, Version> listVersions() {
    Listing listing = read(watchedPaths);
    nextListingNanos = afterPauseFor(listing.entries);
    return listing.versions;
  }

  private Listing read(Collection<Path> filesAndFolders) {
    Listing listing = new Listing();
    for (Path path : filesAndFolders) {
      Uncheck.run(() ->
          Files.walkFileTree(
              path, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, listing));
    }
    return listing;
  }

  /** Collects the versions of the sources, and counts all files and folders. */
  private final class Listing extends SimpleFileVisitor<Path> {
    private final Map<Path, Version> versions = new HashMap<>();
    private int entries;

    @Override
    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
      entries++;
      boolean skipped = isHidden(folder) || folder.endsWith("target");
      return skipped && !watchedPaths.contains(folder)
          ? FileVisitResult.SKIP_SUBTREE
          : FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
      entries++;
      if (watchedPaths.contains(file) || isSource(String.valueOf(file.getFileName()))) {
        versions.put(
            file,
            new Version(attributes.lastModifiedTime(), attributes.size(), attributes.fileKey()));
      }
      return FileVisitResult.CONTINUE;
    }

    // A file is missing for a moment while some editors save it.
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException reason) {
      return FileVisitResult.CONTINUE;
    }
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
