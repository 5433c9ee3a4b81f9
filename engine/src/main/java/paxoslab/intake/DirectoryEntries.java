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
import paxoslab.intake.Collector.EntryType;

/** Reads a submission that is a directory. Links aren't followed, and only files are opened. */
final class DirectoryEntries {
  private record Found(String path, Path file, EntryType type) {}

  private DirectoryEntries() {}

  static void read(Path directory, Collector collector) throws IOException {
    List<Found> all = new ArrayList<>();
    list(directory, "", all);
    // Sort by name, because directory order differs between file systems.
    all.sort(Comparator.comparing(Found::path));
    for (Found found : all) {
      offer(found.path, found.file, found.type, collector);
    }
  }

  /** Offers a file or directory. The "./" makes {@code C:x} a plain name, not a drive path. */
  static void offer(String path, Path file, EntryType type, Collector collector)
      throws IOException {
    collector.offer("./" + path, type, most -> content(file, path, most));
  }

  /**
   * Lists a directory recursively, without entering hidden ones. Stops once it exceeds the limit.
   */
  private static void list(Path directory, String path, List<Found> all) {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
      for (Path file : files) {
        String name = String.valueOf(file.getFileName());
        EntryType type =
            type(Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS));
        all.add(new Found(path + name, file, type));
        if (all.size() > Limits.MAX_ENTRIES) {
          return;
        }
        if (type == EntryType.DIRECTORY && EntryPath.hidden(name, true).isEmpty()) {
          list(file, path + name + "/", all);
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
  private static byte[] content(Path file, String path, int most) {
    // If a link has replaced the file meanwhile, opening it fails.
    try (InputStream in =
        Files.newInputStream(file, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
      return in.readNBytes(most);
    } catch (IOException e) {
      throw unreadable(path, e);
    }
  }

  private static RefusedException unreadable(String path, IOException e) {
    String why = e instanceof AccessDeniedException ? "access denied" : e.getMessage();
    String what = path.isEmpty() ? "can't" : Printable.of(path) + " can't";
    return new RefusedException(what + " be read (" + why + "); fix its permissions");
  }
}
