package paxoslab.util.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.os.HeldFiles;

/** Lists, protects and deletes folders. */
public final class Folders {
  /**
   * A pattern for the dot that hides a name. Learning platforms write a dot for a missing part of a
   * student's name, as in ". Kumar_17", and Moodle names a folder after a group such as ".NET".
   */
  public static final String HIDING_DOT = "\\.(?![ ,]|[^_/]*_\\d+_assignsubmission_)";

  private static final int STICKY_BIT = 01000;

  private Folders() {}

  /** A folder's own files and folders in sorted order; none if there is no such folder. */
  public static List<Path> entries(Path folder) throws IOException {
    return entries(folder, "*");
  }

  /** As {@link #entries(Path)}, but only those whose names match a glob. */
  public static List<Path> entries(Path folder, String glob) throws IOException {
    List<Path> entries = new ArrayList<>();
    if (Files.isDirectory(folder)) {
      try (DirectoryStream<Path> matches = Files.newDirectoryStream(folder, glob)) {
        matches.forEach(entries::add);
      } catch (DirectoryIteratorException e) {
        throw e.getCause();
      }
    }
    return entries.stream().sorted().toList();
  }

  /** Lists the files below a folder at any depth, as {@link #files(Path, int)} does. */
  public static List<Path> files(Path folder) throws IOException {
    return files(folder, Integer.MAX_VALUE);
  }

  /**
   * Lists the files below a folder in sorted order. Hidden folders aren't entered. Links and
   * unreadable entries count as files.
   *
   * @param maxDepth the number of levels to list; a folder on the last level counts as a file
   */
  public static List<Path> files(Path folder, int maxDepth) throws IOException {
    return files(folder, maxDepth, /* withFolders= */ false);
  }

  /** Like {@link #files(Path, int)}, but also lists the subfolders that it enters. */
  public static List<Path> filesAndFolders(Path folder, int maxDepth) throws IOException {
    return files(folder, maxDepth, /* withFolders= */ true);
  }

  private static List<Path> files(Path folder, int maxDepth, boolean withFolders)
      throws IOException {
    List<Path> files = new ArrayList<>();
    Files.walkFileTree(
        folder,
        Set.of(),
        maxDepth,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
            if (directory.equals(folder)) {
              return FileVisitResult.CONTINUE;
            }
            if (isHidden(directory)) {
              return FileVisitResult.SKIP_SUBTREE;
            }
            if (withFolders) {
              files.add(directory);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            files.add(file);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) {
            files.add(file);
            return FileVisitResult.CONTINUE;
          }
        });
    files.sort(null);
    return files;
  }

  private static boolean isHidden(Path directory) {
    return directory.getFileName().toString().matches("(?s)" + HIDING_DOT + ".*");
  }

  /**
   * True for a folder such as {@code /tmp}, which has the sticky bit because all users share it.
   */
  public static boolean isForAllUsers(Path folder) throws IOException {
    return folder.getFileSystem().supportedFileAttributeViews().contains("unix")
        && ((int) Files.getAttribute(folder, "unix:mode") & STICKY_BIT) != 0;
  }

  /** Restricts a folder to its owner, if the file system has POSIX permissions. */
  public static void restrictToOwner(Path folder) throws IOException {
    PosixFileAttributeView view = Files.getFileAttributeView(folder, PosixFileAttributeView.class);
    if (view != null) {
      view.setPermissions(PosixFilePermissions.fromString("rwx------"));
    }
  }

  /** Deletes a folder with its content, if it exists; links are deleted, not followed. */
  public static void delete(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return;
    }
    List<Path> childrenFirst;
    try (Stream<Path> files = Files.walk(folder)) {
      childrenFirst = files.sorted(Comparator.reverseOrder()).toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    for (Path file : childrenFirst) {
      HeldFiles.delete(file);
    }
  }
}
