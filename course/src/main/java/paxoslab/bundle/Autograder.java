package paxoslab.bundle;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.solution.LabKit;
import paxoslab.solution.ReferencePeers;

/**
 * Packs an autograder for Gradescope: the grader and its libraries, with the two scripts that
 * Gradescope runs. It holds no source of a solution.
 *
 * @see <a href="https://gradescope-autograders.readthedocs.io/en/latest/specs/">Gradescope's
 *     specification</a>
 */
public record Autograder(SortedMap<String, byte[]> files) {
  private static final String SETUP = "setup.sh";
  private static final String RUN = "run_autograder";
  private static final String LIBRARIES = "lab/lib/";

  private static final List<String> SOLUTIONS = List.of("reference/", "faults/", "gallery/");

  /**
   * Packs the running program, with options for {@code lab grade} and any of the course's own
   * tests.
   */
  public static Autograder of(
      List<Path> classPath,
      byte @Nullable [] rubric,
      @Nullable String secret,
      List<String> options,
      @Nullable Path lessons)
      throws IOException {
    Autograder made = new Autograder(new TreeMap<>());
    made.files.put(SETUP, ProjectFiles.resource("gradescope/" + SETUP));
    made.files.put(RUN, ProjectFiles.resource("gradescope/" + RUN));
    LabClassPath lab = LabClassPath.of(classPath);
    lab.libraries().forEach((name, jar) -> made.files.put(LIBRARIES + name, jar));
    // The autograder doesn't need the visualizer.
    for (JarKind part : List.of(JarKind.API, JarKind.HARNESS)) {
      List<Path> home =
          Objects.requireNonNull(lab.parts().get(part), "this code is in one of them");
      SortedMap<String, byte[]> classes = JarKind.compiled(home);
      classes.keySet().removeIf(path -> path.endsWith(".java"));
      made.files.put(LIBRARIES + part.jar + ".jar", ZipFile.compress(classes));
    }
    if (rubric != null) {
      made.files.put("rubric.json", rubric);
    }
    if (secret != null) {
      made.files.put("secret", secret.getBytes(StandardCharsets.UTF_8));
    }
    String lines = options.stream().map(option -> option + "\n").collect(Collectors.joining());
    made.files.put("options", lines.getBytes(StandardCharsets.UTF_8));
    if (lessons != null) {
      for (String path : ProjectFiles.found(lessons)) {
        made.files.put("lessons/src/" + path, Files.readAllBytes(lessons.resolve(path)));
      }
    }
    return made;
  }

  /** Adds these labs without their solutions, and compiled, because each container starts anew. */
  public Autograder with(List<InstalledLab> labs) throws IOException {
    Autograder all = new Autograder(new TreeMap<>(files));
    // A lab needs the one that it continues, and the one that it builds on.
    List<Path> folders =
        labs.stream()
            .flatMap(lab -> Stream.concat(Stream.of(lab), Stream.ofNullable(lab.below())))
            .flatMap(lab -> Stream.of(lab.folder(), lab.origin()))
            .distinct()
            .toList();
    for (Path folder : folders) {
      for (String path : ProjectFiles.found(folder)) {
        if (SOLUTIONS.stream().noneMatch(path::startsWith)) {
          all.files.put(
              Labs.FOLDER + "/" + folder.getFileName() + "/" + path,
              Files.readAllBytes(folder.resolve(path)));
        }
      }
    }
    PrecompiledLabs.addTo(all.files, LIBRARIES);
    return all;
  }

  /**
   * This autograder plus the reference solution of the consensus protocol that a lab's servers run
   * on, as class files without sources.
   *
   * @param lab null for part B
   */
  public Autograder withReferenceBelow(@Nullable InstalledLab lab, Path root) {
    InstalledLab below = lab == null ? null : lab.below();
    Map<String, byte[]> classes =
        below == null
            ? ReferencePeers.classes(root, lab != null && !lab.durable().isEmpty())
            : ReferencePeers.classes(below.asCarrier(InstalledLab.REFERENCE, root));
    Autograder all = new Autograder(new TreeMap<>(files));
    all.files.put(
        ReferencePeers.jar(below == null ? LabKit.PAXOS : below.kit()), ZipFile.ofClasses(classes));
    return all;
  }

  /** The zip; the same bytes for the same build. */
  public byte[] zip() {
    return ZipFile.pack(files, Set.of(SETUP, RUN));
  }
}
