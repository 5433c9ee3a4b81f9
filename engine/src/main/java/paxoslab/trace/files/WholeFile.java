package paxoslab.trace.files;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.UUID;
import paxoslab.os.HeldFiles;

/** Writes files atomically: if writing fails, the file keeps its previous content. */
public final class WholeFile {
  /** Distinguishes this process's temporary files from those of others, even on other machines. */
  private static final String PROCESS = UUID.randomUUID().toString().substring(0, 8);

  private WholeFile() {}

  public interface Content {
    void write(OutputStream out) throws IOException;
  }

  /** Writes a file, and the directories above it. */
  public static void write(Path file, Content content) throws IOException {
    write(file, content, false);
  }

  /** Writes a text in UTF-8. */
  public static void write(Path file, String text) throws IOException {
    write(file, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
  }

  /**
   * Writes a file durably, so that even a power cut leaves it complete. Syncing is slow, so a file
   * that already has this content is left alone.
   */
  public static void writeSafely(Path file, byte[] content) throws IOException {
    if (!has(file, content)) {
      write(file, out -> out.write(content), true);
    }
  }

  /** True if the file exists with this content. */
  public static boolean has(Path file, byte[] content) throws IOException {
    return Files.isRegularFile(file)
        && Files.isReadable(file)
        && Files.size(file) == content.length
        && Arrays.equals(Files.readAllBytes(file), content);
  }

  private static void write(Path file, Content content, boolean safely) throws IOException {
    Path target = file.toAbsolutePath();
    Files.createDirectories(target.getParent());
    // Several processes and threads may write the same file.
    String writer = PROCESS + "-" + Thread.currentThread().getId();
    Path partial = target.resolveSibling("." + target.getFileName() + "." + writer + ".partial");
    // Clean up if the program is interrupted. The JDK keeps each name until it exits, so repeated
    // writes of a file reuse one temporary name.
    partial.toFile().deleteOnExit();
    try {
      try (OutputStream out = Files.newOutputStream(partial)) {
        content.write(out);
      }
      if (safely) {
        try (FileChannel channel = FileChannel.open(partial, StandardOpenOption.WRITE)) {
          channel.force(true);
        }
      }
      replace(target, partial);
    } finally {
      HeldFiles.delete(partial);
    }
  }

  static void replace(Path target, Path partial) throws IOException {
    try {
      HeldFiles.move(partial, target, StandardCopyOption.ATOMIC_MOVE);
    } catch (AtomicMoveNotSupportedException e) {
      HeldFiles.move(partial, target, StandardCopyOption.REPLACE_EXISTING);
    } catch (HeldFiles.StillHeldException e) {
      if (!Files.isRegularFile(target) || !Files.isWritable(target)) {
        throw e;
      }
      // Windows never replaces an open file, but most scanners allow renaming and deleting it.
      Path old = target.resolveSibling("." + target.getFileName() + "." + UUID.randomUUID());
      HeldFiles.move(target, old);
      try {
        HeldFiles.move(partial, target);
      } catch (IOException notReplaced) {
        HeldFiles.move(old, target);
        throw notReplaced;
      }
      HeldFiles.delete(old);
    }
  }
}
