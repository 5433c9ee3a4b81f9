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
  private final String digest;

  /** Reads the sources of a lab, and of the one that it continues. */
  public LabClasses(Path folder) {
    name = folder.getFileName().toString();
    if (LabLoader.sources(folder).isEmpty()) {
      throw new SolutionException(shown() + " has no Java file; ./lab new NAME writes a whole lab");
    }
    Path origin = Continuation.of(folder).map(Continuation::base).orElse(folder);
    folders = Stream.of(folder, origin).distinct().toList();
    sources = folders.stream().flatMap(one -> LabLoader.sources(one).stream()).toList();
    jars =
        folders.stream()
            .map(one -> one.resolve(HarnessCompiler.COMPILED))
            .filter(Files::exists)
            .toList();
    Map<String, String> texts = LabLoader.texts(folder, sources);
    for (Path jar : jars) {
      texts.put(LabLoader.relative(folder, jar), Digest.ofBytes(ClassFiles.inJar(jar)));
    }
    digest = Digest.ofTexts(texts);
  }

  /** The name of the file with the classes. Staff cache the students' version beside their own. */
  public String fileName() {
    return "compiled-lab-" + name + (lacksSources() ? ".students" : "");
  }

  /**
   * The content of that file in a packaged distribution, which has it beside the engine's jar.
   *
   * @throws SolutionException if the lab doesn't compile
   */
  public byte[] pack(Path cache) throws IOException {
    return CompileCache.encode(digest, get(cache));
  }

  /** True if some classes come only compiled, as students get a lab's scripted servers. */
  boolean lacksSources() {
    return !jars.isEmpty();
  }

  Optional<Map<String, byte[]>> packaged() {
    return CompileCache.packaged(fileName(), digest);
  }

  /** Class bytes by binary name. Nothing is cached unless the folder {@code cache} exists. */
  Map<String, byte[]> get(Path cache) {
    return packaged().orElseGet(() -> cached(cache));
  }

  private Map<String, byte[]> cached(Path cache) {
    return CompileCache.classes(
        cache.resolve(fileName()),
        CompileCache.harness() + " " + digest,
        () -> CompileCache.shared(() -> digest, this::compile));
  }

  private Map<String, byte[]> compile() {
    Map<String, byte[]> classes = HarnessCompiler.compile(shown(), folders, sources);
    classes.replaceAll((type, bytes) -> RecordMethods.writtenOut(bytes));
    return classes;
  }

  private String shown() {
    return Labs.FOLDER + "/" + name;
  }
}
