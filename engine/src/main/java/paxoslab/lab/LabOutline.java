package paxoslab.lab;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.history.Model;
import paxoslab.intake.Digest;
import paxoslab.lab.HarnessCompiler.Loader;
import paxoslab.solution.CompileCache;

/**
 * The part of a lab that is needed to show a recorded run: its declaration and its model. Its
 * invariants and tests, which take most of the time to compile, are compiled only if they are used.
 */
record LabOutline(Lab declaration, Model model) {
  private static final Pattern IMPLEMENTS_LAB = Pattern.compile("\\bimplements\\s+Lab\\b");

  /**
   * Compiles the class that implements {@link Lab}, and the API.
   *
   * @param cache the folder that caches the classes, if it exists
   * @throws paxoslab.solution.SolutionException if these don't compile alone, or declare no lab
   */
  static LabOutline load(Path folder, Path cache) {
    String displayPath = Labs.FOLDER + "/" + folder.getFileName();
    Path origin = Continuation.read(folder).map(Continuation::earlierLab).orElse(folder);
    LabClasses wholeLab = new LabClasses(folder);
    Map<String, byte[]> outline =
        wholeLab.lacksSources()
            ? wholeLab.get(cache)
            : wholeLab.packaged().orElseGet(() -> compile(displayPath, origin, folder, cache));
    Loader loader = new OnDemandLoader(outline, () -> wholeLab.get(cache));
    Lab lab = LabLoader.instantiateLab(displayPath, loader.loadAll());
    LabLoader.registerLabels(displayPath, lab);
    return new LabOutline(lab, new LabModel(displayPath, lab.model(), lab.client().type()));
  }

  private static Map<String, byte[]> compile(
      String displayPath, Path origin, Path folder, Path cache) {
    List<Path> sources =
        Stream.of(folder, origin)
            .distinct()
            .flatMap(labFolder -> LabLoader.sources(labFolder).stream())
            .toList();
    Map<String, String> texts = LabLoader.readSources(folder, sources);
    List<Path> needed =
        sources.stream()
            .filter(file ->
                file.startsWith(origin.resolve(InstalledLab.API))
                    || IMPLEMENTS_LAB
                        .matcher(texts.getOrDefault(LabLoader.relativePath(folder, file), ""))
                        .find())
            .toList();
    String digest = "outline-" + Digest.ofTexts(texts);
    return CompileCache.loadOrCompile(
        cache.resolve("compiled-outline-" + folder.getFileName()),
        CompileCache.buildId() + " " + digest,
        () ->
            CompileCache.loadSharedOrCompile(
                () -> digest, () -> HarnessCompiler.compileOnly(displayPath, folder, needed)));
  }

  /** Compiles the whole lab when the declaration uses another of its classes. */
  private static final class OnDemandLoader extends Loader {
    private final Map<String, byte[]> outline;
    private final Supplier<Map<String, byte[]>> wholeLab;
    private @Nullable Map<String, byte[]> allClasses;

    OnDemandLoader(Map<String, byte[]> outline, Supplier<Map<String, byte[]>> wholeLab) {
      super(outline);
      this.outline = outline;
      this.wholeLab = wholeLab;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      if (allClasses == null && !outline.containsKey(name)) {
        allClasses = wholeLab.get();
        add(allClasses);
      }
      return super.findClass(name);
    }
  }
}
