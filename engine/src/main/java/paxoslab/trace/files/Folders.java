package paxoslab.trace.files;

import java.io.IOException;
import java.io.UncheckedIOException;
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
  private Folders() {}

  /**
   * The files below a folder, sorted: skips hidden folders, but includes links and unreadable
   * entries.
   *
   * @param levels how deep to look; a folder on the last level is among the files
   * @param withFolders true to have all folders among them
   */
  public static List<Path> files(Path folder, int levels, boolean withFolders) throws IOException {
    List<Path> files = new ArrayList<>();
    Files.walkFileTree(
        folder,
        Set.of(),
        levels,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path inside, BasicFileAttributes attributes) {
            // Platforms write "." for a student's missing name, as in ". Kumar_17".
            boolean hidden =
                !inside.equals(folder)
                    && inside.getFileName().toString().matches("(?s)\\.(?![ ,]).*");
            if (withFolders && !hidden && !inside.equals(folder)) {
              files.add(inside);
            }
            return hidden ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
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

  /** Restricts a folder to its owner, if the file system has POSIX permissions. */
  public static void closeToOthers(Path folder) throws IOException {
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
    List<Path> all;
    try (Stream<Path> files = Files.walk(folder)) {
      all = files.sorted(Comparator.reverseOrder()).toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    for (Path file : all) {
      HeldFiles.delete(file);
    }
  }
}
