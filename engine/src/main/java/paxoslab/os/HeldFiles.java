package paxoslab.os;

import java.io.File;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.CopyOption;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;

/**
 * Moves and deletes files that another program may have open. Windows rejects that, and its virus
 * scanners and sync clients briefly open every new file, so these methods retry there for two
 * seconds.
 */
public final class HeldFiles {
  private static final boolean WINDOWS = File.separatorChar == '\\';
  private static final int RETRIES = WINDOWS ? 40 : 0;
  private static final long PAUSE_NANOS = 50_000_000;

  private HeldFiles() {}

  interface Operation {
    void run() throws IOException;
  }

  /** A file that was still held after the last retry. */
  private static final class StillHeldException extends FileSystemException {
    private static final long serialVersionUID = 1;

    StillHeldException(Path file, FileSystemException cause) {
      super(
          file.toString(),
          null,
          "read-only, or open in another program, such as a virus scanner; close that and try again");
      initCause(cause);
    }
  }

  /** As {@link Files#move}. */
  public static Path move(Path from, Path to, CopyOption... options) throws IOException {
    retry(RETRIES, Files.exists(to) ? to : from, () -> Files.move(from, to, options));
    return to;
  }

  /** As {@link Files#deleteIfExists}. */
  public static void delete(Path file) throws IOException {
    retry(RETRIES, file, () -> Files.deleteIfExists(file));
  }

  static void retry(int retries, Path file, Operation operation) throws IOException {
    for (int retriesLeft = retries; ; retriesLeft--) {
      try {
        operation.run();
        return;
      } catch (FileSystemException e) {
        // A sharing violation has no class of its own, and its message is in the user's language.
        boolean mayBeHeld =
            e instanceof AccessDeniedException || e.getClass() == FileSystemException.class;
        if (retries == 0 || !mayBeHeld) {
          throw e;
        } else if (retriesLeft == 0) {
          throw new StillHeldException(file, e);
        }
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
  }
}
