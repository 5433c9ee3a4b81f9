package paxoslab.bundle;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import paxoslab.os.HeldFiles;
import paxoslab.solution.SolutionFinder;

/**
 * Implements {@code ./lab update}, which brings a student's project folder (the <i>tree</i>) up to
 * a newer <i>bundle</i>, the zip that the course hands out. It can also copy a student's work from
 * an older tree, and undo either change.
 *
 * <p>A factory method plans the change in memory, and {@link #apply} carries it out. Each tree has
 * a manifest ({@link BundleManifest}) with the checksums of the files as they were handed out,
 * which reveals the student's edits. A newer bundle leaves edited files alone in the folders where
 * students write, and replaces them elsewhere. Before the first file changes, all affected files
 * are saved in an {@link UpdateBackup}, so no work is lost. {@link UpdateJournal} lets the next
 * command finish an interrupted change.
 */
public final class TreeUpdate {
  /**
   * The folder that gets the bundle's version of each file in which the student's edits were kept.
   */
  public static final String NEW_VERSIONS_FOLDER = ".lab/new/";

  private final Path tree;
  private final UpdateJournal journal;

  /** The bundle or older tree that supplies the files; null for an undo. */
  private final @Nullable Path source;

  /** The files to write, by path; an empty value deletes the file. */
  private final SortedMap<String, Optional<byte[]>> plannedFiles = new TreeMap<>();

  private final Map<Fate, SortedSet<String>> pathsByFate = new EnumMap<>(Fate.class);
  private final List<String> news = new ArrayList<>();

  /** What an update does to a file, for the report. A file may have more than one fate. */
  public enum Fate {
    /** It is new in this tree. */
    ADDED,
    CHANGED,
    /** The new bundle no longer has it. */
    DELETED,
    /** The student's version of this file was replaced, and is in the backup. */
    EDIT_REPLACED,
    /** Both the new bundle and the student changed it: the student's version stays. */
    EDIT_KEPT,
    /**
     * The student edited a provided file that the update doesn't carry over. It stays where it is.
     */
    EDIT_LEFT
  }

  private TreeUpdate(Path tree, UpdateJournal journal, @Nullable Path source) {
    this.journal = journal;
    this.tree = tree;
    this.source = source;
  }

  /**
   * Plans the update of a student's tree; without a bundle, uses the latest one next to the tree.
   */
  public static TreeUpdate planUpdate(Optional<Path> bundle, Path tree) throws IOException {
    UpdateJournal journal = new UpdateJournal(tree);
    BundleManifest oldManifest = journal.manifest();
    if (oldManifest.checksums().isEmpty()) {
      throw new IOException(
          "this folder has no list of its files; unpack the new zip beside it, and run"
              + " ./lab update --from OLD-FOLDER there");
    }
    BundleContents contents =
        bundle.isPresent() ? BundleContents.read(bundle.get()) : findBundleBeside(tree);
    TreeUpdate update = new TreeUpdate(tree, journal, contents.from());
    boolean isSameBundle = contents.manifest().checksums().equals(oldManifest.checksums());
    if (isSameBundle) {
      update.planRestoringTests(contents, oldManifest);
    } else {
      update.planUpgrade(contents, oldManifest);
    }
    return update;
  }

  private static BundleContents findBundleBeside(Path tree) throws IOException {
    Optional<BundleContents> bundle = BundleContents.findBeside(tree);
    if (bundle.isEmpty()) {
      throw new IOException(
          "there is no zip of Paxos Lab beside this folder; name the zip that your course hands out");
    }
    return bundle.get();
  }

  /** Restores the sources of the graded tests that the student has edited or deleted. */
  private void planRestoringTests(BundleContents bundle, BundleManifest manifest)
      throws IOException {
    for (var file : bundle.files().entrySet()) {
      String path = file.getKey();
      Optional<byte[]> current = journal.read(path);
      if (path.startsWith(TestSources.FOLDER)
          && (current.isEmpty() || isEdited(path, current, manifest))) {
        planBundleFile(path, file.getValue(), manifest);
      }
    }
  }

  /** Takes the files of a newer bundle, and deletes the unedited files that it no longer has. */
  private void planUpgrade(BundleContents bundle, BundleManifest oldManifest) throws IOException {
    if (BundleManifest.BY_AGE.compare(bundle.manifest(), oldManifest) < 0) {
      throw new IOException(
          "%s is older than this folder; to go back, use ./lab update --undo"
              .formatted(bundle.from()));
    }
    for (var file : bundle.files().entrySet()) {
      planBundleFile(file.getKey(), file.getValue(), oldManifest);
    }
    for (String path : oldManifest.checksums().keySet()) {
      Optional<byte[]> current = journal.read(path);
      if (bundle.files().containsKey(path) || current.isEmpty()) {
        continue;
      }
      if (!isEdited(path, current, oldManifest)) {
        planDelete(path);
      } else if (BundleManifest.isInStudentFolder(path)) {
        continue;
      } else if (isMovedToSubfolder(path, bundle)) {
        // A lab with both copies of a class would not compile.
        recordFate(Fate.EDIT_REPLACED, path);
        planDelete(path);
      } else {
        recordFate(Fate.EDIT_LEFT, path);
      }
    }
    plannedFiles.put(BundleManifest.NAME, Optional.of(bundle.manifest().text()));
  }

  private static boolean isMovedToSubfolder(String path, BundleContents bundle) {
    int nameStart = path.lastIndexOf('/') + 1;
    String moved =
        Pattern.quote(path.substring(0, nameStart))
            + "[^/]+/"
            + Pattern.quote(path.substring(nameStart));
    return bundle.files().keySet().stream().anyMatch(Pattern.compile(moved).asMatchPredicate());
  }

  /** The paths of the provided files that the student has edited. */
  public static List<String> editedFiles(Path tree) throws IOException {
    return BundleManifest.readFromTree(tree).editedFiles(tree);
  }

  /** Plans copying a student's work from an older tree into this one. */
  public static TreeUpdate planCopyFrom(Path older, Path tree) throws IOException {
    if (!Files.isDirectory(older.resolve(SolutionFinder.SKELETON_SOURCES))) {
      throw new IOException(
          older + " holds no lab-skeleton with your peer; name your older folder");
    }
    BundleManifest oldManifest = BundleManifest.readFromTree(older);
    TreeUpdate update = new TreeUpdate(tree, new UpdateJournal(tree), older);
    BundleManifest newManifest = update.journal.manifest();
    for (String folder : BundleManifest.STUDENT_FOLDERS) {
      for (String file : ProjectFiles.found(older.resolve(folder))) {
        String path = folder + file;
        byte[] content = Files.readAllBytes(older.resolve(path));
        if (!oldManifest.isUntouched(path, content)) {
          Optional<byte[]> current = update.journal.read(path);
          if (isEdited(path, current, newManifest) && !hasContent(current, content)) {
            update.recordFate(Fate.EDIT_REPLACED, path);
          }
          update.planWrite(path, current, content);
        }
      }
    }
    for (String path : oldManifest.editedFiles(older)) {
      if (!BundleManifest.isInStudentFolder(path)) {
        update.recordFate(Fate.EDIT_LEFT, path);
      }
    }
    return update;
  }

  /**
   * Immediately undoes the last update, but keeps the code that the student has written since.
   * Returns the applied change; empty if there was no update.
   */
  public static Optional<TreeUpdate> undo(Path tree) throws IOException {
    return undo(tree, () -> {});
  }

  static Optional<TreeUpdate> undo(Path tree, Runnable afterEachWrite) throws IOException {
    UpdateJournal journal = new UpdateJournal(tree);
    journal.closeInterruptedUpdate();
    if (UpdateBackup.BEFORE_UPDATE.count(tree) == 0) {
      return Optional.empty();
    }
    TreeUpdate undo = new TreeUpdate(tree, journal, null);
    Path zip = UpdateBackup.BEFORE_UPDATE.latest(tree);
    try (FileSystem backup = FileSystems.newFileSystem(zip)) {
      BundleManifest written = UpdateBackup.writtenFiles(backup);
      for (String path : written.checksums().keySet()) {
        undo.planRevert(path, UpdateJournal.readIfExists(backup.getPath(path)), written);
      }
    }
    journal.write(UpdateBackup.BEFORE_UNDO, undo.plannedFiles, afterEachWrite);
    HeldFiles.delete(zip);
    return Optional.of(undo);
  }

  /**
   * Plans returning one file to its state before an update.
   *
   * @param original the file's old contents; empty if the update added it
   * @param written the checksums of the files as the update left them
   */
  private void planRevert(String path, Optional<byte[]> original, BundleManifest written)
      throws IOException {
    Optional<byte[]> current = journal.read(path);
    if (original.isPresent() && hasContent(current, original.get())) {
      return;
    }
    if (isEdited(path, current, written)) {
      if (BundleManifest.isInStudentFolder(path)) {
        recordFate(Fate.EDIT_KEPT, path);
        return;
      }
      // A jar whose deletion was postponed looks edited, but isn't.
      if (!path.startsWith(LabJars.LIB)) {
        recordFate(Fate.EDIT_REPLACED, path);
      }
    }
    if (original.isPresent()) {
      planWrite(path, current, original.get());
    } else if (current.isPresent()) {
      planDelete(path);
    }
  }

  /** The zip with the old contents, relative to the tree; valid once the change was applied. */
  public Path backup() {
    UpdateBackup backup = source == null ? UpdateBackup.BEFORE_UNDO : UpdateBackup.BEFORE_UPDATE;
    return tree.relativize(backup.latest(tree));
  }

  /** The bundle or the older tree; empty if an update is undone. */
  public Optional<Path> source() {
    return Optional.ofNullable(source);
  }

  /** The paths of the files with this fate, sorted. */
  public Set<String> paths(Fate fate) {
    return pathsByFate.getOrDefault(fate, new TreeSet<>());
  }

  /** The entries that are new in the changelog, each on one line. */
  public List<String> news() {
    return news;
  }

  /** True if the tree is up to date. */
  public boolean isEmpty() {
    return plannedFiles.isEmpty() && !journal.wasInterrupted();
  }

  /** Saves a backup, and then writes and deletes the planned files. */
  public void apply() throws IOException {
    apply(() -> {});
  }

  void apply(Runnable afterEachWrite) throws IOException {
    journal.write(UpdateBackup.BEFORE_UPDATE, plannedFiles, afterEachWrite);
  }

  private void recordFate(Fate fate, String path) {
    pathsByFate.computeIfAbsent(fate, _ -> new TreeSet<>()).add(path);
  }

  private void planDelete(String path) {
    recordFate(Fate.DELETED, path);
    plannedFiles.put(path, Optional.empty());
  }

  /** Plans taking one file from the new bundle, or keeping the student's version of it. */
  private void planBundleFile(String path, byte[] content, BundleManifest oldManifest)
      throws IOException {
    Optional<byte[]> current = journal.read(path);
    boolean wasEdited = isEdited(path, current, oldManifest);
    boolean wasDeleted = current.isEmpty() && oldManifest.checksums().containsKey(path);

    if (!BundleManifest.isInStudentFolder(path)) {
      if (wasEdited && !hasContent(current, content)) {
        recordFate(Fate.EDIT_REPLACED, path);
      }
      planWrite(path, current, content);
    } else if (!wasEdited && !wasDeleted) {
      planWrite(path, current, content);
    } else if (isChangedByBundle(path, content, oldManifest) && !hasContent(current, content)) {
      // Both the student and the bundle changed the file, so offer the bundle's version separately.
      recordFate(Fate.EDIT_KEPT, path);
      plannedFiles.put(NEW_VERSIONS_FOLDER + path, Optional.of(content));
    }
  }

  private static boolean isChangedByBundle(
      String path, byte[] newContent, BundleManifest oldManifest) {
    return !oldManifest.isUntouched(path, newContent);
  }

  /** True if a file exists, and the manifest doesn't list it with these contents. */
  private static boolean isEdited(String path, Optional<byte[]> current, BundleManifest manifest) {
    return current.isPresent() && !manifest.isUntouched(path, current.get());
  }

  private void planWrite(String path, Optional<byte[]> current, byte[] content) {
    if (hasContent(current, content)) {
      return;
    }
    plannedFiles.put(path, Optional.of(content));
    recordFate(current.isPresent() ? Fate.CHANGED : Fate.ADDED, path);
    if (Changelog.hasNews(path)) {
      news.addAll(Changelog.newEntries(current.orElse(new byte[0]), content));
    }
  }

  private static boolean hasContent(Optional<byte[]> current, byte[] content) {
    return current.isPresent() && Arrays.equals(current.get(), content);
  }
}
