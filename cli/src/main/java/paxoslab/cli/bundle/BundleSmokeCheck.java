package paxoslab.cli.bundle;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;
import paxoslab.bundle.Bundle;
import paxoslab.child.SandboxPolicy;
import paxoslab.cli.common.ClassArchive;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.RootCommand;
import paxoslab.cli.common.UserError;
import paxoslab.cli.common.WorkerCommands;
import paxoslab.cli.run.FaultsCommand;
import paxoslab.course.CourseException;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.os.JvmArguments;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.OwnLessons;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;
import paxoslab.store.Part;
import paxoslab.util.files.Folders;

/**
 * Smoke-tests a bundle, the zip for students: unpacks it, and runs one test with its own jars and a
 * correct solution. This prevents handing out a bundle that students can't start.
 */
record BundleSmokeCheck(Path folder, Bundle bundle) {
  /**
   * Runs a test, and returns its id.
   *
   * @param root the staff's tree, which has the solution
   * @throws UserError if that fails
   */
  static String run(Bundle bundle, Path root) throws IOException {
    Path folder = Files.createTempDirectory("lab-bundle-");
    try {
      BundleSmokeCheck check = new BundleSmokeCheck(folder, bundle);
      check.unpack();
      CourseFile course = check.loadCourse(CourseFile.ofProject(root));
      // Prefer a test that the instructor wrote, because it is the likeliest to lack a file.
      Assignment testedLab =
          course.gradedOwnTests().isEmpty()
              ? course.labs().getFirst()
              : Assignment.of(CourseFile.labOf(course.gradedOwnTests().getFirst()), folder);
      String testId =
          Stream.concat(course.gradedOwnTests().stream(), course.includedTests(testedLab).stream())
              .findFirst()
              .map(LessonMethod::id)
              .orElseThrow(
                  () -> new UserError("course.json leaves out every test of " + testedLab.name()));
      Path solution = writeReference(testedLab, root, folder.resolve("solution"));
      List<String> options = new ArrayList<>(List.of("--only", testId, "--seeds", "1"));
      if (testedLab instanceof LabAssignment) {
        options.addAll(List.of("--part", testedLab.name()));
      }
      options.addAll(List.of("--solution", solution.toString(), SandboxPolicy.OPTION));
      check.runTestCommand(options);
      return testId;
    } finally {
      Folders.delete(folder);
    }
  }

  /**
   * Writes the reference solutions of a lab and of the labs that it builds on, moved to the
   * students' packages.
   */
  private static Path writeReference(Assignment assignment, Path root, Path destination)
      throws IOException {
    // Look the lab up in the staff's tree, because the bundle's copy has no reference solution.
    Sources reference =
        switch (Assignment.of(assignment.name(), root)) {
          case Part.A, Part.B -> SolutionFinder.sources(InstalledLab.REFERENCE, root);
          case Part.D -> SolutionFinder.sources(SolutionFinder.DURABLE, root);
          case LabAssignment lab -> lab.sources(InstalledLab.REFERENCE, root);
        };
    for (Sources layer = reference; layer != null; layer = layer.peers()) {
      String referencePackage = layer.packageName();
      String studentPackage =
          SolutionCompiler.STUDENT_PACKAGE
              + (layer.kit().isPaxos() ? "" : "." + layer.kit().apiLab());
      Map<String, String> files = new TreeMap<>(layer.files());
      files.replaceAll((_, text) -> text.replace(referencePackage, studentPackage));
      FaultsCommand.write(destination.resolve(studentPackage.replace('.', '/')), files);
    }
    return destination;
  }

  private void unpack() throws IOException {
    for (Map.Entry<String, byte[]> file : bundle.contents().entrySet()) {
      FileUtils.writeByteArrayToFile(folder.resolve(file.getKey()).toFile(), file.getValue());
    }
  }

  /**
   * Loads the unpacked course and compiles its own tests. On an error, it names the untracked files
   * that may be missing.
   */
  private CourseFile loadCourse(CourseFile staffCourse) throws IOException {
    try {
      List<LessonMethod> ownTests = OwnLessons.load(folder);
      CourseFile course = CourseFile.ofProject(folder);
      requireOnlyShownTests(ownTests, course, staffCourse);
      return course;
    } catch (CourseException | SolutionException e) {
      List<String> missing =
          bundle.untracked().stream()
              .filter(
                  path -> path.startsWith(OwnLessons.SOURCES) || path.startsWith(Labs.FOLDER + "/"))
              .toList();
      String remedy =
          missing.isEmpty()
              ? ""
              : "; git doesn't track %s: add what students need"
                  .formatted(String.join(", ", missing));
      throw new UserError(withRelativePaths(String.valueOf(e.getMessage())) + remedy);
    }
  }

  /** Checks that students get no hidden test, and every other test that the grader runs. */
  private static void requireOnlyShownTests(
      List<LessonMethod> ownTests, CourseFile course, CourseFile staffCourse) {
    List<LessonMethod> handedOut =
        Stream.concat(ownTests.stream(), course.allTests().stream()).toList();
    for (LessonMethod test : handedOut) {
      if (test.isWithheld()) {
        throw new UserError(
            ("test %s is hidden, but students would get its source; move it to lessons/src/hidden,"
                    + " or to its lab's folder hidden")
                .formatted(test.id()));
      }
    }
    for (Assignment lab : staffCourse.labs()) {
      for (LessonMethod test : staffCourse.points(lab).shown().lessons()) {
        if (handedOut.stream().noneMatch(other -> other.id().equals(test.id()))) {
          throw new CourseException(
              "test %s of %s is graded, but students would not get it"
                  .formatted(test.id(), lab.name()));
        }
      }
    }
  }

  private void runTestCommand(List<String> options) throws IOException {
    // Paths are relative, because the code page may lack a character of the temporary folder.
    String classPath = String.join(File.pathSeparator, bundle.classPath());
    List<String> command = new ArrayList<>(List.of(ClassArchive.javaExecutable()));
    command.addAll(WorkerCommands.JVM_OPTIONS);
    command.addAll(List.of("-Dlab.root=.", "-cp", classPath));
    command.addAll(List.of(RootCommand.MAIN_CLASS, "test"));
    options.forEach(option -> command.add(JvmArguments.encode(option)));
    Process process =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != ExitStatus.PASSED) {
      throw new UserError(
          "the correct solution fails a test in the bundle:\n" + withRelativePaths(output));
    }
  }

  /** Removes the temporary folder from paths, so that they read as students will see them. */
  private String withRelativePaths(String text) {
    return text.replace(folder + File.separator, "").strip();
  }
}
