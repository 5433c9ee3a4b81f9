package paxoslab.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.commons.io.FileUtils;
import paxoslab.lab.LabClasses;
import paxoslab.lab.Labs;
import paxoslab.solution.SolutionException;
import paxoslab.util.Parallel;
import paxoslab.util.files.Folders;
import paxoslab.util.files.OutputFolder;

/**
 * Compiles the labs while a distribution is packed, so that the user's first command starts
 * quickly. Only sources that are in the distribution are compiled, so the classes can't leak a
 * solution.
 */
final class PrecompiledLabs {
  private PrecompiledLabs() {}

  /** A lab's classes by binary name, and their cache file. */
  private record CompiledLab(Map<String, byte[]> classes, String fileName, byte[] packed) {}

  /** As {@link #addTo(Map, String)}, for a distribution that has these jars. */
  static Map<String, byte[]> addTo(Map<String, byte[]> files, LabJars jars) throws IOException {
    return addTo(files, LabJars.LIB + jars.folder() + "/");
  }

  /**
   * Adds the labs' classes to a distribution, and returns them by binary name.
   *
   * @param files its contents by path
   * @param jars the folder of the harness's jar, with a final slash
   */
  static Map<String, byte[]> addTo(Map<String, byte[]> files, String jars) throws IOException {
    Path copy = Files.createTempDirectory("lab-compile-");
    Map<String, byte[]> classes = new TreeMap<>();
    try {
      for (Optional<CompiledLab> lab :
          Parallel.map(writeLabs(files, copy), folder -> compile(folder, copy))) {
        if (lab.isPresent()) {
          files.put(jars + lab.get().fileName(), lab.get().packed());
          classes.putAll(lab.get().classes());
        }
      }
    } finally {
      Folders.delete(copy);
    }
    return classes;
  }

  /** Compiles a lab; empty if it doesn't compile. */
  private static Optional<CompiledLab> compile(Path folder, Path root) throws IOException {
    try {
      LabClasses lab = new LabClasses(folder);
      Map<String, byte[]> classes = lab.get(OutputFolder.locate(root));
      return Optional.of(new CompiledLab(classes, lab.fileName(), lab.pack(classes)));
    } catch (SolutionException _) {
      // Staff may pack a lab that they are still writing. Any command that uses it reports this.
      return Optional.empty();
    }
  }

  /** Writes the labs' files below a folder, and returns the labs' folders. */
  private static List<Path> writeLabs(Map<String, byte[]> files, Path root) throws IOException {
    Path labs = Files.createDirectory(root.resolve(Labs.FOLDER));
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      if (file.getKey().startsWith(Labs.FOLDER + "/")) {
        FileUtils.writeByteArrayToFile(root.resolve(file.getKey()).toFile(), file.getValue());
      }
    }
    return Folders.entries(labs).stream().filter(Labs::isLab).toList();
  }
}
