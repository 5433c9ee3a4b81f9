package paxoslab.trace;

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

/** Writes files that are either complete or, if writing fails, what they were before. */
public final class WholeFile {
  /** Tells the unfinished files of this process from those of others, even on another machine. */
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
   * Writes a file that even a power cut leaves complete. This takes the disk a moment, so a file
   * that already has this content is left alone.
   */
  public static void writeSafely(Path file, byte[] content) throws IOException {
    boolean same =
        Files.isRegularFile(file)
            && Files.isReadable(file)
            && Files.size(file) == content.length
            && Arrays.equals(Files.readAllBytes(file), content);
    if (!same) {
      write(file, out -> out.write(content), true);
    }
  }

  private static void write(Path file, Content content, boolean safely) throws IOException {
    Path target = file.toAbsolutePath();
    Files.createDirectories(target.getParent());
    // Several processes and threads may write the same file.
    String writer = PROCESS + "-" + Thread.currentThread().getId();
    Path partial = target.resolveSibling("." + target.getFileName() + "." + writer + ".partial");
    // If somebody ends the program meanwhile, nothing is left. The JDK keeps each name until then,
    // so a file that is written again and again has the same one.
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
      try {
        Files.move(partial, target, StandardCopyOption.ATOMIC_MOVE);
      } catch (AtomicMoveNotSupportedException e) {
        Files.move(partial, target, StandardCopyOption.REPLACE_EXISTING);
      }
    } finally {
      Files.deleteIfExists(partial);
    }
  }
}
