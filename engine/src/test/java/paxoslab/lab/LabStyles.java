package paxoslab.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultFile;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.Sources;

/**
 * The correct solutions of the labs, besides their references.
 *
 * <p>Each folder in {@code engine/src/test/labs/LAB} holds the classes in which a solution differs
 * from the reference. Each {@code .txt} file there is a variant of that solution: edits in the
 * format of a fault file, whose rule is not used.
 */
public final class LabStyles {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final Path ALL = ROOT.resolve("engine/src/test/labs");

  private LabStyles() {}

  /** Such as {@code raft/tasks} and {@code raft/reference/batches.txt}, sorted. */
  public static List<String> names() {
    try (Stream<Path> files = Files.walk(ALL)) {
      return files
          .filter(file -> isJava(file) || isVariant(file.toString()))
          .map(file -> isJava(file) ? file.getParent() : file)
          .map(solution -> ALL.relativize(solution).toString().replace('\\', '/'))
          .distinct()
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isJava(Path file) {
    return file.toString().endsWith(".java");
  }

  public static boolean isVariant(String style) {
    return style.endsWith(".txt");
  }

  /** The lab for which a style was written. */
  public static InstalledLab labOf(String style) {
    return Labs.find(style.substring(0, style.indexOf('/')), ROOT);
  }

  /** Compiles a style for its own lab, or for the lab which that one continues. */
  public static Solution compile(String style, InstalledLab lab) throws IOException {
    return SolutionCompiler.compile(lab.referenceInStudentPackage(ROOT).with(style, files(style)));
  }

  /** Compiles a service without a base, for {@link Solution#onPeersOf}. */
  public static Solution withoutBase(String style, InstalledLab lab) throws IOException {
    return SolutionCompiler.compile(
        new Sources(style, lab.studentPackage(), files(style), List.of(), lab.kit()));
  }

  /** A style's source files by name. */
  public static Map<String, String> files(String style) throws IOException {
    Path path = ALL.resolve(style);
    boolean variant = isVariant(style);
    Map<String, String> files = new TreeMap<>(labOf(style).referenceInStudentPackage(ROOT).files());
    Path folder = variant ? path.getParent() : path;
    if (!folder.endsWith(InstalledLab.REFERENCE)) {
      for (Path file : HarnessCompiler.sources(folder)) {
        files.put(file.getFileName().toString(), Files.readString(file));
      }
    }
    return variant ? FaultFile.read(path).apply(files) : files;
  }
}
