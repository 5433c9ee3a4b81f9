package paxoslab.bundle;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import paxoslab.os.HeldFiles;
import paxoslab.util.files.Folders;
import paxoslab.util.files.WholeFile;

/**
 * Reads and writes a student's tree for {@link TreeUpdate}, so that a change may stop anywhere.
 *
 * <p>A change first stages its files, so a full disk leaves the tree as it was. It then saves its
 * backup as {@code .lab/unfinished.zip}, moves the files into place, and finally gives the backup
 * its number. While that zip exists, this class shows the tree as it was before the interrupted
 * change. So the next change makes a whole plan, report and backup, even from another bundle.
 */
final class UpdateJournal {
  private final Path tree;
  private final Path unfinished;

  /** The old contents of the files that an interrupted change wrote; empty if it added the file. */
  private final Map<String, Optional<byte[]>> originals = new TreeMap<>();

  /** The kind of the interrupted change; null if there is none. */
  private @Nullable UpdateBackup interrupted;

  /** True if the student has since edited a file whose older version is in that backup. */
  private boolean wasEditedSince;

  UpdateJournal(Path tree) throws IOException {
    this.tree = tree;
    unfinished = tree.resolve(".lab/unfinished.zip");
    if (Files.exists(unfinished)) {
      try (FileSystem backup = FileSystems.newFileSystem(unfinished)) {
        interrupted = UpdateBackup.seriesOf(backup);
        BundleManifest written = UpdateBackup.writtenFiles(backup);
        for (String path : written.checksums().keySet()) {
          byte[] current = readIfExists(tree.resolve(path)).orElse(new byte[0]);
          Optional<byte[]> original = readIfExists(backup.getPath(path));
          if (written.isUntouched(path, current)) {
            originals.put(path, original);
          } else if (original.isPresent() && !Arrays.equals(original.get(), current)) {
            wasEditedSince = true;
          }
        }
      }
    }
  }

  static Optional<byte[]> readIfExists(Path file) throws IOException {
    return Files.isRegularFile(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty();
  }

  /** A file of the tree, without the effect of an interrupted change. */
  Optional<byte[]> read(String path) throws IOException {
    Optional<byte[]> original = originals.get(path);
    return original != null ? original : readIfExists(tree.resolve(path));
  }

  BundleManifest manifest() throws IOException {
    byte[] list = read(BundleManifest.NAME).orElse(new byte[0]);
    return BundleManifest.parse(list, tree.resolve(BundleManifest.NAME));
  }

  boolean wasInterrupted() {
    return interrupted != null;
  }

  /** Makes an interrupted update the latest one, so that it can be undone as far as it got. */
  void closeInterruptedUpdate() throws IOException {
    if (interrupted == UpdateBackup.BEFORE_UPDATE) {
      WholeFile.replace(interrupted.next(tree), unfinished);
      interrupted = null;
      originals.clear();
    }
  }

  /**
   * Changes the tree.
   *
   * @param plannedFiles the new contents by path; an empty value deletes the file
   * @param afterEachWrite runs at each point where the change can be interrupted
   */
  void write(
      UpdateBackup series, Map<String, Optional<byte[]>> plannedFiles, Runnable afterEachWrite)
      throws IOException {
    // What only the interrupted change wrote is reverted.
    SortedMap<String, Optional<byte[]>> files = new TreeMap<>(originals);
    files.putAll(plannedFiles);
    Path staging = tree.resolve(".lab/staged");
    Folders.delete(staging);
    try {
      Map<String, Path> staged = stage(files, staging, afterEachWrite);
      Path backup = staging.resolve("backup.zip");
      WholeFile.writeDurably(backup, series.pack(files, this));
      afterEachWrite.run();
      if (interrupted != null && wasEditedSince) {
        Path copy = Files.copy(unfinished, staging.resolve("interrupted.zip"));
        WholeFile.replace(interrupted.next(tree), copy);
      }
      WholeFile.replace(unfinished, backup);
      afterEachWrite.run();
      for (String path :
          files.keySet().stream()
              .sorted(Comparator.comparing(UpdateJournal::writeOrder))
              .toList()) {
        Path file = staged.get(path);
        if (file != null) {
          Files.createDirectories(tree.resolve(path).getParent());
          WholeFile.replace(tree.resolve(path), file);
        } else if (files.getOrDefault(path, Optional.empty()).isEmpty()) {
          delete(path);
        }
        afterEachWrite.run();
      }
    } finally {
      Folders.delete(staging);
    }
    WholeFile.replace(series.next(tree), unfinished);
    afterEachWrite.run();
    // Until now, an exit had to leave the old jars, because the program needs them to start.
    files.forEach((path, content) -> {
      if (content.isEmpty() && path.startsWith(LabJars.LIB)) {
        deleteAtExit(Path.of(path));
      }
    });
  }

  /** Writes the contents that the tree lacks into a folder, and returns their files by path. */
  private Map<String, Path> stage(
      Map<String, Optional<byte[]>> files, Path staging, Runnable afterEachWrite)
      throws IOException {
    Map<String, Path> staged = new TreeMap<>();
    for (Map.Entry<String, Optional<byte[]>> planned : files.entrySet()) {
      String path = planned.getKey();
      byte[] content = planned.getValue().orElse(null);
      if (content != null && !WholeFile.hasContent(tree.resolve(path), content)) {
        Path file = staging.resolve(String.valueOf(staged.size()));
        WholeFile.writeDurably(file, content);
        if (StudentTree.isExecutable(path) && !file.toFile().setExecutable(true, false)) {
          throw new IOException(tree.resolve(path) + " can't be made executable");
        }
        staged.put(path, file);
        afterEachWrite.run();
      }
    }
    return staged;
  }

  /** The jars' index follows the files, so that the program starts at every point. */
  private static int writeOrder(String path) {
    return List.of(LabJars.INDEX, BundleManifest.NAME).indexOf(path);
  }

  /** Deletes a file and the folders that this empties, which would still count as labs. */
  private void delete(String path) throws IOException {
    Path file = tree.resolve(path);
    if (!path.startsWith(LabJars.LIB)) {
      HeldFiles.delete(file);
      Path folder = file.getParent();
      // Deleting fails at the first folder that isn't empty.
      while (folder != null && (folder.toFile().delete() || Files.notExists(folder))) {
        folder = folder.getParent();
      }
    } else if (!path.matches(LabJars.LIB + "(lab|javafx)-[^/]*/.*")) {
      // This fails on Windows while an editor holds the file, and is tried again at the exit.
      file.toFile().delete();
    }
  }

  /**
   * Deletes a jar and then its folder when this process ends, because it may be running from it. A
   * jar that another process still uses is left to {@link UpdateLeftovers}.
   */
  private void deleteAtExit(Path jar) {
    for (int depth = 1; depth <= jar.getNameCount(); depth++) {
      // The JVM deletes in reverse order, and skips folders that aren't empty.
      tree.resolve(jar.subpath(0, depth)).toFile().deleteOnExit();
    }
  }
}
