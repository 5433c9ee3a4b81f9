package paxoslab.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.history.Model;
import paxoslab.solution.LabKit;
import paxoslab.solution.ReferencePeers;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.Sources;
import paxoslab.trace.Header;
import paxoslab.trace.files.OutputFolder;

/** Finds and loads the labs of a project, which are the subfolders of {@code labs}. */
public final class Labs {
  /** The directory of all labs, below the project's. */
  public static final String FOLDER = "labs";

  /** A lab, and the bases that its course offers. */
  private record Loaded(Path folder, ConsensusChoice bases) {}

  /** The loaded labs; each is compiled once per process. */
  private static final Map<Loaded, InstalledLab> LOADED = new ConcurrentHashMap<>();

  /** The labs that have been loaded only for showing runs, by name. */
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
    for (Path place : List.of(Path.of(""), root)) {
      Path all = place.resolve(FOLDER).toAbsolutePath().normalize();
      if (Files.isDirectory(all)) {
        try (Stream<Path> folders = Files.list(all)) {
          folders
              .filter(Labs::isLab)
              .forEach(folder -> labs.put(folder.getFileName().toString(), folder));
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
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
    Sources own = SolutionFinder.sources(spec, root);
    return referenceBase(null, root).map(staffs -> own.on(staffs, false)).orElse(own);
  }

  /**
   * Whether a course runs a lab's servers on the reference of their base, because its students
   * don't implement that protocol.
   *
   * @param lab null for part B
   * @param course the course's file
   */
  public static boolean runsOnStaffs(@Nullable InstalledLab lab, Path course) {
    return (lab == null || lab.kit().needsPeers())
        && ConsensusChoice.usesReference(course, ConsensusProtocol.below(lab));
  }

  /** The protocols whose reference a course gives to students. */
  public static List<ConsensusProtocol> handedOut(Path course, Path root) {
    return ConsensusProtocol.all(root).stream()
        .filter(protocol -> ConsensusChoice.handsOut(course, protocol))
        .toList();
  }

  /** True if a course gives students the reference of a lab's base, or of part B's if null. */
  public static boolean handsOutStaffs(@Nullable InstalledLab lab, Path course) {
    return ConsensusChoice.handsOut(course, ConsensusProtocol.below(lab));
  }

  /**
   * The course's file, which need not exist. The staff's package may be read-only and serve many
   * courses, so without its own file it uses the one in the working directory.
   */
  public static Path courseFile(Path root) {
    Path own = root.resolve(ConsensusChoice.FILE);
    boolean isStaffsPackage =
        Files.exists(root.resolve("lib/jars.txt"))
            && Files.exists(root.resolve("reference-solution"));
    return isStaffsPackage && !Files.exists(own)
        ? Path.of(ConsensusChoice.FILE).toAbsolutePath()
        : own;
  }

  /**
   * The placeholder for the reference base, in the students' tree of a course that hands it out.
   */
  static Optional<Sources> referenceBase(@Nullable InstalledLab lab, Path root) {
    return ReferencePeers.standIn(
            lab == null || lab.below() == null ? LabKit.PAXOS : lab.below().kit(), root)
        .filter(staffs -> runsOnStaffs(lab, root.resolve(ConsensusChoice.FILE)));
  }

  /** As {@link #use(String, Path)}, with the base that a run had, whatever the course's is. */
  public static void use(Header run, Path root) {
    try {
      find(run, root);
    } catch (RuntimeException e) {
      // The project may lack that base, and still have the lab's own labels.
      use(run.lab(), root);
    }
  }

  /** Loads a lab if possible, so that reports and diagrams of its runs use its labels. */
  public static void use(String name, Path root) {
    try {
      find(name, root);
    } catch (RuntimeException e) {
      // A run can be viewed without its lab, so any failure to load it is ignored.
    }
  }

  /**
   * Like {@link #use(Header, Path)}, but loads only what is needed to show the run, which is
   * faster.
   */
  public static void useToShow(Header run, Path root) {
    for (String name : List.of(run.lab(), run.params().getOrDefault(Header.ON, ""))) {
      Path folder = folders(root).get(name);
      if (folder != null && loaded(name).isEmpty()) {
        try {
          OUTLINES.computeIfAbsent(name, any -> LabOutline.load(folder, OutputFolder.of(root)));
        } catch (RuntimeException e) {
          // The lab may be laid out so that only all of its sources compile together.
          use(run, root);
        }
      }
    }
  }

  /** A lab's declaration, if the lab has been loaded. */
  public static Optional<Lab> declaration(String name) {
    if (name.isEmpty()) {
      return Optional.empty();
    }
    return loaded(name)
        .map(InstalledLab::declaration)
        .or(() -> outline(name).map(LabOutline::declaration));
  }

  /** A lab's sequential model, if the lab has been loaded. */
  public static Optional<Model> model(String name) {
    return loaded(name).map(InstalledLab::model).or(() -> outline(name).map(LabOutline::model));
  }

  private static Optional<LabOutline> outline(String name) {
    return Optional.ofNullable(OUTLINES.get(name));
  }

  private static Optional<InstalledLab> loaded(String name) {
    for (InstalledLab lab : LOADED.values()) {
      InstalledLab below = lab.below();
      if (lab.name().equals(name)) {
        return Optional.of(lab);
      } else if (below != null && below.name().equals(name)) {
        return Optional.of(below);
      }
    }
    return Optional.empty();
  }

  /**
   * A lab by its name.
   *
   * @param root the project's directory
   * @throws SolutionException if there is none, or it can't be used
   */
  public static InstalledLab find(String name, Path root) {
    return find(name, root, ConsensusChoice.in(courseFile(root), name, root));
  }

  /** As {@link #find(String, Path)}, with the base from this course file, if that offers one. */
  public static InstalledLab find(String name, Path root, Path course) {
    ConsensusChoice bases = ConsensusChoice.in(course, name, root);
    return find(
        name,
        root,
        bases.equals(ConsensusChoice.NONE)
            ? ConsensusChoice.in(root.resolve(ConsensusChoice.FILE), name, root)
            : bases);
  }

  /** The lab of a recorded run, on the base that the run used. */
  public static InstalledLab find(Header run, Path root) {
    String on =
        run.params()
            .getOrDefault(Header.ON, run.params().containsKey(Header.GROUPS) ? Role.PAXOS : "");
    return on.isEmpty() ? find(run.lab(), root) : find(run.lab(), root, ConsensusChoice.only(on));
  }

  private static InstalledLab find(String name, Path root, ConsensusChoice bases) {
    Path folder = folder(name, root);
    return LOADED.computeIfAbsent(
        new Loaded(folder, bases), key -> LabLoader.load(folder, OutputFolder.of(root), bases));
  }
}
