package paxoslab.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Packs the whole project for staff and graders, including the reference solution. The package runs
 * from its jars wherever it is unpacked, and writes nothing there.
 *
 * @param folder the folder that the zip unpacks to
 * @param files contents by path
 */
public record StaffPackage(String folder, SortedMap<String, byte[]> files) {
  /** The files to pack besides the jars; a path that ends in a slash includes all below it. */
  private static final List<String> INCLUDED_PATHS =
      List.of(
          "CHANGELOG.md",
          "CONTRIBUTING.md",
          "LICENSE",
          "course.json",
          "docs/",
          "handout.md",
          "lab",
          "lab-skeleton/src/main/java/paxoslab/student/",
          "lab.cmd",
          "labs/",
          "lessons/src/",
          "reference-solution/src/durable/",
          "reference-solution/src/faults/",
          "reference-solution/src/gallery/",
          "reference-solution/src/main/",
          "src/test/java/paxoslab/student/MyFirstTest.java");

  /** The package's README, which warns that it contains the solution. */
  private static final String README = "docs/templates/staff-README.md";

  /**
   * Packs the project and the running program.
   *
   * @param classPath the running program's class path
   * @param javaFxFolder the folder with JavaFX for all systems
   */
  public static StaffPackage of(Path root, List<Path> classPath, Path javaFxFolder)
      throws IOException {
    LabJars jars = LabJars.of(classPath, root, JavaFxJars.repack(javaFxFolder));
    SortedMap<String, byte[]> files = new TreeMap<>(jars.files());
    Set<String> paths = ProjectFiles.of(root);
    paths.addAll(ProjectFiles.ofGrader(root));
    for (String path : paths) {
      if (path.equals(README)) {
        files.put("README.md", Files.readAllBytes(root.resolve(path)));
      } else if (StudentTree.isIn(INCLUDED_PATHS, path)
          && !path.equals("labs/" + StudentProject.POM)) {
        files.put(path, Files.readAllBytes(root.resolve(path)));
      }
    }
    PrecompiledLabs.addTo(files, jars);
    byte[] pom = Files.readAllBytes(root.resolve(StudentProject.POM));
    String version = StudentProject.version(pom).orElse("0");
    return new StaffPackage("paxos-lab-staff-" + version, files);
  }

  public byte[] zip() {
    return ZipFile.pack(folder, files);
  }
}
