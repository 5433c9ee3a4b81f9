package paxoslab.bundle;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import paxoslab.bundle.source.LibrarySources;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;

/**
 * The jar with the tests and helpers of a course's labs other than Paxos. Maven and editors need it
 * to compile a student's test that calls these helpers; runs load them from the labs' folders.
 */
final class LabTestsJar {
  private static final String LABS = Labs.FOLDER + "/";

  private LabTestsJar() {}

  /**
   * The jar's path in a tree with these files; empty if they have no such lab. The name changes
   * with the labs, because an update can't replace a jar that an editor on Windows holds open.
   */
  static Optional<String> path(Map<String, byte[]> files) {
    SortedMap<String, byte[]> code = new TreeMap<>(files);
    code.keySet().removeIf(path -> !path.matches(LABS + ".*\\.(java|jar)"));
    return code.isEmpty()
        ? Optional.empty()
        : Optional.of(LabJars.LIB + "tests-" + BundleManifest.checksum(code) + ".jar");
  }

  /**
   * Packs the labs' classes, with their sources for editors.
   *
   * @param classes by binary name
   */
  static byte[] pack(Map<String, byte[]> classes, Map<String, byte[]> files) {
    SortedMap<String, byte[]> jar = new TreeMap<>();
    classes.forEach((name, bytes) -> {
      // Maven compiles a copy of each lab's API, which solutions need too.
      if (!name.contains("." + InstalledLab.API + ".")) {
        String path = name.replace('.', '/');
        jar.put(path + ".class", bytes);
        for (String folder : List.of(LABS, LibrarySources.FOLDER)) {
          byte[] source = files.get(folder + path + ".java");
          if (source != null) {
            jar.put(path + ".java", source);
          }
        }
      }
    });
    return ZipFile.compress(jar);
  }
}
