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
import org.apache.commons.io.function.IOFunction;
import org.apache.commons.io.function.IOSupplier;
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
    return open(from, top -> read(from, top));
  }

  /** Applies a function to the top folder of a zip or folder. */
  private static <T> T open(Path from, IOFunction<Path, T> reader) throws IOException {
    if (Files.isDirectory(from)) {
      return reader.apply(from);
    }
    try (FileSystem zip = FileSystems.newFileSystem(from);
        Stream<Path> manifests =
            Files.find(zip.getPath("/"), 3, (path, _) -> path.endsWith(BundleManifest.NAME))) {
      return reader.apply(manifests.findFirst().map(Path::getParent).orElse(zip.getPath("/")));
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
    record Candidate(Path path, BundleManifest manifest) {}
    List<Candidate> candidates = new ArrayList<>();
    for (Path path : Folders.entries(parent)) {
      boolean isCandidate =
          path.toString().endsWith(".zip") || Files.exists(path.resolve(BundleManifest.NAME));
      if (isCandidate && !path.equals(folder)) {
        ifReadable(() -> open(path, BundleManifest::readFromTree))
            .ifPresent(manifest -> candidates.add(new Candidate(path, manifest)));
      }
    }
    // The manifests give the order, so that only one bundle at a time is in memory.
    candidates.sort(
        Comparator.comparing(Candidate::manifest, BundleManifest.BY_AGE.reversed())
            .thenComparing(Candidate::path));
    for (Candidate candidate : candidates) {
      Optional<BundleContents> bundle = ifReadable(() -> read(candidate.path()));
      if (bundle.isPresent()) {
        return bundle;
      }
    }
    return Optional.empty();
  }

  private static <T> Optional<T> ifReadable(IOSupplier<T> reader) {
    try {
      return Optional.of(reader.get());
    } catch (IOException _) {
      // The parent may also hold other downloads, and other people's folders.
      return Optional.empty();
    }
  }
}
