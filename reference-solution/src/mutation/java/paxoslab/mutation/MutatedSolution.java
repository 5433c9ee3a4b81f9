package paxoslab.mutation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.faults.FaultTrial;
import paxoslab.lab.InstalledLab;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.SolutionException;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;
import paxoslab.store.Part;

/**
 * A correct solution of an assignment, in the form in which a student would submit it, together
 * with its one-line mutants. It can compile a mutant, or write it to a folder.
 *
 * <p>The solution is either the reference, or one in another <i>style</i>: a differently designed
 * solution from the project's tests. Only the code that the assignment asks for is mutated. Some
 * assignments <i>continue</i> the files of an earlier one, as part D continues part A, and their
 * inherited lines are left alone. Sets of files are maps from a file's name to its text.
 *
 * <p>An assignment is either a lab, or a part of the Paxos lab, for which {@code lab()} is null.
 * Part A is the Paxos peer, part B a key-value store on top of it, and part D a peer with a disk.
 */
final class MutatedSolution {
  /** Matches the store's files, such as {@code KvServer.java}. */
  private static final String PART_B_FILES = "(Kv\\w+|Op|StateMachine)\\.java";

  private static final String STYLES_OF_LABS = "engine/src/test/labs";
  private static final Map<Part, String> STYLES_OF_PAXOS =
      Map.of(
          Part.A, "tests/src/test/peers/callbacks",
          Part.B, "tests/src/test/stores/batching",
          Part.D, "tests/src/test/durable/onerecord");

  /** The part A solution that the other style of part D continues. */
  private static final String BEFORE_PART_D = "tests/src/test/peers/sequential";

  private final Assignment assignment;
  private final Sources sources;
  private final List<LineMutant> mutants;

  /** The Paxos or Raft that the lab builds on, which is compiled once. */
  private @Nullable Solution base;

  /**
   * Makes the mutants of the lines that this lab asks for.
   *
   * @param filesToMutate the files to mutate
   * @param inheritedFiles the solution that this one continues, whose lines aren't mutated
   */
  private MutatedSolution(
      Assignment assignment,
      Sources sources,
      Map<String, String> filesToMutate,
      Map<String, String> inheritedFiles) {
    this.assignment = assignment;
    this.sources = sources;
    Set<String> inheritedLines =
        inheritedFiles.values().stream()
            .flatMap(String::lines)
            .map(String::strip)
            .collect(Collectors.toSet());
    this.mutants =
        LineMutant.allIn(filesToMutate).stream()
            .filter(mutant -> !inheritedLines.contains(mutant.before().strip()))
            .toList();
  }

  static MutatedSolution reference(Assignment assignment, Path root) {
    Sources sources = assignment.referenceInStudentPackage(root);
    Map<String, String> filesToMutate = new TreeMap<>(sources.files());
    if (assignment instanceof Part part) {
      // Parts A and B share a folder. Part B mutates only the store, and the others only the peer.
      boolean mutatesStore = part == Part.B;
      filesToMutate.keySet().removeIf(file -> file.matches(PART_B_FILES) != mutatesStore);
    }
    Map<String, String> inheritedFiles =
        switch (assignment) {
          case Part.A, Part.B -> Map.of();
          case Part.D -> Part.A.referenceInStudentPackage(root).files();
          case LabAssignment(InstalledLab lab) ->
              continuesEarlierLab(lab)
                  ? readJavaFiles(lab.originFolder().resolve(InstalledLab.REFERENCE))
                  : Map.of();
        };
    return new MutatedSolution(assignment, sources, filesToMutate, inheritedFiles);
  }

  private static boolean continuesEarlierLab(InstalledLab lab) {
    return !lab.originFolder().equals(lab.folder());
  }

  /** A solution in another style, from the project's tests; empty if the lab has none. */
  static Optional<MutatedSolution> otherStyle(Assignment assignment, Path root) {
    return switch (assignment) {
      case Part part -> Optional.of(otherStyleOfPart(part, root));
      case LabAssignment lab -> otherStyleOfLab(lab, root);
    };
  }

  private static MutatedSolution otherStyleOfPart(Part part, Path root) {
    Map<String, String> inheritedFiles =
        part == Part.D ? readJavaFiles(root.resolve(BEFORE_PART_D)) : Map.of();
    return inFolder(part, root.resolve(STYLES_OF_PAXOS.get(part)), inheritedFiles, root);
  }

  private static Optional<MutatedSolution> otherStyleOfLab(LabAssignment assignment, Path root) {
    InstalledLab lab = assignment.lab();
    Path styles = root.resolve(STYLES_OF_LABS);
    // Use the first style that has sources. It continues the earlier lab's style of the same name.
    for (Path folder : listSorted(styles.resolve(lab.name()))) {
      if (!readJavaFiles(folder).isEmpty()) {
        Path earlierStyle = styles.resolve(lab.kit().apiLab()).resolve(folder.getFileName());
        Map<String, String> inheritedFiles =
            continuesEarlierLab(lab) ? readJavaFiles(earlierStyle) : Map.of();
        return Optional.of(inFolder(assignment, folder, inheritedFiles, root));
      }
    }
    return Optional.empty();
  }

  /**
   * Reads a style's folder. For parts A and D it holds a complete solution, and otherwise only the
   * files that replace the reference's.
   */
  private static MutatedSolution inFolder(
      Assignment assignment, Path folder, Map<String, String> inheritedFiles, Path root) {
    Sources reference = assignment.referenceInStudentPackage(root);
    Map<String, String> filesToMutate = readJavaFiles(folder);
    boolean isCompleteSolution = !assignment.hasClients();
    Map<String, String> files = new TreeMap<>(isCompleteSolution ? Map.of() : reference.files());
    files.putAll(filesToMutate);
    return new MutatedSolution(
        assignment,
        reference.with(folder.getFileName().toString(), files),
        filesToMutate,
        inheritedFiles);
  }

  /** The names of the assignment and the solution, such as {@code raft/reference}. */
  String name() {
    return assignment.name() + "/" + sources.name();
  }

  Sources sources() {
    return sources;
  }

  /** All mutants, in a random order. Some don't compile. */
  List<LineMutant> mutants(long seed) {
    List<LineMutant> shuffled = new ArrayList<>(mutants);
    Collections.shuffle(shuffled, new Random(seed));
    return shuffled;
  }

  Solution original() {
    return compile(sources);
  }

  /** The solution with this change; empty if it doesn't compile. */
  Optional<Solution> with(LineMutant mutant) {
    try {
      return Optional.of(compile(sources.with(sources.name(), mutant.apply(sources.files()))));
    } catch (SolutionException e) {
      return Optional.empty();
    }
  }

  /**
   * Compiles the sources, and combines them with the consensus protocol that they build on, if any.
   */
  private Solution compile(Sources changed) {
    return changed.onPeers(
        SolutionCompiler.solution(changed, SolutionCompiler.classes(changed)),
        this::compileBaseOnce);
  }

  private Solution compileBaseOnce(Sources baseSources) {
    if (base == null) {
      base = SolutionCompiler.compile(baseSources);
    }
    return base;
  }

  /** Writes a submission with these files into a new folder. */
  Path write(Map<String, String> files, Path parent, Path root) throws IOException {
    Path folder = Files.createTempDirectory(parent, assignment.name());
    writeAll(files, folder);
    if (assignment instanceof LabAssignment(InstalledLab lab) && sources.peers() != null) {
      // Add the consensus protocol that the lab builds on: Paxos, or else the lab below. It gets
      // its own folder, because the lab may have files of the same names.
      writeAll(
          lab.baseLab() == null
              ? FaultTrial.student(sources.peers().files())
              : lab.baseLab().referenceInStudentPackage(root).files(),
          folder.resolve("base"));
    }
    return folder;
  }

  private static void writeAll(Map<String, String> files, Path folder) throws IOException {
    for (Map.Entry<String, String> file : files.entrySet()) {
      Files.writeString(Files.createDirectories(folder).resolve(file.getKey()), file.getValue());
    }
  }

  private static Map<String, String> readJavaFiles(Path folder) {
    Map<String, String> files = new TreeMap<>();
    try {
      for (Path file : listSorted(folder)) {
        if (file.toString().endsWith(".java")) {
          files.put(file.getFileName().toString(), Files.readString(file));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return files;
  }

  private static List<Path> listSorted(Path folder) {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
