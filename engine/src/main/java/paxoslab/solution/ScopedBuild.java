package paxoslab.solution;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import paxoslab.intake.LeftOut;
import paxoslab.solution.bytecode.CompiledClasses;

/**
 * Builds a solution so that errors outside its {@link SourceScope} don't stop it. If the whole
 * package compiles and passes the scan, that is the solution. Otherwise only the needed files are
 * compiled and scanned, and the solution has no other classes. Its digest covers all files in both
 * cases.
 */
public final class ScopedBuild {
  private ScopedBuild() {}

  /**
   * Builds a solution without its base.
   *
   * @param compiler runs {@link SolutionCompiler#classes}, perhaps with a cache or in a sandbox
   * @throws SolutionException if the needed files don't compile, or don't fill their roles
   */
  public static Solution build(Sources sources, Function<Sources, Map<String, byte[]>> compiler) {
    Sources whole = sources.scopedTo(SourceScope.EVERY_FILE);
    int entryFiles = sources.entryFiles().size();
    boolean canOmitFiles = entryFiles > 0 && entryFiles < sources.files().size();
    String problem;
    try {
      Solution solution = SolutionCompiler.solution(whole, compiler.apply(whole));
      if (solution.refusals().isEmpty() || !canOmitFiles) {
        return solution;
      }
      problem = solution.refusals().getFirst().toString();
    } catch (SolutionException e) {
      if (!canOmitFiles) {
        throw e;
      }
      problem = summary(e).replace(sources.name() + ": ", "").replace("does not compile: ", "");
    }
    Map<String, byte[]> classes = compiler.apply(sources);
    Solution solution = SolutionCompiler.solution(sources, classes);
    return solution.refusals().isEmpty()
        ? solution.withNote(note(sources, classes, problem))
        : solution;
  }

  /** The message's heading and its first error, in one line. */
  private static String summary(SolutionException e) {
    return String.valueOf(e.getMessage())
        .lines()
        .limit(2)
        .map(String::strip)
        .collect(Collectors.joining(": "));
  }

  private static LeftOut note(Sources sources, Map<String, byte[]> classes, String problem) {
    LabKit kit = sources.kit();
    Set<String> omitted = new TreeSet<>(sources.files().keySet());
    omitted.removeAll(
        new CompiledClasses(classes, kit.api(), kit.apiPackage()).sourceFiles().values());
    omitted.remove("package-info.java"); // It has no class even if it is compiled.
    return new LeftOut(
        omitted.isEmpty() ? "other classes" : String.join(", ", omitted),
        "this part doesn't need it, so its tests run in spite of this error: " + problem);
  }
}
