package paxoslab.solution;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import paxoslab.util.files.Folders;

/** Reads class files: those of one package, from a directory of classes or from a jar. */
public final class ClassFiles {
  private ClassFiles() {}

  /** Class bytes by binary name, of all classes in the package of the given one. */
  static Map<String, byte[]> ofPackage(String className, ClassLoader loader) {
    String path = className.replace('.', '/') + ".class";
    URL url = loader.getResource(path);
    if (url == null) {
      throw new SolutionException(
          className + ": no such class; build the project with mvn compile");
    }
    String packageName = className.substring(0, className.lastIndexOf('.') + 1);
    try {
      if (url.getProtocol().equals("file")) {
        return inFolder(Path.of(url.toURI()).resolveSibling(""), packageName);
      }
      URL jar = ((JarURLConnection) url.openConnection()).getJarFileURL();
      try (FileSystem content = FileSystems.newFileSystem(Path.of(jar.toURI()))) {
        return inFolder(content.getPath(path).resolveSibling(""), packageName);
      }
    } catch (IOException | URISyntaxException e) {
      throw new SolutionException(className + ": can't be read from " + url + ": " + e, e);
    }
  }

  /** Class bytes by binary name, of a jar that holds nothing but classes. */
  public static Map<String, byte[]> inJar(Path file) {
    Map<String, byte[]> classes = new LinkedHashMap<>();
    try (ZipFile jar = new ZipFile(file.toFile())) {
      for (ZipEntry entry : Collections.list(jar.entries())) {
        String type = entry.getName().replaceFirst("\\.class$", "").replace('/', '.');
        classes.put(type, jar.getInputStream(entry).readAllBytes());
      }
    } catch (IOException e) {
      throw new SolutionException(file + " can't be read: " + e.getMessage(), e);
    }
    return classes;
  }

  private static Map<String, byte[]> inFolder(Path folder, String packageName) throws IOException {
    Map<String, byte[]> classes = new TreeMap<>();
    for (Path file : Folders.entries(folder, "*.class")) {
      String name = String.valueOf(file.getFileName());
      classes.put(packageName + name.replace(".class", ""), Files.readAllBytes(file));
    }
    return classes;
  }
}
