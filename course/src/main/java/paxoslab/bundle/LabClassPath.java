package paxoslab.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Splits this process's class path into the project's own code and third-party libraries.
 *
 * @param ownEntries the project's own entries, grouped by the jar that they are packed into
 * @param libraries the third-party jars by name, without JavaFX
 */
record LabClassPath(Map<JarKind, List<Path>> ownEntries, SortedMap<String, byte[]> libraries) {
  /**
   * The entries to leave out: JavaFX, which is packed separately; the libraries of the website,
   * which only a source checkout uses; and jars of sources or unit tests.
   */
  private static final Pattern IGNORED =
      Pattern.compile("javafx.*|commonmark.*|autolink-.*|fuse\\.js-.*|.*-(sources|tests)\\.jar");

  static LabClassPath of(List<Path> classPath) throws IOException {
    Map<JarKind, List<Path>> parts = new EnumMap<>(JarKind.class);
    SortedMap<String, byte[]> libraries = new TreeMap<>();
    for (Path entry : classPath) {
      String name = String.valueOf(entry.getFileName());
      if (Files.exists(entry) && !IGNORED.matcher(name).matches()) {
        Optional<JarKind> part = JarKind.forClassPathEntry(entry);
        if (part.isPresent()) {
          parts.computeIfAbsent(part.get(), _ -> new ArrayList<>()).add(entry);
        } else if (Files.isRegularFile(entry)) {
          libraries.put(name, Files.readAllBytes(entry));
        }
      }
    }
    return new LabClassPath(parts, libraries);
  }
}
