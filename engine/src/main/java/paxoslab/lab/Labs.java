package paxoslab.lab;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.commons.io.function.Uncheck;
import org.jspecify.annotations.Nullable;
import paxoslab.history.Model;
import paxoslab.solution.LabKit;
import paxoslab.solution.ReferencePeers;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.Sources;
import paxoslab.trace.Header;
import paxoslab.util.files.Folders;
import paxoslab.util.files.OutputFolder;

/**
 * Finds, loads and caches the labs of a project, which are the subfolders of {@code labs}. In all
 * methods, {@code root} is the project's directory.
 *
 * <p>Some labs' servers are replicated by a consensus protocol, the lab's <i>base</i>. A course can
 * choose that protocol in its {@code course.json}, and can give students its reference solution. So
 * a lab is always loaded for a particular choice of base.
 *
 * <p>The Paxos assignments are built into the engine and have no folder. Where a lab may be null,
 * null stands for one of them: the key/value store on Paxos (part B).
 */
public final class Labs {
  /** The directory of all labs, below the project's. */
  public static final String FOLDER = "labs";

  /** A lab's folder, and the bases that its course offers. */
  private record CacheKey(Path folder, ConsensusChoice bases) {}

  /** The loaded labs; each is compiled once per process. */
  private static final Map<CacheKey, InstalledLab> LOADED = new ConcurrentHashMap<>();

  /** The labs of which only the declaration and model were loaded, to show recorded runs. */
  private static final Map<String, LabOutline> OUTLINES = new ConcurrentHashMap<>();

  private Labs() {}

  /** The names of the labs, in order. */
  public static List<String> names(Path root) {
    return List.copyOf(folders(root).keySet());
  }

  /**
   * The labs' folders by name: the project's, and those in the working directory. Several users may
   * share a read-only project, and each have their own labs.
   */
  static SortedMap<String, Path> folders(Path root) {
    SortedMap<String, Path> labs = new TreeMap<>();
    for (Path parent : List.of(Path.of(""), root)) {
      Path labsFolder = parent.resolve(FOLDER).toAbsolutePath().normalize();
      Uncheck.apply(Folders::entries, labsFolder).stream()
          .filter(Labs::isLab)
          .forEach(folder -> labs.put(folder.getFileName().toString(), folder));
    }
    return labs;
  }

  /** True if a folder holds a lab. */
  public static boolean isLab(Path folder) {
    return Files.isDirectory(folder.resolve(InstalledLab.API))
        || Files.isRegularFile(folder.resolve(Continuation.FILE));
  }

  /**
   * The folder of a lab.
   *
   * @throws SolutionException if there is no such lab
   */
  static Path folder(String name, Path root) {
    SortedMap<String, Path> folders = folders(root);
    Path folder = folders.get(name);
    if (folder == null) {
      String known =
          folders.isEmpty()
              ? "there is none"
              : "the labs there: " + String.join(", ", folders.keySet());
      throw new SolutionException("no lab " + name + " in the folder " + FOLDER + "; " + known);
    }
    return folder;
  }

  /**
   * Finds the sources of a solution in any lab.
   *
   * @param lab its name, as traces have it; "" for Paxos
   * @param spec as in {@link SolutionFinder#sources}
   * @throws SolutionException if there is no such lab or solution, or it is rejected
   */
  public static Sources sources(String lab, String spec, Path root) {
    if (!lab.isEmpty()) {
      return find(lab, root).sources(spec, root);
    }
    Sources solution = SolutionFinder.sources(spec, root);
    return referenceBase(/* lab= */ null, root)
        .map(referenceBase -> solution.on(referenceBase, /* together= */ false))
        .orElse(solution);
  }

  /**
   * Whether a course runs a lab's servers on the reference of their base, because its students
   * don't implement that protocol.
   */
  public static boolean runsOnReferenceBase(@Nullable InstalledLab lab, Path courseFile) {
    return (lab == null || lab.kit().hasReplicatedServers())
        && ConsensusChoice.usesReference(courseFile, ConsensusProtocol.baseOf(lab));
  }

  /** The protocols whose reference a course gives to students. */
  public static List<ConsensusProtocol> handedOutProtocols(Path courseFile, Path root) {
    return ConsensusProtocol.all(root).stream()
        .filter(protocol -> ConsensusChoice.handsOut(courseFile, protocol))
        .toList();
  }

  /** Whether a course gives students the reference solution of a lab's base. */
  public static boolean handsOutReferenceBase(@Nullable InstalledLab lab, Path courseFile) {
    return ConsensusChoice.handsOut(courseFile, ConsensusProtocol.baseOf(lab));
  }

  /**
   * The path of {@code course.json}, which need not exist. It is normally in the project's
   * directory. But the instructors' packaged distribution may be read-only and serve many courses,
   * so if that has no such file, the one in the working directory is used.
   */
  public static Path courseFile(Path root) {
    Path projectFile = root.resolve(ConsensusChoice.FILE);
    boolean isInstructorDistribution =
        Files.exists(root.resolve("lib/jars.txt"))
            && Files.exists(root.resolve("reference-solution"));
    return isInstructorDistribution && !Files.exists(projectFile)
        ? Path.of(ConsensusChoice.FILE).toAbsolutePath()
        : projectFile;
  }

  /**
   * Returns placeholder sources that stand for the precompiled reference solution of a lab's base.
   * The result is empty unless the project has that jar, and its course {@linkplain
   * #runsOnReferenceBase runs the lab on it}.
   */
  static Optional<Sources> referenceBase(@Nullable InstalledLab lab, Path root) {
    LabKit baseKit = lab == null || lab.baseLab() == null ? LabKit.PAXOS : lab.baseLab().kit();
    return ReferencePeers.placeholderSources(baseKit, root)
        .filter(_ -> runsOnReferenceBase(lab, root.resolve(ConsensusChoice.FILE)));
  }

  /**
   * As {@link #tryLoad(String, Path)}, for the lab and the base that a recorded run's header names.
   */
  public static void tryLoad(Header run, Path root) {
    try {
      find(run, root);
    } catch (RuntimeException _) {
      // The project may lack that base, and still have the lab's own labels.
      tryLoad(run.lab(), root);
    }
  }

  /** Loads a lab if possible, so that reports and diagrams of its runs use its labels. */
  public static void tryLoad(String name, Path root) {
    try {
      find(name, root);
    } catch (RuntimeException _) {
      // A run can be viewed without its lab, so any failure to load it is ignored.
    }
  }

  /**
   * Like {@link #tryLoad(Header, Path)}, but loads only what is needed to show the run, which is
   * faster.
   */
  public static void tryLoadForDisplay(Header run, Path root) {
    // Paxos, whether as the lab or as its base, has no folder, and is skipped.
    String baseName = run.params().getOrDefault(Header.ON, "");
    for (String name : List.of(run.lab(), baseName)) {
      Path folder = folders(root).get(name);
      if (folder != null && findLoaded(name).isEmpty()) {
        try {
          OUTLINES.computeIfAbsent(name, _ -> LabOutline.load(folder, OutputFolder.locate(root)));
        } catch (RuntimeException _) {
          // The lab may be laid out so that only all of its sources compile together.
          tryLoad(run, root);
        }
      }
    }
  }

  /** A lab's declaration, if the lab has been loaded. Paxos, whose name is "", has none. */
  public static Optional<Lab> declaration(String name) {
    if (name.isEmpty()) {
      return Optional.empty();
    }
    return findLoaded(name)
        .map(InstalledLab::declaration)
        .or(() -> outline(name).map(LabOutline::declaration));
  }

  /** A lab's sequential model, if the lab has been loaded. */
  public static Optional<Model> model(String name) {
    return findLoaded(name).map(InstalledLab::model).or(() -> outline(name).map(LabOutline::model));
  }

  private static Optional<LabOutline> outline(String name) {
    return Optional.ofNullable(OUTLINES.get(name));
  }

  /** Finds a lab that has been loaded completely, by itself or as the base of another. */
  private static Optional<InstalledLab> findLoaded(String name) {
    for (InstalledLab lab : LOADED.values()) {
      InstalledLab base = lab.baseLab();
      if (lab.name().equals(name)) {
        return Optional.of(lab);
      } else if (base != null && base.name().equals(name)) {
        return Optional.of(base);
      }
    }
    return Optional.empty();
  }

  /**
   * Loads the lab with this name, on the base that the project's course chooses.
   *
   * @throws SolutionException if there is none, or it can't be used
   */
  public static InstalledLab find(String name, Path root) {
    return find(name, root, ConsensusChoice.read(courseFile(root), name, root));
  }

  /** As {@link #find(String, Path)}, with the base from this course file, if that offers one. */
  public static InstalledLab find(String name, Path root, Path course) {
    ConsensusChoice bases = ConsensusChoice.read(course, name, root);
    if (bases.equals(ConsensusChoice.NONE)) {
      bases = ConsensusChoice.read(root.resolve(ConsensusChoice.FILE), name, root);
    }
    return find(name, root, bases);
  }

  /** The lab of a recorded run, on the base that the run used. */
  public static InstalledLab find(Header run, Path root) {
    // A run that has replica groups but names no base used Paxos.
    String defaultBase = run.params().containsKey(Header.GROUPS) ? Role.PAXOS : null;
    String base = run.params().getOrDefault(Header.ON, defaultBase);
    if (base == null || base.isEmpty()) {
      return find(run.lab(), root);
    }
    return find(run.lab(), root, ConsensusChoice.only(base));
  }

  private static InstalledLab find(String name, Path root, ConsensusChoice bases) {
    Path folder = folder(name, root);
    return LOADED.computeIfAbsent(
        new CacheKey(folder, bases), _ -> LabLoader.load(folder, OutputFolder.locate(root), bases));
  }
}
