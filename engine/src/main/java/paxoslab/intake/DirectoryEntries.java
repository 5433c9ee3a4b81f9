package paxoslab.intake;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import paxoslab.intake.SubmissionCollector.EntryType;

/** Reads a submission that is a directory. Links aren't followed, and only files are opened. */
final class DirectoryEntries {
  private record Entry(String path, Path file, EntryType type) {}

  private DirectoryEntries() {}

  static void read(Path directory, SubmissionCollector collector) throws IOException {
    List<Entry> entries = new ArrayList<>();
    list(directory, "", entries);
    // Sort by name, because directory order differs between file systems.
    entries.sort(Comparator.comparing(Entry::path));
    for (Entry entry : entries) {
      offer(entry.path, entry.file, entry.type, collector);
    }
  }

  /**
   * Passes a file or directory to the collector. The prefix "./" keeps a name such as {@code C:x}
   * from being taken for a Windows drive.
   */
  static void offer(String path, Path file, EntryType type, SubmissionCollector collector)
      throws IOException {
    collector.offer("./" + path, type, maxBytes -> readContent(file, path, maxBytes));
  }

  /**
   * Lists a directory recursively, without entering hidden ones. Stops once there are too many
   * entries, which the collector then reports.
   */
  private static void list(Path directory, String path, List<Entry> entries) {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
      for (Path file : files) {
        String name = String.valueOf(file.getFileName());
        EntryType type =
            type(Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS));
        entries.add(new Entry(path + name, file, type));
        if (entries.size() > SubmissionLimits.MAX_ENTRIES) {
          return;
        }
        if (type == EntryType.DIRECTORY && EntryPath.hiddenPrefix(name, true).isEmpty()) {
          list(file, path + name + "/", entries);
        }
      }
    } catch (DirectoryIteratorException e) {
      throw unreadable(path, Objects.requireNonNull(e.getCause()));
    } catch (IOException e) {
      throw unreadable(path, e);
    }
  }

  private static EntryType type(BasicFileAttributes attributes) {
    if (attributes.isSymbolicLink()) {
      return EntryType.LINK;
    } else if (attributes.isDirectory()) {
      return EntryType.DIRECTORY;
    }
    return attributes.isRegularFile() ? EntryType.FILE : EntryType.SPECIAL;
  }

  /**
   * Reads the first bytes of a file.
   *
   * @param path its path in the submission, for error messages
   */
  private static byte[] readContent(Path file, String path, int maxBytes) {
    // If a link has replaced the file meanwhile, opening it fails.
    try (InputStream in =
        Files.newInputStream(file, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
      return in.readNBytes(maxBytes);
    } catch (IOException e) {
      throw unreadable(path, e);
    }
  }

  private static RejectedSubmissionException unreadable(String path, IOException e) {
    String reason = e instanceof AccessDeniedException ? "access denied" : e.getMessage();
    String subject = path.isEmpty() ? "can't" : Printable.escape(path) + " can't";
    return new RejectedSubmissionException(
        subject + " be read (" + reason + "); fix its permissions");
  }
}
