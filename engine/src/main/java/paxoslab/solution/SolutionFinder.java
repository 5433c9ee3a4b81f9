package paxoslab.solution;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import paxoslab.intake.Digest;
import paxoslab.intake.Intake;
import paxoslab.intake.LeftOut;
import paxoslab.intake.SourceSpec;
import paxoslab.util.files.OutputFolder;

/** Finds the solution that a user named on the command line. */
public final class SolutionFinder {
  /** The directory of the student's sources, below the project's directory. */
  public static final String SKELETON_SOURCES = "lab-skeleton/src/main/java/paxoslab/student";

  /** The directory of the staff's sources, below the project's directory. */
  public static final String REFERENCE_SOURCES =
      "reference-solution/src/main/java/paxoslab/reference";

  /** The name of the staff's peer of part D; another tree may have a directory of that name. */
  public static final String DURABLE = "durable";

  /** The directory of the classes in which that peer differs from the reference. */
  private static final String DURABLE_SOURCES =
      "reference-solution/src/durable/java/paxoslab/reference";

  private static final String LABS = "labs/";

  private SolutionFinder() {}

  /**
   * Finds and compiles a solution.
   *
   * @param spec {@code skeleton}, {@code reference}, {@code durable} (the reference with a disk,
   *     for part D), a directory, or an archive
   * @throws SolutionException if there is none, or it can't be used
   */
  public static Solution find(String spec, Path root) {
    return find(spec, SourceScope.EVERY_FILE, root);
  }

  /** As {@link #find(String, Path)}, but tolerates errors outside a scope. */
  public static Solution find(String spec, SourceScope scope, Path root) {
    if (spec.equals("reference") && !Files.isDirectory(root.resolve(REFERENCE_SOURCES))) {
      if (ReferencePeers.hasPaxosJar(root)) {
        return ReferencePeers.loadPaxos(root);
      }
      throw new SolutionException(
          "reference: your course doesn't hand out the reference Paxos; use those of part A");
    }
    return compile(sources(spec, root).scopedTo(scope), root);
  }

  /**
   * Compiles sources, unless they are the ones that this project's lab compiled last. Sources
   * without files are {@linkplain ReferencePeers#placeholderSources the staff's}.
   *
   * @throws SolutionException if they don't compile, or have no peer
   */
  public static Solution compile(Sources sources, Path root) {
    if (sources.files().isEmpty()) {
      LabKit kit = sources.kit();
      return kit.isPaxos()
          ? ReferencePeers.loadPaxos(root)
          : ReferencePeers.loadLab(kit, kit.lab(), root);
    }
    Path folder = OutputFolder.locate(root);
    return sources.onPeers(
        ScopedBuild.build(sources, scoped -> CompileCache.loadOrCompile(scoped, folder)),
        peers -> compile(peers, root));
  }

  /**
   * Finds a solution's sources, as {@link #find} does, without compiling them.
   *
   * @throws SolutionException if there is none, or it is refused
   */
  public static Sources sources(String spec, Path root) {
    if (spec.equals(DURABLE) && hasDurable(root)) {
      return durable(root);
    }
    return switch (spec) {
      case "skeleton" ->
          withoutOtherLabs(
              read(spec, root.resolve(SKELETON_SOURCES), SolutionCompiler.STUDENT_PACKAGE), root);
      case "reference" ->
          read(spec, root.resolve(REFERENCE_SOURCES), SolutionCompiler.REFERENCE_PACKAGE);
      default -> {
        try {
          Path path = Path.of(spec);
          yield read(path.toString(), path, SolutionCompiler.STUDENT_PACKAGE);
        } catch (InvalidPathException e) {
          throw new SolutionException(spec + ": no such file or directory", e);
        }
      }
    };
  }

  /** As {@link Sources#wereIn}, also where the sources build on the reference jar. */
  public static boolean wereIn(Sources sources, String sha256, Path root) {
    Sources below = sources.peers();
    return sources.wereIn(sha256)
        || (below != null
            && below.files().isEmpty()
            && sha256.equals(
                Sources.withPeers(Digest.ofTexts(sources.files()), compile(below, root).sha256())));
  }

  /** True in the staff's tree. */
  public static boolean hasDurable(Path root) {
    return Files.isDirectory(root.resolve(DURABLE_SOURCES));
  }

  private static Sources durable(Path root) {
    Sources reference = sources("reference", root);
    Path changed = root.resolve(DURABLE_SOURCES);
    Map<String, String> files = new TreeMap<>(reference.files());
    files.putAll(read(DURABLE, changed, SolutionCompiler.REFERENCE_PACKAGE).files());
    return new Sources(DURABLE, SolutionCompiler.REFERENCE_PACKAGE, files, List.of());
  }

  /** A student's classes for another lab lie in a folder below those for Paxos. */
  private static Sources withoutOtherLabs(Sources all, Path root) {
    List<LeftOut> leftOut =
        all.leftOut().stream().filter(file -> !isOfLab(file.path(), root)).toList();
    return new Sources(all.name(), all.packageName(), all.files(), leftOut, all.kit());
  }

  /** The path is a text for reports, and may have characters that no path on Windows can have. */
  private static boolean isOfLab(String path, Path root) {
    return path.matches("\\w+/.*")
        && Files.isDirectory(root.resolve(LABS + path.substring(0, path.indexOf('/'))));
  }

  private static Sources read(String name, Path path, String packageName) {
    return read(name, path, packageName, LabKit.PAXOS);
  }

  /**
   * Reads the sources that solve a lab.
   *
   * @param path a directory or an archive
   * @param packageName the package whose sources count
   * @throws SolutionException if there are none, or they are refused
   */
  public static Sources read(String name, Path path, String packageName, LabKit kit) {
    Intake intake =
        kit.isPaxos()
            ? Intake.read(path, packageName)
            : Intake.read(path, new SourceSpec(packageName, kit.files(), kit.apiPackage()));
    if (intake instanceof Intake.Accepted accepted) {
      Map<String, String> texts = new TreeMap<>();
      accepted.sources().forEach(source -> texts.put(source.fileName(), source.text()));
      return new Sources(name, packageName, texts, accepted.leftOut(), kit);
    }
    throw new SolutionException(
        path.toAbsolutePath().normalize() + ": " + ((Intake.Refused) intake).reason());
  }

  /**
   * Takes classes that a build has already compiled.
   *
   * @param peerClass the binary name of the class that implements Paxos; all of its package is
   *     taken
   * @param loader finds its class file, in a directory or a jar
   * @throws SolutionException if there is no such class, or it is no peer
   */
  public static Solution fromClassPath(String peerClass, ClassLoader loader) {
    Map<String, byte[]> classes = ClassFiles.ofPackage(peerClass, loader);
    Sources none = new Sources(nameOf(peerClass), packageOf(peerClass), Map.of(), List.of());
    return SolutionBuilder.build(none, peerClass, Digest.ofBytes(classes), classes);
  }

  private static String nameOf(String peerClass) {
    return switch (packageOf(peerClass)) {
      case SolutionCompiler.STUDENT_PACKAGE -> "skeleton";
      case SolutionCompiler.REFERENCE_PACKAGE -> "reference";
      default -> peerClass;
    };
  }

  private static String packageOf(String className) {
    return className.substring(0, className.lastIndexOf('.'));
  }
}
