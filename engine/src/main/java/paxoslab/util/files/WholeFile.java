package paxoslab.util.files;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Set;
import java.util.UUID;
import paxoslab.os.HeldFiles;

/**
 * Writes a file atomically, by writing a temporary file and renaming it. If writing fails, the file
 * keeps its previous content.
 */
public final class WholeFile {
  /** Distinguishes this process's temporary files from those of others, even on other machines. */
  private static final String PROCESS_ID = UUID.randomUUID().toString().substring(0, 8);

  /** Whether the content is forced to the disk before the file is renamed. */
  private enum Durability {
    BUFFERED,
    SYNCED
  }

  private WholeFile() {}

  public interface Content {
    void write(OutputStream out) throws IOException;
  }

  /** Writes a file, and creates any missing parent directories. */
  public static void write(Path file, Content content) throws IOException {
    write(file, content, Durability.BUFFERED);
  }

  /** Writes a text in UTF-8. */
  public static void write(Path file, String text) throws IOException {
    write(file, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
  }

  /**
   * Writes a file durably, so that even a power cut leaves it complete. Syncing is slow, so a file
   * that already has this content is left alone.
   */
  public static void writeDurably(Path file, byte[] content) throws IOException {
    if (!hasContent(file, content)) {
      write(file, out -> out.write(content), Durability.SYNCED);
    }
  }

  /** Writes a file that only its owner can ever read, if the system has POSIX permissions. */
  public static void writePrivately(Path file, byte[] content) throws IOException {
    if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Set<PosixFilePermission> ownerOnly = PosixFilePermissions.fromString("rw-------");
      write(
          file,
          out -> out.write(content),
          Durability.BUFFERED,
          PosixFilePermissions.asFileAttribute(ownerOnly));
    } else {
      write(file, out -> out.write(content));
    }
  }

  /** True if the file exists with this content. */
  public static boolean hasContent(Path file, byte[] content) throws IOException {
    return Files.isRegularFile(file)
        && Files.isReadable(file)
        && Files.size(file) == content.length
        && Arrays.equals(Files.readAllBytes(file), content);
  }

  private static void write(
      Path file, Content content, Durability durability, FileAttribute<?>... attributes)
      throws IOException {
    Path target = file.toAbsolutePath();
    Files.createDirectories(target.getParent());
    // Several processes and threads may write the same file.
    String writerId = PROCESS_ID + "-" + Thread.currentThread().threadId();
    Path partial = target.resolveSibling("." + target.getFileName() + "." + writerId + ".partial");
    // Clean up if the program is interrupted. The JDK keeps each name until it exits, so repeated
    // writes of a file reuse one temporary name.
    partial.toFile().deleteOnExit();
    try {
      if (attributes.length > 0) {
        Files.createFile(partial, attributes);
      }
      try (OutputStream out = Files.newOutputStream(partial)) {
        content.write(out);
      }
      if (durability == Durability.SYNCED) {
        try (FileChannel channel = FileChannel.open(partial, StandardOpenOption.WRITE)) {
          channel.force(true);
        }
      }
      replace(target, partial);
    } finally {
      HeldFiles.delete(partial);
    }
  }

  /** Moves a temporary file to a target in the same file system, atomically. */
  public static void replace(Path target, Path partial) throws IOException {
    HeldFiles.move(partial, target, StandardCopyOption.ATOMIC_MOVE);
  }
}
