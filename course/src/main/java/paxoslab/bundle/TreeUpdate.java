package paxoslab.bundle;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import paxoslab.os.HeldFiles;
import paxoslab.solution.SolutionFinder;

/**
 * Updates a student's tree to a newer bundle, and leaves the student's own files unchanged. Before
 * the first file changes, the old contents of the affected files are saved in a zip. Each update
 * has its own zip, so no work is ever lost.
 */
public final class TreeUpdate {
  /** The folder for the bundle's new versions of files that stay unchanged. */
  public static final String NEW = ".lab/new/";

  private static final String CHANGELOG = "CHANGELOG.md";
  private static final String UPDATE = "update";
  private static final String UNDO = "undo";

  /** The backup's list of checksums of what the update wrote, to detect later edits. */
  private static final String WRITTEN = ".written";

  private final Path tree;
  private final @Nullable Path from;

  /** The files to write, by path; an empty value deletes the file. */
  private final SortedMap<String, Optional<byte[]>> files = new TreeMap<>();

  private final Map<Fate, SortedSet<String>> paths = new EnumMap<>(Fate.class);
  private final List<String> news = new ArrayList<>();

  /** The fate of a file in an update. */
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
    /** A file of the older bundle that the student had edited: it stays where it is. */
    EDIT_LEFT
  }

  private TreeUpdate(Path tree, @Nullable Path from) {
    this.tree = tree;
    this.from = from;
  }

  /**
   * Plans the update of a student's tree; without a bundle, uses the latest one next to the tree.
   */
  public static TreeUpdate to(Optional<Path> bundle, Path tree) throws IOException {
    LabFiles before = LabFiles.in(tree);
    if (before.sums().isEmpty()) {
      throw new IOException(
          "this lab has no list of its files; unpack the new one beside it, and run"
              + " ./lab update --from OLD-FOLDER there");
    }
    BundleContents next =
        bundle.isPresent()
            ? BundleContents.read(bundle.get())
            : BundleContents.beside(tree)
                .orElseThrow(
                    () ->
                        new IOException(
                            "there is no other lab beside this folder; name the zip that your"
                                + " course hands out"));
    TreeUpdate update = new TreeUpdate(tree, next.from());
    if (next.lab().sums().equals(before.sums())) {
      // Updating from the same bundle restores the graded tests.
      for (var file : next.files().entrySet()) {
        Optional<byte[]> here = read(tree.resolve(file.getKey()));
        if (file.getKey().startsWith(TestSources.FOLDER)
            && here.filter(text -> before.isUntouched(file.getKey(), text)).isEmpty()) {
          update.next(file.getKey(), file.getValue(), before);
        }
      }
      return update;
    }
    // A bundle without a time is older than any that has one.
    Instant made = next.lab().made().orElse(Instant.MIN);
    if (made.isBefore(before.made().orElse(Instant.MIN))) {
      throw new IOException(
          "%s is older than this lab; to go back, use ./lab update --undo".formatted(next.from()));
    }
    for (var file : next.files().entrySet()) {
      update.next(file.getKey(), file.getValue(), before);
    }
    for (String path : before.sums().keySet()) {
      Optional<byte[]> here = read(tree.resolve(path));
      if (next.files().containsKey(path) || here.isEmpty()) {
        continue;
      } else if (before.isUntouched(path, here.get())) {
        update.delete(path);
      } else if (!LabFiles.isStudents(path)) {
        update.add(Fate.EDIT_LEFT, path);
      }
    }
    update.files.put(LabFiles.NAME, Optional.of(next.lab().text()));
    return update;
  }

  /** The paths of the files that a student's tree was handed out with, and that were edited. */
  public static List<String> edited(Path tree) throws IOException {
    return LabFiles.in(tree).edited(tree);
  }

  /** Plans copying a student's work from an older tree into this one. */
  public static TreeUpdate from(Path older, Path tree) throws IOException {
    if (!Files.isDirectory(older.resolve(SolutionFinder.SKELETON_SOURCES))) {
      throw new IOException(
          older + " holds no lab-skeleton with your peer; name the folder of the older lab");
    }
    LabFiles handedOut = LabFiles.in(older);
    LabFiles current = LabFiles.in(tree);
    TreeUpdate update = new TreeUpdate(tree, older);
    for (String place : LabFiles.STUDENTS) {
      for (String file : ProjectFiles.found(older.resolve(place))) {
        String path = place + file;
        byte[] content = Files.readAllBytes(older.resolve(path));
        if (!handedOut.isUntouched(path, content)) {
          Optional<byte[]> here = read(tree.resolve(path));
          if (here.isPresent() && !current.isUntouched(path, here.get()) && !same(here, content)) {
            update.add(Fate.EDIT_REPLACED, path);
          }
          update.put(path, here, content);
        }
      }
    }
    for (String path : handedOut.edited(older)) {
      if (!LabFiles.isStudents(path)) {
        update.add(Fate.EDIT_LEFT, path);
      }
    }
    return update;
  }

  /** Undoes the last update, if there was one, but keeps what the student has written since. */
  public static Optional<TreeUpdate> undo(Path tree) throws IOException {
    int last = count(tree, UPDATE);
    if (last == 0) {
      return Optional.empty();
    }
    TreeUpdate undone = new TreeUpdate(tree, null);
    Path zip = zip(tree, UPDATE, last);
    try (FileSystem kept = FileSystems.newFileSystem(zip)) {
      LabFiles written = LabFiles.read(kept.getPath(WRITTEN));
      for (String path : written.sums().keySet()) {
        Optional<byte[]> here = read(tree.resolve(path));
        Optional<byte[]> before = read(kept.getPath(path));
        boolean edited = here.isPresent() && !written.isUntouched(path, here.get());
        // The jars that an update deletes stay while a process runs from them.
        if (edited
            && !LabFiles.isStudents(path)
            && !path.startsWith(LabJars.LIB)
            && !before.map(old -> same(here, old)).orElse(false)) {
          undone.add(Fate.EDIT_REPLACED, path);
        }
        if (edited && LabFiles.isStudents(path)) {
          undone.add(Fate.EDIT_KEPT, path);
        } else if (before.isPresent()) {
          undone.put(path, here, before.get());
        } else if (here.isPresent()) {
          undone.delete(path);
        }
      }
    }
    undone.apply(UNDO);
    HeldFiles.delete(zip);
    return Optional.of(undone);
  }

  /** The zip with the old contents, relative to the tree; valid once the change was applied. */
  public Path backup() {
    String name = from == null ? UNDO : UPDATE;
    return tree.relativize(zip(tree, name, count(tree, name)));
  }

  /** The bundle or the older tree; empty if an update is undone. */
  public Optional<Path> from() {
    return Optional.ofNullable(from);
  }

  /** The paths of the files with this fate, sorted. */
  public Set<String> paths(Fate fate) {
    return paths.getOrDefault(fate, new TreeSet<>());
  }

  /** The entries that are new in the changelog, each on one line. */
  public List<String> news() {
    return news;
  }

  /** True if the tree is up to date. */
  public boolean isEmpty() {
    return files.isEmpty();
  }

  /** Changes the files. */
  public void apply() throws IOException {
    apply(UPDATE);
  }

  private void apply(String name) throws IOException {
    Path zip = zip(tree, name, count(tree, name) + 1);
    SortedMap<String, byte[]> old = new TreeMap<>();
    SortedMap<String, byte[]> next = new TreeMap<>();
    for (var file : files.entrySet()) {
      read(tree.resolve(file.getKey())).ifPresent(content -> old.put(file.getKey(), content));
      next.put(file.getKey(), file.getValue().orElse(new byte[0]));
    }
    old.put(WRITTEN, LabFiles.of(next, Optional.empty()).text());
    ZipFile.write(zip, ZipFile.pack(old, Set.of()), false);
    List<Map.Entry<String, Optional<byte[]>>> inOrder = new ArrayList<>(files.entrySet());
    inOrder.sort(Comparator.comparing(file -> rank(file.getKey())));
    for (var file : inOrder) {
      Path path = tree.resolve(file.getKey());
      if (file.getValue().isEmpty() && file.getKey().startsWith(LabJars.LIB)) {
        deleteAtExit(path);
      } else if (file.getValue().isEmpty()) {
        HeldFiles.delete(path);
        deleteEmpty(tree.relativize(path).getParent());
      } else {
        ZipFile.write(path, file.getValue().get(), true);
        if (StudentTree.isExecutable(file.getKey()) && !path.toFile().setExecutable(true)) {
          throw new IOException(path + " can't be made executable");
        }
      }
    }
  }

  /** Deletes empty folders upwards, because an empty lab folder would still count as a lab. */
  private void deleteEmpty(@Nullable Path folder) {
    for (Path one = folder; one != null; one = one.getParent()) {
      // False for a folder with files in it.
      if (!tree.resolve(one).toFile().delete()) {
        return;
      }
    }
  }

  /** Writes the jars first and their index last, so the program can start at any moment. */
  private static int rank(String path) {
    if (path.equals(LabJars.INDEX)) {
      return 2;
    }
    return path.startsWith(LabJars.LIB) ? 0 : 1;
  }

  /**
   * Deletes a jar and then its folder when this process ends, because it may be running from it. A
   * jar that another process still uses is left to {@link Leftovers}.
   */
  private void deleteAtExit(Path jar) {
    Path below = tree.relativize(jar);
    for (int names = 1; names <= below.getNameCount(); names++) {
      // The JVM deletes in reverse order, and skips folders that aren't empty.
      tree.resolve(below.subpath(0, names)).toFile().deleteOnExit();
    }
  }

  /** The files that updates, or undoing them, have written or removed. */
  static Set<Path> touched(Path tree) throws IOException {
    Set<Path> paths = new TreeSet<>();
    for (String name : List.of(UPDATE, UNDO)) {
      for (int number = count(tree, name); number > 0; number--) {
        try (FileSystem kept = FileSystems.newFileSystem(zip(tree, name, number))) {
          LabFiles.read(kept.getPath(WRITTEN))
              .sums()
              .keySet()
              .forEach(path -> paths.add(tree.resolve(path)));
        }
      }
    }
    return paths;
  }

  /** The number of changes of this name, even if the last one was interrupted. */
  private static int count(Path tree, String name) {
    int count = 0;
    while (Files.exists(zip(tree, name, count + 1))) {
      count++;
    }
    return count;
  }

  private static Path zip(Path tree, String name, int number) {
    return tree.resolve(".lab").resolve("before-%s-%d.zip".formatted(name, number));
  }

  private static Optional<byte[]> read(Path file) throws IOException {
    return Files.isRegularFile(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty();
  }

  private void add(Fate fate, String path) {
    paths.computeIfAbsent(fate, any -> new TreeSet<>()).add(path);
  }

  private void delete(String path) {
    add(Fate.DELETED, path);
    files.put(path, Optional.empty());
  }

  /** Takes a file from the new bundle, or keeps the student's version. */
  private void next(String path, byte[] content, LabFiles before) throws IOException {
    Optional<byte[]> here = read(tree.resolve(path));
    boolean handedOut = before.sums().containsKey(path);
    boolean edited = here.isPresent() && !before.isUntouched(path, here.get());
    if (!LabFiles.isStudents(path)) {
      if (edited && !same(here, content)) {
        add(Fate.EDIT_REPLACED, path);
      }
      put(path, here, content);
    } else if (here.isEmpty() ? !handedOut : !edited) {
      put(path, here, content);
    } else if (!before.isUntouched(path, content) && !same(here, content)) {
      add(Fate.EDIT_KEPT, path);
      files.put(NEW + path, Optional.of(content));
    }
  }

  private void put(String path, Optional<byte[]> here, byte[] content) {
    if (same(here, content)) {
      return;
    }
    files.put(path, Optional.of(content));
    add(here.isPresent() ? Fate.CHANGED : Fate.ADDED, path);
    if (path.equals(CHANGELOG)) {
      news.addAll(Changelog.news(here.orElse(new byte[0]), content));
    }
  }

  private static boolean same(Optional<byte[]> here, byte[] content) {
    return here.isPresent() && Arrays.equals(here.get(), content);
  }
}
