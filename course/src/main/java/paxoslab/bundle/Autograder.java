package paxoslab.bundle;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.solution.LabKit;
import paxoslab.solution.ReferencePeers;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;
import paxoslab.store.Part;
import paxoslab.util.Resources;

/**
 * Packs an autograder for Gradescope: the grader and its libraries, with the two scripts that
 * Gradescope runs. It holds no source of a solution.
 *
 * @param files the zip's contents by path
 * @see <a href="https://gradescope-autograders.readthedocs.io/en/latest/specs/">Gradescope's
 *     specification</a>
 */
public record Autograder(SortedMap<String, byte[]> files) {
  private static final String SETUP = "setup.sh";
  private static final String RUN = "run_autograder";
  private static final String LIBRARIES = "lab/lib/";

  private static final List<String> SOLUTION_FOLDERS = List.of("reference/", "faults/", "gallery/");

  /**
   * Packs the running program, with options for {@code lab grade} and any of the course's own
   * tests.
   */
  public static Autograder of(
      List<Path> classPath,
      byte @Nullable [] rubric,
      @Nullable String secret,
      List<String> options,
      @Nullable Path courseTests)
      throws IOException {
    Autograder autograder = new Autograder(new TreeMap<>());
    autograder.files.put(SETUP, Resources.bytes(Autograder.class, "gradescope/" + SETUP));
    autograder.files.put(RUN, Resources.bytes(Autograder.class, "gradescope/" + RUN));
    LabClassPath lab = LabClassPath.of(classPath);
    lab.libraries().forEach((name, jar) -> autograder.files.put(LIBRARIES + name, jar));
    // The autograder doesn't need the visualizer.
    for (JarKind kind : List.of(JarKind.API, JarKind.HARNESS)) {
      List<Path> entries =
          Objects.requireNonNull(lab.ownEntries().get(kind), "this code is in one of them");
      SortedMap<String, byte[]> classes = JarKind.readClasses(entries);
      classes.keySet().removeIf(path -> path.endsWith(".java"));
      autograder.files.put(LIBRARIES + kind.baseName + ".jar", ZipFile.compress(classes));
    }
    if (rubric != null) {
      autograder.files.put("rubric.json", rubric);
    }
    if (secret != null) {
      autograder.files.put("secret", secret.getBytes(StandardCharsets.UTF_8));
    }
    String lines = options.stream().map(option -> option + "\n").collect(Collectors.joining());
    autograder.files.put("options", lines.getBytes(StandardCharsets.UTF_8));
    if (courseTests != null) {
      for (String path : ProjectFiles.found(courseTests)) {
        autograder.files.put("lessons/src/" + path, Files.readAllBytes(courseTests.resolve(path)));
      }
    }
    return autograder;
  }

  /**
   * Returns a copy that includes these labs, without their solutions. They are precompiled, because
   * Gradescope starts a fresh container for each submission.
   */
  public Autograder withLabs(List<InstalledLab> labs) throws IOException {
    Autograder extended = new Autograder(new TreeMap<>(files));
    // A lab needs the one that it continues, and the one that it builds on.
    List<Path> folders =
        labs.stream()
            .flatMap(lab -> Stream.concat(Stream.of(lab), Stream.ofNullable(lab.baseLab())))
            .flatMap(lab -> Stream.of(lab.folder(), lab.originFolder()))
            .distinct()
            .toList();
    for (Path folder : folders) {
      for (String path : ProjectFiles.found(folder)) {
        if (SOLUTION_FOLDERS.stream().noneMatch(path::startsWith)) {
          extended.files.put(
              Labs.FOLDER + "/" + folder.getFileName() + "/" + path,
              Files.readAllBytes(folder.resolve(path)));
        }
      }
    }
    PrecompiledLabs.addTo(extended.files, LIBRARIES);
    return extended;
  }

  /**
   * This autograder plus the reference solution of the consensus protocol that a lab's servers run
   * on, as class files without sources.
   */
  public Autograder withReferenceBase(Assignment assignment, Path root) {
    return switch (assignment) {
      case Part _ -> withJar(LabKit.PAXOS, ReferencePeers.compilePaxos(root, /* durable= */ false));
      case LabAssignment(InstalledLab lab) -> withReferenceBase(lab, root);
    };
  }

  private Autograder withReferenceBase(InstalledLab lab, Path root) {
    InstalledLab baseLab = lab.baseLab();
    if (baseLab == null) {
      return withJar(
          LabKit.PAXOS, ReferencePeers.compilePaxos(root, !lab.durableServers().isEmpty()));
    }
    return withJar(
        baseLab.kit(),
        ReferencePeers.compileLab(baseLab.sourcesAsBase(InstalledLab.REFERENCE, root)));
  }

  private Autograder withJar(LabKit base, Map<String, byte[]> classes) {
    Autograder extended = new Autograder(new TreeMap<>(files));
    extended.files.put(ReferencePeers.jar(base), ZipFile.ofClasses(classes));
    return extended;
  }

  /** The zip; the same bytes for the same build. */
  public byte[] zip() {
    return ZipFile.packWithModes(files, Autograder::mode);
  }

  /** Students' code runs as another user, who needs only the program's jars. */
  private static int mode(String path) {
    if (path.equals(SETUP) || path.equals(RUN)) {
      return ZipFile.EXECUTABLE;
    }
    return path.startsWith(LIBRARIES) && path.endsWith(".jar") ? ZipFile.PLAIN : ZipFile.PRIVATE;
  }
}
