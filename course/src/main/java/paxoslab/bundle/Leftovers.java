package paxoslab.bundle;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Deletes, at the next start, the files that an update leaves in a student's folder. These are the
 * jars that ran the update, which Windows locks until that process ends, and the Maven output of
 * older versions.
 */
public final class Leftovers {
  /** The Maven modules of older versions; a folder is still a module while it has a pom. */
  private static final List<String> MODULES =
      List.of("tests", "visualizer", "lab-skeleton", "lessons");

  private static final List<String> BUILT =
      List.of("lib", "build.stamp", "build.log", "build.lock");

  private Leftovers() {}

  /** Deletes the leftovers in a writable packaged tree; files in use stay until a later start. */
  public static void delete(Path root) throws IOException {
    Path index = root.resolve(LabJars.INDEX);
    if (!Files.exists(index) || !Files.isWritable(index)) {
      return;
    }
    List<String> used = List.of(Files.readString(index, StandardCharsets.UTF_8).split("\\s+"));
    try (DirectoryStream<Path> folders =
        Files.newDirectoryStream(root.resolve(LabJars.LIB), "{lab,javafx}-*")) {
      for (Path folder : folders) {
        if (!used.contains(folder.getFileName().toString())) {
          Set<Path> own = TreeUpdate.touched(root);
          delete(folder, path -> own.stream().anyMatch(file -> file.startsWith(path)));
        }
      }
    }
    for (String module : MODULES) {
      Path folder = root.resolve(module);
      if (Files.exists(folder.resolve("target")) && !Files.exists(folder.resolve("pom.xml"))) {
        delete(folder.resolve("target"), all -> true);
        delete(folder, Files::isDirectory);
        for (String file : BUILT) {
          delete(root.resolve("target/lab").resolve(file), all -> true);
        }
      }
    }
  }

  /** Deletes some of a folder's files and folders, and itself; the deepest go first. */
  private static void delete(Path top, Predicate<Path> which) throws IOException {
    if (Files.exists(top)) {
      try (Stream<Path> files = Files.walk(top)) {
        for (Path file : files.filter(which).sorted(Comparator.reverseOrder()).toList()) {
          // False for a folder with files in it, and on Windows for a file that is open.
          file.toFile().delete();
        }
      }
    }
  }
}
