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
  private static final Pattern DECLARES = Pattern.compile("\\bimplements\\s+Lab\\b");

  /**
   * Compiles the class that implements {@link Lab}, and the API.
   *
   * @param kept the folder that caches the classes, if it exists
   * @throws paxoslab.solution.SolutionException if these don't compile alone, or declare no lab
   */
  static LabOutline load(Path folder, Path kept) {
    String shown = Labs.FOLDER + "/" + folder.getFileName();
    Path origin = Continuation.of(folder).map(Continuation::base).orElse(folder);
    LabClasses whole = new LabClasses(folder);
    Map<String, byte[]> outline =
        whole.lacksSources()
            ? whole.get(kept)
            : whole.packaged().orElseGet(() -> compile(shown, origin, folder, kept));
    Loader loader = new OnDemand(outline, () -> whole.get(kept));
    Lab lab = LabLoader.declaration(shown, loader.all());
    LabLoader.registerLabels(shown, lab);
    return new LabOutline(lab, new LabModel(shown, lab.model(), lab.client().type()));
  }

  private static Map<String, byte[]> compile(String shown, Path origin, Path folder, Path kept) {
    List<Path> all =
        Stream.of(folder, origin)
            .distinct()
            .flatMap(one -> LabLoader.sources(one).stream())
            .toList();
    Map<String, String> texts = LabLoader.texts(folder, all);
    List<Path> needed =
        all.stream()
            .filter(
                file ->
                    file.startsWith(origin.resolve(InstalledLab.API))
                        || DECLARES
                            .matcher(texts.getOrDefault(LabLoader.relative(folder, file), ""))
                            .find())
            .toList();
    String digest = "outline-" + Digest.ofTexts(texts);
    return CompileCache.classes(
        kept.resolve("compiled-outline-" + folder.getFileName()),
        CompileCache.harness() + " " + digest,
        () ->
            CompileCache.shared(
                () -> digest, () -> HarnessCompiler.compileOnly(shown, folder, needed)));
  }

  /** Compiles the whole lab when the declaration uses another of its classes. */
  private static final class OnDemand extends Loader {
    private final Map<String, byte[]> outline;
    private final Supplier<Map<String, byte[]>> whole;
    private @Nullable Map<String, byte[]> rest;

    OnDemand(Map<String, byte[]> outline, Supplier<Map<String, byte[]>> whole) {
      super(outline);
      this.outline = outline;
      this.whole = whole;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      if (rest == null && !outline.containsKey(name)) {
        rest = whole.get();
        add(rest);
      }
      return super.findClass(name);
    }
  }
}
