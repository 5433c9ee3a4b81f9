package paxoslab.bundle;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The two series of backups that {@link TreeUpdate} keeps in a student's project folder (the
 * "tree"). Each backup is a numbered zip, such as {@code .lab/before-update-1.zip}, with the old
 * contents of the files that one change affected.
 */
enum UpdateBackup {
  BEFORE_UPDATE("update"),
  BEFORE_UNDO("undo");

  /**
   * The zip entry with the checksums of the files' new contents, by which an undo detects later
   * edits.
   */
  private static final String WRITTEN_FILES = ".written";

  private static final String UNDO_MARK = ".undo";

  private final String label;

  UpdateBackup(String label) {
    this.label = label;
  }

  /**
   * Packs a backup of this series.
   *
   * @param plannedFiles the new contents by path; a value is empty if the file will be deleted
   */
  byte[] pack(SortedMap<String, Optional<byte[]>> plannedFiles, UpdateJournal tree)
      throws IOException {
    SortedMap<String, byte[]> entries = new TreeMap<>();
    SortedMap<String, byte[]> newContents = new TreeMap<>();
    for (var planned : plannedFiles.entrySet()) {
      tree.read(planned.getKey()).ifPresent(content -> entries.put(planned.getKey(), content));
      newContents.put(planned.getKey(), planned.getValue().orElse(new byte[0]));
    }
    entries.put(WRITTEN_FILES, BundleManifest.of(newContents, Optional.empty()).text());
    if (this == BEFORE_UNDO) {
      entries.put(UNDO_MARK, new byte[0]);
    }
    return ZipFile.pack(entries);
  }

  /** The series of an opened backup that has no number yet. */
  static UpdateBackup seriesOf(FileSystem backup) {
    return Files.exists(backup.getPath(UNDO_MARK)) ? BEFORE_UNDO : BEFORE_UPDATE;
  }

  int count(Path tree) {
    int count = 0;
    while (Files.exists(zip(tree, count + 1))) {
      count++;
    }
    return count;
  }

  Path latest(Path tree) {
    return zip(tree, count(tree));
  }

  Path next(Path tree) {
    return zip(tree, count(tree) + 1);
  }

  /** Reads, from an opened backup, the checksums of the files as its change left them. */
  static BundleManifest writtenFiles(FileSystem backup) throws IOException {
    return BundleManifest.read(backup.getPath(WRITTEN_FILES));
  }

  /** The files that any backed-up update or undo has written or deleted. */
  static Set<Path> changedFiles(Path tree) throws IOException {
    Set<Path> files = new TreeSet<>();
    for (UpdateBackup series : values()) {
      for (int number = series.count(tree); number > 0; number--) {
        try (FileSystem backup = FileSystems.newFileSystem(series.zip(tree, number))) {
          writtenFiles(backup).checksums().keySet().forEach(path -> files.add(tree.resolve(path)));
        }
      }
    }
    return files;
  }

  private Path zip(Path tree, int number) {
    return tree.resolve(".lab").resolve("before-%s-%d.zip".formatted(label, number));
  }
}
