package paxoslab.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import paxoslab.intake.Digest;
import paxoslab.solution.ClassFiles;
import paxoslab.solution.CompileCache;
import paxoslab.solution.SolutionException;
import paxoslab.solution.bytecode.RecordMethods;

/** Gets a lab's classes from the packaged distribution, or else the cache, or else javac. */
public final class LabClasses {
  private final String name;
  private final List<Path> folders;
  private final List<Path> sources;
  private final List<Path> jars;

  /** A hash of the sources and jars, which shows whether stored classes are up to date. */
  private final String digest;

  /** Reads the sources of a lab, and of the one that it continues. */
  public LabClasses(Path folder) {
    name = folder.getFileName().toString();
    if (LabLoader.sources(folder).isEmpty()) {
      throw new SolutionException(
          displayPath() + " has no Java file; ./lab new NAME writes a whole lab");
    }
    Path origin = Continuation.read(folder).map(Continuation::earlierLab).orElse(folder);
    folders = Stream.of(folder, origin).distinct().toList();
    sources = folders.stream().flatMap(labFolder -> LabLoader.sources(labFolder).stream()).toList();
    jars =
        folders.stream()
            .map(labFolder -> labFolder.resolve(HarnessCompiler.COMPILED_JAR))
            .filter(Files::exists)
            .toList();
    Map<String, String> texts = LabLoader.readSources(folder, sources);
    for (Path jar : jars) {
      texts.put(LabLoader.relativePath(folder, jar), Digest.ofBytes(ClassFiles.inJar(jar)));
    }
    digest = Digest.ofTexts(texts);
  }

  /** The name of the cache file. The students' version of a lab has a separate one. */
  public String fileName() {
    return "compiled-lab-" + name + (lacksSources() ? ".students" : "");
  }

  /**
   * Returns the content of the cache file for a packaged distribution, which keeps it beside the
   * engine's jar.
   *
   * @param classes as {@link #get} returns them
   */
  public byte[] pack(Map<String, byte[]> classes) throws IOException {
    return CompileCache.encode(digest, classes);
  }

  /** True if some classes come in a jar without sources, as in the students' version of a lab. */
  boolean lacksSources() {
    return !jars.isEmpty();
  }

  Optional<Map<String, byte[]>> packaged() {
    return CompileCache.loadPackaged(fileName(), digest);
  }

  /**
   * Class bytes by binary name. Nothing is cached unless the folder {@code cache} exists.
   *
   * @throws SolutionException if the lab doesn't compile
   */
  public Map<String, byte[]> get(Path cache) {
    return packaged().orElseGet(() -> readCacheOrCompile(cache));
  }

  private Map<String, byte[]> readCacheOrCompile(Path cache) {
    return CompileCache.loadOrCompile(
        cache.resolve(fileName()),
        CompileCache.buildId() + " " + digest,
        () -> CompileCache.loadSharedOrCompile(() -> digest, this::compile));
  }

  private Map<String, byte[]> compile() {
    Map<String, byte[]> classes = HarnessCompiler.compile(displayPath(), folders, sources);
    classes.replaceAll((_, bytes) -> RecordMethods.rewrite(bytes));
    return classes;
  }

  private String displayPath() {
    return Labs.FOLDER + "/" + name;
  }
}
