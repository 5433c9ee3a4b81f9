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
 * Splits this process's class path into the project's own parts and its libraries.
 *
 * @param parts the directories or jars of each part
 * @param libraries the third-party jars by name, without JavaFX
 */
record LabClassPath(Map<JarKind, List<Path>> parts, SortedMap<String, byte[]> libraries) {
  /**
   * JavaFX differs between systems, and only a checkout renders Markdown. Jars of sources and of
   * unit tests aren't libraries.
   */
  private static final Pattern NEITHER =
      Pattern.compile("javafx.*|commonmark.*|autolink-.*|.*-(sources|tests)\\.jar");

  static LabClassPath of(List<Path> classPath) throws IOException {
    Map<JarKind, List<Path>> parts = new EnumMap<>(JarKind.class);
    SortedMap<String, byte[]> libraries = new TreeMap<>();
    for (Path entry : classPath) {
      String name = String.valueOf(entry.getFileName());
      if (Files.exists(entry) && !NEITHER.matcher(name).matches()) {
        Optional<JarKind> part = JarKind.in(entry);
        if (part.isPresent()) {
          parts.computeIfAbsent(part.get(), kind -> new ArrayList<>()).add(entry);
        } else if (Files.isRegularFile(entry)) {
          libraries.put(name, Files.readAllBytes(entry));
        }
      }
    }
    return new LabClassPath(parts, libraries);
  }
}
