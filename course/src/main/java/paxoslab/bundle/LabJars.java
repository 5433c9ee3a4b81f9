package paxoslab.bundle;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import paxoslab.bundle.source.LibrarySources;

/**
 * Builds the folder {@code lib} of a packaged distribution, with everything needed to run without a
 * build. The project's jars and their libraries are in a folder whose name changes with their
 * contents. So an update never has to replace a jar that a running process holds open, which
 * Windows forbids. The file {@code jars.txt} names the folders that the launchers use.
 *
 * @param folder the folder of the lab's own jars, below {@code lib}
 * @param files the contents by path; each path begins with {@code lib/}
 * @param ownFiles the uncompressed contents of the project's own jars by {@code JAR/PATH}, which
 *     {@link LeakCheck} searches for copies of a solution
 */
record LabJars(String folder, SortedMap<String, byte[]> files, SortedMap<String, byte[]> ownFiles) {
  static final String LIB = "lib/";

  /** The file that names the folders of the project's jars and of JavaFX. */
  static final String INDEX = LIB + "jars.txt";

  /**
   * Packs the running program.
   *
   * @param classPath its entries; those that are neither the project's nor a library are omitted
   * @param root the project's directory, for the sources
   * @param javaFx JavaFX for all systems
   */
  static LabJars of(List<Path> classPath, Path root, JavaFxJars javaFx) throws IOException {
    String version =
        StudentProject.version(Files.readAllBytes(root.resolve(StudentProject.POM))).orElse("0");
    LabClassPath lab = LabClassPath.of(classPath);
    SortedMap<String, byte[]> jars = new TreeMap<>(lab.libraries());
    String manifestClassPath =
        String.join(" ", jars.keySet())
            + lab.ownEntries().keySet().stream()
                .filter(part -> part != JarKind.HARNESS)
                .map(part -> " " + part.baseName + "-" + version + ".jar")
                .collect(Collectors.joining());
    SortedMap<String, byte[]> ownContents = new TreeMap<>();
    SortedMap<String, byte[]> files = new TreeMap<>();
    for (var part : lab.ownEntries().entrySet()) {
      String name = part.getKey().baseName + "-" + version;
      SortedMap<String, byte[]> classes = JarKind.readClasses(part.getValue());
      SortedMap<String, byte[]> sources = part.getKey().sources(root);
      LibrarySources.withholdSolutions(sources);
      files.putAll(LibrarySources.select(sources));
      classes.forEach((path, content) -> ownContents.put(name + ".jar/" + path, content));
      sources.forEach((path, content) -> ownContents.put(name + "-sources.jar/" + path, content));
      if (part.getKey() == JarKind.HARNESS) {
        // The manifest makes this jar pull all others onto the class path.
        classes.put(JarFile.MANIFEST_NAME, manifest(manifestClassPath));
      }
      if (part.getKey() != JarKind.WINDOW) {
        // Eclipse and VS Code attach no sources to a jar from a folder, but find those inside it.
        classes.putAll(sources);
      }
      jars.put(name + ".jar", ZipFile.compress(classes));
      jars.put(name + "-sources.jar", ZipFile.compress(sources));
    }
    // The class path contains the libraries' versions, so it must affect the checksum too.
    SortedMap<String, byte[]> checksumInput = new TreeMap<>(ownContents);
    checksumInput.put(manifestClassPath, new byte[0]);
    String folder = "lab-" + BundleManifest.checksum(checksumInput);
    jars.forEach((name, content) -> files.put(LIB + folder + "/" + name, content));
    javaFx
        .files()
        .forEach((name, content) -> files.put(LIB + javaFx.folder() + "/" + name, content));
    files.put(LIB + ThirdParty.FILE, ThirdParty.notices(lab.libraries()));
    String index = folder + " " + javaFx.folder() + "\n";
    files.put(INDEX, index.getBytes(StandardCharsets.UTF_8));
    return new LabJars(folder, files, ownContents);
  }

  /** True if one of the project's own jars has an entry with this path. */
  boolean holds(String entry) {
    return ownFiles.keySet().stream().anyMatch(path -> path.endsWith(".jar/" + entry));
  }

  /** The path of the first file whose name matches. */
  Optional<String> find(String nameRegex) {
    return files.keySet().stream()
        .filter(path -> path.substring(path.lastIndexOf('/') + 1).matches(nameRegex))
        .findFirst();
  }

  private static byte[] manifest(String classPath) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classPath);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    manifest.write(bytes);
    return bytes.toByteArray();
  }
}
