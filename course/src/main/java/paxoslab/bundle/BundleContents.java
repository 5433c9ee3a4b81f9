package paxoslab.bundle;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.ProviderNotFoundException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipException;
import paxoslab.util.files.Folders;

/**
 * A bundle (the project that a course hands out to students), read from its zip or its unpacked
 * folder.
 *
 * @param from the zip or folder
 * @param manifest the bundle's list of files and their checksums
 * @param files the contents by path
 */
record BundleContents(Path from, BundleManifest manifest, SortedMap<String, byte[]> files) {
  static BundleContents read(Path from) throws IOException {
    if (Files.isDirectory(from)) {
      return read(from, from);
    }
    try (FileSystem zip = FileSystems.newFileSystem(from);
        Stream<Path> manifests =
            Files.find(
                zip.getPath("/"), 3, (path, attributes) -> path.endsWith(BundleManifest.NAME))) {
      return read(from, manifests.findFirst().map(Path::getParent).orElse(zip.getPath("/")));
    } catch (ZipException | ProviderNotFoundException e) {
      throw new IOException(from + " is not a zip file, or it is damaged; download it again", e);
    }
  }

  private static BundleContents read(Path from, Path top) throws IOException {
    BundleManifest lab = BundleManifest.readFromTree(top);
    if (lab.checksums().isEmpty()) {
      throw new IOException(
          from
              + " is not a lab bundle, or lacks its list of files. If it is an older one that"
              + " you worked in, run ./lab update --from FOLDER in the new lab");
    }
    SortedMap<String, byte[]> files = new TreeMap<>();
    for (String path : lab.checksums().keySet()) {
      Path file = top.resolve(path);
      files.put(path, Files.isRegularFile(file) ? Files.readAllBytes(file) : new byte[0]);
      if (!lab.isUntouched(path, files.get(path))) {
        // Somebody works in that folder, and an update must not pass their work on.
        throw new IOException(
            "%s differs from the bundle: %s was edited; name the zip instead"
                .formatted(from, path));
      }
    }
    return new BundleContents(from, lab, files);
  }

  /**
   * Finds the newest bundle next to a student's project folder: a zip, or a folder that nobody has
   * worked in.
   */
  static Optional<BundleContents> findBeside(Path tree) throws IOException {
    Path folder = tree.toAbsolutePath().normalize();
    Path parent = folder.getParent();
    if (parent == null) {
      return Optional.empty();
    }
    List<BundleContents> found = new ArrayList<>();
    for (Path path : Folders.entries(parent)) {
      boolean isCandidate =
          path.toString().endsWith(".zip") || Files.exists(path.resolve(BundleManifest.NAME));
      if (isCandidate && !path.equals(folder)) {
        try {
          found.add(read(path));
        } catch (IOException notABundle) {
          // The parent may also hold other downloads, and other people's folders.
          continue;
        }
      }
    }
    return found.stream()
        .max(
            Comparator.comparing(BundleContents::manifest, BundleManifest.BY_AGE)
                .thenComparing(BundleContents::from, Comparator.reverseOrder()));
  }
}
