package paxoslab.bundle;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * Lets one command at a time change a student's project folder. An update holds the lock from its
 * plan to its report, because a plan is valid only for the files that it was made from. The
 * operating system releases it however a process ends.
 */
public final class UpdateLock {
  private UpdateLock() {}

  /** Takes the lock until the result is closed; empty if another command has it. */
  public static Optional<Closeable> tryAcquire(Path tree) throws IOException {
    Path file = Files.createDirectories(tree.resolve(".lab")).resolve("lock");
    FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    boolean isLocked = false;
    try {
      isLocked = channel.tryLock() != null;
      return isLocked ? Optional.of(channel) : Optional.empty();
    } catch (OverlappingFileLockException _) {
      return Optional.empty();
    } finally {
      if (!isLocked) {
        channel.close();
      }
    }
  }
}
