package paxoslab.cli.common;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Explains why a file can't be read or written, and what to do about it. Java's own message is
 * often only the file's name.
 */
public final class FileErrors {
  private static final Pattern DISK_FULL =
      Pattern.compile("No space left on device|not enough space on the disk|Disk quota exceeded");

  private FileErrors() {}

  public static String describe(IOException e) {
    String message = e.getMessage() == null ? e.toString() : e.getMessage();
    if (DISK_FULL.matcher(message).find()) {
      return "the disk is full; free some space, then try again";
    }
    if (!(e instanceof FileSystemException fileError) || fileError.getFile() == null) {
      return message;
    }
    Path file = Path.of(fileError.getFile());
    if (e instanceof AccessDeniedException) {
      return describeAccessDenied(file);
    } else if (e instanceof NoSuchFileException) {
      return file + ": no such file or directory";
    } else if (e instanceof FileAlreadyExistsException) {
      return "can't write " + file + ": another file has this name; rename or delete that";
    } else if (e instanceof NotDirectoryException) {
      return file + " is not a directory";
    } else if (message.contains("Read-only file system")) {
      return "can't write to "
          + nearestExistingFolder(file)
          + ": read-only file system; use your own folder";
    }
    return message;
  }

  private static String describeAccessDenied(Path file) {
    if (Files.exists(file) && !Files.isReadable(file)) {
      return "can't read " + file + ": permission denied; change its permissions";
    }
    return "can't write to "
        + nearestExistingFolder(file)
        + ": permission denied; change its permissions, or use your own folder";
  }

  /** The nearest existing directory above the file, whose own name may be temporary. */
  private static Path nearestExistingFolder(Path file) {
    Path parent = file.toAbsolutePath().getParent();
    if (parent == null) {
      return file;
    }
    return Files.exists(parent) ? parent : nearestExistingFolder(parent);
  }
}
