package paxoslab.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import paxoslab.lab.LabClasses;
import paxoslab.lab.Labs;
import paxoslab.solution.SolutionException;
import paxoslab.trace.files.Folders;
import paxoslab.trace.files.OutputFolder;

/**
 * Compiles the labs while a distribution is packed, so that the user's first command starts
 * quickly. Only sources that are in the distribution are compiled, so the classes can't leak a
 * solution.
 */
final class PrecompiledLabs {
  private PrecompiledLabs() {}

  /** Adds the labs' classes to a distribution that has these jars. */
  static void addTo(Map<String, byte[]> files, LabJars jars) throws IOException {
    addTo(files, LabJars.LIB + jars.folder() + "/");
  }

  /**
   * Adds the labs' classes to a distribution.
   *
   * @param files its contents by path
   * @param jars the folder of the harness's jar, with a final slash
   */
  static void addTo(Map<String, byte[]> files, String jars) throws IOException {
    Path copy = Files.createTempDirectory("lab-compile-");
    try {
      for (Map<String, byte[]> lab :
          Parallel.map(writeLabs(files, copy), folder -> compile(folder, copy))) {
        lab.forEach((name, classes) -> files.put(jars + name, classes));
      }
    } finally {
      Folders.delete(copy);
    }
  }

  /**
   * Compiles a lab into one archive, and returns it keyed by its file name; empty if the lab
   * doesn't compile.
   */
  private static Map<String, byte[]> compile(Path folder, Path root) throws IOException {
    try {
      LabClasses classes = new LabClasses(folder);
      return Map.of(classes.fileName(), classes.pack(OutputFolder.locate(root)));
    } catch (SolutionException unfinished) {
      // Staff may pack a lab that they are still writing. Any command that uses it reports this.
      return Map.of();
    }
  }

  /** Writes the labs' files below a folder, and returns the labs' folders. */
  private static List<Path> writeLabs(Map<String, byte[]> files, Path root) throws IOException {
    Path labs = Files.createDirectory(root.resolve(Labs.FOLDER));
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      if (file.getKey().startsWith(Labs.FOLDER + "/")) {
        Path path = root.resolve(file.getKey());
        Files.createDirectories(path.getParent());
        Files.write(path, file.getValue());
      }
    }
    try (Stream<Path> folders = Files.list(labs)) {
      return folders.filter(Labs::isLab).toList();
    }
  }
}
