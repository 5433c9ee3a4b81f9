package paxoslab.solution;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.tools.DiagnosticCollector;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.ForwardingJavaFileObject;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardLocation;
import paxoslab.intake.Intake;

/**
 * Finds the files that a {@link SourceScope} needs. Javac compiles the scope's entry files with all
 * others on its source path, where it opens a file only if a name resolves to one of its types.
 */
final class NeededFiles extends ForwardingJavaFileManager<MemoryFiles> {
  private final String packageName;
  private final List<JavaFileObject> entryFiles = new ArrayList<>();
  private final Map<String, List<JavaFileObject>> otherFilesByType = new TreeMap<>();
  private final Set<String> needed = new TreeSet<>();

  private NeededFiles(MemoryFiles files, Sources sources) throws IOException {
    super(files);
    packageName = sources.packageName();
    needed.addAll(sources.entryFiles());
    for (JavaFileObject file : files.sources(sources)) {
      String fileName = MemoryFiles.fileName(file);
      if (needed.contains(fileName)) {
        entryFiles.add(file);
        continue;
      }
      Set<String> types = Intake.declaredTypes(file.getCharContent(true).toString());
      // A file whose declaration is damaged is still found by its name, so that its error shows.
      for (String type : types.isEmpty() ? Set.of(fileName.replace(".java", "")) : types) {
        otherFilesByType.computeIfAbsent(type, _ -> new ArrayList<>()).add(file);
      }
    }
  }

  /** Returns the sources without the files that their scope doesn't need. */
  static Sources select(Sources sources, JavaCompiler compiler) {
    try (MemoryFiles memory = new MemoryFiles(Javac.borrowFileManager(compiler), sources.kit())) {
      NeededFiles files = new NeededFiles(memory, sources);
      // Errors are reported when the selected files are compiled.
      DiagnosticCollector<JavaFileObject> unreported = new DiagnosticCollector<>();
      List<String> options = Javac.options("-implicit:class");
      compiler
          .getTask(Writer.nullWriter(), files, unreported, options, null, files.entryFiles)
          .call();
      Map<String, String> selected = new TreeMap<>(sources.files());
      selected.keySet().retainAll(files.needed);
      return sources.with(sources.name(), selected);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Iterable<JavaFileObject> list(
      Location location, String listedPackage, Set<JavaFileObject.Kind> kinds, boolean recurse)
      throws IOException {
    if (location != StandardLocation.SOURCE_PATH || !listedPackage.equals(packageName)) {
      return super.list(location, listedPackage, kinds, recurse);
    }
    List<JavaFileObject> listed = new ArrayList<>();
    otherFilesByType.forEach(
        (type, files) -> listed.add(new TypeSource(type, preferNamed(type, files))));
    return listed;
  }

  /** On a source path, a type belongs to the file of its name, if there is one. */
  private static List<JavaFileObject> preferNamed(String type, List<JavaFileObject> files) {
    for (JavaFileObject file : files) {
      if (file.isNameCompatible(type, JavaFileObject.Kind.SOURCE)) {
        return List.of(file);
      }
    }
    return files;
  }

  @Override
  public String inferBinaryName(Location location, JavaFileObject file) {
    return file instanceof TypeSource source
        ? packageName + "." + source.type
        : super.inferBinaryName(location, file);
  }

  /** The source of one top-level type, which records that javac has read it. */
  private final class TypeSource extends ForwardingJavaFileObject<JavaFileObject> {
    private final String type;
    private final List<JavaFileObject> declaringFiles;

    TypeSource(String type, List<JavaFileObject> declaringFiles) {
      super(declaringFiles.getFirst());
      this.type = type;
      this.declaringFiles = declaringFiles;
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) throws IOException {
      // If several files declare the type, only the student knows which one is meant.
      declaringFiles.forEach(file -> needed.add(MemoryFiles.fileName(file)));
      return super.getCharContent(ignoreEncodingErrors);
    }
  }
}
