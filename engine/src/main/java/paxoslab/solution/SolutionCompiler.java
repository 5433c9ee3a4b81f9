package paxoslab.solution;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.ToolProvider;
import paxoslab.intake.Digest;

/**
 * Compiles a solution in memory, against the student API alone, and prepares it for loading.
 *
 * <pre>{@code
 * Solution solution = SolutionCompiler.compile("ada", Map.of("PaxosPeer.java", text));
 * }</pre>
 */
public final class SolutionCompiler {
  /** The first line of the message on sources with errors; a line for each error follows. */
  public static final String NOT_COMPILED = "does not compile";

  public static final String STUDENT_PACKAGE = "paxoslab.student";

  /** The advice on sources that make a compiler fail or run without end. */
  public static final String TOO_MUCH = "; use smaller constants, and less nesting and repetition";

  private static final int MAX_ERRORS = 5;

  private static final String JAVA_25 =
      "Note: your code must be Java 25, without preview features.";

  private static final String MOVE = "Subpackages are not graded: move their classes to %s.";

  private static final Pattern LATER_FEATURE =
      Pattern.compile("compiler\\.err\\.(feature\\.not\\.supported|(is\\.)?preview)");

  /** The missing resource by the text that javac prints. */
  private static final Map<String, String> LACKS =
      Map.of("java.lang.OutOfMemoryError", "memory", "java.lang.StackOverflowError", "stack");

  private static final List<String> OPTIONS = Javac.options("-implicit:none");

  static final String REFERENCE_PACKAGE = "paxoslab.reference";

  private SolutionCompiler() {}

  /**
   * Compiles sources that are in memory.
   *
   * @param name the solution's name in reports
   * @param files texts of package {@code paxoslab.student} by file name
   */
  public static Solution compile(String name, Map<String, String> files) {
    return compile(new Sources(name, STUDENT_PACKAGE, new TreeMap<>(files), List.of()));
  }

  public static Solution compile(Sources sources) {
    return sources.onPeers(
        ScopedBuild.build(sources, SolutionCompiler::classes), SolutionCompiler::compile);
  }

  /**
   * The solution of sources that were compiled before, in this process or in another one.
   *
   * @param classes the result of {@link #classes}
   * @throws SolutionException if they have no peer
   */
  public static Solution solution(Sources sources, Map<String, byte[]> classes) {
    return SolutionBuilder.build(
        sources,
        sources.packageName() + "." + mainClass(sources),
        Digest.ofTexts(sources.files()),
        classes);
  }

  /**
   * Compiles the files that the scope needs, and does no more: needs nothing but the JDK and the
   * student API.
   *
   * @throws SolutionException if they don't compile
   */
  public static Map<String, byte[]> classes(Sources sources) {
    String main = mainClass(sources) + ".java";
    if (!sources.files().containsKey(main)) {
      throw new SolutionException(
          shown(sources) + ": no " + main + " of package " + sources.packageName());
    }
    return CompileCache.loadSharedOrCompile(
        () -> CompileCache.digest(sources), () -> javac(sources));
  }

  /** Its name for messages, with the folder if it is a lab's own stub or reference. */
  private static String shown(Sources sources) {
    return !sources.kit().isPaxos() && !sources.packageName().startsWith(STUDENT_PACKAGE)
        ? "%s in labs/%s".formatted(sources.name(), sources.packageName().replace('.', '/'))
        : sources.name();
  }

  /** The class without which there is no solution. */
  private static String mainClass(Sources sources) {
    return (sources.kit().isPaxos() ? SolutionRole.PEER : sources.kit().servers().get(0))
        .simpleName();
  }

  static Map<String, byte[]> javac(Sources sources) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    if (compiler == null) {
      throw new SolutionException(
          sources.name() + ": this Java has no compiler; use a JDK, 25 or newer");
    }
    Sources needed =
        sources.scope() == SourceScope.EVERY_FILE ? sources : NeededFiles.select(sources, compiler);
    DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
    StringWriter printed = new StringWriter();
    try (MemoryFiles files = new MemoryFiles(Javac.borrowFileManager(compiler), sources.kit())) {
      if (compiler.getTask(printed, files, found, OPTIONS, null, files.sources(needed)).call()) {
        return files.classes();
      }
      String brief = shown(sources) + ": " + inWords(found, printed.toString(), sources);
      if (found.getDiagnostics().stream().noneMatch(d -> d.getKind() == Diagnostic.Kind.ERROR)) {
        throw new SolutionException(brief);
      }
      String errors =
          CompileErrorText.format(found, MemoryFiles::fileName) + advice(found, sources);
      throw new SolutionException(brief, shown(sources) + ": " + NOT_COMPILED + errors);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String inWords(
      DiagnosticCollector<JavaFileObject> found, String printed, Sources sources) {
    List<String> errors =
        found.getDiagnostics().stream()
            .filter(d -> d.getKind() == Diagnostic.Kind.ERROR)
            .map(error -> CompileErrorText.oneLine(error, Long.MAX_VALUE, MemoryFiles::fileName))
            .distinct()
            .toList();
    if (errors.isEmpty()) {
      // Javac itself has failed.
      for (Map.Entry<String, String> lack : LACKS.entrySet()) {
        if (printed.contains(lack.getKey())) {
          return "the compiler ran out of " + lack.getValue() + TOO_MUCH;
        }
      }
      return NOT_COMPILED + ": javac says " + printed.lines().findFirst().orElse("nothing");
    }
    String listed =
        errors.stream()
            .limit(MAX_ERRORS)
            .collect(Collectors.joining("\n  ", NOT_COMPILED + "\n  ", ""));
    int more = errors.size() - MAX_ERRORS;
    return listed + (more > 0 ? "\n  and " + more + " more" : "") + advice(found, sources);
  }

  /** A line with the remedy, if javac's message hides the cause of an error; else empty. */
  private static String advice(DiagnosticCollector<JavaFileObject> found, Sources sources) {
    for (Diagnostic<? extends JavaFileObject> error : found.getDiagnostics()) {
      if (isSubpackage(error, sources.packageName())) {
        return "\n  " + MOVE.formatted(sources.packageName());
      } else if (isLaterJava(error)) {
        return "\n  " + JAVA_25;
      }
    }
    return "";
  }

  /** True for syntax after Java 25. Javac's second line then suggests an option that won't help. */
  public static boolean isLaterJava(Diagnostic<?> error) {
    return LATER_FEATURE.matcher(String.valueOf(error.getCode())).lookingAt();
  }

  private static boolean isSubpackage(Diagnostic<?> error, String own) {
    return "compiler.err.doesnt.exist".equals(error.getCode())
        && error.getMessage(Locale.ROOT).contains(own + ".");
  }
}
